import { vipsOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { fix, thisHost } from '@lvs/host/findings'
import type { Checker, Model, VrrpInstance } from '@lvs/host/keepalived-conf'
import { findAddressAssignments, type Interface, readDevices, readInterfaces } from '@lvs/host/network'
import { forFirstReading, type Outcome, type Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { count, say } from '@lvs/plugin/text'
import { restoreOr } from '#advice/kernel.ts'
import type { ConfigGiven } from '../../options.ts'
import type { HostDiagnostic } from '../rules.ts'
import { type FilePlace, lintFiles } from './files.ts'
import { lintInterfaces, useCopy } from './interfaces.ts'

/**
 * Reports what the configuration names, but this host does not have.
 * With --copy, the file belongs to another host, so this one is not examined.
 */
export async function lintHost(
  model: Model,
  { copy }: ConfigGiven,
  place: FilePlace,
  probes: Probes,
  deadline: Deadline,
): Promise<HostDiagnostic[]> {
  if (copy) return lintInterfaces(model, undefined)
  const interfaces = await readDevices('/proc/self/net', probes)
  const bound = listForeignSources(model)
  const needsAddresses = hasUnicast(model) || bound.length > 0
  const addresses = needsAddresses ? await readInterfaces(forFirstReading(probes), deadline) : undefined
  return [
    ...lintInterfaces(model, interfaces),
    ...(addresses === undefined ? [] : [...lintUnicast(model, addresses), ...lintSources(bound, addresses)]),
    ...(await lintFiles(model, place, probes, deadline)),
  ]
}

/** True if an instance sends adverts to unicast peers. Only such instances need the addresses of the host. */
export function hasUnicast({ instances, global }: Model): boolean {
  return global.netNamespace === undefined && instances.some(({ unicastPeers }) => unicastPeers.length > 0)
}

/**
 * Reports unicast addresses that do not fit this host, as in a file copied from the other director. keepalived loads them.
 * Without its source address an instance stays in FAULT until 2.3.2.
 * Since 2.3.3 it runs (IP_FREEBIND in vrrp.c) and becomes MASTER, because no advert arrives there.
 * If it is its own only peer, it never hears another director.
 */
export function lintUnicast({ instances }: Model, here: Outcome<readonly Interface[]>): HostDiagnostic[] {
  if (!here.ok) {
    const text = say`the addresses of ${thisHost} are unknown: ${here.text}`
    return [{ rule: 'interface-unseen', text }]
  }
  return instances
    .filter(({ unicastPeers }) => unicastPeers.length > 0)
    .flatMap(instance => lintInstance(instance, here.value))
}

function lintInstance(
  { name, unicastSource, unicastPeers }: VrrpInstance,
  here: readonly Interface[],
): HostDiagnostic[] {
  const isHere = (address: string) => findAddressAssignments(address, here).length > 0
  const found: HostDiagnostic[] = []
  const [first, ...others] = unicastPeers
  const isOwnPeer: boolean = unicastPeers.every(({ value }) => isHere(value))
  const swap = fix(
    'Write the address of this host into unicast_src_ip, and that of the other director into unicast_peer',
  )
  if (unicastSource !== undefined && !isHere(unicastSource.value)) {
    const { value: address, mark } = unicastSource
    const text = say`unicast_src_ip ${address} of ${name} is not an address of ${thisHost}: ${name} receives no adverts`
    // Only a host that is its own peer shows that the file is that of the other director.
    const hint = [isOwnPeer ? swap : restoreOr(address, 'correct unicast_src_ip'), useCopy]
    found.push({ rule: 'unicast-source-elsewhere', text, mark, hint, values: { address } })
  }
  if (first !== undefined && isOwnPeer) {
    const { value: address, mark } = first
    const text = say`unicast_peer ${address} of ${name} is ${thisHost} itself: both directors become MASTER`
    const related = others.slice(0, 5).flatMap(({ mark }) => (mark ? { mark, text: 'this host too' } : []))
    found.push({ rule: 'unicast-peer-here', text, mark, hint: [swap, useCopy], related, values: { address } })
  }
  return found
}

/**
 * Lists the health checks with a source address (bindto).
 * After a file is copied, only the other director may have that address. VIPs are skipped, because they move.
 */
function listForeignSources({ instances, virtualServers, global }: Model): readonly Checker[] {
  if (global.netNamespace !== undefined || global.ipvsNamespace !== undefined) return []
  const vips = new Set(vipsOf(instances))
  const checkers = virtualServers.flatMap(({ realServers }) => realServers.flatMap(server => server.checkers))
  return checkers.filter(({ source }) => source?.address !== undefined && !vips.has(source.address))
}

function lintSources(checkers: readonly Checker[], here: Outcome<readonly Interface[]>): HostDiagnostic[] {
  if (!here.ok) return []
  const strange = checkers.filter(
    ({ source }) => findAddressAssignments(source?.address ?? '', here.value).length === 0,
  )
  return groupAlike(strange, ({ source }) => source?.address).map(same => {
    const address = same[0].source?.address ?? ''
    return {
      rule: 'bind-address-missing',
      text: say`bindto ${address} is not an address of ${thisHost}: ${count(same.length, 'health check')} cannot connect`,
      mark: same[0].mark,
      hint: [restoreOr(address, 'correct or remove bindto'), useCopy],
      affected: same.map(checker => checker.mark),
      values: { address, healthChecks: same.length },
    }
  })
}
