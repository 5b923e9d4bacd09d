import type { AnyMode, Check } from '../../../lib/checks/runtime/check.ts'
import { systems } from '../../../lib/host/system/systems.ts'
import { type CheckCall, readCall, wordsOf } from '../../../lib/objects/plan/call.ts'
import {
  icingaCommandName,
  icingaVariables,
  nagiosCommandName,
} from '../../../lib/objects/write/command-names.ts'
import {
  icingaString,
  macroFree,
  nagiosArgument,
  nagiosText,
  nrpeLine,
} from '../../../lib/objects/write/escape.ts'
import { addressOption } from '../../../lib/objects/write/nagios-commands.ts'

/** The VIP of the examples. It is the address of the host, so the service does not name it. */
const vip = '192.0.2.10'

/** A service for Nagios and one for Icinga 2 for each mode of a check, from its first example with options. */
export function renderServiceExamples(check: Check): string[] {
  if (check.name === 'check_lvs_cluster' || check.name === 'check_lvs_failover')
    return ['## Define a service', '', '`lvs-checks objects` generates it: see [Alarms](../alarms.md).', '']
  const isOfVip = check.name.startsWith('check_vip_')
  const calls = check.modes.map(mode => {
    const all = mode.examples.map(({ argv }) => readCall(check, argv))
    const call = all.find(call => Object.keys(withoutAddress(call, mode).options).length > 0)
    return { mode, call: call ?? readCall(check, []) }
  })
  return [
    '## Define a service',
    '',
    'The packages install the commands that these services use. [Nagios](../nagios.md), [Icinga 2](../icinga.md) and [NRPE](../nrpe.md) explain the details.',
    '',
    ...(isOfVip
      ? calls.flatMap(call => renderOfVip(check, call.mode, call.call))
      : // Only generated services use the other modes.
        calls.slice(0, 1).flatMap(call => renderOfAgent(check, call.call))),
  ]
}

function renderOfVip(check: Check, mode: AnyMode, call: CheckCall): string[] {
  const rest = withoutAddress(call, mode)
  const words = wordsOf(rest, check).filter(word => word !== `--${mode.flag}`)
  const command = [
    nagiosCommandName(check, mode.flag),
    ...(words.length === 0 ? [] : [words.map(nagiosArgument).join(' ')]),
  ]
  const about = check.modes.length > 1 ? ` with \`--${mode.flag}\`` : ''
  return [
    `In Nagios${about}, for a host with the address of the VIP:`,
    '',
    ...nagiosService(titleOf(check, mode), 'www-vip', command.join('!')),
    `In Icinga 2${about}:`,
    '',
    ...icingaService(
      titleOf(check, mode),
      'www-vip',
      icingaCommandName(check, mode.flag),
      [],
      icingaVariables(rest, check),
    ),
  ]
}

/** An agent on the host runs these checks. */
function renderOfAgent(check: Check, call: CheckCall): string[] {
  const title = titleOf(check, check.modes[0])
  const host = check.name === 'check_lvs_realserver' ? 'web1' : 'lvs1'
  const line = `command[${check.name}]=${nrpeLine([`${systems.debian.plugins}/${check.name}`, ...wordsOf(call, check)])}`
  return [
    `In the NRPE configuration of the host (on Red Hat, the directory is ${systems.redhat.plugins}):`,
    '',
    '```',
    line,
    '```',
    '',
    'In Nagios, through NRPE:',
    '',
    ...nagiosService(title, host, `${check.name}_by_nrpe`),
    'In Icinga 2, for the Icinga agent on the host. Put it into a zone of zones.d/:',
    '',
    ...icingaService(
      title,
      host,
      icingaCommandName(check),
      [`command_endpoint = ${icingaString(host)}`],
      icingaVariables(call, check),
    ),
  ]
}

/** The call for a host that has the address already. */
function withoutAddress(call: CheckCall, mode: AnyMode): CheckCall {
  const given = addressOption(mode.options)
  const options = Object.entries(call.options).filter(
    ([name, value]) => name !== given && !(name === 'hostname' && [value].flat().join() === vip),
  )
  return { ...call, options: Object.fromEntries(options) }
}

function titleOf(check: Check, mode: AnyMode): string {
  return mode === check.modes[0] ? check.service : `${check.service} ${mode.flag?.toUpperCase()}`
}

function nagiosService(title: string, host: string, command: string): string[] {
  return [
    '```nagios',
    'define service {',
    '    use                  generic-service',
    `    host_name            ${host}`,
    `    service_description  ${nagiosText(title)}`,
    `    check_command        ${command}`,
    '}',
    '```',
    '',
  ]
}

function icingaService(
  title: string,
  host: string,
  command: string,
  lines: readonly string[],
  variables: Readonly<Record<string, true | string | readonly string[]>>,
): string[] {
  return [
    '```icinga2',
    `object Service ${icingaString(title)} {`,
    '  import "generic-service"',
    `  host_name = ${icingaString(host)}`,
    `  check_command = ${icingaString(command)}`,
    ...lines.map(line => `  ${line}`),
    ...Object.entries(variables).map(([name, value]) => `  vars.${name} = ${showValue(value)}`),
    '}',
    '```',
    '',
  ]
}

function showValue(value: true | string | readonly string[]): string {
  if (value === true) return 'true'
  if (typeof value === 'string') return icingaString(macroFree(value))
  return `[ ${value.map(showValue).join(', ')} ]`
}
