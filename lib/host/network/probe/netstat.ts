/// <reference path="netstat-package.d.ts" />
/**
 * Parses the output of netstat, for the few hosts that lack ss.
 * Only those hosts load this file, because node-netstat reads files when it loads.
 */
import nodeNetstat from 'node-netstat'
import { toSocket } from '../parse/parse-sockets.ts'
import type { Socket } from '../parse/socket.ts'

const knownLine =
  /^(?:(?:udp|udpl|raw)6?\s|tcp6?\s.*\s(?:LISTEN|ESTABLISHED|SYN_\w+|\w+_WAIT\d?|CLOS(?:E|ING)|LAST_ACK)\b)/

/** The sockets in the output of `netstat -lntuW`; undefined if one of them cannot be read. */
export function readNetstat(text: string): readonly Socket[] | undefined {
  const lines = text.split('\n')
  const title = lines.findIndex(line => line.startsWith('Proto '))
  if (title < 0 || lines.pop() !== '') return undefined
  const sockets: Socket[] = []
  for (const line of lines.slice(title + 1)) {
    // A translated state would look like a connected socket.
    if (!knownLine.test(line)) return undefined
    if (!/^(?:tcp|udp)6?\s/.test(line)) continue
    const socket = readNetstatLine(line)
    if (socket === undefined) return undefined
    if (socket !== 'other') sockets.push(socket)
  }
  return sockets
}

function readNetstatLine(line: string): Socket | 'other' | undefined {
  const found: (Socket | 'other' | undefined)[] = []
  try {
    nodeNetstat.parsers.linux(line, item => {
      const isTcp = item.protocol.startsWith('tcp')
      // Some versions also print connected sockets.
      if (isTcp ? item.state !== 'LISTEN' : Number.isInteger(item.remote.port)) return found.push('other')
      // The package returns null for all addresses of IPv4 or IPv6, and busybox prints no `tcp6`.
      const isIpv6 = item.protocol.endsWith('6') || /\s:::\d+\s/.test(line)
      const address = item.local.address ?? (isIpv6 ? '::' : '0.0.0.0')
      const socket = toSocket(isTcp ? 'TCP' : 'UDP', address, item.local.port ?? 0)
      const waiting = isTcp ? Number(/^\S+\s+(\d+)\s/.exec(line)?.[1] ?? 0) : 0
      return found.push(socket === undefined || waiting === 0 ? socket : { ...socket, waiting })
    })
  } catch {
    return undefined
  }
  return found[0]
}
