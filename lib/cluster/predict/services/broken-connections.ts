/** Judges the open connections of the virtual servers of keepalived that break in a failover. */

import { type Action, elsewhere, fix, inspect, type ProblemSubjects } from '@lvs/host/findings'
import type { ConnectionLossReason, PredictedServiceImpact } from '@lvs/host/simulation'
import { count, plural } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { explainByProblem, findBrokenSync } from '../broken.ts'
import { findSimulated } from '../moves.ts'
import { aboutServices, cannotPredict, describeBroken, setOnDirectors } from '../sentences.ts'
import { judgeGroups } from './outcomes.ts'

/**
 * Reports the IPVS connections that break when services move from `from` to `director`. `loss` is the reason.
 * In a failure, they are only a concern if a configured sync does not work. Planned work can wait, so there they always are.
 */
export function judgeLosses(
  cluster: Cluster,
  impacts: readonly PredictedServiceImpact[],
  isPlanned: boolean,
): Concern[] {
  const withoutDaemon = new Set(
    cluster.directors.flatMap(({ name, lacksSyncDaemon }) => (lacksSyncDaemon ? name : [])),
  )
  // If the sync is known to fail, that is the reason, unless the simulation has a more specific one than `not copied`.
  // The `young` connections, whose copy might have been in transit, then break too.
  const addSyncFailure = (original: PredictedServiceImpact): PredictedServiceImpact => {
    const { director, from = '', loss, broken, young = 0 } = original
    const isFailing =
      (withoutDaemon.has(director) ||
        withoutDaemon.has(from) ||
        findBrokenSync(cluster, [director, from]) !== undefined) &&
      (loss === undefined || loss === 'not copied')
    return isFailing && from !== ''
      ? { ...original, loss: 'sync fails', broken: broken && broken + young }
      : original
  }
  // A virtual server that the new director lacks (`missing`) has a concern of its own.
  const moved = impacts.filter(({ outcome }) => outcome !== 'missing').map(addSyncFailure)
  const keyOf = ({ loss, from }: PredictedServiceImpact) => loss && `${loss} ${from}`
  const concerns = judgeGroups(moved, keyOf, group => {
    const [{ director, from = '', loss = 'no sync' }] = group
    const broken = sumBy(group, impact => impact.broken ?? 0)
    if (loss !== 'sync fails' && !(isPlanned && broken > 0)) return undefined
    const problem = loss === 'sync fails' ? findBrokenSync(cluster, [director, from]) : undefined
    const [because, ...actions] = describeLoss(loss, from, director, cluster)
    return {
      rule: loss === 'sync fails' ? 'sync-would-not-help' : 'connections-would-break',
      state: 'WARNING',
      text: broken === 0 ? 'open connections break' : describeBroken(broken),
      because,
      actions: actions.map(elsewhere),
      ...(problem && explainByProblem(problem, cluster)),
      about: aboutServices(group, director),
      values: { broken, loss },
    }
  })
  return isPlanned ? [...concerns, ...judgeUncounted(cluster, moved), ...adviseYoung(moved)] : concerns
}

function describeLoss(
  loss: ConnectionLossReason,
  from: string,
  to: string,
  cluster: Cluster,
): [because: string, ...Action[]] {
  const addSync = fix('Add lvs_sync_daemon to global_defs on all directors, or wait for a quiet hour')
  // With sync_refresh_period 0, IPVS copies connections only by their packet counts. Only then does the advice include `refresh`.
  const period = findSimulated(cluster.situation, from)?.kernel?.settings.sync_refresh_period
  const refresh = setOnDirectors(
    [
      ['net.ipv4.vs.sync_threshold', '0 0'],
      ['net.ipv4.vs.sync_refresh_period', 60],
    ],
    'To copy future connections sooner and more often, run on all directors',
  )
  switch (loss) {
    case 'own server':
      return [
        `${from} serves them itself, and ${to} does not forward to ${from}`,
        fix('Wait for a quiet hour'),
      ]
    case 'no sync':
      return [`no lvs_sync_daemon copies them from ${from} to ${to}`, addSync]
    case 'other hash':
      return [
        `${to} has sloppy_tcp, but its real servers differ from those of ${from} in order or weight`,
        addSync,
      ]
    case 'sync fails':
      return [
        `lvs_sync_daemon is configured, but ${to} gets no copies from ${from}`,
        inspect(`On ${from} and ${to}, run`, 'ipvsadm -L --daemon'),
        inspect(`Check that the firewall of ${to} accepts the copies, by default on UDP port 8848`),
      ]
    case 'start':
      return [
        `${to} takes the VIP back after its start, and IPVS does not copy existing connections at once`,
        fix(`Use state BACKUP and nopreempt on ${to}, so that the VIP stays on ${from}`),
      ]
    case 'not copied':
      return [
        `${to} has no copy of them: IPVS copies a connection at its third packet, and then only at every 50th`,
        fix('Wait until they have ended'),
        ...(period === 0 ? refresh : []),
      ]
  }
}

/** Returns a doubt if the open connections are unknown. Before planned work, "safe" means that they were counted. */
function judgeUncounted(
  { isFilesOnly, situation }: Cluster,
  impacts: readonly PredictedServiceImpact[],
): Concern[] {
  // `broken` is the number of connections. It is never known for a service that is separated from its NAT `gateway`.
  const uncounted = impacts.filter(({ from, broken, gateway }) => from && broken === undefined && !gateway)
  const [first] = uncounted
  if (first === undefined || isFilesOnly) return []
  const { from = '', director } = first
  // If the old director has reported its connections, the report of the new one is missing.
  const host = findSimulated(situation, from)?.kernel?.services ? director : from
  const check = inspect(`On ${host}, list the connections`, 'ipvsadm -Lnc')
  const because = `the agent of ${host} does not report the connections of IPVS`
  return [reportUncounted(because, aboutServices(uncounted, host), check)]
}

export function reportUncounted(
  because: string,
  about: ProblemSubjects,
  ...actions: readonly Action[]
): Concern {
  const text = 'open connections may break'
  return cannotPredict(because, actions, { rule: 'connections-unknown', text, about })
}

/**
 * Mentions the connections that are too new to have a copy.
 * That is only advice: a busy cluster always has some, so waiting would not help.
 */
function adviseYoung(all: readonly PredictedServiceImpact[]): Concern[] {
  const impacts = all.filter(({ young, loss }) => young !== undefined && loss !== 'sync fails')
  const young = sumBy(impacts, impact => impact.young ?? 0)
  return impacts.slice(0, 1).map(({ director }) => ({
    rule: 'connections-may-break',
    state: 'OK',
    text: `${count(young, 'open connection')} may break`,
    because: `${director} has no copy of ${plural(young, 'it', 'them')} yet. The copy of a new connection needs up to 3 s`,
    actions: [],
    about: aboutServices(impacts, director),
    values: { young },
  }))
}
