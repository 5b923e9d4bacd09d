/** Merges and reports the virtual servers and real servers that keepalived.conf has twice. */

import { groupAlike } from '#data/group-alike.ts'
import { keepFirst } from '../merge.ts'
import type { RealServer, VirtualServer, VirtualServerTarget } from '../model.ts'
import { noteFirst, type ReportDiagnostic } from '../report.ts'
import { toBits } from '../values/address.ts'
import type { VirtualServerDraft } from './draft.ts'

/** Removes real servers that become duplicates because keepalived changes their port. The kernel keeps the first. */
export function dropPortDuplicates(
  servers: readonly RealServer[],
  { owner, report }: VirtualServerDraft,
): readonly RealServer[] {
  return keepFirst(servers, identifyRealServer, ({ address, port, mark }, first) => {
    const name = port ? `${address} ${port}` : address
    const text = `keepalived gives two real servers the same port: the kernel only keeps the first ${name} (${owner})`
    const note = noteFirst(first.mark)
    report('collapsed-real-server', mark, text, 'Remove one of the two blocks', note)
  })
}

function identifyRealServer({ address, port }: RealServer): string {
  return `${address} ${port}`
}

/**
 * Merges virtual servers with exactly the same services, and reports those that share only some. The kernel uses the
 * settings of the first one and the real servers of all.
 */
export function mergeDuplicates(
  all: readonly VirtualServer[],
  report: ReportDiagnostic,
): readonly VirtualServer[] {
  // The key of a large group is long, so it is made once.
  const keys = new Map<VirtualServer['targets'], Record<string, string>>()
  const alike = groupAlike(all, server => {
    const known = keys.getOrInsert(server.targets, {})
    known[server.protocol] ??= keyOf(server)
    return known[server.protocol]
  })
  const kept = alike.map(servers => {
    const [first, ...others] = servers
    if (others.length === 0) return first
    for (const server of others) reportDuplicate(server, first, 'is defined twice', report)
    const realServers = servers.flatMap(server => server.realServers)
    return { ...first, realServers: keepFirst(realServers, identifyRealServer) }
  })
  for (const [first, second] of findOverlaps(kept)) {
    reportDuplicate(second, first, `has services of virtual server ${first.name} too`, report)
  }
  return kept
}

function keyOf({ targets, protocol }: VirtualServer): string {
  return targets
    .map(target => serviceSpanOf(target, protocol))
    .map(({ line, first, last }) => `${line} ${first} ${last}`)
    .join('\n')
}

/** Returns pairs of virtual servers that share a service, the earlier one first. Each later one is in only one pair. */
function findOverlaps(servers: readonly VirtualServer[]): [VirtualServer, VirtualServer][] {
  const spans = servers
    .flatMap((server, at) =>
      server.targets.map(target => ({ server, at, ...serviceSpanOf(target, server.protocol) })),
    )
    .sort((a, b) => compare(a.line, b.line) || compare(a.first, b.first) || a.at - b.at)
  const found = new Map<number, [VirtualServer, VirtualServer]>()
  let widest = spans[0]
  for (const range of spans.slice(1)) {
    if (widest === undefined || range.line !== widest.line) widest = range
    else {
      if (range.first <= widest.last && range.at !== widest.at) {
        const [first, second] = range.at < widest.at ? [range, widest] : [widest, range]
        if (!found.has(second.at)) found.set(second.at, [first.server, second.server])
      }
      if (range.last > widest.last) widest = range
    }
  }
  return [...found].sort(([a], [b]) => a - b).map(([, pair]) => pair)
}

function compare<T extends string | bigint>(a: T, b: T): number {
  return a < b ? -1 : a > b ? 1 : 0
}

function reportDuplicate(
  { name, mark }: VirtualServer,
  first: VirtualServer,
  what: string,
  report: ReportDiagnostic,
): void {
  const text = `virtual server ${name} ${what}: the kernel uses the settings of the first one and the real servers of both`
  const hint = 'Remove one of the two blocks, or change its address, port or protocol'
  report('duplicate-virtual-server', mark, text, hint, noteFirst(first.mark))
}

/** A range of services as numbers, to find overlaps. */
interface ServiceSpan {
  /** A key that is the same for all services that differ only in their address. */
  readonly line: string
  readonly first: bigint
  readonly last: bigint
}

function serviceSpanOf(target: VirtualServerTarget, protocol: string): ServiceSpan {
  if (target.kind === 'fwmark') {
    const mark = BigInt(target.fwmark)
    return { line: `fwmark ${target.family}`, first: mark, last: mark }
  }
  const line = `${protocol} ${target.family} ${target.port}`
  return { line, first: toBits(target.first), last: toBits(target.last) }
}
