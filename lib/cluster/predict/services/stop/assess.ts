import { elsewhere, look } from '../../../../core/action.ts'
import type { Gap } from '../../../../core/gap.ts'
import type { ServiceCourse } from '../../../../simulation/ipvs/course.ts'
import type { Cluster } from '../../../model/cluster.ts'
import type { RealServer } from '../../../model/parts.ts'
import type { Problem } from '../../../model/problem.ts'
import { type Prediction, sortConcerns } from '../../prediction.ts'
import { describeLoss, judgeTables } from '../loss-of-server.ts'
import { advisePersistence, judgeClients, judgeOrder, judgeOthers, judgeWeights } from './concerns.ts'
import { findProgress, type Progress } from './progress.ts'
import { listSteps } from './steps.ts'

export function assessStop(cluster: Cluster, host: RealServer): Omit<Prediction, 'question' | 'condition'> {
  const progress = findProgress(cluster, host)
  const { services, concerns, unseen } = describeLoss(cluster, host)
  const unread = [...judgeTables(cluster, progress.shares), ...judgeFiles(cluster, host)]
  const isSeen = unread.length === 0
  return {
    outcome: describeOutcome(progress, isSeen),
    concerns: sortConcerns([
      ...judgeOrder(progress),
      ...concerns.filter(({ rule }) => rule !== 'table-unknown'),
      ...judgeWeights(progress, services),
      ...(cluster.isFilesOnly ? [] : judgeClients(progress)),
      ...judgeOthers(progress, cluster),
      ...(concerns.some(({ rule }) => rule === 'clients-would-stay') ? [] : advisePersistence(progress)),
      ...unread,
    ]),
    vips: [],
    services,
    broken: isSeen ? progress.open : undefined,
    steps: listSteps(progress, { isSeen, isNeeded: services.some(isLeftShort) }),
    unseen: [...unseen, ...(cluster.isFilesOnly ? [] : listUnseen(progress))],
  }
}

function isLeftShort({ outcome, was, cause }: ServiceCourse): boolean {
  return outcome !== was && (outcome === 'no server' || outcome === 'sorry server' || cause === 'threshold')
}

function describeOutcome({ host, serving, open, flows, sticky, shares }: Progress, isSeen: boolean): string {
  if (shares.length === 0) return `no running director has ${host.name} as a real server`
  if (serving.active.length > 0) return `${host.name} still gets new clients`
  if (!isSeen || open === undefined) return `${host.name} should get no new clients`
  const isIdle = open + flows + sticky.length === 0
  return `${host.name} gets no new clients, ${isIdle ? 'and has no open connections' : 'but still has some from before'}`
}

function judgeFiles({ isFilesOnly }: Cluster, { name, addresses }: RealServer): Problem[] {
  if (!isFilesOnly) return []
  return [
    {
      rule: 'connections-unknown',
      state: 'UNKNOWN',
      text: 'open connections may break',
      because: `files do not show the connections of ${name}`,
      actions: [elsewhere(look('Ask the directors: run the command without --files-only'))],
      about: { realServers: addresses },
    },
  ]
}

function listUnseen({ host, binding, service }: Progress): Gap[] {
  if (binding !== 'unknown' && service !== 'unknown') return []
  return [
    {
      subject: `the service and the VIPs on ${host.name}`,
      reason: 'no agent has reported them',
      actions: [elsewhere(look(`On ${host.name}, run`, 'check_lvs_realserver'))],
    },
  ]
}
