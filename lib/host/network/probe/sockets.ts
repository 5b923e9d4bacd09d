import type { Deadline } from '@lvs/plugin'
import { parseTextFile } from '#files/text-file.ts'
import { inspect } from '#findings/action.ts'
import { formats } from '#probes/formats.ts'
import { type Failure, failure, type Outcome, success, valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { readOutput } from '#probes/program-output.ts'
import { readKernelFile, readProgramOutput } from '#probes/sources.ts'
import {
  type AnsweredConnection,
  parseAnswered,
  parseOpenSockets,
  parseProcSockets,
  parseSctpEndpoints,
} from '../parse/parse-sockets.ts'
import type { Socket } from '../parse/socket.ts'

type NeededProbes = Pick<Probes, 'command' | 'readFile'>

/** The listening sockets and their source. */
export interface ListeningSockets {
  readonly from: 'ss' | 'netstat' | '/proc/net'
  readonly sockets: readonly Socket[]
  /** Why ss was not the source. Only ss shows whether a socket on all addresses of IPv6 accepts IPv4. */
  readonly withoutSs?: Failure
}

/** Maximum bytes of a socket list in /proc/net. A busy host has tens of thousands of connections there, with 150 bytes each. */
const procLimit = 64 * 1024 * 1024

/**
 * Returns all listening sockets of this network namespace.
 * Only ss queries the kernel for these alone: for netstat and /proc/net, the kernel prints each connection.
 * So these two are for hosts on which ss is missing or fails. Only /proc/net contains SCTP. Needs no privilege.
 */
export async function readSockets(
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<ListeningSockets>> {
  const [ss, sctp] = await Promise.all([readSocketsWithSs(probes, deadline), readSctp(probes)])
  if (ss.ok) return success({ from: 'ss', sockets: [...ss.value, ...sctp] })
  const netstat = await readSocketsWithNetstat(probes, deadline)
  if (netstat !== undefined)
    return success({ from: 'netstat', sockets: [...netstat, ...sctp], withoutSs: ss })
  const read = await readProcNet(probes)
  return read.ok ? success({ from: '/proc/net', sockets: [...read.value, ...sctp], withoutSs: ss }) : read
}

/** Returns the listening sockets from ss. A failure is not a gap, because other sources follow. */
export async function readSocketsWithSs(
  { command }: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<readonly Socket[]>> {
  const output = await readProgramOutput(['ss', '-Hlntu'], formats.openSockets, { command }, deadline)
  if (!output.ok) return output
  const sockets = parseOpenSockets(output.value)
  // ss also prints nothing if it cannot query the kernel.
  if (sockets !== undefined && sockets.length > 0) return success(sockets)
  const problem: string = sockets === undefined ? 'has an unknown format' : 'is empty'
  return failure('malformed', `the output of ss -Hlntu ${problem}`, [inspect('Look at it', 'ss -Hlntu')])
}

/**
 * Returns the listening sockets from netstat. Undefined if netstat is missing or fails, or if one of its lines has an
 * unknown format. node-netstat only parses: its own call searches PATH, has no limit for the output, and ignores the exit
 * code.
 */
export async function readSocketsWithNetstat(
  probes: NeededProbes,
  deadline: Deadline,
): Promise<readonly Socket[] | undefined> {
  // -W: do not shorten long addresses.
  const answer = await probes.command('netstat', ['-lntuW'], deadline)
  const output = answer.ok ? readOutput('netstat', answer.value) : answer
  const sockets = output.ok ? (await import('./netstat.ts')).readNetstat(output.value) : undefined
  // netstat prints its titles even if it cannot read /proc/net.
  return sockets?.length === 0 ? undefined : sockets
}

/** Returns all listening sockets from /proc/net, or a failure: with half of them, a service would seem to be stopped. */
export async function readProcNet(probes: NeededProbes): Promise<Outcome<readonly Socket[]>> {
  const sockets: Socket[] = []
  for (const [name, protocol] of [
    ['tcp', 'TCP'],
    ['udp', 'UDP'],
    ['tcp6', 'TCP'],
    ['udp6', 'UDP'],
  ] as const) {
    const read = await readKernelFile(`/proc/net/${name}`, procLimit, formats.sockets, probes)
    // A kernel without IPv6 does not have these files.
    if (!read.ok && read.kind === 'missing' && name.endsWith('6')) continue
    if (!read.ok) return read
    sockets.push(...(parseProcSockets(read.value, protocol) ?? []))
  }
  return success(sockets)
}

/** Returns the SCTP endpoints. A kernel without SCTP does not have their file. */
async function readSctp(probes: NeededProbes): Promise<readonly Socket[]> {
  const read = await parseTextFile('/proc/net/sctp/eps', procLimit, parseSctpEndpoints, probes)
  return valueIfOk(read) ?? []
}

/** Maximum bytes to read, enough for about 25,000 connections. With more, reading them twice takes too long. */
const answeredLimit: number = 4 * 1024 * 1024

/** The TCP connections of this host, also those that have just ended. undefined if the check cannot read all of them. */
export async function readTcpConnections({
  readFile,
}: NeededProbes): Promise<AnsweredConnection[] | undefined> {
  const [four, six] = await Promise.all(
    ['tcp', 'tcp6'].map(name => readFile(`/proc/net/${name}`, answeredLimit)),
  )
  // A kernel without IPv6 does not have the second file.
  if (!four?.ok || (six?.ok === false && six.kind !== 'missing')) return undefined
  return [four, six].flatMap(outcome => (outcome?.ok ? parseAnswered(outcome.value.toString()) : []))
}
