/** Parses what the kernel and ss show about the resources of a program: mounts, control groups, listen queues and connections. */

import { groupAlike, orderBy } from '@lvs/host/data'
import { findMount, type Mount, parseMounts } from '@lvs/host/system'

/** Matches a writable local file system. Querying the free space of a network file system may hang. */
const localDisk: RegExp = /^(?:\S+ ){5}rw\b.* - (?:ext[234]|xfs|btrfs|zfs|f2fs|overlay|tmpfs) /

/** Returns the local file systems in /proc/PID/mountinfo to which the process may write, each once. */
export function parseWritableMounts(text: string): Mount[] {
  const lines: string[] = text.split('\n', 2_000).map(line => line.slice(0, 2_000))
  const all: Mount[] = parseMounts(lines.join('\n'))
  const mounts: Mount[] = parseMounts(lines.filter(line => localDisk.test(line)).join('\n'))
    .filter(
      ({ place }) => !/^\/(?:proc|sys|dev(?!\/shm$)|run\/(?:user|credentials|lock))(?:\/|$)/.test(place),
    )
    .toSorted(orderBy(each => each.place.length))
  // Of each device, take the shortest mount point that no other mount hides. The slices only bound the work.
  return groupAlike(mounts, ({ device }) => device)
    .slice(0, 30)
    .flatMap(same => same.slice(0, 5).find(({ id, place }) => findMount(place, all)?.id === id) ?? [])
}

/** The directories in /sys/fs/cgroup that limit the service or the container of a process. */
export interface ControlGroups {
  readonly pids?: string | undefined
  readonly memory?: string | undefined
}

/**
 * Parses /proc/PID/cgroup. Version 1 has a hierarchy for each controller, and version 2 has one with an empty name.
 * Only the group of a service, or of a container with its id of 64 hex digits, counts.
 */
export function parseControlGroups(text: string): ControlGroups {
  const find = (controller: string): string | undefined => {
    const pattern = new RegExp(`^\\d{1,5}:${controller}:((?:/\\w[\\w.@:\\\\-]{0,254}){1,10})$`, 'm')
    const path: string | undefined = pattern.exec(text)?.[1]
    const isServiceOrContainer: boolean = /\.service$|[\da-f]{64}(?:\.scope)?$/.test(path ?? '')
    return isServiceOrContainer ? `/sys/fs/cgroup${controller && `/${controller}`}${path}` : undefined
  }
  return { pids: find('pids') ?? find(''), memory: find('memory') ?? find('') }
}

/** The queue of a listening socket. */
export interface ListenQueue {
  readonly port: number
  readonly waiting: number
  readonly backlog: number
  /** The packets dropped since the socket was opened. */
  readonly dropped: number
}

/** Parses the output of `ss -Hlntm`. */
export function parseListenQueues(text: string): ListenQueue[] {
  const pattern = /^LISTEN +(\d+) +(\d+) +\S{1,80}:(\d+) +\S+\s{1,200}skmem:\([\w,]{1,200},d(\d+)\)/gm
  return [...text.matchAll(pattern)].map(([, waiting, backlog, port, dropped]) => ({
    port: Number(port),
    waiting: Number(waiting),
    backlog: Number(backlog),
    dropped: Number(dropped),
  }))
}

/** The connections from one address of this host to one address and port. */
export interface Destination {
  readonly peer: string
  readonly open: number
  /** The connections in the state TIME-WAIT. */
  readonly closed: number
}

/** Parses the output of `ss -Htan`. */
export function parseDestinations(text: string): Destination[] {
  const rows = [...text.matchAll(/^([A-Z\d-]+) +\d+ +\d+ +(\S{1,80}):\d+ +([\da-f.:[\]]{1,60}:\d+)/gm)]
  return groupAlike(rows, ([, , local, peer]) => `${local} ${peer}`).map(same => {
    const closed: number = same.filter(([, state]) => state === 'TIME-WAIT').length
    return { peer: same[0][3] ?? '', open: same.length - closed, closed }
  })
}

/** The segments of the open connections to one address. */
export interface PeerSegments {
  readonly address: string
  readonly sent: number
  readonly resent: number
}

/** Parses the output of `ss -Htin`. The peer with the most retransmitted segments comes first. */
export function parsePeerSegments(text: string): PeerSegments[] {
  const peers = new Map<string, { address: string; sent: number; resent: number }>()
  const pattern = /^[A-Z\d-]+ +\d+ +\d+ +\S+ +\[?(?:::ffff:)?([\da-f.:]{2,45})\]?:\d+ *\n[ \t](.*)/gm
  for (const [, address = '', details = ''] of text.matchAll(pattern)) {
    const sent: number = Number(/ data_segs_out:(\d+)/.exec(details)?.[1] ?? 0)
    // Without data, only the handshake was repeated.
    if (sent === 0) continue
    const peer = peers.getOrInsert(address, { address, sent: 0, resent: 0 })
    peer.sent += sent
    peer.resent += Number(/ retrans:\d+\/(\d+)/.exec(details)?.[1] ?? 0)
  }
  return [...peers.values()].toSorted(orderBy(each => -each.resent))
}
