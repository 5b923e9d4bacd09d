import { findAbsentVips, findProxies, gatherPrograms, listProxyProcesses } from '@lvs/balancers/proxy'
import { familyOf, keyOfService } from '@lvs/host/addresses'
import { findMasterScript, locateConfig, type Model } from '@lvs/host/keepalived-conf'
import { findAddressAssignments, type Interface, isLoopback, readInterfaces } from '@lvs/host/network'
import { forFirstReading, type Outcome, type Probes, success, valueIfOk } from '@lvs/host/probes'
import type { Process } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { gatherFirewall } from '#shared/firewall/gather.ts'
import { readLoadedModel } from '#shared/loaded-config/loaded-model.ts'
import type { ForwardedService, LocalServerFacts, OwnVip, SocketFacts } from '../facts.ts'
import { selectFirewall } from '../firewall/gather/gather.ts'
import { findDirectorFacingLinks } from '../interfaces/director-links.ts'
import { trimInterfaces } from '../interfaces/gather.ts'
import { readLoad } from '../load/gather.ts'
import type { RealServerOptions } from '../options.ts'
import { gatherPath } from '../path/gather/gather.ts'
import { gatherSockets } from '../service/gather.ts'
import { findListening } from '../service/listening.ts'
import { gatherTakeover } from './gather-takeover.ts'

/**
 * Collects the facts for --local-service: services that a director serves itself.
 * Packets reach them as they reach a real server with DR.
 */
export async function gatherOnDirector(
  options: RealServerOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<LocalServerFacts> {
  const usesIpv6: boolean = options['local-service'].some(({ vip }) => familyOf(vip) === 6)
  const [interfaces, load, firewall, { model, keepalived, isElsewhere, ...own }] = await Promise.all([
    readInterfaces(forFirstReading(probes), deadline),
    readLoad(probes),
    gatherFirewall(options.firewall, probes, deadline, usesIpv6),
    readOwnConfig(options, probes, deadline),
  ])
  const targets = options['local-service'].map(
    ({ vip, ...service }): ForwardedService => ({ method: 'DR', vip, rip: undefined, service }),
  )
  const all = interfaces.ok ? interfaces.value : []
  const vips = uniq(options['local-service'].map(({ vip }) => vip))
  const isLocal = (vip: string): boolean => findAddressAssignments(vip, all).length > 0
  const findRole = (vip: string): OwnVip['role'] => {
    if (isLocal(vip)) return 'holder'
    if (isElsewhere) return 'other namespace'
    if (!interfaces.ok || model === undefined) return 'unknown'
    return findMasterScript(vip, model) === undefined ? 'standby' : 'standby with a script'
  }
  const facing = Object.fromEntries(
    vips.map(vip => [vip, options.interface.length > 0 ? options.interface : listLinks(vip, model, all)]),
  )
  const pendingSockets = gatherSockets(targets, isLocal, probes, deadline)
  const request = {
    targets,
    likely: [],
    gateways: [],
    interfaces: all,
    facing,
    isLocal,
    sockets: pendingSockets,
  }
  const ports = options['local-service'].flatMap(({ vip, protocol, port }) => {
    const key: string = keyOfService(vip, { protocol, port })
    return protocol === 'TCP' && !isElsewhere ? { key, vip, port } : []
  })
  const proxies = findProxies(probes, deadline)
  // The processes of HAProxy or nginx behind the ports. Their open files are counted.
  const suspects = proxies.then(found => listProxyProcesses(ports, found))
  const [sockets, path, filter, programs] = await Promise.all([
    pendingSockets.then(found => addAbsentVips(found, targets, findRole, probes)),
    gatherPath({ ...request, suspects }, probes, deadline),
    selectFirewall(firewall, targets, { facing, interfaces, directors: [] }, probes, deadline),
    proxies.then(found => gatherPrograms(ports, found, probes, deadline, options['role-checks'])),
  ])
  const facts: LocalServerFacts = {
    from: 'the options',
    expected: success({ targets, gateways: [], marks: [], excess: false }),
    ownVips: vips.map(address => ({ address, role: findRole(address) })),
    interfaces: interfaces.ok ? success(trimInterfaces(all, targets, facing)) : interfaces,
    facing,
    routes: {},
    sockets,
    path,
    load,
    ...(programs.length > 0 && { programs }),
    ...filter,
    ...own,
  }
  const takeover = model && (await gatherTakeover(facts, model, keepalived, deadline.today(), probes))
  return { ...facts, takeover }
}

/**
 * Adds the proxies that cannot open a closed port because its VIP is absent.
 * Only ports that should be open count: a notify script may start a proxy after its VIP has arrived.
 */
async function addAbsentVips(
  sockets: Outcome<SocketFacts>,
  targets: readonly ForwardedService[],
  findRole: (vip: string) => OwnVip['role'],
  probes: Probes,
): Promise<Outcome<SocketFacts>> {
  if (!sockets.ok) return sockets
  const absent = new Set(targets.flatMap(({ vip }) => (vip && findRole(vip) === 'standby' ? vip : [])))
  const closed: number[] = findListening(targets, sockets.value).flatMap(({ port, isOpen, openOn }) =>
    isOpen || openOn.length > 0 ? [] : port.port,
  )
  const absentVips = await findAbsentVips(uniq(closed), [...absent], probes)
  return absentVips.length === 0 ? sockets : success({ ...sockets.value, absentVips })
}

/** Reads the keepalived.conf of this director. `isElsewhere` is true if keepalived has a network namespace of its own. */
async function readOwnConfig(
  { config, 'config-id': configId }: RealServerOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<
  { readonly model?: Model; readonly keepalived?: Process; readonly isElsewhere: boolean } & Pick<
    LocalServerFacts,
    'ownConfig' | 'ownNamespace'
  >
> {
  const located = await locateConfig({ config, configId }, probes)
  if (!located.ok) return { isElsewhere: false, ownConfig: located }
  const { source, running, namespace } = located.value
  const read = await readLoadedModel(source, located.value.configId, probes, deadline, located.value.programs)
  const model = valueIfOk(read)
  const ownNamespace = namespace ?? model?.global.netNamespace
  const isElsewhere = running === undefined ? ownNamespace !== undefined : running.network === 'other'
  return {
    model,
    keepalived: running?.parent,
    isElsewhere,
    ownNamespace,
    ownConfig: read.ok ? undefined : read,
  }
}

/**
 * Lists the interfaces on which packets for a VIP arrive or leave: its own one, and for a vmac also the interface below it.
 * They come from keepalived.conf too, because a standby has no VIP, and perhaps no vmac.
 */
function listLinks(vip: string, model: Model | undefined, all: readonly Interface[]): readonly string[] {
  const configured = (model?.instances ?? []).flatMap(({ vips, interface: main, ownInterface }) =>
    vips.flatMap(({ address, device }) =>
      address !== vip
        ? []
        : [device ?? [], (device ?? ownInterface) === ownInterface ? (main?.value ?? []) : []],
    ),
  )
  const names = new Set([
    ...configured.flat(),
    ...findAddressAssignments(vip, all).map(assignment => assignment.interface.name),
  ])
  const isInternal = all.some(link => names.has(link.name) && (isLoopback(link) || link.kind === 'dummy'))
  return names.size === 0 || isInternal ? findDirectorFacingLinks(vip, [], all) : [...names]
}
