/** The sentences about failed and slow requests of real clients. */

import {
  bucketRangeSeconds,
  listServing,
  type RequestFailure,
  rateImpact,
  type Server,
  shareOf,
  type TimeBucket,
  tooLarge,
} from '@lvs/checks/balancers'
import { describeAge, shortenKey, unique } from '@lvs/checks/core'
import { formatCount, joinWords, plural, withVerb } from '@lvs/plugin/text'
import { describeUnit, describeWait, describeWindow } from '#balancers/traffic/sentences.ts'
import { namesOf } from '#core/lists.ts'
import type { TrafficFinding } from './subject.ts'

const maxNamed: number = 3

/** Describes the impact: `49 % of the requests for shop.example.com have failed in the last minute`. */
export function describeImpact(finding: TrafficFinding): string {
  const { kind, harm, source, outliers } = finding
  const seen: string[] = finding.part?.servers.map(({ name }) => name) ?? []
  const subject: string = nameSubject(finding) + (seen.length > 0 ? ` on ${joinWords(seen, maxNamed)}` : '')
  const clients: string = outliers.length > 0 || isOfSomePages(finding) ? 'Some clients' : 'Clients'
  const wait: string = `${describeWait(harm.ms ?? 0)} for ${subject}`
  const isPresent: boolean = isSeenNow(finding)
  const end: string = `until ${describeAge(harm.lastSeen)} ago, and a recovery is not confirmed`
  if (kind === 'slow') return isPresent ? `${clients} wait ${wait}` : `${clients} waited ${wait} ${end}`
  const time: string = isPresent ? describeWindow(harm.age + harm.seconds) : end
  const have: string = isPresent ? 'have ' : ''
  const { visitors } = harm
  // A crawler or a monitor may send most requests.
  if (visitors?.equal && rateImpact(harm) > 2 * shareOf(harm))
    return `${formatCount(visitors.hurt)} of ${formatCount(visitors.count)} visitors of ${subject} ${have}got errors ${time}`
  const percent: number = Math.max(1, Math.round(100 * shareOf(harm)))
  return `${percent} % of the ${describeUnit(source)}s for ${subject} ${have}failed ${time}`
}

function isSeenNow({ held, harm }: TrafficFinding): boolean {
  return held === undefined && harm.lastSeen < bucketRangeSeconds
}

function isOfSomePages({ slowShare = 1 }: TrafficFinding): boolean {
  return slowShare < 0.9
}

function nameSubject({ websites, pool, services, tree }: TrafficFinding): string {
  const [first] = websites
  if (first !== undefined) return websites.length > 1 ? `${first} and ${websites.length - 1} more` : first
  // Nothing shows the port.
  if (pool === undefined && services.length > 1)
    return joinWords(unique(services.map(key => shortenKey(key).replace(/:\d+$/, ''))), 1)
  const isPart: boolean =
    Boolean(pool?.name) &&
    tree.pools.some(each => each !== pool && each.services.some(key => services.includes(key)))
  return isPart ? `the pool ${pool?.name}` : joinWords(services.map(shortenKey), 1)
}

export function listSuspects({ outliers, pool, part }: TrafficFinding): Server[] {
  if (outliers.length > 0) return outliers.map(({ server }) => server)
  return part ? [...part.servers] : pool ? listServing(pool) : []
}

/** True if the source does not show which of several servers has got a request. */
export function lacksServers({ pool, tree, source }: TrafficFinding): boolean {
  const servers: Server[] = (pool ? [pool] : tree.pools).flatMap(pool => listServing(pool))
  return (
    servers.length > 1 && !servers.some(({ traffic }) => traffic?.some(traffic => traffic.source === source))
  )
}

/** Describes the cause: `app2 answers 500, although it passes its health check`. */
export function describeCause(finding: TrafficFinding): string {
  return `${isSeenNow(finding) ? '' : 'Last seen: '}${describeAnswers(finding)}`
}

function describeAnswers(finding: TrafficFinding): string {
  const { kind, harm, tree, usualMs, outliers, siblings } = finding
  const servers: Server[] = listSuspects(finding)
  const names: string[] = namesOf(servers)
  const proxy: string = `${tree.balancer.name} on ${tree.director}`
  const subject = (one: string, several: string): string =>
    names.length === 0
      ? `A server behind ${proxy} ${one}`
      : lacksServers(finding)
        ? `At least one of ${joinWords(names, maxNamed)} ${one}`
        : withVerb(names, one, several, maxNamed)
  if (kind === 'slow') {
    const [other] = siblings.filter(({ seen }) => seen.ms !== undefined && seen.requests > 0)
    if (finding.source === 'lifetimes')
      return `${subject('is', 'are')} slow: a connection lasts ${describeWait(harm.ms ?? 0)} there, but ${describeTime(other?.seen, finding)} on ${other?.server.name}`
    if (isOfSomePages(finding))
      return `${subject('needs', 'need')} ${describeWait(harm.ms ?? 0)} for pages that used to be quick`
    const usual: string = usualMs === undefined ? '' : `, instead of the usual ${describeWait(usualMs)}`
    const contrast: string =
      outliers.length > 0 && other
        ? `, but ${other.server.name} only ${describeWait(other.seen.ms ?? 0)}`
        : usual
    return `${subject('needs', 'need')} ${describeWait(harm.ms ?? 0)}${contrast}`
  }
  const { kind: failure = 'status', code } = harm.failure ?? {}
  // Behind IPVS, it is the proxy of a real server.
  const isOfProxy: boolean = failure === 'proxy' && tree.balancer.proxy !== undefined
  const answer: string = describeStatus(code, outliers.length > 0)
  if (finding.source === 'handshakes')
    return `The clients reach ${tree.director}, but get no answer from ${joinWords(names, maxNamed)}`
  if (isOfProxy && harm.failure?.isMisrouted)
    return `${proxy} has stopped sending them to ${joinWords(names, maxNamed) || 'their website'}, so they get ${code}`
  if (code === 499) return `${subject('lets', 'let')} clients wait until they give up`
  if (Number(code) < 300)
    return `${isOfProxy ? `${proxy} breaks` : subject('breaks', 'break')} off the answers, after status ${code}`
  if (Number(code) < 400)
    return `${isOfProxy ? `${proxy} redirects` : subject('redirects', 'redirect')} the clients in a loop (${code})`
  if (code === 429) return 'A rate limit rejects most clients with 429'
  if (failure === 'proxy')
    return `${isOfProxy ? `${proxy} itself answers` : subject('answers', 'answer')} ${answer}`
  if (failure === 'suspended')
    return `${proxy} keeps suspending ${joinWords(names, maxNamed) || 'the servers'} after their errors (max_fails)`
  if (failure === 'queue') return `They wait too long in the queue of ${proxy}`
  const isChecked: boolean =
    names.length > 0 &&
    tree.balancer.addHealthCheck !== undefined &&
    servers.every(server => !server.isUnchecked)
  const passes: string = `, although ${plural(names.length, 'it passes its health check', 'they pass their health checks')}`
  if (failure === 'status' && names.length === 0) return `${proxy} answers ${answer}`
  const [one, several] = verbs[failure]
  if (failure === 'status')
    return `${subject(one, several)} ${answer}${isChecked && !(Number(code) < 500) ? passes : ''}`
  return `${subject(one, several)}${code === undefined ? (isChecked ? passes : '') : `, so ${tree.balancer.proxy ? `${tree.balancer.name} answers` : 'clients get'} ${code}`}`
}

function describeStatus(code: number | undefined, isOfOutlier: boolean): string {
  if (tooLarge.has(code)) return `${code} (request too large)`
  return Number(code) < 500
    ? `${code} for pages that ${isOfOutlier ? 'work elsewhere' : 'have worked'}`
    : `${code ?? 'with 5xx'}`
}

const verbs: Readonly<
  Record<Exclude<RequestFailure['kind'], 'proxy' | 'suspended' | 'queue'>, readonly [string, string]>
> = {
  status: ['answers', 'answer'],
  timeout: ['times out', 'time out'],
  'no connection': ['does not accept the connections', 'do not accept the connections'],
  'broken off': ['gives no complete answer', 'give no complete answer'],
}

/** Formats a response time. A time from the list of connections is only exact to a second. */
function describeTime(seen: TimeBucket | undefined, { source }: TrafficFinding): string {
  const ms: number = seen?.ms ?? 0
  return source === 'lifetimes' && ms < 1_000 ? 'less than 1 s' : describeWait(ms)
}

/** Returns the numbers behind a finding: `app2: 191 of 193 failed. app1: 0 of 195`. */
export function describeNumbers(finding: TrafficFinding): string {
  const { kind, harm, source, outliers, siblings } = finding
  const unit: string = describeUnit(source)
  const describe = (seen: TimeBucket): string =>
    kind === 'slow'
      ? `${describeTime(seen, finding)} for ${formatCount(seen.requests)} ${unit}s`
      : `${formatCount(seen.failed)} of ${formatCount(seen.requests)}`
  if (isOfSomePages(finding))
    return `These pages get ${Math.round(100 * Number(finding.slowShare))} % of the requests`
  if (outliers.length === 0)
    return kind === 'slow'
      ? `That is the usual time of ${formatCount(harm.requests)} ${unit}s${finding.held ? '' : ` ${describeWindow(harm.age + harm.seconds)}`}`
      : `${describe(harm)} ${unit}s have failed${describeVisitors(harm)}`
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

function describeVisitors({ visitors }: TrafficFinding['harm']): string {
  if (visitors?.equal === undefined) return ''
  return `, for ${formatCount(visitors.hurt)} of ${formatCount(visitors.count)} visitors`
}
