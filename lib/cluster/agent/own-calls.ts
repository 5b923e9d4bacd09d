/**
 * Chooses the checks to run on this host when the caller names none, from its NRPE commands, its keepalived.conf and its
 * interfaces.
 */

import { listOtherServers, noKeepalived } from '@lvs/checks/facts'
import { isLoopbackAddress } from '@lvs/host/addresses'
import { defaultConfigs } from '@lvs/host/keepalived'
import {
  type ConfigLocation,
  listVipsWithoutVrrp,
  locateConfig,
  type Model,
  readModel,
} from '@lvs/host/keepalived-conf'
import { type Interface, readInterfaces, readLocalAddresses } from '@lvs/host/network'
import { type Probes, valueIfOk } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { hasKeepalived, listCalls, listCallsOfDirector, readNrpe } from './nrpe-calls.ts'

/** The part of the context that is needed here. Of `checks`, only the names matter. */
type Context = { readonly checks: object; readonly probes: Probes; readonly deadline: Deadline }

type Calls = readonly (readonly string[])[]

const withoutKeepalived: readonly string[] = ['check_lvs_director', 'check_ipvs_drift', 'check_vip_conflict']

/**
 * Returns the checks of this host: those of its NRPE agent, and the usual ones for a director or a real server that these lack.
 * @param hasNoKeepalived the user has given --no-keepalived
 */
export async function findOwnCalls(context: Context, hasNoKeepalived = false): Promise<Calls> {
  const { checks, probes } = context
  if (hasNoKeepalived) return withoutKeepalived.map(check => [check, '--no-keepalived'])
  const { commands } = await readNrpe(probes)
  // The sample file has commands for all kinds of hosts, under the names of the checks.
  const commandsInUse = Object.entries(commands).filter(
    ([name, line]) => !(Object.hasOwn(checks, name) && isSample(line, name)),
  )
  const calls = listCalls(Object.fromEntries(commandsInUse), Object.keys(checks))
  // The names of generated commands begin with `lvs_`. They are complete, so no usual check is added.
  if (commandsInUse.some(([name]) => name.startsWith('lvs_')) && calls.length > 0) return calls
  const usual = await chooseUsualCalls(context)
  return [...calls, ...usual.filter(([check]) => !calls.some(([name]) => name === check))]
}

/**
 * Chooses by keepalived.conf if that is readable. An unreadable file, or keepalived without a file, means a director.
 * So do virtual servers in IPVS or in a rules file. Any other host may be a real server.
 */
async function chooseUsualCalls(context: Context): Promise<Calls> {
  const { probes, deadline } = context
  const located = await locateConfig({}, probes)
  // One check is enough to report why the file is unknown.
  if (!located.ok) return [['check_lvs_director']]
  const { path, source, configId } = located.value
  const model = await readModel(source, configId, probes, deadline)
  if (model.ok) return chooseByConfig(model.value, located.value, context)
  if (model.kind !== 'missing' || hasKeepalived(located.value)) return listCallsOfDirector(path)
  const isDirector: boolean = (await listOtherServers(noKeepalived, probes, deadline)).length > 0
  // The first check reports the missing keepalived, and names the option for a director without one.
  return isDirector
    ? [['check_lvs_director'], ['check_ipvs_drift', '--no-keepalived']]
    : chooseByVips(context)
}

/** True if an NRPE command has no options but the default file, as in the sample configuration. */
function isSample(line: string, check: string): boolean {
  return line.endsWith(`/${check}`) || line.endsWith(`/${check} --config ${defaultConfigs[0]}`)
}

/**
 * Chooses the checks from keepalived.conf.
 * A real server may have a copy of the file, and a director may be its own real server.
 */
async function chooseByConfig(
  model: Model,
  location: ConfigLocation,
  { probes, deadline }: Context,
): Promise<Calls> {
  const { instances, virtualServers } = model
  const addresses = await readLocalAddresses('/proc/net', probes)
  const ownAddresses = new Set(valueIfOk(addresses) ?? [])
  // Many files name a sorry server on the loopback that nobody runs. The plan of a cluster skips it too.
  const isOwnSorry = (address = ''): boolean => ownAddresses.has(address) && !isLoopbackAddress(address)
  const isRealServer = virtualServers.some(
    ({ realServers, sorryServer }) =>
      realServers.some(({ address }) => ownAddresses.has(address)) || isOwnSorry(sorryServer?.address),
  )
  const { path, source, configId, running } = location
  const id = configId === undefined ? [] : ['--config-id', configId]
  const asRealServer = isRealServer ? [['check_lvs_realserver', '--config', source, ...id]] : []
  // Without any keepalived, the file is only a copy on a real server.
  if (isRealServer && !hasKeepalived(location) && !(await probes.findProgram('keepalived')).ok)
    return asRealServer
  const others = await listOtherServers({ model, running }, probes, deadline)
  const needless = [
    // A director with only VRRP has no IPVS table to compare.
    virtualServers.length + others.length === 0 && instances.length > 0 && 'check_ipvs_drift',
    // The file names no VIP that could be in conflict.
    instances.length === 0 && listVipsWithoutVrrp(model) === undefined && 'check_vip_conflict',
    // keepalived runs in another network namespace, so the requests of the check would leave from the wrong one.
    running?.network === 'other' && 'check_vip_conflict',
  ]
  return [...listCallsOfDirector(path).filter(([check = '']) => !needless.includes(check)), ...asRealServer]
}

/** The interfaces that the kernel creates for IPIP and GRE. */
export const tunnelNames: readonly string[] = ['tunl0', 'ip6tnl0', 'gre0', 'ip6gre0']

/** Chooses the checks of a real server from its VIPs, which are on lo, on a dummy interface or on a tunnel. */
async function chooseByVips({ probes, deadline }: Context): Promise<Calls> {
  const interfaces = await readInterfaces(probes, deadline)
  const all = valueIfOk(interfaces) ?? []
  // A tunnel that is up without an address unpacks packets for the VIPs of another interface.
  const hasBareTunnel: boolean = all.some(
    link => tunnelNames.includes(link.name) && link.flags.includes('UP') && listVips(link).length === 0,
  )
  return all.flatMap(link => {
    const isTunnel: boolean = tunnelNames.includes(link.name)
    const words: string[] = listVips(link).flatMap(vip => ['--vip', vip])
    const method: string = isTunnel || hasBareTunnel ? 'TUN' : 'DR'
    return words.length === 0 ? [] : [['check_lvs_realserver', '--method', method, ...words]]
  })
}

/** Returns the VIPs that a real server has on an interface. Only lo, a dummy interface or a tunnel has any. */
export function listVips({ name, kind, addresses }: Interface): string[] {
  if (name !== 'lo' && kind !== 'dummy' && !tunnelNames.includes(name)) return []
  return addresses.flatMap(({ address, scope }) =>
    scope === 'link' || /^127\.|^::1$/.test(address) ? [] : address,
  )
}
