/** Lets real clients judge the verdict that the user reads. */
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../../support/until.ts'
import { makeRandom } from '../random.ts'
import { type Design, makeDesign } from './design.ts'
import { makePair } from './pair.ts'
import { makePoolsDesign, type PoolsDesign } from './pools/design.ts'
import { makeProxyPair } from './pools/pair.ts'
import type { Pair } from './stage.ts'

export interface Result {
  readonly design: Design | PoolsDesign
  readonly verdict: string
  /** Clients lack an answer in the end, or two directors have a VIP. With a proxy, only a website that had answers counts. */
  readonly isHurt: boolean
  readonly judgement: 'right' | 'false all-clear' | 'false alarm' | 'cannot tell'
  readonly report: string
}

/** In milliseconds: until all timers of an event have run, and until `safe` is wrong for certain. */
const times = { settled: 9_000, longest: 33_000 }
/** More than are open at once, because a stall of the client can fail all of those. */
const requests = 6

export async function playDesign(design: Design | PoolsDesign): Promise<Result> {
  const hasProxy = 'proxy' in design
  await using pair = await (hasProxy ? makeProxyPair(design) : makePair(design))
  const before = await listHarm(pair, 'some')
  // One dead server without a health check only hurts a share of the clients.
  const measure = async (): Promise<string[]> =>
    hasProxy ? (await listHarm(pair, 'every')).filter(each => !before.includes(each)) : listHarm(pair, 'some')
  const claims = (await pair.listFalseClaims?.()) ?? []
  const { stdout, stderr, exitCode } = await pair.predict()
  // A hidden source may be the only one that names a server.
  const isUnnamed = hasProxy && design.blindSpot !== undefined && exitCode === 3
  const verdict =
    /^(?:safe|degraded|not safe|cannot tell)(?=:)/.exec(stdout)?.[0] ??
    (isUnnamed ? 'cannot tell' : undefined)
  if (verdict === undefined) throw new Error(`what-if has no verdict: ${stdout}${stderr}`)
  const began = Date.now()
  await pair.happen()
  await sleep(times.settled)
  let harm = await measure()
  // "Not safe" is also right if it names a website that has failed before, and still does.
  const named: string[] = before.filter(each =>
    stdout.split('\n')[0]?.includes(/\w+\.example\.com|^[\d.:]+5000/.exec(each)?.[0] ?? each),
  )
  const staysDown =
    hasProxy && verdict === 'not safe' && (await listHarm(pair, 'every')).some(each => named.includes(each))
  const contradicts = () =>
    verdict !== 'cannot tell' && !staysDown && (verdict === 'not safe') !== harm.length > 0
  // A busy machine may delay a failover or a page, so a contradiction must last.
  for (let round = 0; contradicts() && (round < 5 || Date.now() < began + times.longest); round++)
    harm = await measure()
  const isAffected = harm.length > 0
  const wrong = isAffected ? 'false all-clear' : 'false alarm'
  const report = [
    JSON.stringify(design),
    `before: ${before.join(', ') || 'all are served'}`,
    `during: the longest wait for a page was ${findLongestWait(pair, began).toFixed(1)} s`,
    `after: ${harm.join(', ') || 'all are served'}`,
    ...claims,
    stdout + stderr,
  ].join('\n')
  const judgement =
    claims.length > 0
      ? 'false all-clear'
      : verdict === 'cannot tell'
        ? verdict
        : contradicts()
          ? wrong
          : 'right'
  return { design, verdict, isHurt: isAffected, judgement, report }
}

/**
 * It counts requests, not seconds, so a slow machine hurts no client.
 * @param needed how many of the requests must get a page
 */
async function listHarm({ answers, listShared }: Pair, needed: 'some' | 'every'): Promise<string[]> {
  const marks = [...answers].map(([target, all]) => ({ target, all, first: all.length }))
  const haveEnded = () => marks.every(({ all, first }) => all.length >= first + requests) || undefined
  await until('the requests of the client', haveEnded, 300)
  const silent = marks.filter(({ all }) => !all.slice(-requests)[needed](({ isServed }) => isServed))
  const shared = await listShared()
  return [
    ...silent.map(({ target }) => `${target} does not answer`),
    ...shared.map(vip => `both have ${vip}`),
  ]
}

function findLongestWait({ answers }: Pair, began: number): number {
  const waits = [...answers.values()].flatMap(pages => {
    const moments = [
      began,
      ...pages.flatMap(({ isServed, time }) => (isServed && time > began ? time : [])),
      Date.now(),
    ]
    return moments.slice(1).map((time, at) => time - (moments[at] as number))
  })
  return Math.max(...waits) / 1000
}

/** @param share of the pairs with a proxy */
export function listDesigns(seed: number, count: number, share: number = 0.6): Result['design'][] {
  const random = makeRandom(seed)
  return Array.from({ length: count }, () =>
    random.chance(share) ? makePoolsDesign(random) : makeDesign(random),
  )
}

export function describeResults(results: readonly Result[]): string {
  const count = (judgement: Result['judgement'], among = results) =>
    among.filter(each => each.judgement === judgement).length
  const healthy = results.filter(({ design }) => !design.fault && !design.blindSpot)
  return [
    `${results.length} events, of which ${results.filter(({ isHurt: isAffected }) => isAffected).length} have affected clients`,
    `${count('right')} right, ${count('false all-clear')} false all-clears, ${count('false alarm')} false alarms, ${count('cannot tell')} cannot tell`,
    `${results.filter(({ design }) => 'proxy' in design).length} with a proxy, ${results.filter(({ design }) => design.blindSpot).length} with a hidden source`,
    `cannot tell in healthy clusters: ${count('cannot tell', healthy)} of ${healthy.length}`,
  ].join('\n')
}
