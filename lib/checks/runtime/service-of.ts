/** `--service-of`: a service of a monitoring system must not get a result about another host than its own. */

import { isLoopbackAddress, parseAddress } from '@lvs/host/addresses'
import { readHostName } from '@lvs/host/files'
import { fix } from '@lvs/host/findings'
import { selectLocal } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import { state } from '@lvs/plugin'
import { quote } from '@lvs/plugin/text'
import type { FindingOf } from '#core/finding.ts'
import type { Call } from './check.ts'

/**
 * Replaces the result with UNKNOWN if the call has not examined the host of its service.
 * Icinga passes only the host. Nagios passes `$HOSTADDRESS$,$HOSTSTATEID$,$SERVICESTATEID$`.
 */
export async function judgeService(finding: FindingOf, call: Call, probes: Probes): Promise<FindingOf> {
  const { check, mode, values } = call
  const [host = '', hostState = '', serviceState] = `${values['service-of']}`.split(',')
  const isNagios: boolean = serviceState !== undefined
  // This is a host check, not a service, if Nagios has only replaced the macros of the host.
  if (/^\d$/.test(hostState) && !/^\d$/.test(`${serviceState}`)) return finding
  const onHost: string = isNagios
    ? `Use the command ${check.name}_by_nrpe or ${check.name}_by_ssh`
    : 'Run it on the agent of that host, with command_endpoint or "Run on agent"'
  // With -H, such a mode only probes the host from outside. That is enough for a host check, but not for a service.
  if (mode.hostCheckLimit && values.hostname !== undefined) {
    if (finding.state !== 'OK') return finding
    const other: string = isNagios
      ? `For a ping alone, use ${check.name}_alive`
      : 'Remove the variable for --hostname from the host, because its services inherit it'
    const text = `${quote(`${values.hostname}`)} answers, but this command is only a host check, and has checked nothing else`
    return state('UNKNOWN', text, { actions: isNagios ? [fix(onHost), fix(other)] : [fix(other)] })
  }
  if (mode.readsOnlyFiles?.(values) || (await isThisHost(host, probes))) return finding
  const text = `${quote(host)} was not checked: this command only reads the host that runs it`
  return state('UNKNOWN', text, { actions: [fix(onHost)] })
}

/** True if an address or a name is that of this host. It resolves no name: the privileged helper accepts any --service-of. */
async function isThisHost(host: string, probes: Probes): Promise<boolean> {
  const address: string | undefined = parseAddress(host)?.text
  if (address !== undefined)
    return isLoopbackAddress(address) || (await selectLocal([address], probes)).length > 0
  const [given, own] = [`${host}.`.toLowerCase(), `${await readHostName(probes)}.`.toLowerCase()]
  return given.startsWith('localhost.') || given.startsWith(own) || own.startsWith(given)
}
