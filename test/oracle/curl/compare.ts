/** Finds the differences between what curl and the check have done in a case. */
import { domainToASCII } from 'node:url'
import type { Case } from './generate.ts'
import type { Arrival } from './raw-server.ts'
import { bracket } from './sites.ts'

export interface Observation {
  readonly arrivals: readonly Arrival[]
  /** Why the client has failed. Absent: it has succeeded. */
  readonly failure?: string | undefined
}

export interface Difference {
  /** `success`, `blame`, `leak`, `requests` for their number, or a field of a request. */
  readonly field: string
  readonly hop?: number
  readonly curl: string
  readonly ours: string
}

/** They only frame the request, and the body is compared. */
const ignored = ['header connection', 'header content-length']

export function findDifferences(given: Case, curl: Observation, ours: Observation): Difference[] {
  const hops = new Set([...curl.arrivals, ...ours.arrivals].map(({ hop }) => hop))
  const found = [...hops].flatMap(hop => compareHop(hop, curl.arrivals, ours.arrivals))
  const outcomes = { curl: curl.failure ?? 'OK', ours: ours.failure ?? 'OK' }
  if ((curl.failure === undefined) !== (ours.failure === undefined))
    found.push({ field: 'success', ...outcomes })
  else if (outcomes.ours.includes('does not trust') && !/issuer cert|self.signed/.test(outcomes.curl))
    found.push({ field: 'blame', ...outcomes })
  return [...found, ...findLeaks(given, ours.arrivals)]
}

const secrets = ['header authorization', 'header proxy-authorization', 'header cookie', 'header x-key']

/** curl sends some secrets after each redirect, so the comparison with it would not show such a leak. */
function findLeaks(given: Case, arrivals: readonly Arrival[]): Difference[] {
  return arrivals
    .filter(({ hop }) => hasLeftService(given, arrivals, hop))
    .flatMap(({ hop, fields }) =>
      secrets.filter(name => name in fields).map(name => ({ field: 'leak', hop, curl: '', ours: name })),
    )
}

/** True if a redirect up to this hop has led to another site, port or scheme. The step from port 80 to 443 does not count. */
export function hasLeftService(given: Case, arrivals: readonly Arrival[], hop: number = 0): boolean {
  const { host, namedPort, options, responses } = given
  const bare = (name: string) => domainToASCII(name).replace(/\.$/, '')
  const names = [bracket(host), `${options.header}`.replace('Host: ', '')].map(bare)
  const portOf = (at: number) => arrivals.find(arrival => arrival.hop === at)?.fields.port
  let from = new URL(`${'ssl' in options ? 'https' : 'http'}://${bracket(host)}:${namedPort}`)
  return responses.slice(0, hop).some(({ origin = '/' }, at) => {
    const to = URL.parse(origin, from.href) ?? from
    const isUpgrade = from.protocol === 'http:' && to.protocol === 'https:' && from.port + to.port === ''
    const isSame = from.protocol === to.protocol && portOf(at) === portOf(at + 1)
    from = to
    return !names.includes(bare(to.hostname)) || !(isSame || isUpgrade)
  })
}

function compareHop(hop: number, ...both: (readonly Arrival[])[]): Difference[] {
  const [curl = [], ours = []] = both.map(arrivals => arrivals.filter(arrival => arrival.hop === hop))
  if (curl.length !== ours.length)
    return [{ field: 'requests', hop, curl: `${curl.length}`, ours: `${ours.length}` }]
  const names = new Set([...curl, ...ours].flatMap(({ fields }) => Object.keys(fields)))
  return [...names]
    .filter(field => !ignored.includes(field))
    .map(field => ({ field, hop, curl: listValues(curl, field), ours: listValues(ours, field) }))
    .filter(difference => difference.curl !== difference.ours)
}

function listValues(arrivals: readonly Arrival[], field: string): string {
  const values = arrivals.map(({ fields }) => normalize(field, fields[field] ?? ''))
  return [...new Set(values)].sort().join(' and ')
}

/** The Host header ignores case, and a byte above ASCII means the same with and without percent-encoding (RFC 3987, 3.1). */
function normalize(field: string, value: string): string {
  if (field === 'header host') return value.toLowerCase()
  if (field !== 'target') return value
  // HAProxy passes a request of HTTP/2 on with its whole URL.
  return value
    .replace(/^https?:\/\/[^/]*/i, origin => origin.toLowerCase())
    .replace(/%([89a-f][\da-f])/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
}
