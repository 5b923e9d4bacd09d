/** Reads the IPVS table, its counters and its connections, from /proc, from ipvsadm or from a saved file. */

import type { Deadline } from '@lvs/plugin'
import { decodeSavedText } from '@lvs/plugin/text'
import { parseTextFile, readTextOrEmpty } from '#files/text-file.ts'
import { elsewhere, fix, inspect } from '#findings/action.ts'
import { formats } from '#probes/formats.ts'
import { adviseInstall } from '#probes/install-command.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import { runPrivileged } from '#probes/privileged.ts'
import type { Probes } from '#probes/probes.ts'
import { readOutput } from '#probes/program-output.ts'
import { netDirectory, readKernelFileStart } from '#probes/sources.ts'
import { type IpvsConnection, parseConnections } from '../parse/connections.ts'
import { parseServiceCounters, type ServiceCounters } from '../parse/counters.ts'
import { parseTable } from '../parse/parse-table.ts'
import { removePasted } from '../parse/pasted.ts'
import { type IpvsTrafficCounters, parseProcessorStatistics, parseStatistics } from '../parse/statistics.ts'
import type { Table } from '../parse/table.ts'

type NeededProbes = Pick<Probes, 'command' | 'findProgram' | 'readFile' | 'thisHost'>

/** The IPVS table and its source. Persistence timeouts are jiffies in /proc, and seconds in other sources. */
export interface FoundTable {
  readonly table: Table
  /** `/proc/30/net/ip_vs`, `ipvsadm -Sn`, or the path of a file. */
  readonly from: string
}

/** Maximum bytes of a table: ten times the size of one with 65,536 real servers. */
const tableLimit = 64 * 1024 * 1024
/** Maximum number of reads. If the table changes while it is read, a virtual server may be missing or appear twice. */
const attemptLimit = 5
/**
 * Bytes per read that return at most one virtual server. This is no more than its shortest line:
 * `FWM  00000001 rr` with its line end.
 */
const shortPiece = 16

/** Reads a saved table. An incomplete table is a failure of kind `malformed`. */
export async function readSavedTable(path: string, probes: NeededProbes): Promise<Outcome<FoundTable>> {
  const content = await probes.readFile(path, tableLimit)
  if (!content.ok) {
    const hint = content.hint ?? [elsewhere(fix('Save a table on the director', 'cp /proc/net/ip_vs FILE'))]
    return failure(content.kind, content.text, hint)
  }
  return readText(removePasted(decodeSavedText(content.value)), path)
}

/** The table in /proc, or `no-module` if the kernel has no IPVS table. */
export type ProcTableOutcome = Outcome<FoundTable | 'no-module'>

/**
 * Reads the table in /proc, which every user may read. `pid` selects the network namespace of a process instead of our
 * own. The kernel returns the table in pieces, and it may change between them, so it is read until two readings agree.
 *
 * If another network namespace uses IPVS too, the kernel skips virtual servers at the beginning of a piece: it continues by
 * their number in this namespace, but has counted those of all namespaces (ip_vs_info_array and ip_vs_info_seq_next in
 * net/netfilter/ipvs/ip_vs_ctl.c, seq_read_iter in fs/seq_file.c). With a piece for each virtual server, none is skipped.
 * That is slow, so the first reading uses normal pieces. If it skips nothing, the second reading agrees.
 */
export async function readProcTable(
  pid: number | undefined,
  probes: Pick<Probes, 'readFile'>,
): Promise<ProcTableOutcome> {
  const net = netDirectory(pid)
  const path = `${net}/ip_vs`
  let text = ''
  let before: string | undefined
  for (let attempt = 1; attempt <= attemptLimit; attempt++) {
    const content = await probes.readFile(path, tableLimit, attempt === 1 ? undefined : shortPiece)
    if (!content.ok) return content.kind === 'missing' ? explainMissing(net, content, probes) : content
    text = content.value.toString('latin1')
    const shape = shapeOf(text)
    if (shape === before) break
    before = shape
  }
  return readText(text, path, 'proc')
}

/** Returns the total counters of IPVS, in the network namespace of a process or in that of the check. Every user may read them. */
export async function readStatistics(
  pid: number | undefined,
  probes: Pick<Probes, 'readFile'>,
): Promise<Outcome<IpvsTrafficCounters>> {
  if (pid === undefined && (await areCountersFrozen(probes))) return readLiveStatistics(pid, probes)
  const path = `${netDirectory(pid)}/ip_vs_stats`
  return parseTextFile(path, 65_536, parseStatistics, probes)
}

/** True if the kernel updates only its per-CPU counters (ip_vs_est.c), in the network namespace of the check. */
async function areCountersFrozen(probes: Pick<Probes, 'readFile'>): Promise<boolean> {
  return (await readTextOrEmpty('/proc/sys/net/ipv4/vs/run_estimation', 100, probes)) === '0\n'
}

/**
 * Returns the up-to-date totals of IPVS from its per-CPU counters.
 * The kernel only updates those of `readStatistics` every two seconds. `ipvsadm -Z` does not reset these.
 */
export async function readLiveStatistics(
  pid: number | undefined,
  probes: Pick<Probes, 'readFile'>,
): Promise<Outcome<IpvsTrafficCounters>> {
  const path = `${netDirectory(pid)}/ip_vs_stats_percpu`
  return parseTextFile(path, 1_000_000, parseProcessorStatistics, probes)
}

/**
 * Returns the counters of each virtual server. Only ipvsadm shows them, and only to root.
 * `enter` are the words before ipvsadm that lead into another network namespace.
 */
export async function readServiceCounters(
  enter: readonly string[],
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<ReadonlyMap<string, ServiceCounters>>> {
  if (enter.length === 0 && (await areCountersFrozen(probes)))
    return failure('missing', 'the kernel does not update them, because net.ipv4.vs.run_estimation is 0')
  const words: string[] = [...enter, 'ipvsadm', '-Ln', '--stats', '--exact']
  const output = await runIpvsadm(words, probes, deadline)
  if (!output.ok) return output
  const counters = parseServiceCounters(output.value)
  if (counters !== undefined) return success(counters)
  const hint = [inspect('Run it by hand', words.join(' '))]
  return failure('malformed', 'the output of ipvsadm --stats has an unknown format', hint)
}

/** Bytes to read, enough for several thousand connections. The kernel sorts them by a hash, so the first ones are a fair sample. */
const sampleSize = 512 * 1024

/**
 * Returns the TCP connections or UDP flows that this director forwards: all of them, or a sample. Every user may read them.
 * With `origin` set to `SYNC`, it returns those that the other director forwards, which the sync daemons copy.
 */
export async function readConnections(
  pid: number | undefined,
  probes: Pick<Probes, 'readFileStart'>,
  origin?: 'SYNC',
  protocol?: 'UDP',
): Promise<Outcome<readonly IpvsConnection[]>> {
  const path = `${netDirectory(pid)}/ip_vs_conn_sync`
  const content = await readKernelFileStart(path, sampleSize, formats.connections, probes)
  return content.ok ? success(parseConnections(content.value, origin, protocol)) : content
}

/**
 * Returns the table without what always changes: its numbers of connections, and since Linux 7.1 also the size of the table
 * of connections, which grows and shrinks with them.
 */
function shapeOf(text: string): string {
  return text.replace(/\(size=\d+\)/, '').replace(/(?<![ \t])[ \t]+-?\d+[ \t]+-?\d+[ \t]*$/gm, '')
}

/** Finds out why the file ip_vs is missing: either the kernel has no IPVS, or this user cannot see anything in the directory. */
async function explainMissing(
  net: string,
  problem: Failure,
  probes: Pick<Probes, 'readFile'>,
): Promise<ProcTableOutcome> {
  const other = await probes.readFile(`${net}/dev`, tableLimit)
  if (other.ok) return success('no-module')
  const hint = [inspect('Check how /proc is mounted', 'grep proc /proc/mounts')]
  return failure('missing', `${problem.text}, and ${net}/dev cannot be read either`, problem.hint ?? hint)
}

/**
 * Reads the table with `ipvsadm -Sn`, which also shows the tunnels, scheduler flags and persistence engines. Use it only if
 * /proc contains a table: ipvsadm loads the module, which would hide that it was missing.
 * @param enter the words before ipvsadm that lead into another network namespace
 */
export async function readIpvsadmTable(
  enter: readonly string[],
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<FoundTable>> {
  const words = [...enter, 'ipvsadm', '-Sn']
  const output = await runIpvsadm(words, probes, deadline)
  return output.ok ? readText(output.value, words.join(' '), 'save') : output
}

async function runIpvsadm(
  [program = '', ...argv]: readonly string[],
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<string>> {
  const answer = await runPrivileged(program, argv, probes, deadline)
  if (!answer.ok && answer.kind === 'missing') {
    return failure('missing', answer.text, await adviseInstall('ipvsadm', probes))
  }
  return answer.ok ? readOutput('ipvsadm', answer.value) : answer
}

function readText(text: string, from: string, source?: Table['source']): Outcome<FoundTable> {
  const { table, problem } = parseTable(text, source)
  if (table !== undefined) return success({ table, from })
  const place = problem.line === undefined ? from : `${from}:${problem.line}`
  return failure('malformed', `${place}: ${problem.text}`, problem.hint)
}

/**
 * Jiffies per second of the running kernel: CONFIG_HZ in its build configuration. undefined if that cannot be read.
 * `getconf CLK_TCK` shows another value.
 */
export async function readJiffiesRate(probes: NeededProbes): Promise<number | undefined> {
  const name = (await readTextOrEmpty('/proc/sys/kernel/osrelease', 1_000, probes)).trim()
  if (!/^[\w.+~-]{1,200}$/.test(name)) return undefined
  for (const path of [
    `/boot/config-${name}`,
    `/lib/modules/${name}/config`,
    `/usr/lib/modules/${name}/config`,
  ]) {
    const text = await readTextOrEmpty(path, 4 * 1024 * 1024, probes)
    const [, digits] = /^CONFIG_HZ=(\d{2,4})$/m.exec(text) ?? []
    if (digits !== undefined) return Number(digits)
  }
  return undefined
}
