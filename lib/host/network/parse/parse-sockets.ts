import { familyOf, parseAddress } from '#addresses/address.ts'
import type { Protocol } from '#addresses/service.ts'
import type { Socket } from './socket.ts'

/** The state code of a listening socket in /proc/net, for each protocol. */
const listening = { TCP: '0A', UDP: '07' } as const

/**
 * Parses the listening sockets of /proc/net/tcp, tcp6, udp or udp6 (the kernel's net/ipv4/tcp_ipv4.c, net/ipv4/udp.c);
 * undefined for any other text.
 */
export function parseProcSockets(text: string, protocol: 'TCP' | 'UDP'): readonly Socket[] | undefined {
  const [titles = '', ...lines] = text.split('\n')
  if (!titles.includes('local_address')) return undefined
  return lines.flatMap(line => {
    const [, local = '', remote = '', state = '', queues = ''] = line.trim().split(/\s+/, 5)
    if (state !== listening[protocol] || !/:0000$/.test(remote)) return []
    const endpoint = readHexEndpoint(local)
    const socket = endpoint && toSocket(protocol, endpoint.address, endpoint.port)
    // The receive queue of a listening socket contains connections.
    const waiting = protocol === 'TCP' ? Number.parseInt(queues.split(':')[1] ?? '', 16) : 0
    return socket === undefined ? [] : waiting > 0 ? { ...socket, waiting } : socket
  })
}

/** A TCP connection whose handshake is complete. */
export interface AnsweredConnection {
  readonly address: string
  readonly port: number
  readonly peer: string
  readonly peerPort: number
}

/** Matches connections in the states ESTABLISHED, FIN_WAIT1, FIN_WAIT2, TIME_WAIT, CLOSE_WAIT and LAST_ACK. */
const answered = /^ *\d+: ([\dA-F]{8,32}:[\dA-F]{4}) ([\dA-F]{8,32}:[\dA-F]{4}) 0[145689] /gm

/** Parses the connections with a complete handshake in /proc/net/tcp or tcp6. */
export function parseAnswered(text: string): AnsweredConnection[] {
  return [...text.matchAll(answered)].flatMap(([, ...ends]) => {
    const [own, other] = ends.map(readHexEndpoint).map(end => end && toSocket('TCP', end.address, end.port))
    return own && other
      ? { address: own.address, port: own.port, peer: other.address, peerPort: other.port }
      : []
  })
}

/** Parses an endpoint such as `0100007F:0050`. The kernel writes each four bytes as a number, least significant byte first. */
export function readHexEndpoint(
  text: string,
): { readonly address: string; readonly port: number } | undefined {
  const [, hex = '', port = ''] = /^((?:[0-9A-F]{8}){1,4}):([0-9A-F]{4})$/i.exec(text) ?? []
  const bytes = (hex.match(/.{8}/g) ?? []).flatMap(word => (word.match(/../g) ?? []).reverse())
  const shown =
    bytes.length === 4
      ? bytes.map(byte => Number.parseInt(byte, 16)).join('.')
      : (bytes.join('').match(/.{4}/g) ?? []).join(':')
  const address = parseAddress(shown)?.text
  return address === undefined ? undefined : { address, port: Number.parseInt(port, 16) }
}

/**
 * Builds a socket from an address and a port; undefined if either is invalid.
 * An IPv6 socket with an IPv4 address (`::ffff:192.0.2.10`) counts as IPv4.
 */
export function toSocket(protocol: Protocol, shown: string, port: number): Socket | undefined {
  const address = parseAddress(shown.replace(/%.*/, ''))?.text.replace(/^::ffff:(?=\d+\.)/, '')
  if (address === undefined || !Number.isInteger(port) || port < 1 || port > 65_535) return undefined
  return { protocol, family: familyOf(address), address, port }
}

/**
 * Parses the listening sockets of /proc/net/sctp/eps (the kernel's net/sctp/proc.c): state 10, addresses from the ninth
 * column. undefined for any other text.
 */
export function parseSctpEndpoints(text: string): readonly Socket[] | undefined {
  const [titles = '', ...lines] = text.split('\n')
  if (!titles.includes('LPORT')) return undefined
  return lines.flatMap(line => {
    const words = line.trim().split(/\s+/)
    if (words[3] !== '10') return []
    return words.slice(8).flatMap(word => toSocket('SCTP', word, Number(words[5])) ?? [])
  })
}

/**
 * Parses the output of `ss -Hlntu`; undefined if one of the sockets cannot be read.
 * `*:80` accepts both families, and `[::]:80` only IPv6 (iproute2's misc/ss.c).
 */
export function parseOpenSockets(text: string): readonly Socket[] | undefined {
  const sockets: Socket[] = []
  for (const line of text.split('\n')) {
    const [kind, state, queue, , local = ''] = line.trim().split(/\s+/, 5)
    // Since Linux 6.8, ss also shows TCP sockets that are bound but do not listen.
    if (kind === '' || (kind === 'tcp' && state === 'UNCONN')) continue
    const socket = kind === 'tcp' || kind === 'udp' ? readEndpoint(kind, local) : undefined
    if (socket === undefined) return undefined
    const waiting: number = kind === 'tcp' ? Number(queue) : 0
    sockets.push({
      ...socket,
      ...(socket.address === '::' && { ipv6Only: !local.startsWith('*') }),
      ...(waiting > 0 && { waiting }),
    })
  }
  return sockets
}

/** `192.0.2.10:80`, `*:80` or `[fe80::1]%eth0:80` */
export function readEndpoint(kind: 'tcp' | 'udp', text: string): Socket | undefined {
  const [, ipv6, other, port] =
    /^(?:\[([^\]]{2,70})\]|(\*|[\d.]{7,15}))(?:%\S{1,20})?:(\d{1,5})$/.exec(text) ?? []
  const address: string | undefined = ipv6 ?? (other === '*' ? '::' : other)
  return address === undefined ? undefined : toSocket(kind === 'tcp' ? 'TCP' : 'UDP', address, Number(port))
}

/** A listening TCP socket with its owners. Only root sees the processes of other users, but every user sees the unit. */
export interface Listener {
  /** As ss prints it: `0.0.0.0`, `*`, `[::1]`. */
  readonly address: string
  readonly port: number
  readonly processes: readonly { readonly name: string; readonly pid: number }[]
  readonly unit?: string
}

/** Parses the lines of `ss -Hlntp`, with or without `--cgroup`. */
export function parseListeners(text: string): Listener[] {
  return text.split('\n').flatMap(line => {
    const [, address = '', port] = /^(.*):(\d{1,5})$/.exec(line.trim().split(/\s+/, 4)[3] ?? '') ?? []
    const processes = [...line.matchAll(/\("([^"]{0,64})",pid=(\d{1,10}),/g)].map(([, name = '', pid]) => ({
      name,
      pid: Number(pid),
    }))
    const [, unit] =
      / cgroup:\/system\.slice\/(?:[\w.-]{1,200}\/)?(\w[\w.@-]{0,200}\.service)$/.exec(line.trimEnd()) ?? []
    return port === undefined
      ? []
      : [{ address, port: Number(port), processes, ...(unit !== undefined && { unit }) }]
  })
}

/** VRRP, and the authentication header that auth_type AH puts before it. */
const vrrpProtocols: readonly number[] = [112, 51]

/** Parses the inodes of the sockets for adverts in /proc/net/raw or raw6. */
export function listVrrpSocketInodes(text: string): string[] {
  return text
    .split('\n')
    .flatMap(line => (parseVrrpSockets(line).length > 0 && line.trim().split(/\s+/)[9]) || [])
}

/** Parses the local addresses of the sockets for adverts in /proc/net/raw or raw6. There, the port column has the protocol. */
export function parseVrrpSockets(text: string): string[] {
  return text.split('\n').flatMap(line => {
    const local = readHexEndpoint(line.trim().split(/\s+/, 2)[1] ?? '')
    return local !== undefined && vrrpProtocols.includes(local.port) ? local.address : []
  })
}
