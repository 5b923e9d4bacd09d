import { namesOf } from '@lvs/host/data'
import type { Fault } from '../../fault.ts'
import type { Problem } from '../../problem.ts'
import type { GoodSnapshot } from '../../settings/settings.ts'
import type { FaultContext } from '../context.ts'
import { hasTakenOver } from './recent-changes.ts'

/** The hosts on the path of the clients that a fault affects, or would affect. */
export interface FaultHosts {
  /** The hosts that the checks name. */
  readonly failing: ReadonlySet<string>
  /** The real servers and backends among them. */
  readonly servers: ReadonlySet<string>
  /** The failing hosts, and the other hosts that the clients pass through. */
  readonly all: ReadonlySet<string>
  /** The real servers of the same services that no check names. */
  readonly siblings: ReadonlySet<string>
}

/**
 * Returns the hosts whose settings may have caused a fault. `good` is the last snapshot without the fault.
 * `alike` is its cause on each host, and `hurting` are its problems that affect clients.
 */
export function findFaultHosts(
  { alike, consequences, hurting }: Fault,
  good: GoodSnapshot | undefined,
  context: FaultContext,
): FaultHosts {
  const { index, findVip, directors } = context
  // `hurting` is needed too: a symptom of two faults is only among the consequences of the first.
  const problems: Problem[] = [...alike, ...consequences, ...hurting]
  const services = problems.flatMap(problem => [...(problem.services ?? [])])
  const vips = new Set([
    ...problems.flatMap(problem => [...(problem.vips ?? [])]),
    ...services.flatMap(({ vip }) => vip ?? []),
  ])
  const servers = new Set(problems.flatMap(problem => [...(problem.servers ?? [])]))
  const behind = new Set([...new Set(services)].flatMap(service => index.serversOf(service)))
  // A director that only sees clients fail, in the traffic or as unanswered connections, is not a failing host itself.
  const reporters: Problem[] = alike.filter(
    ({ place, traffic, shows }) =>
      (place === 'director' || place === 'real server') && traffic === undefined && shows !== 'answers',
  )
  const failing = servers.union(new Set(reporters.flatMap(({ host, peer }) => [host, peer ?? host])))
  const all = new Set([
    ...failing,
    ...namesOf(directors).filter(name => good && hasTakenOver(name, good, context)),
    ...alike.flatMap(({ place, host }) => (place === 'director' ? host : [])),
    // Without a holder, each director may be at fault.
    ...[...vips].flatMap(vip =>
      findVip(vip).holders.length > 0 ? findVip(vip).holders : namesOf(directors),
    ),
    ...(servers.size > 0 ? [] : behind),
  ])
  return { failing, servers, all, siblings: servers.size > 0 ? behind.difference(servers) : new Set() }
}
