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
import { gatherExpected, gatherWithoutKeepalived } from './daemon/gather/expected.ts'
import { findNamespace, findTable } from './daemon/gather/namespace.ts'
import { findOriginal, findOtherConfig } from './daemon/gather/other-configs.ts'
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
import { addRunningFacts } from './running/gather.ts'
import { renameVmacs } from './running/vmac-names.ts'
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

/**
 * Reads all facts once, in this order: keepalived.conf, the firewall, the processes, the VIPs, the log, the probes that the log
 * calls for, the IPVS table, and the path of packets. A fact is undefined if it does not apply to this director.
 * @param rejections the running watch for packets that this host rejects because they exceed an MTU
 */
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
    // A summary of keepalived.conf. `model` is its whole content. With --no-keepalived, `parsed` and `judged` are undefined.
    expected: fromFile,
    model,
    read: parsed,
    judged,
  } = needsNoKeepalived
    ? await gatherWithoutKeepalived(isPrivileged, probes, deadline)
    : await gatherExpected(located, options, isPrivileged, probes, deadline)
  const expected = await renameVmacs(fromFile, probes, deadline)
  const configFacts = valueIfOk(expected)
  const firewall: FirewallFacts = isPrivileged
    ? await readFirewallState(
        options.firewall,
        configFacts === undefined || usesIpv6(configFacts),
        probes,
        deadline,
      )
    : 'not asked'
  const keepalived = located.ok
    ? await findKeepalivedOf(located.value, pidFile, parsed?.model.global, probes)
    : await findKeepalived({ pidFile }, probes)
  const [uptime, now] = [await readUptime(probes), deadline.today()]
  const running = valueIfOk(keepalived)?.running
  // The manager is the container or the unit that runs keepalived. It is undefined for a plain keepalived.service.
  const foundManager = located.ok ? findManager(located.value, parsed?.model.global, running) : undefined
  const manager =
    keepalived.ok && running === undefined ? await addUnstarted(foundManager, probes, deadline) : foundManager
  // Each is undefined for the network namespace of the check, or else a pid in the other one. `unseen`: there is no such pid.
  const [vrrpPid, tableAt] = await Promise.all([
    findNamespace('vrrp', running, probes),
    findTable(configFacts?.ipvsNamespace, running, probes),
  ])
  const started = findStartTime({ now, uptime, keepalived })
  const syncDaemonAt = running === undefined ? 'unseen' : tableAt
  const { network, syncDaemons } = await gatherRoles(configFacts, vrrpPid, syncDaemonAt, probes, deadline)
  // Selects the harmless ones among the log lines about IPVS entries that existed before keepalived started.
  const selectAdopted = async (lines: readonly LogLine[]) =>
    parsed === undefined
      ? []
      : (await import('./daemon/gather/adopted.ts')).selectAdopted(lines, parsed, tableAt, probes)
  const instances = configFacts?.instances ?? []
  const intervals = new Map(instances.map(({ name, advertInterval = 1 }) => [name, advertInterval]))
  const logContext = {
    now,
    intervals,
    droppableScripts: parsed && listDroppableScripts(parsed.model),
    selfAddressed: listSelfAddressed(instances, network.ok ? network.value.interfaces : []),
    interfaces: new Map(instances.map(instance => [instance.name, instance.interface])),
    vips: new Map(instances.map(({ name, vips }) => [name, vips[0]?.address])),
    schedulers: parsed?.model.virtualServers.map(({ scheduler }) => scheduler),
    bindsChecks: parsed?.model.virtualServers.some(({ realServers }) =>
      realServers.some(({ checkers }) => checkers.some(({ source }) => source !== undefined)),
    ),
    config: judged ?? unavailableConfig,
  }
  const lastRun = describeLastRun({ now, uptime, keepalived }, instances)
  // The files of a container (`contained`) can only be read if `root`, its /proc/PID/root, is known.
  const withTrackedFiles = async (found: Outcome<LogFacts>): Promise<Outcome<LogFacts>> =>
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
  // `others` are further keepaliveds that fit the options.
  const isAmbiguous = !located.ok && running !== undefined && running.others.length > 0
  const modified = configFacts?.newest?.modified
  const isEdited = modified !== undefined && started !== undefined && modified > started
  // The log comes after the addresses: it then contains every change of role that the addresses may not show yet.
  const [log, reloaded] = await Promise.all([
    options['no-log'] || isAmbiguous || needsNoKeepalived
      ? undefined
      : gatherLog(options, logContext, started, owner, lastRun, selectAdopted, probes, deadline).then(
          withTrackedFiles,
        ),
    // If keepalived.conf was edited after the start, systemd may know whether a reload has followed.
    isEdited && unit !== undefined ? readLastReload(unit, probes, deadline) : undefined,
  ])
  // "Here" is the network namespace of the check. The firewall that matters is that of IPVS, or without virtual servers of VRRP.
  const isVrrpHere = running !== undefined && vrrpPid === undefined && configFacts !== undefined
  const isBalancing: boolean = countServers(configFacts) > 0 || needsNoKeepalived
  const isFirewallHere = configFacts !== undefined && (isBalancing ? tableAt : vrrpPid) === undefined
  const needsTable = configFacts === undefined || isBalancing
  // The scripts of a container are left out of the search for stopped programs.
  const scripts = running?.contained ? [] : (parsed?.model.scripts ?? [])
  const [elsewhere, senders, stopped, stuck] =
    isVrrpHere && network.ok && log?.ok === true
      ? await Promise.all([
          pingVipsElsewhere(configFacts, network.value, log.value, probes, deadline),
          probeAdvertSenders(configFacts, network.value, log.value, probes, deadline),
          findStoppedPrograms(scripts, log.value.lasting ?? [], probes, deadline),
          findStuckInstances(instances, log.value, now, probes),
        ])
      : []
  const { ipvs, table } = needsTable ? await gatherTable(tableAt, configFacts?.ipvsNamespace, probes) : {}
  // A `quiet` VIP is on lo or a dummy interface, as on a real server. `restless` real servers have left the table repeatedly.
  const vips = network.ok ? network.value.holdings.filter(({ quiet }) => !quiet) : []
  const restless = log?.ok === true ? addressesOf(log.value.restless) : []
  const instanceLogs = log?.ok === true ? log.value.instances : []
  const takeovers = instanceLogs.flatMap(({ last }) => (last?.to === 'MASTER' ? last.time : []))
  const localServers = valueIfOk(network)?.localServers
  const request = { vips, localServers, isPrivileged, restless, takeovers, skipsCables: options['no-ping'] }
  const latePackets =
    isVrrpHere && network.ok
      ? findLatePackets({ expected: configFacts, vips }, instanceLogs, probes, deadline)
      : undefined
  const path =
    table === undefined || configFacts === undefined || tableAt === 'unseen'
      ? undefined
      : await gatherPath(
          {
            ...request,
            expected: configFacts,
            blocks: model?.virtualServers,
            table,
            pid: tableAt,
            rejections,
          },
          probes,
          deadline,
        )
  // A director without virtual servers has no path to real servers, so only its ARP setting is read.
  const pathFacts =
    !needsTable && isVrrpHere ? { settings: { arpIgnore: await readArpIgnore(instances, probes) } } : path
  const late = await latePackets
  const settings = await gatherSettings(configFacts, tableAt, probes)
  const isConfigOfProcess = located.ok && located.value.origin === 'process'
  const facts: LocalDirectorFacts = {
    now,
    uptime,
    config,
    otherConfig:
      located.ok && !isConfigOfProcess ? await findOtherConfig(config, running, probes) : undefined,
    configOriginal: running?.arguments.config === config ? await findOriginal(config, probes) : undefined,
    // keepalived.service may load another file at boot. That says nothing about a container, or the process of --pid-file.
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
    ownVips: model && tableAt === undefined ? await gatherOwnVips(model, probes, deadline) : undefined,
    ipvs,
    path: late ? { ...pathFacts, late } : pathFacts,
    vmacs:
      isVrrpHere && instances.some(({ usesVmac }) => usesVmac)
        ? await readVmacs(instances, probes)
        : undefined,
    syncDaemons,
    settings,
    packetFilter: isFirewallHere
      ? await selectFirewall(firewall, configFacts, network, probes, deadline)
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
  const unrepaired: LocalDirectorFacts = withoutRepaired(
    { ...facts, takeover },
    table,
    model,
    options['ignore-empty-pools'],
  )
  return addRunningFacts(unrepaired, tableAt === undefined ? table : undefined, probes, deadline)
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
