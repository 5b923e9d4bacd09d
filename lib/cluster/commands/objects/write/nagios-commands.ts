import type { AnyMode, Check } from '@lvs/checks/runtime'
import type { OptionTable } from '@lvs/plugin'
import { type CheckCall, modeOf, modeWordsOf } from '#site/options/call.ts'
import { describeCommand } from './command-comment.ts'
import { nagiosCommandName } from './command-names.ts'

/**
 * Renders a Nagios command for each mode of each check.
 * `$USER1$` is the directory of the plugins (resource.cfg), and `$ARG1$` takes more options.
 * @param nameOf changes the usual name of a command
 */
export function renderNagiosCommands(checks: readonly Check[], nameOf = (name: string) => name): string {
  return checks.flatMap(check => check.modes.map(mode => renderCommand(check, mode, nameOf))).join('\n')
}

/** The commands that `isNeeded` selects by their usual names. */
export function renderSomeNagiosCommands(
  checks: readonly Check[],
  isNeeded: (name: string) => boolean,
): string[] {
  return checks.flatMap(check =>
    check.modes
      .filter(mode => isNeeded(nagiosCommandName(check, mode.flag)))
      .map(mode => renderCommand(check, mode, name => name)),
  )
}

/** The option that the command fills with the address of the host, so that a service does not name it. */
export function addressOption(options: OptionTable): string | undefined {
  return ['IP-address', 'hostname'].find(name => Object.hasOwn(options, name))
}

/** The option of a call that has the address of its host, and the call without it. */
export function splitAddress(
  call: CheckCall,
  check: Check,
): { readonly address: string; readonly rest: CheckCall } {
  const address: string = addressOption(modeOf(check, call.mode).options) ?? ''
  const { [address]: _, ...options } = call.options
  return { address, rest: { ...call, options } }
}

export function renderCommand(check: Check, mode: AnyMode, nameOf: (name: string) => string): string {
  const address = addressOption(mode.options)
  const words = [
    `$USER1$/${check.name}`,
    ...modeWordsOf(check, mode),
    ...(address === undefined ? [] : [`-${mode.options[address]?.short}`, "'$HOSTADDRESS$'"]),
    '$ARG1$',
  ]
  return `# ${describeCommand(check, mode, address !== undefined).join('\n# ')}
define command {
    command_name    ${nameOf(nagiosCommandName(check, mode.flag))}
    command_line    ${words.join(' ')}
}
`
}
