/** Finds and reads keepalived.conf, and reduces it to `ExpectedFacts`: what the check expects on this director. */

import { formatService } from '@lvs/host/addresses'
import {
  type ConfigFiles,
  type ConfigLocation,
  isEmptied,
  type Model,
  parseCompleteConfig,
  type ReadConfig,
  readLocated,
  type SyncGroup,
  servicesOf,
  syncDaemonOf,
  type VirtualServer,
  type VrrpInstance,
} from '@lvs/host/keepalived-conf'
import type { JudgedConfig } from '@lvs/host/log'
import { type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import { findNewest } from '#shared/loaded-config/last-load.ts'
import { findLoadedModel } from '#shared/loaded-config/loaded-model.ts'
import { listOtherServers, readWithoutKeepalived } from '#shared/other-servers/find.ts'
import type { ExpectedFacts } from '../../facts.ts'
import { listServices } from '../../firewall/gather/gather.ts'
import type { DirectorOptions } from '../../options.ts'
import { listRealServers } from '../../path/gather/real-servers.ts'

/**
 * Reads what the check needs from keepalived.conf, without passwords and arguments of scripts.
 * @param withServices also lists each balanced address and port, which only the analysis of the firewall needs
 */
export async function readExpected(
  { sources, configId }: ConfigFiles,
  { model, parsed }: ReadConfig,
  withServices: boolean,
  probes: Probes,
): Promise<ExpectedFacts> {
  const files = [...sources.main, ...[...sources.includes.values()].flat()]
  const { delays, netNamespace, ipvsNamespace } = model.global
  const tracked = mapTracked(model)
  return {
    configId,
    conditional: parsed.conditions.size > 0,
    newest: await findNewest(files, probes),
    instances: model.instances.map(instance => ({
      name: instance.name,
      interface: instance.interface?.value,
      ownInterface: instance.ownInterface,
      ...(tracked.get(instance.name) ?? listTracked([])),
      advertInterval: instance.advertInterval.value,
      group: instance.multicastGroup,
      ...(instance.unicastPeers.length > 0 && { peers: instance.unicastPeers.map(({ value }) => value) }),
      ...(instance.unicastSource !== undefined && { source: instance.unicastSource.value }),
      ...(instance.authentication?.type === 'AH' && { usesAh: true as const }),
      ...(instance.sendsFromVmac && { usesVmacForAdverts: true as const }),
      ...(instance.useVmac && { usesVmac: true as const }),
      routerId: instance.routerId?.value,
      candidate: instance.candidate,
      vips: instance.vips.map(({ address, device, prefix }) => ({ address, device, prefix })),
    })),
    groups: model.syncGroups.map(({ name, members }) => ({
      name,
      members: members.map(({ value }) => value),
    })),
    idleSeconds: model.global.timeouts?.tcp,
    syncDaemon: syncDaemonOf(model),
    delays,
    ...(files.some(isEmptied) && { includesNull: true }),
    netNamespace,
    ipvsNamespace,
    virtualServers: model.virtualServers.length,
    ...describeServers(model.virtualServers, withServices),
  }
}

type ServerFacts = Pick<ExpectedFacts, 'lingering' | 'services' | 'realServers' | 'natServers'>

function describeServers(blocks: readonly VirtualServer[], withServices: boolean): ServerFacts {
  return {
    lingering: blocks.flatMap(listLingering),
    ...(withServices ? { services: listServices(blocks) } : {}),
    realServers: listRealServers(blocks),
    natServers: { 4: countNat(blocks, 4), 6: countNat(blocks, 6) },
  }
}

/** Adds the virtual servers that keepalived does not provide. Their path through this host needs the same settings. */
function addOthers(
  own: ExpectedFacts,
  others: readonly VirtualServer[],
  withServices: boolean,
): ExpectedFacts {
  if (others.length === 0) return own
  const rulesFile: string | undefined = others.find(({ origin }) => origin === 'rules file')?.mark.file
  return { ...own, ...describeServers(others, withServices), otherServers: others.length, rulesFile }
}

/** Returns what each instance tracks. The members of a sync group change their role together, so they share everything. */
function mapTracked({ instances, syncGroups }: Model) {
  const groups = new Map(
    syncGroups.flatMap(group => group.members.map(({ value }) => [value, group] as const)),
  )
  return new Map(
    [...Map.groupBy(instances, instance => groups.get(instance.name) ?? instance)].flatMap(
      ([owner, members]) => {
        const tracked = listTracked([...members, owner])
        return members.map(({ name }) => [name, tracked] as const)
      },
    ),
  )
}

function listTracked(trackers: readonly (VrrpInstance | SyncGroup)[]) {
  const interfaces = trackers.flatMap(tracker => tracker.trackInterfaces).filter(link => link.causesFault)
  const scripts = trackers.flatMap(tracker => tracker.trackScripts).filter(script => !script.isReversed)
  return {
    trackedInterfaces: uniq(interfaces.map(({ value }) => value)),
    scripts: uniq(scripts.map(({ value }) => value)),
  }
}

/**
 * Returns the virtual server if its persistent clients may stay on a failed real server.
 * With inhibit_on_failure, that server stays in the table with weight 0, and keeps them.
 */
function listLingering(block: VirtualServer) {
  const { name, persistence, realServers } = block
  const isLingering = persistence !== undefined && realServers.some(server => server.inhibitOnFailure)
  if (!isLingering) return []
  const hasRange = block.targets.some(target => target.kind !== 'fwmark' && target.first !== target.last)
  // A range may contain thousands of services.
  const services = hasRange ? undefined : Array.from(servicesOf(block), formatService)
  return [{ name, seconds: persistence.timeout, services }]
}

function countNat(servers: readonly VirtualServer[], family: 4 | 6): number {
  return sumBy(servers, ({ targets, realServers }) => {
    if (!targets.some(target => target.family === family)) return 0
    return realServers.filter(real => real.method === 'NAT' && real.family === family).length
  })
}

/**
 * The configuration that was read.
 * Only `expected` goes into the facts: the whole configuration is too long, and contains passwords.
 */
interface GatheredConfig {
  readonly expected: Outcome<ExpectedFacts>
  readonly model?: Model
  readonly read?: ReadConfig
  readonly judged?: JudgedConfig
}

/** For --no-keepalived: the expected virtual servers are those that a rules file or another program provides. */
export async function gatherWithoutKeepalived(
  withServices: boolean,
  probes: Probes,
  deadline: Deadline,
): Promise<GatheredConfig> {
  const model: Model = await readWithoutKeepalived(probes, deadline)
  const nothing: ExpectedFacts = {
    configId: '',
    conditional: false,
    newest: undefined,
    instances: [],
    syncDaemon: undefined,
    netNamespace: undefined,
    ipvsNamespace: undefined,
    virtualServers: 0,
    ...describeServers([], withServices),
  }
  return { expected: success(addOthers(nothing, model.virtualServers, withServices)), model }
}

/** Reads keepalived.conf. After an edit without a reload, the loaded version counts if an earlier run has saved it. */
export async function gatherExpected(
  located: Outcome<ConfigLocation>,
  options: DirectorOptions,
  withServices: boolean,
  probes: Probes,
  deadline: Deadline,
): Promise<GatheredConfig> {
  if (!located.ok) return { expected: located }
  const { namespace, running } = located.value
  const files = await readLocated(located.value, probes, deadline)
  if (!files.ok) return { expected: files }
  const read = await parseCompleteConfig(files.value)
  if (!read.ok) return { expected: read }
  const { model, edit } = await findLoadedModel(located.value, read.value.model, options, probes, deadline)
  const loaded: ReadConfig = { ...read.value, model }
  // `edit` is a change that waits for a reload. Its `changes` are only known if `model` is the saved, loaded version.
  const isAsLoaded = edit === undefined || edit.changes !== undefined || undefined
  const others =
    model.instances.length > 0 ? await listOtherServers({ model, running }, probes, deadline) : []
  const expected = addOthers(
    await readExpected(files.value, loaded, withServices, probes),
    others,
    withServices,
  )
  const { judgeLines } = await import('@lvs/host/keepalived-conf')
  return {
    expected: success({ ...expected, isAsLoaded, netNamespace: namespace ?? expected.netNamespace }),
    model,
    read: loaded,
    judged: {
      judgeLine: judgeLines({ ...files.value, read: read.value }),
      modified: expected.newest?.modified ?? 0,
    },
  }
}
