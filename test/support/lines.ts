const label = String.raw`[A-Z ]+ - |\S+ (?:\d+ )?is [A-Z]+: | *(?:\\_ \[\w+\] |\.\.\. )?`
const beginsWithPath = new RegExp(String.raw`^(?:${label})(?:[Oo]n \w+, )?'?(?:\w+:)?/\w`)

/** A line of the output begins with a path, or has brackets in a row. */
export function isHardToRead(line: string): boolean {
  return beginsWithPath.test(line) || line.includes(') (')
}

/** The output of `status`, with the lines that continue a first line joined to it. */
export function unfold(output: string): string {
  return output.replace(/\n {2}(?=[\w.[])/g, ' ')
}
