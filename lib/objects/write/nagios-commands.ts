import type { AnyMode, Check } from '@lvs/checks/runtime'
import type { OptionTable } from '@lvs/plugin'
import { type CheckCall, modeOf, modeWordsOf } from '#plan/call.ts'
import { describeCommand } from './command-comment.ts'
import { nagiosCommandName, nameHostCheck } from './command-names.ts'

/**
 * Renders a Nagios command for each mode of each check.
 * `$USER1$` is the directory of the plugins (resource.cfg), and `$ARG1$` takes more options.
 * @param nameOf changes the usual name of a command
 */
export function renderNagiosCommands(checks: readonly Check[], nameOf = (name: string) => name): string {
  const render = (check: Check, mode: AnyMode): string[] => [
    ...(mode.hostCheckLimit ? [renderCommand(check, mode, name => nameOf(nameHostCheck(name)), true)] : []),
    renderCommand(check, mode, nameOf),
  ]
  return checks.flatMap(check => check.modes.flatMap(mode => render(check, mode))).join('\n')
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

/** Tells a check whether Nagios runs it for a host or for a service: only a service has a value for the last macro. */
const serviceOf: string = "--service-of '$HOSTADDRESS$,$HOSTSTATEID$,$SERVICESTATEID$'"

/**
 * Renders one command. A mode with `hostCheckLimit` only probes a host from outside if it gets an address.
 * A service with that command would be OK without checking anything, so --service-of prevents that.
 * @param isHostCheck its name says that it only tests whether the host is up, so a service may use it too
 */
export function renderCommand(
  check: Check,
  mode: AnyMode,
  nameOf: (name: string) => string,
  isHostCheck = false,
): string {
  const address = addressOption(mode.options)
  const name: string = nameOf(nagiosCommandName(check, mode.flag))
  const isGuarded: boolean = 'service-of' in mode.options && !isHostCheck
  const comment: string[] =
    isGuarded && mode.hostCheckLimit
      ? [`The same as ${nameHostCheck(name)}, but only for hosts: a service with this command is never OK`]
      : describeCommand(check, mode, address !== undefined)
  const words = [
    `$USER1$/${check.name}`,
    ...modeWordsOf(check, mode),
    ...(address === undefined ? [] : [`-${mode.options[address]?.short}`, "'$HOSTADDRESS$'"]),
    ...(isGuarded ? [serviceOf] : []),
    '$ARG1$',
  ]
  return `# ${comment.join('\n# ')}
define command {
    command_name    ${name}
    command_line    ${words.join(' ')}
}
`
}
