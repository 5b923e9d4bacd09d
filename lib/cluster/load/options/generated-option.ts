/**
 * Writes and compares the value of `--generated`: hashes of the directors, VIPs, services and real servers that the
 * generated files monitor. They show when the cluster has changed since.
 */

import { formatEndpoint } from '@lvs/host/addresses'
import { checksum } from '@lvs/host/data'
import type { Layout } from '#wire/layout.ts'

/** The formats of `lvs-checks objects` whose services can pass `--generated`. */
export const monitoringSystems = ['nagios', 'icinga2'] as const

/** What the generated files of a monitoring system were made for. */
export interface GeneratedFingerprint {
  readonly format: (typeof monitoringSystems)[number]
  /** One hash for each part of the cluster. For a large cluster: `-`, and one hash for all. */
  readonly hashes: string
}

/** The maximum number of single hashes, because Nagios limits the length of a command line. */
const maxHashes = 1_000
const hashLength = 4

/** The value of `--generated`. */
export function writeGenerated(format: GeneratedFingerprint['format'], layout: Layout): string {
  const hashes = listParts(layout).map(hash).toSorted()
  return `${format}:${hashes.length > maxHashes ? summarize(hashes) : hashes.join('')}`
}

function summarize(hashes: readonly string[]): string {
  return `-${hash(hashes.toSorted().join(''))}`
}

export function readGenerated(text: string): GeneratedFingerprint | undefined {
  const [, name, hashes = ''] = /^(\w+):(-?(?:[\da-z]{4})*)$/.exec(text) ?? []
  const format = monitoringSystems.find(system => system === name)
  return format && { format, hashes }
}

/**
 * Returns how a cluster differs from that of the generated files, or undefined if it does not.
 * For a large cluster, it is only known whether it differs.
 */
export function compareGenerated(
  { hashes }: GeneratedFingerprint,
  layout: Layout,
): { readonly added: readonly string[]; readonly removed: number } | undefined {
  const parts = listParts(layout)
  if (hashes.startsWith('-'))
    return hashes === summarize(parts.map(hash)) ? undefined : { added: [], removed: 0 }
  const known = new Set(hashes.match(/.{4}/g))
  const added: string[] = parts.filter(part => !known.has(hash(part)))
  const removed: number = known.difference(new Set(parts.map(hash))).size
  return added.length + removed === 0 ? undefined : { added, removed }
}

/** Lists the texts to hash. Keep their wording: a changed word would make all generated files seem outdated. */
function listParts({ directors, vips, services }: Layout): string[] {
  return [
    ...directors.map(({ addresses }) => `director ${addresses[0]}`),
    ...vips.map(vip => `VIP ${vip}`),
    ...services.map(({ key }) => `service ${key}`),
    ...services.flatMap(({ key, servers }) =>
      servers.map(
        ({ address, port, method }) => `real server ${formatEndpoint(address, port)} (${method}) of ${key}`,
      ),
    ),
  ]
}

function hash(text: string): string {
  return (checksum(text) % 36 ** hashLength).toString(36).padStart(hashLength, '0')
}
