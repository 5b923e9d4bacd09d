import { type Action, elsewhere, fix, inspect, runCommand } from '@lvs/checks/core'

/** Splits the hint of an agent before 0.10.0, which sends its actions as one line. */
export function splitOlderHint(hint: string | undefined): Action[] {
  return (hint?.split(/\. (?=[A-Z])/) ?? []).map(text => {
    if (text.startsWith('Run: ')) return runCommand(text.slice('Run: '.length))
    const action = (
      /^(?:On|From|Check|Find|Read|Look|Ask|See|Compare|Show|List|Watch) /.test(text) ? inspect : fix
    )(text)
    return /^(?:On|From|Run on) /.test(text) ? elsewhere(action) : action
  })
}
