import { addressesOf } from '@lvs/host/addresses'
import { findKeepalived, type KeepalivedManager } from '@lvs/host/keepalived'
import {
  findConfigAtBoot,
  findKeepalivedOf,
  findManager,
  listDroppableScripts,
  locateConfig,
  withProcessRoot,
} from '@lvs/host/keepalived-conf'
import { type LogLine, unavailableConfig } from '@lvs/host/log'
import { type Outcome, type Probes, success, valueIfOk } from '@lvs/host/probes'
import { findBootStartBlocker, keepalivedUnit, readLastReload, readUptime } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import type { FirewallFacts } from '#shared/firewall/facts.ts'
import { mayReadFirewall, readFirewallState } from '#shared/firewall/gather.ts'
import { findLosses } from '#shared/kernel/losses.ts'
import { findStartTime } from '#shared/loaded-config/config-loaded.ts'
import { lacksKeepalived } from '#shared/other-servers/find.ts'
import { readSettled } from '#shared/read-settled.ts'
import {
  findOriginal,
  findOtherConfig,
  gatherExpected,
  gatherWithoutKeepalived,
} from './daemon/gather/expected.ts'
import { findNamespace, findTable } from './daemon/gather/namespace.ts'
import { findSecondKeepalived } from './daemon/gather/second-keepalived.ts'
import type { LocalDirectorFacts } from './facts.ts'
import { selectFirewall, usesIpv6 } from './firewall/gather/gather.ts'
import { gatherTakeover } from './gather-takeover.ts'
import { gatherSettings, gatherTable } from './ipvs/gather.ts'
import type { LogFacts } from './log/facts.ts'
import { describeLastRun, gatherLog, listSeenInstances, listSelfAddressed } from './log/gather.ts'
import { withoutRepaired } from './log/repaired.ts'
import { addTrackedFiles } from './log/tracked-files.ts'
import { type DirectorOptions, directorDefaults } from './options.ts'
import type { MtuRejections } from './path/facts.ts'
import { findLatePackets } from './path/gather/late-packets.ts'
import { gatherPath } from './path/gather/path.ts'
import { watchRejections } from './path/gather/rejections.ts'
import { readArpIgnore, readVmacs } from './path/gather/settings.ts'
import { findStoppedPrograms, findStuckInstances, pingVipsElsewhere } from './roles/gather/log-errors.ts'
import { gatherOwnVips, gatherRoles } from './roles/gather/roles.ts'
import { probeAdvertSenders } from './roles/gather/senders.ts'
import { addRunningFacts, renameVmacs } from './running/gather.ts'
import { countServers } from './sentences.ts'

/** The milliseconds that keepalived needs to end. */
const shutdownMs = 1_000

/**
 * Reads this director. A keepalived that ends empties the IPVS table shortly before its processes and VIPs are gone. So if
 * the table is empty while keepalived runs, everything is read again.
 */
export async function gatherLocal(
  options: DirectorOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<LocalDirectorFacts> {
  // Watching takes seconds, so it runs beside all the rest.
  const rejections = watchRejections(probes, deadline)
  const read = () => readLocal(options, rejections, probes, deadline)
  const [facts] = await Promise.all([readSettled(read, mayBeEnding, shutdownMs, deadline), rejections])
  return facts
}

function mayBeEnding({ expected, keepalived, ipvs }: LocalDirectorFacts): boolean {
  const isConfigured = expected.ok && expected.value.virtualServers > 0
  const isRunning = keepalived.ok && keepalived.value.running !== undefined
  const isEmpty = ipvs?.ok === true && !ipvs.value.noModule && ipvs.value.services === 0
  return isConfigured && isRunning && isEmpty
}

/** Reads all facts once: keepalived.conf, the processes, the VIPs, the log, IPVS, the path of packets and the firewall. */
async function readLocal(
  options: DirectorOptions,
  rejections: Promise<MtuRejections[]>,
  probes: Probes,
  deadline: Deadline,
): Promise<LocalDirectorFacts> {
  const pidFile = options['pid-file']
  const given = { config: options.config, configId: options['config-id'], pidFile }
  const located = await locateConfig(given, probes)
  const config = located.ok ? located.value.path : directorDefaults.config
  const isPrivileged: boolean = await mayReadFirewall(options.firewall, probes)
  const needsNoKeepalived: boolean = await lacksKeepalived(options['no-keepalived'], probes)
  const {
    expected: configured,
    model,
    read,
    judged,
  } = needsNoKeepalived
    ? await gatherWithoutKeepalived(isPrivileged, probes, deadline)
    : await gatherExpected(located, options, isPrivileged, probes, deadline)
  const expected = await renameVmacs(configured, probes, deadline)
  const known = valueIfOk(expected)
  const firewall: FirewallFacts = isPrivileged
    ? await readFirewallState(options.firewall, known === undefined || usesIpv6(known), probes, deadline)
    : 'not asked'
  const keepalived = located.ok
    ? await findKeepalivedOf(located.value, pidFile, read?.model.global, probes)
    : await findKeepalived({ pidFile }, probes)
  const [uptime, now] = [await readUptime(probes), deadline.today()]
  const running = valueIfOk(keepalived)?.running
  const managed = located.ok ? findManager(located.value, read?.model.global, running) : undefined
  const manager =
    keepalived.ok && running === undefined ? await addUnstarted(managed, probes, deadline) : managed
  // Each is undefined for the network namespace of the check, or else a pid in the other one. `unseen`: there is no such pid.
  const [vrrpPid, table] = await Promise.all([
    findNamespace('vrrp', running, probes),
    findTable(known?.ipvsNamespace, running, probes),
  ])
  const started = findStartTime({ now, uptime, keepalived })
  const daemonLocation = running === undefined ? 'unseen' : table
  const { network, syncDaemons } = await gatherRoles(known, vrrpPid, daemonLocation, probes, deadline)
  const selectAdopted = async (lines: readonly LogLine[]) =>
    read === undefined
      ? []
      : (await import('./daemon/gather/adopted.ts')).selectAdopted(lines, read, table, probes)
  const instances = known?.instances ?? []
  const intervals = new Map(instances.map(({ name, advertInterval = 1 }) => [name, advertInterval]))
  const logContext = {
    now,
    intervals,
    droppableScripts: read && listDroppableScripts(read.model),
    selfAddressed: listSelfAddressed(instances, network.ok ? network.value.interfaces : []),
    interfaces: new Map(instances.map(instance => [instance.name, instance.interface])),
    vips: new Map(instances.map(({ name, vips }) => [name, vips[0]?.address])),
    schedulers: read?.model.virtualServers.map(({ scheduler }) => scheduler),
    bindsChecks: read?.model.virtualServers.some(({ realServers }) =>
      realServers.some(({ checkers }) => checkers.some(({ source }) => source !== undefined)),
    ),
    config: judged ?? unavailableConfig,
  }
  const lastRun = describeLastRun({ now, uptime, keepalived }, instances)
  const addFiles = async (found: Outcome<LogFacts>): Promise<Outcome<LogFacts>> =>
    found.ok && running !== undefined && (!running.contained || running.root !== undefined)
      ? success(await addTrackedFiles(found.value, instances, withProcessRoot(running.root, probes)))
      : found
  const unit = manager === undefined ? 'keepalived.service' : manager.unit
  const rivals =
    running && located.ok ? await findSecondKeepalived(located.value, running, probes, deadline) : undefined
  // `sharedSince` tells the log reader that unrelated keepaliveds may log with the same tag.
  // A keepalived that manages the same VIPs is not unrelated: the lines of both explain what happens.
  const areOthersUnrelated =
    rivals?.others.every(({ shared }) => !shared?.ok || shared.value.length === 0) === true
  const sharedSince = running?.contained || areOthersUnrelated ? started : undefined
  const owner = { running, manager, sharedSince, instances: listSeenInstances(instances, network) }
  // Until the user selects one of several keepaliveds, each log may be the wrong one.
  const isAmbiguous = !located.ok && running !== undefined && running.others.length > 0
  const modified = known?.newest?.modified
  const isChanged = modified !== undefined && started !== undefined && modified > started
  // The log comes after the addresses: it then contains every change of role that the addresses may not show yet.
  const [log, reloaded] = await Promise.all([
    options['no-log'] || isAmbiguous || needsNoKeepalived
      ? undefined
      : gatherLog(options, logContext, started, owner, lastRun, selectAdopted, probes, deadline).then(
          addFiles,
        ),
    isChanged && unit !== undefined ? readLastReload(unit, probes, deadline) : undefined,
  ])
  const isVrrpHere = running !== undefined && vrrpPid === undefined && known !== undefined
  const isBalancing: boolean = countServers(known) > 0 || needsNoKeepalived
  const isFirewallHere = known !== undefined && (isBalancing ? table : vrrpPid) === undefined
  const hasServers = known === undefined || isBalancing
  const scripts = running?.contained ? [] : (read?.model.scripts ?? [])
  const [elsewhere, senders, stopped, stuck] =
    isVrrpHere && network.ok && log?.ok === true
      ? await Promise.all([
          pingVipsElsewhere(known, network.value, log.value, probes, deadline),
          probeAdvertSenders(known, network.value, log.value, probes, deadline),
          findStoppedPrograms(scripts, log.value.lasting ?? [], probes, deadline),
          findStuckInstances(instances, log.value, now, probes),
        ])
      : []
  const { ipvs, table: found } = hasServers ? await gatherTable(table, known?.ipvsNamespace, probes) : {}
  const vips = network.ok ? network.value.holdings.filter(({ quiet }) => !quiet) : []
  const restless = log?.ok === true ? addressesOf(log.value.restless) : []
  const roles = log?.ok === true ? log.value.instances : []
  const takeovers = roles.flatMap(({ last }) => (last?.to === 'MASTER' ? last.time : []))
  const localServers = valueIfOk(network)?.localServers
  const request = { vips, localServers, isPrivileged, restless, takeovers, skipsCables: options['no-ping'] }
  const latePackets =
    isVrrpHere && network.ok ? findLatePackets({ expected: known, vips }, roles, probes, deadline) : undefined
  const path =
    found === undefined || known === undefined || table === 'unseen'
      ? undefined
      : await gatherPath(
          {
            ...request,
            expected: known,
            blocks: model?.virtualServers,
            table: found,
            pid: table,
            rejections,
          },
          probes,
          deadline,
        )
  const pathFacts =
    !hasServers && isVrrpHere ? { settings: { arpIgnore: await readArpIgnore(instances, probes) } } : path
  const late = await latePackets
  const settings = await gatherSettings(known, table, probes)
  const isConfigOfProcess = located.ok && located.value.origin === 'process'
  const facts: LocalDirectorFacts = {
    now,
    uptime,
    config,
    otherConfig:
      located.ok && !isConfigOfProcess ? await findOtherConfig(config, running, probes) : undefined,
    configOriginal: running?.arguments.config === config ? await findOriginal(config, probes) : undefined,
    configAtBoot:
      isConfigOfProcess && pidFile === undefined && !running?.contained
        ? await findConfigAtBoot(config, probes)
        : undefined,
    expected,
    keepalived,
    needsNoKeepalived: needsNoKeepalived || undefined,
    manager,
    rivals,
    network,
    ownVips: model && table === undefined ? await gatherOwnVips(model, probes, deadline) : undefined,
    ipvs,
    path: late ? { ...pathFacts, late } : pathFacts,
    vmacs:
      isVrrpHere && instances.some(({ usesVmac }) => usesVmac)
        ? await readVmacs(instances, probes)
        : undefined,
    syncDaemons,
    settings,
    packetFilter: isFirewallHere
      ? await selectFirewall(firewall, known, network, probes, deadline)
      : undefined,
    log,
    elsewhere,
    senders,
    stopped,
    stuck: stuck?.length ? stuck : undefined,
    losses: await findLosses(network.ok ? network.value.bonded : [], settings.conntrackMax, probes, deadline),
    reloaded,
  }
  const takeover = await gatherTakeover(facts, probes)
  const current: LocalDirectorFacts = withoutRepaired(
    { ...facts, takeover },
    found,
    model,
    options['ignore-empty-pools'],
  )
  return addRunningFacts(current, table === undefined ? found : undefined, probes, deadline)
}

/** For a keepalived that does not run, sets `unstarted` if its unit is not started at boot. */
async function addUnstarted(
  manager: KeepalivedManager | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<KeepalivedManager | undefined> {
  const { unit } = manager ?? { unit: keepalivedUnit }
  const unstarted = unit === undefined ? undefined : await findBootStartBlocker(unit, false, probes, deadline)
  return unstarted === undefined ? manager : { ...manager, unit, unstarted }
}
