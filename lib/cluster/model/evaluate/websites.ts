/**
 * Reports failing websites and bad certificates, from the last test request to each website.
 * Websites with the same fault are one problem.
 */

import { formatLogCommand, listServing } from '@lvs/balancers/pools'
import { formatEndpoint } from '@lvs/host/addresses'
import { describeDaysLeft, groupAlike, type NonEmpty, namesOf } from '@lvs/host/data'
import { type Action, elsewhere, fix, inspect, orElse, thisHost } from '@lvs/host/findings'
import { joinWords, say, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { hasTrait } from '#rules/rule-index.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import {
  findCertificateLoss,
  findLimits,
  indexCertificates,
  isExpiring,
  lacksCertificate,
  ratePage,
} from '#wire/website-answers.ts'
import type { WebsiteAnswer, WebsiteRequest } from '#wire/websites.ts'
import { dayMs } from '../certificates.ts'
import type { Facts } from '../facts.ts'
import { findProgram } from '../hosts.ts'
import type { ClusterParts } from '../parts.ts'
import type { Problem } from '../problem.ts'
import { adviseConfirmation } from './traffic/actions.ts'

/** Test requests ("visits") with the same fault. One with `standby` went to the own address of that director, not to the VIP. */
type Group = NonEmpty<WebsiteRequest>
type SeenCertificate = NonNullable<WebsiteAnswer['certificate']>

/** The maximum number of problems of each kind, so that a broken agent cannot keep the judge busy. */
const maxProblems: number = 50

/**
 * Returns four kinds of problems: pages that fail at the VIP, certificates that have lost their name or trust there, certificates
 * that expire there, and standbys whose certificate is missing or expires. A visit is a test request with its last response.
 */
export function judgeWebsites(facts: Facts): Problem[] {
  const { snapshot } = facts
  if (snapshot.websites === undefined) return []
  // A paused request is not sent, because its pool or its service is down and has an alarm of its own.
  const visits: WebsiteRequest[] = snapshot.websites.visits.filter(({ isPaused }) => !isPaused)
  const isPlanned = indexDowntimes(snapshot, facts)
  const findAtVip = indexCertificates(visits)
  const group = (some: readonly WebsiteRequest[], identify: (visit: WebsiteRequest) => unknown): Group[] =>
    groupAlike(some, each => `${each.standby} ${isPlanned(each)} ${identify(each)}`).slice(0, maxProblems)
  const { atVip = [], onStandby = [] } = Object.groupBy(visits, visit =>
    visit.standby ? 'onStandby' : 'atVip',
  )
  // With `ignoresExpiring`, another service reports the certificates that are about to expire, so only expired ones count.
  const expires = (visit: WebsiteRequest): boolean =>
    visit.answer !== undefined &&
    isExpiring(visit.answer, visit.answer.time) &&
    !(snapshot.websites?.ignoresExpiring && !hasExpired(visit)) &&
    !isReported(visit, facts)
  // A standby with the same certificate as the VIP (the same expiry time) needs no problem of its own.
  const isUnready = (visit: WebsiteRequest): boolean =>
    lacksCertificate(visit, findAtVip(visit)) || (expires(visit) && endOf(visit) !== findAtVip(visit)?.end)
  const report = (groups: readonly Group[], write: (same: Group) => Problem): Problem[] =>
    groups.map(same => (isPlanned(same[0]) ? markAsPlanned(write(same)) : write(same)))
  const failing: WebsiteRequest[] = atVip.filter(each => ratePage(each) === 'bad')
  const withLostCertificate: WebsiteRequest[] = atVip.filter(
    each => findCertificateLoss(each) && !isReported(each, facts),
  )
  return [
    ...report(
      group(failing, each => `${describeFailure(each)} ${each.answer?.hasWorked}`),
      same => reportFailure(same, facts),
    ),
    ...report(group(withLostCertificate, findCertificateLoss), same => reportLostCertificate(same, facts)),
    ...report(group(atVip.filter(expires), endOf), same => reportExpiry(same, facts)),
    ...report(
      group(onStandby.filter(isUnready), each => each.answer?.certificate?.isForeign ?? endOf(each)),
      same => reportStandby(same, facts),
    ),
  ]
}

function endOf({ answer }: WebsiteRequest): number {
  return answer?.certificate?.end ?? Infinity
}

function hasExpired(visit: WebsiteRequest): boolean {
  return endOf(visit) < (visit.answer?.time ?? 0)
}

/** True if the test request of the service has met the same certificate, and reports a problem of its own. */
function isReported(visit: WebsiteRequest, { snapshot: { direct = [] }, findings, index }: Facts): boolean {
  const [service] = index.findServices(visit.service)
  if (visit.standby !== undefined)
    return direct.some(
      ({ host, key, problem, certificateEnd }) =>
        host === visit.standby && key === visit.service && problem && certificateEnd === endOf(visit),
    )
  return (
    service?.certificateEnd === endOf(visit) &&
    findings.some(
      finding =>
        hasTrait(finding.values.reason ?? finding.rule, 'certificate') && finding.services?.has(service),
    )
  )
}

/**
 * Returns a function that tells whether a website is in a downtime.
 * A downtime may name the website, another name of it, its pool, or all servers of that pool.
 */
function indexDowntimes(
  { planned = [] }: Snapshot,
  { trees }: ClusterParts,
): (visit: WebsiteRequest) => boolean {
  if (planned.length === 0) return () => false
  const given = new Set<string | undefined>(planned)
  const aliases = trees.flatMap(({ websites }) =>
    websites.flatMap(({ names }) => (names.some(name => given.has(name)) ? names : [])),
  )
  const pools = trees
    .flatMap(tree => tree.pools)
    .filter(
      ({ name, servers }) =>
        given.has(name) ||
        (servers.length > 0 && servers.every(server => given.has(server.name) || given.has(server.host))),
    )
  const [names, poolNames] = [new Set([...planned, ...aliases]), new Set<string | undefined>(namesOf(pools))]
  return ({ name, pool }) => names.has(name) || poolNames.has(pool)
}

/** Marks the problem of a website in a downtime. `isHeld` records that its clients fail, which an OK result then mentions. */
function markAsPlanned(problem: Problem): Problem {
  const values = {
    ...problem.values,
    downtime: 'website',
    isHeld: problem.clients === 'all fail',
  } as const
  return { ...problem, clients: 'nothing yet', values }
}

/**
 * Returns the name of a tested page: `shop.example.com`, or `shop.example.com/api` if the rest of the website may work.
 * A URL that the site file has `listed` stands for its whole website.
 */
export function nameVisit({ name, path = '/', kind }: WebsiteRequest): string {
  return kind === 'listed' ? name : name + path.replace(/\/$/, '')
}

/**
 * Returns the fields that all problems of websites have.
 * Such a problem lies on the path of no other request, so it explains nothing (`breaks` is empty).
 */
function locate(same: Group, websites: readonly string[], { index }: ClusterParts) {
  const [keys, vips] = [uniq(same.map(each => each.service)), uniq(same.map(each => each.vip))]
  return {
    host: same[0].vip,
    check: 'check_lvs_cluster',
    place: 'service',
    about: { vips, services: keys, websites: uniq(websites) },
    vips: new Set(vips),
    services: new Set(keys.flatMap(key => index.findServices(key))),
    breaks: [],
  } as const
}

export function describeFailure({ answer }: WebsiteRequest): string {
  return answer?.failure ?? `status ${answer?.status}`
}

function reportFailure(same: Group, parts: ClusterParts): Problem {
  const [first] = same
  const { service, vip, port, kind, name, answer: { status, failure } = {} } = first
  const pages: string[] = uniq(same.map(each => each.name + (each.path ?? '').replace(/^\/$/, '')))
  const pools: string[] = uniq(same.flatMap(({ pool }) => pool ?? []))
  const [holder] = parts.findVip(vip).holders
  const program = findProgram(parts.findDirector(holder), service)
  const log: string | undefined = program && formatLogCommand(program)
  const servers = parts.trees
    .flatMap(tree => (tree.director === holder ? tree.pools : []))
    .flatMap(pool => (pools.includes(pool.name) ? namesOf(listServing(pool)) : []))
  const serverNames: string[] = uniq([
    ...servers,
    ...parts.index.findServices(service).flatMap(service => parts.index.serversOf(service)),
  ])
  const backendRemark: string =
    serverNames.length === 0 ? '' : `. Backend of ${holder ?? 'the director'}: ${joinWords(serverNames, 3)}`
  const readLog: Action =
    serverNames.length > 0 || log === undefined
      ? inspect(`Read the log of the website on ${joinWords(serverNames, 3) || 'its servers'}`)
      : inspect(`On ${holder}, read the log of ${program?.name}`, `sudo ${log}`)
  const declarePage: Action = fix(
    `If it works for clients, give it a page in the site file: websites: { ${name}: { url: /PATH } }`,
  )
  // A 4xx. It only counts as a failure for a URL that the site file lists. `failure` is set if no complete response came.
  const isRejected: boolean = failure === undefined && Number(status) < 500
  return {
    ...locate(same, same.map(nameVisit), parts),
    rule: 'website-failed',
    variant: describeFailure(first),
    state: isRejected ? 'WARNING' : 'CRITICAL',
    text: `${withVerb(pages, 'fails', 'fail', 2)} at ${formatEndpoint(vip, port)} (${describeFailure(first)})${backendRemark}`,
    clients: isRejected ? 'some fail' : 'all fail',
    values: { reason: status === undefined ? 'broken-off' : 'status', status },
    actions: kind === 'listed' ? [readLog] : [readLog, orElse(declarePage)],
  }
}

/** Reports websites that had a valid certificate, and have one for other names (`isForeign`) or an untrusted one instead. */
function reportLostCertificate(same: Group, facts: Facts): Problem {
  const [first] = same
  const { subject, problem } = first.answer?.certificate ?? {}
  const isForeign: boolean = findCertificateLoss(first) === 'name'
  const names: string[] = listNames(same)
  const has: string = withVerb(names, 'has', 'have', 2)
  const install: string = isForeign
    ? 'a certificate with this name'
    : 'a trusted certificate with its whole chain'
  return {
    ...locate(same, names, facts),
    rule: 'website-failed',
    variant: findCertificateLoss(first),
    // Browsers fetch a missing intermediate certificate, and a CDN may trust other issuers.
    state: isForeign ? 'CRITICAL' : 'WARNING',
    text: isForeign
      ? `${has} lost the right certificate: clients get that of ${subject}`
      : `${has} lost the trusted certificate: ${problem}`,
    clients: isForeign ? 'all fail' : 'some fail',
    values: { reason: 'certificate-untrusted' },
    actions: [
      fix(`Install ${install}, and reload the service`),
      orElse(adviseConfirmation('this certificate is meant', facts.snapshot)),
    ],
  }
}

/** Returns a sentence such as `the certificate of shop.example.com expired 3 days ago`. */
function describeExpiry(same: Group): string {
  const [{ answer }] = same
  const days: number = (endOf(same[0]) - (answer?.time ?? 0)) / dayMs
  const issuer: string = answer?.certificate?.issuer ? `${answer.certificate.issuer} ` : ''
  const end: string = describeDaysLeft(days)
  return `the ${issuer}certificate of ${joinWords(listNames(same), 2)} ${end}`
}

function listNames(same: Group): string[] {
  return uniq(namesOf(same))
}

/** Reports a certificate at the VIP that expires. `issuer` is only set if an intermediate or root certificate expires first. */
function reportExpiry(same: Group, parts: ClusterParts): Problem {
  const [{ answer }] = same
  const certificate = answer?.certificate as SeenCertificate
  const days: number = (certificate.end - (answer?.time ?? 0)) / dayMs
  const renew: string = certificate.issuer
    ? 'Get a new chain from the issuer, install it'
    : 'Renew the certificate'
  return {
    ...locate(same, listNames(same), parts),
    rule: 'certificate-expires',
    variant: `${certificate.end}`,
    state: days < findLimits(certificate).critical ? 'CRITICAL' : 'WARNING',
    text: describeExpiry(same),
    clients: days < 0 ? 'all fail' : 'nothing yet',
    values: { reason: 'certificate-expires' },
    actions: [fix(`${renew}, and reload the service`)],
  }
}

function reportStandby(same: Group, parts: ClusterParts): Problem {
  const [{ standby: host = '', answer }] = same
  const isMissing: boolean = answer?.certificate?.isForeign === true
  const isHarmful: boolean = isMissing || hasExpired(same[0])
  const symptom: string = isMissing
    ? `it has no certificate for ${joinWords(listNames(same), 2)}`
    : describeExpiry(same)
  const reason = isMissing ? 'certificate-untrusted' : 'certificate-expires'
  return {
    ...locate(same, listNames(same), parts),
    host,
    place: 'director',
    rule: 'standby-failed',
    variant: `${reason} ${endOf(same[0])}`,
    state: 'WARNING',
    text: isHarmful
      ? say`the standby ${thisHost} is not ready: ${symptom}`
      : say`on the standby ${thisHost}, ${symptom}`,
    clients: 'nothing yet',
    values: { role: 'standby', reason, symptom, isHarmful },
    actions: [elsewhere(fix(`Install a valid certificate on ${host}, and reload the service there`))],
  }
}
