import { count } from '../../../core/text.ts'
import type { ServiceCourse } from '../../../simulation/ipvs/course.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { RealServer } from '../../model/parts.ts'
import type { Prediction } from '../prediction.ts'
import { formatSeconds } from '../words.ts'
import { describeLoss } from './loss-of-server.ts'
import { assessStop } from './stop/assess.ts'

export function predictServerFailures(cluster: Cluster): Prediction[] {
  return cluster.realServers.map(host => predictServerFailure(cluster, host))
}

export function predictServerFailure(cluster: Cluster, host: RealServer): Prediction {
  const { services, concerns, broken, unseen } = describeLoss(cluster, host)
  return {
    question: { kind: 'fail', host: host.name },
    condition: `${host.name} dies`,
    outcome: describeOutcome(services, host),
    concerns,
    vips: [],
    services,
    broken,
    unseen,
  }
}

/** Whether the service of a real server may be stopped now. It is only OK if that hurts nobody, so a script can wait for it. */
export function predictServerStop(cluster: Cluster, host: RealServer): Prediction {
  return {
    question: { kind: 'stop', host: host.name },
    condition: `you stop ${host.name}`,
    ...assessStop(cluster, host),
  }
}

/** `health checks remove web2 within 5 s, and 3 real servers remain` */
function describeOutcome(services: readonly ServiceCourse[], { name, addresses }: RealServer): string {
  const own = services.filter(({ before }) => before.some(each => addresses.includes(each)))
  if (own.length === 0) return `${name} gets no new clients anyway`
  const seconds = own.reduce((most, { noticed }) => Math.max(most, noticed?.most ?? Infinity), 0)
  const counts = own.map(({ after, outcome }) => (outcome === 'sorry server' ? 0 : after.length))
  const least = counts.reduce((one, other) => Math.min(one, other))
  const each = counts.some(number => number > least) ? (least > 0 ? 'at least ' : undefined) : ''
  const rest =
    each === undefined
      ? 'some services have no real server left'
      : `${each}${count(least, 'real server')} ${least === 1 ? 'remains' : 'remain'}`
  return Number.isFinite(seconds)
    ? `health checks remove ${name} within ${formatSeconds(seconds)}, and ${rest}`
    : rest
}
