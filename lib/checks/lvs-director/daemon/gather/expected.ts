import { formatService } from '../../../../core/service.ts'
import type { Model, SyncGroup, VirtualServer, VrrpInstance } from '../../../../parsers/keepalived/model.ts'
import type { ReadConfig } from '../../../../parsers/keepalived/read.ts'
import { servicesOf } from '../../../../parsers/keepalived/services.ts'
import type { ConfigFiles } from '../../../../parsers/keepalived/sources.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { ExpectedFacts } from '../../facts.ts'
import { listServices } from '../../packet-filter/gather/packet-filter.ts'
import { listRealServers } from '../../path/gather/real-servers.ts'

/** Reads what the check needs from keepalived.conf, without passwords and scripts. */
export async function readExpected(
  { sources, configId }: ConfigFiles,
  { model, parsed }: ReadConfig,
  withServices: boolean,
  probes: Probes,
): Promise<ExpectedFacts> {
  const files = [...sources.main, ...[...sources.includes.values()].flat()]
  const paths = new Set(files.filter(({ status }) => status === 'read').map(({ path }) => path))
  const { delays, netNamespace, ipvsNamespace } = model.global
  const tracked = mapTracked(model)
  return {
    configId,
    conditional: parsed.conditions.size > 0,
    newest: await findNewest([...paths], probes),
    instances: model.instances.map(
      ({ name, interface: device, ownInterface, vips, advertInterval, routerId, state, multicastGroup }) => ({
        ...(state.value === 'BACKUP' && { isBackup: true as const }),
        name,
        interface: device?.value,
        ownInterface,
        ...(tracked.get(name) ?? listTracked([])),
        advertInterval: advertInterval.value,
        group: multicastGroup,
        routerId: routerId?.value,
        vips: vips.map(each => ({ address: each.address, device: each.device, prefix: each.prefix })),
      }),
    ),
    groups: model.syncGroups.map(({ name, members }) => ({
      name,
      members: members.map(({ value }) => value),
    })),
    syncDaemon: readSyncDaemon(model),
    delays,
    notifies: model.scripts.some(({ keyword }) => keyword.includes('notify')),
    netNamespace,
    ipvsNamespace,
    virtualServers: model.virtualServers.length,
    lingering: model.virtualServers.flatMap(listLingering),
    ...(withServices ? { services: listServices(model.virtualServers) } : {}),
    realServers: listRealServers(model.virtualServers),
    natServers: { 4: countNat(model.virtualServers, 4), 6: countNat(model.virtualServers, 6) },
  }
}

/** What each instance tracks. The members of a sync group change their role together, so they share everything. */
function mapTracked({ instances, syncGroups }: Model) {
  const groups = new Map(
    syncGroups.flatMap(group => group.members.map(({ value }) => [value, group] as const)),
  )
  return new Map(
    [...Map.groupBy(instances, each => groups.get(each.name) ?? each)].flatMap(([owner, members]) => {
      const tracked = listTracked([...members, owner])
      return members.map(({ name }) => [name, tracked] as const)
    }),
  )
}

function listTracked(trackers: readonly (VrrpInstance | SyncGroup)[]) {
  const interfaces = trackers.flatMap(each => each.trackInterfaces).filter(each => each.causesFault)
  const scripts = trackers.flatMap(each => each.trackScripts).filter(each => !each.isReversed)
  return {
    trackedInterfaces: [...new Set(interfaces.map(({ value }) => value))],
    scripts: [...new Set(scripts.map(({ value }) => value))],
  }
}

async function findNewest(paths: readonly string[], probes: Probes): Promise<ExpectedFacts['newest']> {
  let newest: ExpectedFacts['newest']
  for (const path of paths) {
    const about = await probes.describeFile(path)
    if (about.ok && about.value.modified > (newest?.modified ?? 0)) {
      newest = { path, modified: about.value.modified }
    }
  }
  return newest
}

/** Without an id, keepalived uses the virtual_router_id of the instance. */
function readSyncDaemon({ global, instances }: Model): ExpectedFacts['syncDaemon'] {
  const daemon = global.syncDaemon?.value
  if (daemon === undefined) return undefined
  const leading = instances.find(({ name }) => name === daemon.instance) ?? instances[0]
  return { ...daemon, id: daemon.id ?? leading?.routerId?.value }
}

/** With inhibit_on_failure, a failed real server stays in the table with weight 0, and keeps its persistent clients. */
function listLingering(block: VirtualServer) {
  const { name, persistence, realServers } = block
  const isLingering = persistence !== undefined && realServers.some(each => each.inhibitOnFailure)
  if (!isLingering) return []
  const hasRange = block.targets.some(each => each.kind !== 'fwmark' && each.first !== each.last)
  // A range may contain thousands of services.
  const services = hasRange ? undefined : Array.from(servicesOf(block), formatService)
  return [{ name, seconds: persistence.timeout, services }]
}

function countNat(servers: readonly VirtualServer[], family: 4 | 6): number {
  return servers.reduce((sum, { targets, realServers }) => {
    if (!targets.some(target => target.family === family)) return sum
    return sum + realServers.filter(real => real.method === 'NAT' && real.family === family).length
  }, 0)
}
