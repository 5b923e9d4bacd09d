/** The process or unit that a script tests, if the script only tests whether that runs. */
export interface SoughtProgram {
  readonly kind: 'process' | 'unit'
  /** The name. That of a unit lacks its `.service`. */
  readonly name: string
  /** The script matches each process whose name contains `name`. */
  readonly isPart: boolean
}

export const programName: RegExp = /^\w[\w.@-]{0,59}$/

const forProcess =
  /^(killall(?: -q)? -0(?: -q)?|pkill -0(?: -x)?|pgrep(?: -x)?|pidof(?: -[sq])*) (\w[\w.-]{0,39})$/
const forUnit =
  /^systemctl(?: -q| --quiet)? (?:is-active|status)(?: -q| --quiet)? (\w[\w.@-]{0,59}?)(?:\.service)?(?: -q| --quiet)?$/

/** Recognises a script such as `killall -0 haproxy` or `systemctl is-active nginx`. `words` are its program and its arguments. */
export function findSoughtProgram(words: readonly string[]): SoughtProgram | undefined {
  const [program = '', ...rest] = /(?:^|\/)env$/.test(words[0] ?? '') ? words.slice(1) : words
  const command: string = [program.split('/').at(-1), ...rest].join(' ')
  const [, search, name] = forProcess.exec(command) ?? []
  if (name !== undefined)
    return { kind: 'process', name, isPart: search === 'pgrep' || search === 'pkill -0' }
  const [, unit] = forUnit.exec(command) ?? []
  return unit === undefined ? undefined : { kind: 'unit', name: unit, isPart: false }
}
