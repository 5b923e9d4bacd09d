import { formatService } from '../../../core/service.ts'
import { count, joinWords } from '../../../core/text.ts'
import type { ServerPair, ServiceDrift } from '../compare/compare.ts'
import type { HealthFact } from '../facts.ts'
import { absentText } from '../facts.ts'

/** Adds the repeated health checks to the real servers that they belong to. */
export function attachHealth(
  services: readonly ServiceDrift[],
  health: readonly HealthFact[] = [],
): readonly ServiceDrift[] {
  if (health.length === 0) return services
  // A firewall mark has no port. That of its health check only matters if nothing else fails.
  const isMark = ({ service }: HealthFact) => service.startsWith('FWM')
  const isAlone = health.every(each => isMark(each) || each.verdict.result !== 'failed')
  const shown = health.map(each => (isMark(each) && !isAlone ? { ...each, port: undefined } : each))
  const facts = new Map(shown.map(each => [`${each.service} ${each.server}`, each]))
  return services.map(drift => {
    const service = formatService(drift.expected.service)
    const pairs = drift.pairs.map(pair => ({
      ...pair,
      health: facts.get(`${service} ${pair.expected.name}`),
    }))
    return { ...drift, pairs }
  })
}

/**
 * Why the health check of a real server fails: `/health answers 404, expected 200`, `connection refused`; undefined if
 * that is unknown.
 * @param place inserted where the sentence needs it: `/health answers 404 on all 4 real servers, expected 200`
 */
export function explainFailure({ health }: ServerPair, place?: string): string | undefined {
  const verdict = health?.verdict
  if (verdict?.result !== 'failed') return undefined
  const { text, expected } = verdict
  // With connect_ip, the real server itself may be well.
  if (health?.elsewhere !== undefined) {
    const whose = place === undefined ? 'its health check asks' : `the health check of ${place} asks`
    return `${whose} ${health.elsewhere}: ${text}${expected === undefined ? '' : `, expected ${expected}`}`
  }
  // The URL in the hint has the port of a page.
  const port =
    health?.port === undefined || verdict.kind === 'answer' || text.startsWith('no host')
      ? ''
      : ` on port ${health.port}`
  const contrast = health?.answersArp && !health.answersOthers ? ', although ARP is answered' : ''
  const wish = `${port}${expected === undefined ? '' : `, expected ${expected}`}${contrast}`
  if (place === undefined) return text + wish
  if (text.includes('no route to the server')) return text.replace('the server', place)
  if (text === absentText) return text.replace(':', ` for ${place}:`)
  const [, link] = links.find(([begin]) => text.startsWith(begin)) ?? [
    undefined,
    verdict.kind === 'answer' ? 'on' : undefined,
  ]
  return link === undefined ? `${text}${wish} (${place})` : `${text} ${link} ${place}${wish}`
}

const links = [
  ['no answer', 'from'],
  ['connection refused', 'by'],
  ['/', 'on'],
] as const

export function isPassing({ health }: ServerPair): boolean {
  return health?.verdict.result === 'passed'
}

/** The reasons of several health checks. If this host cannot connect, that explains the others. */
export function listCauses(pairs: readonly ServerPair[]): string[] {
  const own = pairs.find(isOwnFault)
  return [...new Set((own === undefined ? pairs : [own]).flatMap(pair => explainFailure(pair) ?? []))]
}

/** This host cannot connect: its packet filter, its routes or its ports. */
export function isOwnFault({ health }: ServerPair): boolean {
  return health?.verdict.result === 'failed' && health.verdict.kind === 'denied'
}

/** The one reason why all of them fail; undefined if there are several, or if one is unknown. */
export function findCommonCause(pairs: readonly ServerPair[]): string | undefined {
  const causes = new Set(pairs.map(pair => explainFailure(pair)))
  const [cause] = causes
  return causes.size === 1 ? cause : undefined
}

/**
 * A sentence for each reason, with the real servers that have it: `no answer from 192.0.2.21:80`.
 * @param all how many real servers there are
 */
export function describeCauses(
  failed: readonly ServerPair[],
  nameOf: (pair: ServerPair) => string,
  all: number,
): string[] {
  return [...Map.groupBy(failed, pair => explainFailure(pair)).values()].map(same => {
    const names = [...new Set(same.map(nameOf))]
    const reached = [...new Set(same.filter(({ health }) => health?.answersOthers).map(nameOf))]
    const whom = reached.length < names.length ? joinWords(reached) : names.length === 1 ? 'it' : 'them'
    const contrast = reached.length === 0 ? '' : `, although the other director reaches ${whom}`
    const [first] = same
    const place = namePlaces(names, names.length === all)
    const isBlocked = same.every(({ health }) => health?.ignoresPing)
    const guess = isBlocked ? ', so probably a packet filter or a route blocks this director' : ''
    return `${first === undefined ? '' : explainFailure(first, place)}${contrast || guess}`
  })
}

/** `192.0.2.21:80 and 192.0.2.22:80`, `all 4 real servers` */
function namePlaces(names: readonly string[], isAll: boolean): string {
  return isAll && names.length > 2 ? `all ${count(names.length, 'real server')}` : joinWords(names)
}
