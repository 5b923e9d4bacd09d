/**
 * The sentences about failed and slow requests of real clients. In a finding, `outliers` are the servers that do worse than the
 * others of their pool (`siblings`), and `part` means that the source only covers some. `balancer.proxy` is absent for
 * IPVS.
 */

import type { Server } from '@lvs/balancers/pools'
import { bucketRangeSeconds, shareOf, type TimeBucket, tooLarge } from '@lvs/balancers/traffic'
import { shortenKey } from '@lvs/host/addresses'
import { describeAge, namesOf } from '@lvs/host/data'
import { formatCount, joinWords, plural, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { describeUnit, describeWait, describeWindow } from '#rules/traffic-sentences.ts'
import { isUncompared, listCandidates, listCulprits, mayBeOfProxy } from './culprits.ts'
import type { TrafficFinding } from './subject.ts'

const maxNamed: number = 3

/** Describes the impact: `49 % of the requests for shop.example.com have failed in the last minute`. */
export function describeImpact(finding: TrafficFinding): string {
  const { kind, impact, source, outliers } = finding
  const seen: string[] = namesOf(finding.part?.servers ?? [])
  const subject: string = nameSubject(finding) + (seen.length > 0 ? ` on ${joinWords(seen, maxNamed)}` : '')
  const clients: string = outliers.length > 0 || isOfSomePages(finding) ? 'Some clients' : 'Clients'
  const wait: string = `${describeWait(impact.ms ?? 0)} for ${subject}`
  const isPresent: boolean = isSeenNow(finding)
  const end: string = `until ${describeAge(impact.lastSeen)} ago, and a recovery is not confirmed`
  if (kind === 'slow') return isPresent ? `${clients} wait ${wait}` : `${clients} waited ${wait} ${end}`
  const time: string = isPresent ? describeWindow(impact.age + impact.seconds) : end
  const percent: number = Math.max(1, Math.round(100 * shareOf(impact)))
  return `${percent} % of the ${describeUnit(source)}s for ${subject} ${isPresent ? 'have ' : ''}failed ${time}`
}

/** True if the impact is recent. `held` marks an open alarm that this run only repeats. */
function isSeenNow({ held, impact }: TrafficFinding): boolean {
  return held === undefined && impact.lastSeen < bucketRangeSeconds
}

/** True if clearly not all requests are slow. `slowShare` is only set if the source shows which pages are. */
function isOfSomePages({ slowShare = 1 }: TrafficFinding): boolean {
  return slowShare < 0.9
}

/** Names what the clients use: its websites, or else the pool if another one shares its services, or else the services. */
function nameSubject({ websites, pool, services, tree }: TrafficFinding): string {
  const [first] = websites
  if (first !== undefined) return websites.length > 1 ? `${first} and ${websites.length - 1} more` : first
  // The total of a program does not show the port, so only the VIPs are named.
  if (pool === undefined && services.length > 1)
    return joinWords(uniq(services.map(key => shortenKey(key).replace(/:\d+$/, ''))), 1)
  const isPart: boolean =
    Boolean(pool?.name) &&
    tree.pools.some(each => each !== pool && each.services.some(key => services.includes(key)))
  return isPart ? `the pool ${pool?.name}` : joinWords(services.map(shortenKey), 1)
}

/** Describes who has given the bad responses: `app2 answers 500, although it passes its health check`. */
export function describeCause(finding: TrafficFinding): string {
  // A proxy may choose the server by the URL, so pages that only an outlier has served may be broken everywhere.
  const doubt: string = isUncompared(finding) ? '. No other server was seen to serve these pages' : ''
  return `${isSeenNow(finding) ? '' : 'Last seen: '}${describeAnswers(finding)}${doubt}`
}

/** Returns the subject and the verb of a sentence about the servers, or the proxy. It only names what the traffic proves. */
function blame(finding: TrafficFinding, one: string, several: string): string {
  const { tree, impact } = finding
  const proxy: string = nameProxy(finding)
  // With IPVS, the kind `proxy` means a proxy on a real server, so that server is named below.
  if (impact.failure?.kind === 'proxy' && tree.balancer.proxy) return `${proxy} itself ${one}`
  if (mayBeOfProxy(finding)) return `${proxy} or a backend ${one}`
  // Culprits are the servers whose own traffic shows the impact. Candidates are all that may have got the requests.
  const culprits: Server[] = listCulprits(finding)
  if (culprits.length > 0) return withVerb(namesOf(culprits), one, several, maxNamed)
  // Since the last error of an open alarm, its server may have left the pool.
  const isKnown: boolean = listCandidates(finding).length > 1 && !finding.held
  return `${isKnown ? `At least one of ${nameCandidates(finding)}` : `A server behind ${proxy}`} ${one}`
}

function nameProxy({ tree }: TrafficFinding): string {
  return `${tree.balancer.name} on ${tree.director}`
}

function nameCandidates(finding: TrafficFinding): string {
  return joinWords(namesOf(listCandidates(finding)), maxNamed)
}

/**
 * Says how the requests fail. The kind `status` is an error status of a server, and `proxy` one of the proxy itself.
 * The source `handshakes` shows TCP handshakes that never complete. `isMisrouted`: the proxy has taken a wrong route.
 */
function describeAnswers(finding: TrafficFinding): string {
  const { kind, impact, tree, source, outliers } = finding
  if (kind === 'slow') return describeWaits(finding)
  const { kind: failure = 'status', code, isMisrouted } = impact.failure ?? {}
  const { name, proxy, addHealthCheck } = tree.balancer
  const servers: string = nameCandidates(finding) || 'their servers'
  if (source === 'handshakes') return `The clients reach ${tree.director}, but get no answer from ${servers}`
  if (isMisrouted && proxy)
    return `${nameProxy(finding)} has stopped sending them to ${servers}, so they get ${code}`
  if (failure === 'suspended')
    return `${nameProxy(finding)} keeps suspending ${servers} after their errors (max_fails)`
  if (failure === 'queue') return `They wait too long in the queue of ${nameProxy(finding)}`
  // 499 is the status of nginx for a client that has closed its connection.
  if (code === 499) return `${blame(finding, 'lets', 'let')} clients wait until they give up`
  if (Number(code) < 300) return `${blame(finding, 'breaks', 'break')} off the answers, after status ${code}`
  const culprits: Server[] = failure === 'proxy' ? [] : listCulprits(finding)
  // A balancer without `addHealthCheck`, such as nginx, has no health checks.
  const passes: string =
    addHealthCheck && culprits.length > 0 && culprits.every(server => !server.isUnchecked)
      ? `, although ${plural(culprits.length, 'it passes its health check', 'they pass their health checks')}`
      : ''
  if (failure !== 'status' && failure !== 'proxy')
    return `${blame(finding, ...verbs[failure])}${code ? `, so ${proxy ? `${name} answers` : 'clients get'} ${code}` : passes}`
  const answer: string = `${blame(finding, 'answers', 'answer')} ${code ?? 'with 5xx'}`
  if (code === undefined || code >= 500) return answer + passes
  if (tooLarge.has(code)) return `${answer} (request too large)`
  // A 4xx usually only counts for a page that has worked. But an outlier may never have had it, and 429 can hit any page.
  return outliers.length > 0 || code === 429 ? answer : `${answer} for pages that have worked`
}

const verbs = {
  timeout: ['times out', 'time out'],
  'no connection': ['does not accept the connections', 'do not accept the connections'],
  'broken off': ['gives no complete answer', 'give no complete answer'],
} satisfies Record<string, [one: string, several: string]>

function describeWaits(finding: TrafficFinding): string {
  const wait: string = describeWait(finding.impact.ms ?? 0)
  // A long connection may also be a keep-alive, or the others may end theirs with an error.
  if (finding.source === 'lifetimes')
    return `${blame(finding, 'is', 'are')} probably slow: a connection lasts ${wait} there`
  const other = finding.siblings.find(({ seen }) => seen.ms !== undefined && seen.requests > 0)
  const contrast: string = other ? `, but ${other.server.name} only ${describeWait(other.seen.ms ?? 0)}` : ''
  return `${blame(finding, 'needs', 'need')} ${wait}${isOfSomePages(finding) ? ' for some pages' : contrast}`
}

/** Formats a response time. A time from the list of connections is only exact to a second. */
function describeTime(seen: TimeBucket | undefined, { source }: TrafficFinding): string {
  const ms: number = seen?.ms ?? 0
  return source === 'lifetimes' && ms < 1_000 ? 'less than 1 s' : describeWait(ms)
}

/** Returns the numbers behind a finding: `app2: 191 of 193 failed. app1: 0 of 195`. */
export function describeNumbers(finding: TrafficFinding): string {
  const { kind, impact, source, outliers, siblings } = finding
  const unit: string = describeUnit(source)
  const describe = (seen: TimeBucket): string =>
    kind === 'slow'
      ? `${describeTime(seen, finding)} for ${formatCount(seen.requests)} ${unit}s`
      : `${formatCount(seen.failed)} of ${formatCount(seen.requests)}`
  if (isOfSomePages(finding))
    return `These pages get ${Math.round(100 * Number(finding.slowShare))} % of the requests`
  if (outliers.length === 0)
    return kind === 'slow'
      ? describe(impact)
      : `${describe(impact)} ${unit}s have failed${describeVisitors(impact)}`
  const busy = siblings.filter(
    ({ seen }) => seen.requests > 0 && (kind === 'failed' || seen.ms !== undefined),
  )
  return [...outliers.slice(0, maxNamed), ...busy.slice(0, maxNamed)]
    .map(
      ({ server, seen }, at) =>
        `${server.name}: ${describe(seen)}${at === 0 && kind === 'failed' ? ' failed' : ''}`,
    )
    .join('. ')
}

/** Returns the number of affected client addresses. `equal` is absent if fewer than three are affected. */
function describeVisitors({ visitors }: TrafficFinding['impact']): string {
  if (visitors?.equal === undefined) return ''
  return `, for ${formatCount(visitors.hurt)} of ${formatCount(visitors.count)} visitors`
}
