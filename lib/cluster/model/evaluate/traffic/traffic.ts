/** Adds the harm that real clients have had. It takes the place of what one request of our own has only met by chance. */
import { ownRequests, presentSeconds, shareOf } from '../../../../balancers/traffic/traffic.ts'
import type { Server } from '../../../../balancers/tree.ts'
import type { Action } from '../../../../core/action.ts'
import type { About } from '../../../../core/finding.ts'
import type { State } from '../../../../core/state.ts'
import { hasTrait } from '../../../rules/rule-index.ts'
import type { Snapshot } from '../../../wire/look.ts'
import type { Parts, Service } from '../../parts.ts'
import { doClientsNotice, isOfWebsite, isOutage, type Problem } from '../../problem.ts'
import { listAskedPools } from '../trees.ts'
import { adviseOnTraffic } from './actions.ts'
import { listFindings, type TrafficFinding } from './findings.ts'
import { describeCause, describeHarm, describeNumbers } from './words.ts'

/** A broken agent must not keep the judge busy. */
const mostFindings: number = 50
/** With this share, our own request has not failed by chance. */
const nearlyAll: number = 0.9

/** @param states from --state */
export function addTraffic(
  problems: readonly Problem[],
  snapshot: Snapshot,
  parts: Parts,
  states: ReadonlyMap<string, State>,
): readonly Problem[] {
  const findings: TrafficFinding[] = listFindings(snapshot, parts)
    .toSorted((one, other) => other.harm.failed - one.harm.failed)
    .slice(0, mostFindings)
  return findings.reduce((known, finding, at) => {
    const actions: Action[] = adviseOnTraffic(finding, findings, parts)
    return addFinding(known, finding, { ...reportHarm(finding, parts), variant: `${at}`, actions }, states)
  }, problems)
}

/** @param usual its variant tells it from the harm of other findings */
function addFinding(
  problems: readonly Problem[],
  finding: TrafficFinding,
  usual: Problem,
  states: ReadonlyMap<string, State>,
): readonly Problem[] {
  const harm: Problem = { ...usual, state: states.get(usual.rule) ?? usual.state }
  const symptoms: Problem[] = problems.filter(each => isOwnSymptom(each, finding, harm))
  if (harm.state === 'OK' || symptoms.some(each => showsMore(each, finding))) return problems
  if (finding.source === 'lifetimes' && problems.some(each => failsOnSibling(each, finding))) return problems
  if (problems.some(each => namesWebsite(each, finding))) return problems
  const replaced: Problem[] = symptoms.filter(
    ({ clients }) => finding.kind === 'failed' || clients === 'slow',
  )
  const known = new Set(problems.filter(each => mayExplain(each, finding, harm)))
  const link = (cause: Problem): Problem => ({
    ...cause,
    explains: [...(cause.explains ?? []), `${harm.rule}:${harm.variant}`],
  })
  const outlier: Problem = reportOutliers(finding, harm)
  const state: State = states.get(outlier.rule) ?? outlier.state
  const isNew: boolean = known.size === 0 && finding.outliers.length > 0 && state !== 'OK'
  return [
    ...problems.filter(each => !replaced.includes(each)).map(each => (known.has(each) ? link(each) : each)),
    ...(isNew ? [link({ ...outlier, state })] : []),
    { ...harm, replaces: replaced },
  ]
}

/** A request of the monitoring host has failed, and may have taken the same way. */
function isOwnSymptom(problem: Problem, { pool, websites }: TrafficFinding, harm: Problem): boolean {
  const { place, rule, values, about, services = new Set<Service>() } = problem
  if (place !== 'service' || !doClientsNotice(problem) || hasTrait(rule, 'of traffic')) return false
  if (hasTrait(values.reason ?? rule, 'certificate')) return false
  if (about.websites !== undefined) return about.websites.every(name => websites.includes(name))
  return [...services].some(
    each =>
      harm.services?.has(each) &&
      (pool === undefined || listAskedPools(each.websites, each.request).includes(pool.name)),
  )
}

/** The log only shows the whole program, but our own request has met the same status at a website. */
function namesWebsite(problem: Problem, { pool, websites, harm }: TrafficFinding): boolean {
  const { code } = harm.failure ?? {}
  return (
    !pool &&
    websites.length === 0 &&
    code !== undefined &&
    isOfWebsite(problem) &&
    problem.values.status === code
  )
}

/** Its clients leave at once, so the connections of a healthy server look long beside them. */
function failsOnSibling(problem: Problem, { siblings }: TrafficFinding): boolean {
  return doClientsNotice(problem) && siblings.some(({ server }) => problem.servers?.has(server.name))
}

/** It names a server, or a fault that the traffic does not show. */
function showsMore(symptom: Problem, { harm, kind }: TrafficFinding): boolean {
  const { servers, clients, rule, values } = symptom
  if (servers !== undefined || values.namesCause) return true
  const reason = values.reason ?? rule
  if (hasTrait(reason, 'wrong content')) return true
  // For a website, many failures of real clients show how its servers fail.
  if (isOfWebsite(symptom) && kind === 'failed' && harm.failed > 3 * ownRequests) return false
  const isAll: boolean = isOutage(symptom) || clients === 'all fail'
  return isAll && (kind === 'slow' || shareOf(harm) >= nearlyAll || hasTrait(reason, 'no connection'))
}

/** Another problem hurts the same clients, and is closer to the cause. */
function mayExplain(cause: Problem, finding: TrafficFinding, harm: Problem): boolean {
  const { tree, pool, outliers } = finding
  const { place, host, state, about, servers, services } = cause
  // No health check watches a real server that keepalived.conf lacks.
  const mayHurt: boolean =
    doClientsNotice(cause) ||
    (cause.rule === 'real-server-stray' && outliers.some(({ server }) => server.isStray))
  if (state === 'UNKNOWN' || place === 'service' || !mayHurt) return false
  if (services?.size && services.isDisjointFrom(harm.services ?? new Set())) return false
  if (pool !== undefined && about.pools?.includes(pool.name) === false) return false
  const suspects = outliers.length > 0 ? outliers.map(({ server }) => server) : (pool?.servers ?? [])
  // One host may have another name in each pool.
  const isNamed = ({ name, host: own }: Server): boolean =>
    servers?.has(name) ||
    servers?.has(own ?? '') ||
    (cause.rule === 'server-outlier' &&
      own !== undefined &&
      own !== tree.director &&
      tree.pools.some(other => other.servers.some(each => each.host === own && servers?.has(each.name))))
  if (servers !== undefined) return suspects.some(isNamed)
  // A lost packet does not make a server answer with an error.
  const isOfPackets: boolean = tree.balancer.proxy === undefined || cause.shows === 'sole holder'
  if (isOfPackets && finding.harm.failure?.kind === 'status') return false
  return outliers.length === 0 && (place === 'VIP' || host === tree.director)
}

function reportHarm(finding: TrafficFinding, parts: Parts): Omit<Problem, 'actions'> {
  const { kind, harm, limits, websites, pool, tree } = finding
  const services: Service[] = finding.services.flatMap(key => parts.index.findServices(key))
  const vips: string[] = [...new Set(services.flatMap(({ vip }) => vip ?? []))]
  const about: About = {
    vips,
    services: finding.services,
    ...(websites.length > 0 && { websites }),
    ...(pool?.name && { pools: [pool.name] }),
  }
  const isCritical: boolean =
    kind === 'failed' && shareOf(harm) * (finding.part?.share ?? 1) >= limits.critical
  return {
    rule: kind === 'failed' ? 'requests-failing' : 'requests-slow',
    state: isCritical ? 'CRITICAL' : 'WARNING',
    text: describeHarm(finding),
    clients: kind === 'failed' ? 'some fail' : 'slow',
    values: {
      requests: harm.requests,
      failed: harm.failed,
      seconds: harm.seconds,
      lasted: harm.lasted,
      symptom: describeCause(finding) + quoteError(finding, parts),
      numbers: describeNumbers(finding),
    },
    host: vips[0] ?? tree.director,
    check: 'check_lvs_cluster',
    place: 'service',
    about,
    vips: new Set(vips),
    services: new Set(services),
    breaks: [],
  }
}

/** A proxy logs no error if it only passes on the status of a server. */
function quoteError({ tree, kind, harm }: TrafficFinding, { findDirector }: Parts): string {
  const { director, balancer } = tree
  const { error } = findDirector(director)?.programs.find(({ name }) => name === balancer.name) ?? {}
  if (error === undefined || kind === 'slow' || harm.failure?.kind === 'status') return ''
  // An older error belongs to another fault, because these failures come more often.
  const oldest: number = Math.min(presentSeconds, Math.max(10, (5 * harm.seconds) / harm.failed))
  return error.seconds > oldest ? '' : `. ${balancer.name} on ${director} has logged: ${error.text}`
}

function reportOutliers(finding: TrafficFinding, harm: Problem): Problem {
  const { tree, kind, outliers } = finding
  const names: string[] = outliers.map(({ server }) => server.name)
  const { vips, services } = harm.about
  return {
    ...harm,
    rule: 'server-outlier',
    variant: kind,
    text: describeCause(finding),
    values: { lasted: harm.values.lasted, symptom: harm.values.symptom },
    host: tree.director,
    place: 'director',
    about: { vips, services, [tree.balancer.proxy ? 'backEnds' : 'realServers']: names },
    servers: new Set(names),
  }
}
