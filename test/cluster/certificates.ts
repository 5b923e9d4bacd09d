import type { HttpAttempt } from '../../lib/checks/shared/requests/facts.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { failure } from '../../lib/host/probes/outcome.ts'
import { judgeAll } from './generated/judge.ts'
import { healthy } from './support.ts'

/** The days that the certificate has left. */
type Seen = number | 'refused' | 'private' | { readonly issuer: number }

const addresses = { vip: '192.0.2.10', r1: '192.0.2.21', r2: '192.0.2.22' } as const

/** The cluster of the lab, with other certificates on port 443. */
export function withCertificates(
  seen: Readonly<{ vip: Seen; r1?: Seen; r2?: Seen }>,
  snapshot: Snapshot = healthy,
  ...more: readonly string[]
): Snapshot {
  const expiry = (subject: string, daysLeft: number) => ({
    subject,
    daysLeft,
    validTo: new Date(snapshot.ended + daysLeft * 86_400_000).toISOString(),
  })
  const ask = (place: keyof typeof addresses): HttpAttempt[] => {
    const [address, days] = [addresses[place], seen[place]]
    const attempt = { endpoint: `${address}:443`, hops: [] }
    if (days === undefined) return []
    if (days === 'refused') return [{ ...attempt, trouble: failure('refused', 'connection refused') }]
    const tls = {
      ...{ version: 'TLSv1.3', cipher: 'AES', issuer: 'R3', names: [], validFrom: '2020-01-01T00:00:00Z' },
      ...expiry('www.example.com', typeof days === 'number' ? days : 80),
      ...(days === 'private' && { hasUnknownIssuer: true as const }),
      ...(typeof days === 'object' && {
        expiringIssuer: { ...expiry('R3', days.issuer), kind: 'intermediate' as const },
      }),
    }
    return [{ ...attempt, status: 200, totalMs: 5, connection: { address, port: 443, connectMs: 1, tls } }]
  }
  const call = `check_vip_service -I ${addresses.vip} -H www.example.com -S -C 14,7 --continue-after-certificate`
  const facts = { vip: [...ask('vip'), ...ask('vip')], realServers: [...ask('r1'), ...ask('r2')] }
  const request = { host: addresses.vip, port: 443, words: [...call.split(' '), ...more], facts }
  return judgeAll({ ...snapshot, reports: [...snapshot.reports.filter(({ port }) => port !== 443), request] })
}
