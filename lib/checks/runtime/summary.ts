/** Returns the sentence in the first line of a check, without its name, its state and its perfdata. */
export function readSummary(output: string): string {
  const [line = ''] = output.split(/ \||\n/, 1)
  return line.replace(/^[A-Z ]+ - /, '').slice(0, 400)
}
