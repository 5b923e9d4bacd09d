/** How the sentence of a problem names the parts of a cluster. */

import { shortenKey } from '@lvs/host/addresses'
import { partsOf } from '@lvs/host/findings'
import { formatPhrase, type Placeholder, tidy } from '@lvs/plugin/text'
import { keyForClients } from '#load/plan/address-index.ts'
import type { VirtualService } from '#wire/layout.ts'
import type { ClusterParts } from './parts.ts'
import type { Problem } from './problem.ts'

/** Returns the short name of a service: `192.0.2.10:80`, `192.0.2.10:53/udp`, `FWM 1`. */
export function nameService(service: VirtualService): string {
  const { key, vip, port } = service
  const isNamedMark = key.startsWith('FWM') && vip !== undefined && port !== undefined
  return isNamedMark ? `${shortenKey(keyForClients(service))} (${key})` : shortenKey(key)
}

/** Returns the command that shows which programs listen, for the protocol of a service. */
export function chooseSsCommand(service: VirtualService): string {
  return keyForClients(service).startsWith('UDP ') ? 'ss -lnup' : 'ss -lntp'
}

/** The length of a sentence. `short` omits what clients would get. `terse` also omits the address of a host that has a name. */
export type SentenceLength = 'whole' | 'short' | 'terse'

/**
 * Returns the sentence of a problem for a reader who does not know where the check ran. It fills in the placeholders of the
 * sentence: `host`, `asker` (the host that has sent a request), `peer` (the other director of a comparison), `pair` (both),
 * `forecast` (what clients would get) and `address`. A sentence that does not show its host gets the prefix `on lvs1, `.
 */
export function describeProblem(
  problem: Problem,
  parts: ClusterParts,
  length: SentenceLength = 'whole',
): string {
  const { host, peer, place, text: phrase } = problem
  const { index, isOneHost } = parts
  const isOnHost = !index.isVip(host) && place !== 'monitoring host'
  const named = new Set<string>()
  const text = formatPhrase(phrase, ({ of, text, address = '' }) => {
    if (of === 'host') return isOnHost ? host : 'the monitoring host'
    if (of === 'asker') return 'the monitoring host'
    if (of === 'peer') return peer ?? text
    if (of === 'pair') return peer === undefined ? text : `${host} and ${peer}`
    if (of === 'forecast') return length === 'whole' ? text : ''
    const name = isOwnAddress(address, problem, parts) ? host : index.nameOf(address)
    if (of !== 'address' || name === address) return text
    if (length === 'terse') return name
    if (named.has(name)) return text
    named.add(name)
    return `${name} at ${text}`
  })
  const isClear = !isOnHost || peer !== undefined || place === 'VIP' || isOneHost || namesHost(problem, parts)
  return isClear ? tidy(text) : `on ${host}, ${tidy(text)}`
}

/** True if the sentence of a problem names the host that the problem is on. */
export function namesHost(problem: Problem, parts: ClusterParts): boolean {
  const isHost = ({ of, address }: Placeholder) => of === 'host' || isOwnAddress(address, problem, parts)
  return partsOf(problem.text).some(part => typeof part !== 'string' && isHost(part))
}

/** True if this is the address of the problem's host, which the check has tested from outside. */
function isOwnAddress(
  address: string | undefined,
  { about, host }: Problem,
  { index }: ClusterParts,
): boolean {
  return address !== undefined && address === about.host && !index.isVip(host)
}
