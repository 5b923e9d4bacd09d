import { formatService } from '@lvs/host/addresses'
import { fix, orElse } from '@lvs/host/findings'
import {
  type FoundTable,
  type IpvsadmQuery,
  parseDaemons,
  parseThresholds,
  parseTimeouts,
  queryIpvsadm,
  readIpvsadmTable,
  readJiffiesRate,
  readProcTable,
  readSavedTable,
  type Table,
  type TableService,
} from '@lvs/host/ipvs'
import { notFound, processOf } from '@lvs/host/keepalived'
import { type ConfigLocation, findKeepalivedOf } from '@lvs/host/keepalived-conf'
import {
  type Failure,
  failure,
  netDirectory,
  type Outcome,
  type Probes,
  success,
  valueIfOk,
} from '@lvs/host/probes'
import { compareNetworkNamespace, hasNetAdmin, isInNamespace } from '@lvs/host/system'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import { nameOf } from '#shared/drift/compare.ts'
import type { ExpectedTableFacts, TableFacts } from '#shared/drift/facts.ts'
import type { DriftOptions } from '../../options.ts'
import { hiddenSettings } from './unchecked.ts'

export async function readTableFile(path: string, probes: Probes): Promise<Outcome<TableFacts>> {
  const found = await readSavedTable(path, probes)
  return found.ok ? success(toFacts(found.value, { saved: true })) : found
}

/**
 * Reads the table that keepalived maintains in this kernel: from /proc, and with ipvsadm what only that shows, if it may run.
 * @param location undefined without keepalived: then the table is that of the check's own network namespace
 */
export async function readLiveTable(
  options: DriftOptions,
  location: ConfigLocation | undefined,
  expected: ExpectedTableFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<TableFacts>> {
  const usesIpvsadm = options.ipvsadm || (await mayRunIpvsadm(probes))
  const place: Outcome<TablePlace> =
    location === undefined
      ? success({ isElsewhere: false })
      : await findPlace(options, usesIpvsadm, location, expected.global, probes)
  if (!place.ok) return place
  const seen = await readProc(place.value, probes)
  if (!seen.ok) return seen
  const { found, pid } = seen.value
  if (found === 'no-module') {
    const from = `${netDirectory(pid)}/ip_vs`
    return success({ from, source: 'proc', services: [], noModule: true, pid })
  }
  const isPersistent = expected.virtualServers.some(({ persistence }) => persistence !== undefined)
  const { namespace } = place.value
  const about = { pid, enter: await findNamespacePrefix(namespace, pid, probes) }
  const own = toFacts(found, { ...about, hz: isPersistent ? await readJiffiesRate(probes) : undefined })
  if (!usesIpvsadm) return success(own)
  // The table is in a namespace that /proc has not shown, so only ipvsadm can read it.
  const isUnseenByProc =
    namespace !== undefined && (pid === undefined || expected.global.ipvsNamespace !== undefined)
  const isNeeded = options.ipvsadm || isUnseenByProc
  const limit = isNeeded ? deadline : withinSeconds(deadline.seconds * detailShare, deadline)
  // With sudo (--ipvsadm), ipvsadm does not use nsenter, because no sudo rule can name the pid.
  const enter = options.ipvsadm && namespace === undefined ? [] : about.enter
  // ipvsadm runs after /proc was read, because it loads a missing module, which would hide that outage.
  const saved = await readIpvsadmTable(enter, probes, limit)
  if (!saved.ok) return isNeeded ? offerProc(saved, isUnseenByProc) : success({ ...own, unread: saved })
  const isSame = !isUnseenByProc && saved.value.table.services.size === own.services.length
  const table =
    isSame || !isNeeded
      ? addSaved({ ...own, from: `${own.from} and ${saved.value.from}` }, saved.value.table)
      : toFacts(saved.value, about)
  return success(await addLimits(table, expected, enter, probes, limit))
}

export async function mayRunIpvsadm(probes: Probes): Promise<boolean> {
  if (await probes.hasSudoRules?.()) return true
  const noteGap: Probes['noteGap'] = ({ reason }) =>
    probes.noteGap?.({ subject: hiddenSettings, reason, actions: [fix('Use --ipvsadm')] })
  return hasNetAdmin({ ...probes, noteGap })
}

/** The part of the time that ipvsadm gets, if the check can do without it. */
const detailShare = 0.2

/** Returns the command prefix that runs ipvsadm in the network namespace of the table. */
async function findNamespacePrefix(
  namespace: string | undefined,
  pid: number | undefined,
  probes: Probes,
): Promise<readonly string[]> {
  if (namespace !== undefined) return ['ip', 'netns', 'exec', namespace]
  const isInside = pid !== undefined && (await compareNetworkNamespace(pid, probes)) === 'other'
  return isInside ? ['nsenter', `--net=/proc/${pid}/ns/net`] : []
}

function offerProc(problem: Failure, isUnseenByProc: boolean): Failure {
  if (isUnseenByProc || problem.kind === 'denied' || problem.kind === 'timeout') return problem
  const without = fix('Run the check without --ipvsadm')
  return { ...problem, hint: problem.hint === undefined ? [without] : [...problem.hint, orElse(without)] }
}

interface TablePlace {
  /** The process in whose network namespace the table is. */
  readonly pid?: number
  /** The name of the network namespace, if ipvsadm has to enter it. */
  readonly namespace?: string
  /** True if the table is certainly not that of the check's own network namespace. */
  readonly isElsewhere: boolean
}

async function findPlace(
  options: DriftOptions,
  usesIpvsadm: boolean,
  location: ConfigLocation,
  global: ExpectedTableFacts['global'],
  probes: Probes,
): Promise<Outcome<TablePlace>> {
  const pidFile = options['pid-file']
  const { ipvsNamespace } = global
  const netNamespace = location.namespace ?? global.netNamespace
  if (ipvsNamespace !== undefined && pidFile === undefined)
    return findTableInIpvsNamespace(ipvsNamespace, usesIpvsadm, probes)
  const reading = await findKeepalivedOf(location, pidFile, global, probes)
  const running = reading.ok ? reading.value.running : undefined
  const namespace = ipvsNamespace ?? netNamespace
  const isElsewhere = pidFile !== undefined || namespace !== undefined
  if (running !== undefined) {
    return success({ pid: running.named ?? processOf(running, 'checkers').pid, namespace, isElsewhere })
  }
  if (!isElsewhere) return success({ isElsewhere })
  const missing = reading.ok ? notFound({ pidFile }, reading.value) : reading
  if (pidFile !== undefined) return missing
  const text = `cannot find the IPVS table in the network namespace ${namespace}: ${missing.text}`
  return failure('missing', text, [fix('Name the pid file of its checkers process: --pid-file FILE')])
}

/**
 * Locates a table in the namespace of net_namespace_ipvs.
 * keepalived itself is not in that namespace, so no process leads there.
 * Either the check runs in it, or ipvsadm enters it as root.
 */
async function findTableInIpvsNamespace(
  namespace: string,
  usesIpvsadm: boolean,
  probes: Probes,
): Promise<Outcome<TablePlace>> {
  if (await isInNamespace(namespace, probes)) return success({ isElsewhere: false })
  if (usesIpvsadm) return success({ namespace, isElsewhere: false })
  const text = `cannot read the IPVS table: it is in the network namespace ${namespace}`
  const hint = [
    fix('Run the check there', `ip netns exec ${quoteWord(namespace)} check_ipvs_drift`),
    orElse(fix('Use --ipvsadm')),
  ]
  return failure('denied', text, hint)
}

interface ProcTable {
  readonly found: FoundTable | 'no-module'
  readonly pid?: number
}

/** Reads the table of keepalived's network namespace; if that fails, the check's own, unless it is certainly another. */
async function readProc({ pid, isElsewhere }: TablePlace, probes: Probes): Promise<Outcome<ProcTable>> {
  if (pid !== undefined) {
    const theirs = await readProcTable(pid, probes)
    if (theirs.ok) return success({ found: theirs.value, pid })
    if (isElsewhere || theirs.kind === 'malformed') return theirs
  }
  const outcome = await readProcTable(undefined, probes)
  return outcome.ok ? success({ found: outcome.value }) : outcome
}

function toFacts(
  { from, table }: FoundTable,
  about: Pick<TableFacts, 'hz' | 'pid' | 'enter' | 'saved'>,
): TableFacts {
  return { from, source: table.source, services: [...table.services.values()], ...about }
}

/** Adds what only `ipvsadm -Sn` shows to the table of /proc, which alone has the connections. */
function addSaved(table: TableFacts, { services: saved }: Table): TableFacts {
  let { hz } = table
  const services = table.services.map((service): TableService => {
    // /proc does not always show the family of a firewall mark, so it may be IPv6.
    const other = service.familyAssumed
      ? saved.get(formatService({ ...service.service, family: 6 }))
      : undefined
    const more = saved.get(formatService(service.service)) ?? other
    // The table may have changed between the two readings.
    if (more?.scheduler !== service.scheduler) return service
    const rate = (service.persistence?.timeout ?? 0) / (more.persistence?.timeout ?? 0)
    if (Number.isInteger(rate) && rate > 0) hz ??= rate
    const tunnels = new Map(more.servers.map(server => [nameOf(server), server.tunnel]))
    return {
      ...more,
      persistence: service.persistence && { ...service.persistence, engine: more.persistence?.engine },
      servers: service.servers.map(server => ({ ...server, tunnel: tunnels.get(nameOf(server)) })),
    }
  })
  return { ...table, services, hz }
}

/**
 * Adds what `ipvsadm -Sn` lacks: the thresholds, and the global IPVS settings that the file sets.
 * @param enter the command prefix that runs ipvsadm in the network namespace of the table
 */
async function addLimits(
  table: TableFacts,
  { timeouts, syncDaemon }: ExpectedTableFacts,
  enter: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<TableFacts> {
  let { unread } = table
  const ask = async (question: IpvsadmQuery) => {
    const output = await queryIpvsadm(question, enter, probes, deadline)
    if (!output.ok) unread ??= output
    return valueIfOk(output)
  }
  const [limits, seconds, daemons] = await Promise.all([
    ask('thresholds'),
    timeouts && ask('timeouts'),
    syncDaemon && ask('syncDaemons'),
  ])
  const thresholds = parseThresholds(limits ?? '')
  const services = table.services.map(service => {
    const own = thresholds.get(formatService(service.service))
    return {
      ...service,
      servers: service.servers.map(server => ({ ...server, ...own?.get(nameOf(server)) })),
    }
  })
  return {
    ...table,
    services,
    timeouts: parseTimeouts(seconds ?? ''),
    daemons: daemons === undefined ? undefined : parseDaemons(daemons),
    unread,
  }
}
