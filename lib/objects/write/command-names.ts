/** How Nagios and Icinga 2 name a check and its options. */

import type { Option } from '@lvs/plugin'
import {
  type CallableCheck,
  type CallOptionValue,
  type CheckCall,
  modeOf,
  optionOf,
  writeOption,
} from '#plan/call.ts'

/**
 * Converts a call into custom variables for the CheckCommand that icinga2-commands.ts generates.
 * The type `count` is an option like -v, `many` is repeatable, and `maybe` has an optional value.
 */
export function icingaVariables(call: CheckCall, check: CallableCheck): Record<string, CallOptionValue> {
  const mode = modeOf(check, call.mode)
  return Object.fromEntries(
    Object.entries(call.options).map(([name, value]) => {
      const option = optionOf(check, mode, name)
      // Throws if the option does not take this value.
      writeOption(name, option, value)
      const variable = icingaVariable(check, call.mode, name)
      // Icinga can only give a counted option once.
      if (option.type === 'count') return [variable, true]
      if (option.type === 'many') return [variable, [value].flat()]
      return [
        option.type === 'maybe' && value !== true ? icingaValueVariable(variable, option) : variable,
        value,
      ]
    }),
  )
}

/** Name of the Icinga 2 CheckCommand: `vip_ping`, `vip_service_tcp`, `lvs_ipvs_drift`. */
export function icingaCommandName(check: CallableCheck, mode?: string): string {
  const name = check.name.replace(/^check_/, '').replace(/^(?!lvs_|vip_)/, 'lvs_')
  return name + suffixOf(check, mode)
}

/** Custom variable of an option: `vip_ping_packets`, `vip_service_tcp_expect`. */
export function icingaVariable(check: CallableCheck, mode: string | undefined, option: string): string {
  return `${icingaCommandName(check, mode)}_${option.replaceAll('-', '_').toLowerCase()}`
}

/** Returns the second variable of an option whose value is optional, which holds the value: `vip_service_ssl_version`. */
export function icingaValueVariable(variable: string, option: Option): string {
  const word = 'kind' in option ? /^\w+/.exec(option.kind.placeholder)?.[0] : undefined
  return `${variable}_${(word ?? 'value').toLowerCase()}`
}

/** Name of the Nagios command: `check_vip_service_tcp`. */
export function nagiosCommandName(check: CallableCheck, mode?: string): string {
  return check.name + suffixOf(check, mode)
}

/** Name of the Nagios command that only tests whether a host is up: `check_lvs_director_alive`. */
export function nameHostCheck(command: string): string {
  return `${command}_alive`
}

/**
 * Returns the name of a command beside generated objects. It has a prefix, because packages install the plain names, perhaps
 * of another version, and two commands with the same name would keep Nagios and Icinga 2 from starting.
 */
export function ownCommandName(name: string): string {
  return `lvs-${name}`
}

function suffixOf(check: CallableCheck, flag: string | undefined): string {
  const mode = modeOf(check, flag)
  return mode === check.modes[0] ? '' : `_${mode.flag}`
}
