/** Measures how much is left of the disks, the ports and the tasks that a program may use. */

import { orderBy } from '@lvs/host/data'
import type { DiskSpace } from '@lvs/host/files'
import { readSysctl } from '@lvs/host/network'
import { formats, type Probes, readKernelFile, readProgramOutput, valueIfOk } from '@lvs/host/probes'
import { findMount, type Mount, parseMounts, readMounts, translatePath } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import { type ControlGroups, parseControlGroups, parseDestinations, parseWritableMounts } from './parse.ts'

export interface ResourceUse {
  readonly used: number
  readonly limit: number
}

/** A file system with less than a tenth left. */
export interface TightDisk {
  /** The mount point on the host, or else the path through the root of the process. */
  readonly place: string
  readonly lacks: 'space' | 'inodes'
  /** The free bytes or inodes. */
  readonly left: number
  readonly total: number
  /** True if almost nothing is left. */
  readonly isFull: boolean
  /** Those of the given directories that are on this file system. */
  readonly folders: readonly string[]
}

/** A large file system with this much left is neither tight nor full, whatever its share is. */
const enough = {
  space: { tight: 1_000_000_000, full: 200_000_000 },
  inodes: { tight: 1_000, full: 1_000 },
} as const

/** Returns what a file system lacks most, or undefined. It is tight with less than 10 % left, and full with less than 2 %. */
export function findLack({
  total,
  available,
  inodes,
}: DiskSpace): Omit<TightDisk, 'place' | 'folders'> | undefined {
  const tight = [
    { lacks: 'inodes', left: inodes?.free ?? 0, total: inodes?.total ?? 0 } as const,
    { lacks: 'space', left: available, total } as const,
  ]
    .filter(each => each.left < Math.min(each.total / 10, enough[each.lacks].tight))
    .toSorted(orderBy(each => each.left / each.total))[0]
  return tight && { ...tight, isFull: tight.left < Math.min(tight.total / 50, enough[tight.lacks].full) }
}

/** Finds the nearly full file systems to which a process may write, as that process sees them. */
export async function findTightDisks(
  pid: number,
  directories: readonly string[],
  probes: Probes,
): Promise<TightDisk[]> {
  const read = await readKernelFile(`/proc/${pid}/mountinfo`, 16 * 1024 * 1024, formats.mounts, probes)
  const text: string = read.ok ? Buffer.from(read.value, 'latin1').toString() : ''
  const root: string = `/proc/${pid}/root`
  const found = parseWritableMounts(text).map(async ({ place, device }): Promise<TightDisk[]> => {
    const space = await probes.describeSpace(`${root}${place}`)
    if (!space.ok) return []
    const tight = findLack(space.value)
    if (tight === undefined) return []
    const mounts: Mount[] = parseMounts(text)
    const ofThisDisk: string[] = []
    for (const directory of directories)
      if (
        findMount(directory, mounts)?.device === device &&
        (await probes.describeSpace(root + directory)).ok
      )
        ofThisDisk.push(directory)
    const onHost: string = translatePath(place, mounts, await readMounts('self', probes)) ?? root + place
    return [{ ...tight, place: onHost, folders: ofThisDisk }]
  })
  return Promise.all(found).then(lists => lists.flat())
}

/** Counts the TCP sockets of this network namespace. */
export async function countSockets(probes: Probes): Promise<{ open: number; closed: number }> {
  const read = (name: string) => readKernelFile(`/proc/net/${name}`, 65_536, formats.socketCounts, probes)
  const text: string = (await Promise.all([read('sockstat'), read('sockstat6')]))
    .map(outcome => valueIfOk(outcome) ?? '')
    .join('')
  const sum = (pattern: RegExp): number => text.matchAll(pattern).reduce((all, [, n]) => all + Number(n), 0)
  return { open: sum(/^TCP6?: inuse (\d+)/gm), closed: sum(/ tw (\d+)/g) }
}

/** The local ports of the connections to one address and port. */
export interface PortUse extends ResourceUse {
  readonly peer: string
  readonly range: readonly [first: number, last: number]
  /** True if most of these connections are closed, but wait in the state TIME-WAIT. */
  readonly areClosed: boolean
}

/** The number of ports to sample. Listing all sockets would cost a busy host too much. */
const sampledPorts: number = 200

/**
 * Finds the destination that uses at least `share` of the local port range, or returns undefined.
 * Each destination can use the whole range once. `sockets` is the number of all TCP sockets.
 */
export async function findCrowdedPorts(
  share: number,
  sockets: number,
  probes: Probes,
  deadline: Deadline,
): Promise<PortUse | undefined> {
  const text = await readKernelFile('/proc/sys/net/ipv4/ip_local_port_range', 100, formats.ports, probes)
  const [first = 0, last = 0] = text.ok ? text.value.split('\t').map(Number) : []
  const limit: number = last - first + 1
  if (!(limit > 1 && sockets >= limit * share)) return undefined
  const length: number = Math.min(limit, sampledPorts)
  // The kernel uses the even ports first, so half of the sample is odd.
  const ports: number[] = Array.from({ length }, (_, at) => {
    const offset: number = Math.floor((at * limit) / length)
    return Math.min(last, first + offset - (offset % 2) + (at % 2))
  })
  const filter: string = ports.map(port => `sport = :${port}`).join(' or ')
  const [output, reuse] = await Promise.all([
    readProgramOutput(['ss', '-Htan', filter], formats.connectionSample, probes, deadline),
    readSysctl(['net', 'ipv4', 'tcp_tw_reuse'], probes),
  ])
  const uses = parseDestinations(valueIfOk(output) ?? '').map(({ peer, open, closed }): PortUse => {
    const isLocal: boolean = /^(?:127\.|\[::1\]|\[::ffff:127\.)/.test(peer)
    // A port in TIME-WAIT counts as free with tcp_tw_reuse. Its value 2 only applies to the loopback.
    const waiting: number = !reuse.ok || reuse.value === 1 || (reuse.value === 2 && isLocal) ? 0 : closed
    // Scale the sample up to the whole range.
    const used: number = Math.min(limit, Math.round(((open + waiting) * limit) / length))
    return { peer, used, limit, range: [first, last], areClosed: waiting > open }
  })
  return uses.filter(({ used }) => used >= limit * share).toSorted(orderBy(each => -each.used))[0]
}

/** The resource use of the service or the container of a process. */
export interface ControlGroupUse {
  /** The used and the allowed tasks. undefined without a limit. */
  readonly tasks?: ResourceUse | undefined
  /** The processes that the kernel has killed for lack of memory, since the start of the group. */
  readonly kills?: number | undefined
  /** The memory limit in bytes. */
  readonly memoryLimit?: number | undefined
}

export async function readGroupUse(pid: number, probes: Probes): Promise<ControlGroupUse> {
  const read = async (directory: string | undefined, name: string): Promise<string | undefined> => {
    if (directory === undefined) return undefined
    const text = await readKernelFile(`${directory}/${name}`, 65_536, formats.controlGroup, probes)
    return valueIfOk(text)
  }
  const { pids, memory }: ControlGroups = parseControlGroups((await read(`/proc/${pid}`, 'cgroup')) ?? '')
  const isVersion1: boolean = memory?.startsWith('/sys/fs/cgroup/memory/') === true
  const [used, limit, events = '', max] = await Promise.all([
    read(pids, 'pids.current'),
    read(pids, 'pids.max'),
    read(memory, isVersion1 ? 'memory.oom_control' : 'memory.events'),
    read(memory, isVersion1 ? 'memory.limit_in_bytes' : 'memory.max'),
  ])
  const kills: string | undefined = /^oom_kill (\d+)$/m.exec(events)?.[1]
  return {
    tasks: Number(limit) > 0 && Number(used) > 0 ? { used: Number(used), limit: Number(limit) } : undefined,
    kills: kills === undefined ? undefined : Number(kills),
    // Version 1 shows a huge number instead of `max`.
    memoryLimit: Number.isSafeInteger(Number(max)) ? Number(max) : undefined,
  }
}
