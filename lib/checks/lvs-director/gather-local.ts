import type { ReadConfig } from '../../parsers/keepalived/read.ts'
import type { LogLine } from '../../parsers/log/event.ts'
import type { Deadline } from '../../probe/deadline.ts'
import { readWhole } from '../../probe/host/config-model.ts'
import { findKeepalived, type Keepalived } from '../../probe/host/keepalived.ts'
import { readUptime } from '../../probe/host/processes.ts'
import { readLastReload } from '../../probe/host/systemd.ts'
import { type Outcome, success } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'
import { readSettled } from '../../probe/second-look.ts'
import { gatherPacketFilter } from '../packet-filter/gather.ts'
import { readExpected } from './daemon/gather/expected.ts'
import { findNamespace, findTable, type TablePlace } from './daemon/gather/namespace.ts'
import { findRivals } from './daemon/gather/second-keepalived.ts'
import { findStartTime } from './daemon/start-time.ts'
import type { ExpectedFacts, LocalFacts } from './facts.ts'
import { gatherSettings, gatherSyncDaemons, gatherTable } from './ipvs/gather.ts'
import { gatherLog } from './log/gather.ts'
import { type DirectorOptions, usual } from './options.ts'
import { selectPacketFilter } from './packet-filter/gather/packet-filter.ts'
import { gatherPath } from './path/gather/path.ts'
import { gatherNetwork } from './roles/gather/network.ts'
import { askSenders } from './roles/gather/senders.ts'
import { findElsewhere } from './roles/gather/vip-takeover.ts'
import { locateVips, roleOf } from './roles/vip-locations.ts'

/** Milliseconds until a failover or the end of keepalived is complete. */
const settling = 1_000

/**
 * Reads this director. A keepalived that ends empties the IPVS table shortly before its processes and VIPs are gone. So if
 * the table is empty while keepalived runs, everything is read again.
 */
export async function gatherLocal(
  options: DirectorOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<LocalFacts> {
  return readSettled(() => readLocal(options, probes, deadline), mayBeEnding, settling, deadline)
}

function mayBeEnding({ expected, keepalived, ipvs }: LocalFacts): boolean {
  const isConfigured = expected.ok && expected.value.virtualServers > 0
  const isRunning = keepalived.ok && keepalived.value.running !== undefined
  const isEmpty = ipvs?.ok === true && !ipvs.value.noModule && ipvs.value.services === 0
  return isConfigured && isRunning && isEmpty
}

async function readLocal(options: DirectorOptions, probes: Probes, deadline: Deadline): Promise<LocalFacts> {
  const config = options.config ?? usual.config
  const firewall = await gatherPacketFilter(options.firewall, probes, deadline)
  const { expected, read } = await gatherExpected(config, options, firewall !== 'not asked', probes, deadline)
  const known = expected.ok ? expected.value : undefined
  const pidFile = options['pid-file']
  const keepalived = await findKeepalived({ pidFile, config, namespace: known?.netNamespace }, probes)
  const [uptime, now] = [await readUptime(probes), deadline.today()]
  const running = keepalived.ok ? keepalived.value.running : undefined
  const [vrrp, table] = await Promise.all([
    findNamespace('vrrp', running, probes),
    findTable(known?.ipvsNamespace, running, probes),
  ])
  const started = findStartTime({ now, uptime, keepalived })
  const daemonPlace = running === undefined ? 'unseen' : table
  const { network, syncDaemons } = await gatherRoles(known, vrrp, daemonPlace, probes, deadline)
  const selectAdopted = async (lines: readonly LogLine[]) =>
    read === undefined
      ? []
      : (await import('./daemon/gather/adopted.ts')).selectAdopted(lines, read, table, probes)
  const present = { now, intervals: listIntervals(known) }
  // The log comes after the addresses: it then contains every change of role that the addresses may not show yet.
  const [log, reloaded, rivals] = await Promise.all([
    options['no-log']
      ? undefined
      : gatherLog(options, present, started, running, selectAdopted, probes, deadline),
    isNewer(known, started) ? readLastReload('keepalived.service', probes, deadline) : undefined,
    running === undefined ? undefined : findRivals(options, running, probes, deadline),
  ])
  const canAsk = running !== undefined && vrrp === undefined && known !== undefined
  const isFiltered = known !== undefined && known.virtualServers > 0 && table === undefined
  const hasServers = known === undefined || known.virtualServers > 0
  const [elsewhere, senders] =
    canAsk && network.ok && log?.ok === true
      ? await Promise.all([
          findElsewhere(known, network.value, log.value, probes, deadline),
          askSenders(known, network.value, log.value, probes, deadline),
        ])
      : []
  const { ipvs, table: found } = hasServers ? await gatherTable(table, known?.ipvsNamespace, probes) : {}
  const held = network.ok ? network.value.holdings.filter(({ quiet }) => !quiet) : []
  const isPrivileged = firewall !== 'not asked'
  const restless = log?.ok === true ? log.value.restless.map(({ address }) => address) : []
  const path =
    found === undefined || known === undefined || table === 'unseen'
      ? undefined
      : await gatherPath(
          {
            expected: known,
            vips: held,
            table: found,
            pid: table,
            isPrivileged,
            restless,
            skipsCables: options['no-ping'],
          },
          probes,
          deadline,
        )
  const otherConfig = await findOtherConfig(config, running, probes)
  return {
    now,
    uptime,
    config,
    ...(otherConfig === undefined ? {} : { otherConfig }),
    expected,
    keepalived,
    rivals,
    network,
    ipvs,
    path,
    syncDaemons,
    settings: await gatherSettings(known, table, probes),
    packetFilter: isFiltered ? await selectPacketFilter(firewall, known, probes, deadline) : undefined,
    log,
    elsewhere,
    senders,
    reloaded,
  }
}

/** The file of the option -f, if it is not this one under another name. */
async function findOtherConfig(
  config: string,
  running: Keepalived | undefined,
  probes: Probes,
): Promise<string | undefined> {
  const given = running?.arguments.config
  if (given === undefined || given === config || running?.contained === true) return undefined
  const [own, other] = await Promise.all([probes.describeFile(config), probes.describeFile(given)])
  return own.ok && other.ok && own.value.inode !== other.value.inode ? given : undefined
}

/** The configuration itself is too long for the facts, and contains passwords. */
async function gatherExpected(
  config: string,
  options: DirectorOptions,
  withServices: boolean,
  probes: Probes,
  deadline: Deadline,
): Promise<{ readonly expected: Outcome<ExpectedFacts>; readonly read?: ReadConfig }> {
  const files = await probes.configFiles(config, options['config-id'], deadline)
  if (!files.ok) return { expected: files }
  const read = await readWhole(files.value)
  if (!read.ok) return { expected: read }
  return {
    expected: success(await readExpected(files.value, read.value, withServices, probes)),
    read: read.value,
  }
}

/** Seconds between the adverts of each instance. */
function listIntervals(expected: ExpectedFacts | undefined): ReadonlyMap<string, number> {
  return new Map(expected?.instances.map(({ name, advertInterval = 1 }) => [name, advertInterval]))
}

function isNewer(expected: ExpectedFacts | undefined, started: number | undefined): boolean {
  const modified = expected?.newest?.modified
  return modified !== undefined && started !== undefined && modified > started
}

/**
 * Reads where the VIPs are, and then which sync daemons run. If the two do not fit, there may have been a failover in
 * between: both are read again.
 */
async function gatherRoles(
  expected: ExpectedFacts | undefined,
  vrrp: number | undefined,
  table: TablePlace,
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<LocalFacts, 'network' | 'syncDaemons'>> {
  const read = async () => {
    const network = await gatherNetwork(expected ?? { instances: [] }, vrrp, probes, deadline)
    const daemon = expected?.syncDaemon
    if (daemon === undefined || table === 'unseen') return { network }
    return { network, syncDaemons: await gatherSyncDaemons(daemon, table, probes) }
  }
  return readSettled(read, first => !doRolesFit(expected, first), settling, deadline)
}

function doRolesFit(
  expected: ExpectedFacts | undefined,
  { network, syncDaemons }: Pick<LocalFacts, 'network' | 'syncDaemons'>,
): boolean {
  const leading = expected?.instances.find(({ name }) => name === expected.syncDaemon?.instance)
  if (leading === undefined || !network.ok || syncDaemons?.ok !== true) return true
  const role = roleOf(locateVips(leading, network.value.holdings))
  if (role !== 'MASTER' && role !== 'BACKUP') return true
  return syncDaemons.value.includes(role === 'MASTER' ? 'master' : 'backup')
}
