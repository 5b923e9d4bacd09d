/** Lists the gaps of a prediction: what it had to assume, because it could not be checked. */

import { groupAlike, namesOf } from '@lvs/host/data'
import { type Action, daemon, elsewhere, fix, runCommand } from '@lvs/host/findings'
import { newestVersion, unknownVersion } from '@lvs/host/keepalived-conf'
import type { Gap } from '@lvs/plugin'
import { stateDirectoryGap } from '@lvs/plugin/runner'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import { describeProblem } from '#model/names.ts'
import { hostsOf, type Problem } from '#model/problem.ts'
import { listUnloggedTrackers } from '#model/situation.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { findCause, fitToHost, makeGap } from './sentences.ts'

/** Caches the gaps, because each simulated failure needs them. */
const knownGaps = new WeakMap<Cluster['problems'], readonly Gap[]>()

/** Lists the gaps that all predictions for this cluster share. `isFilesOnly`: only copies of keepalived.conf were read. */
export function listGeneralGaps(cluster: Cluster): readonly Gap[] {
  if (cluster.isFilesOnly) {
    const hosts: Gap = makeGap('the hosts', 'the prediction assumes that all of them are healthy')
    const isAssumed = cluster.directors.some(({ model }) => model?.global.version === unknownVersion)
    const reason = `the prediction assumes ${newestVersion}, unless you use --keepalived-version VERSION`
    return isAssumed ? [hosts, makeGap('other versions of keepalived', reason)] : [hosts]
  }
  return knownGaps.getOrInsertComputed(cluster.problems, () => [...findGaps(cluster)])
}

function* findGaps(cluster: Cluster): Generator<Gap> {
  const addServices = fix('Name them in a site file', 'lvs-checks docs site-file')
  if (cluster.services.length === 0 && cluster.vips.length > 0)
    yield makeGap('the services behind the VIPs', 'none is known', addServices)
  for (const director of cluster.directors) {
    const { name, whyNoServices, filterGrant: grant } = director
    const instances = director.instances.or([])
    const trackers = uniq(namesOf(instances.flatMap(listUnloggedTrackers)))
    if (trackers.length > 0)
      yield makeGap(
        `the state of ${joinWords(trackers, 3)} on ${name}`,
        'the log shows no failure, but no success either',
        adviseReload(name, cluster),
      )
    // `grant` is set if the agent could not read the firewall: the command that allows it, or empty if none helps.
    const allow = grant ? runCommand(grant, 'Run there as root') : undefined
    if (grant !== undefined) yield makeGap(`the firewall of ${name}`, 'its agent cannot read it', allow)
    if (whyNoServices !== undefined) yield makeGap(`the services on ${name}`, whyNoServices)
    // A director without known instances gets no gaps of its own: listLostSources() names it.
    if (instances.length > 0) yield* listUnread(name, cluster)
  }
  yield* listLostSources(cluster)
}

/**
 * Returns at most two gaps: for the hosts with an UNKNOWN result, and for the sources that may hide failed client requests.
 * A prediction knows the present impact only from the sources that have worked.
 */
function* listLostSources(cluster: Cluster): Generator<Gap> {
  // Skips the problems without a host, those of a director with instances (see listUnread()), and those of the monitoring itself.
  const unknown: Problem[] = cluster.problems.filter(
    ({ host, state, rule }) =>
      state === 'UNKNOWN' &&
      host !== '' &&
      !cluster.findDirector(host)?.instances.or([]).length &&
      !hasTrait(rule, 'of monitoring'),
  )
  if (unknown[0] !== undefined)
    yield makeGap(
      `the state of ${joinWords(hostsOf(unknown), 3)}`,
      describeProblem(unknown[0], cluster, 'short'),
      findCause,
    )
  const logs = cluster.evidence.sources.filter(({ hidesRequests }) => hidesRequests)
  if (logs[0] !== undefined) {
    const hosts: string = joinWords(hostsOf(logs), 3)
    yield makeGap(
      `the requests of real clients on ${hosts}`,
      logs[0].reason ?? `${logs[0].name} does not show them`,
      findCause,
    )
  }
}

/** Advises a reload if the log of a director works, but has lost its old lines. A reload logs the state of each script again. */
export function adviseReload(host: string, cluster: Cluster): Action | undefined {
  const instances = cluster.findDirector(host)?.instances.or([]) ?? []
  const hasNoLog = cluster.problems.some(
    problem => problem.host === host && hasTrait(problem.rule, 'unread log'),
  )
  if (hasNoLog || !instances.flatMap(listUnloggedTrackers).some(({ kind }) => kind === 'script'))
    return undefined
  return fitToHost(cluster, host, fix(`Make keepalived on ${host} log its scripts again`, daemon.reload))
}

/** Lists the sources of a director that a check has not read or understood. They may hide a reason why it cannot serve. */
function listUnread(director: string, cluster: Cluster): Gap[] {
  const unknown = cluster.problems
    .filter(({ host, state }) => host === director && state === 'UNKNOWN')
    .map(problem => ({
      subject: `a part of ${problem.check}`,
      reason: describeProblem(problem, cluster, 'short'),
      actions: problem.actions,
    }))
  // The gaps of check_ipvs_drift do not count: what the table does not show, a prediction takes from keepalived.conf.
  // Nor does a gap about the state directory of the checks.
  const unchecked = cluster.gaps.filter(
    ({ host, check, kind }) =>
      host === director && check !== 'check_ipvs_drift' && kind !== stateDirectoryGap.kind,
  )
  return groupAlike([...unknown, ...unchecked], ({ subject }) => subject).map(([first]) => ({
    subject: `${first.subject} on ${director}`,
    reason: first.reason,
    actions: first.actions.map(elsewhere),
  }))
}

/** Returns the gap that explains why the proxy on a director has not shown all its pools. */
export function findProxyGap(director: string, { gaps }: Cluster): Gap | undefined {
  return gaps.find(
    ({ host, check, kind }) =>
      host === director && check === 'check_lvs_realserver' && kind !== stateDirectoryGap.kind,
  )
}
