import { readFileSync } from 'node:fs'

/** Whether this host drops its own packets. */
export interface DropWatch {
  readonly seen: boolean
  stop(): void
}

/** The kernel repeats the first SYN after one second: the counter is read just before and just after that. */
const beforeRepeatMs = 900
const afterRepeatMs = 350

/**
 * If the packet filter of this host drops the packets of connect(), the server seems not to answer. But the kernel
 * counts them, as segments that could not be sent again. Connections that open within a second cost nothing. Drops of
 * other connections are mistaken for ours only in this third of a second.
 */
export function watchOwnDrops(): DropWatch {
  const watch = { seen: false, stop: () => clearTimeout(timer) }
  let timer = setTimeout(() => {
    const before = countRecently()
    timer = setTimeout(() => {
      watch.seen = before !== undefined && (countRecently() ?? 0) > before
    }, afterRepeatMs)
  }, beforeRepeatMs)
  return watch
}

/** Milliseconds. Thousands of connections may wait at once, and they share a reading. */
const sharedMs = 20
let last: { readonly time: number; readonly drops: number | undefined } | undefined

function countRecently(): number | undefined {
  const time = process.uptime() * 1000
  if (last === undefined || time - last.time > sharedMs) last = { time, drops: countDrops() }
  return last.drops
}

/** TCPRetransFail of this network namespace; undefined if /proc does not contain it. */
function countDrops(): number | undefined {
  try {
    const lines = readFileSync('/proc/net/netstat', 'latin1').split('\n')
    const [names = [], values = []] = lines
      .filter(line => line.startsWith('TcpExt:'))
      .map(line => line.split(' '))
    const at = names.indexOf('TCPRetransFail')
    return at < 0 ? undefined : Number(values[at])
  } catch {
    return undefined
  }
}
