import { orderBy } from '@lvs/host/data'
import { count } from '@lvs/plugin/text'
import { dayMs } from '#model/certificates.ts'
import type { Cluster } from '#model/cluster.ts'
import { nameService } from '#model/names.ts'
import type { Service } from '#model/parts.ts'

/** The time that a certificate has left, and where it is used. */
export interface CertificateExpiry {
  /** `20 days`, `expired` */
  readonly left: string
  /** `shop.example.com`, `192.0.2.10:443 on lb2` */
  readonly place: string
}

/** Finds the certificate that expires first: at the VIPs of these services, of their websites, or on one of their hosts. */
export function findFirstExpiry(
  services: readonly Service[],
  { certificates, ended }: Cluster,
): CertificateExpiry | undefined {
  const byService = Map.groupBy(certificates, ({ service }) => service)
  const all = services.flatMap(service => {
    const name: string = nameService(service)
    const seen = (byService.get(service.key) ?? []).flatMap(({ chain, host, website = name }) =>
      chain === undefined ? [] : { end: chain.end, host, name: website },
    )
    // A service without expiry thresholds has no entry in `certificates`, only its `certificateEnd`.
    const end: number | undefined = service.certificateEnd
    return end === undefined || seen.some(each => each.end === end)
      ? seen
      : [...seen, { end, host: undefined, name }]
  })
  // Of two certificates with the same end, prefer that at the VIP: a host is only named if it has another one.
  const [first] = all.sort(
    orderBy(
      ({ end }) => end,
      ({ host }) => host !== undefined,
    ),
  )
  if (first === undefined) return undefined
  return {
    left: formatDays(Math.floor((first.end - ended) / dayMs)),
    place: first.host === undefined ? first.name : `${first.name} on ${first.host}`,
  }
}

function formatDays(days: number): string {
  if (days < 0) return 'expired'
  return days === 0 ? 'last day' : count(days, 'day')
}
