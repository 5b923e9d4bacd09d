/** The scenarios that each shape has. */
import { completePlan } from '../../../support/hosts/wiring.ts'
import type { Scenario } from '../../runner/scenario.ts'
import type { Work } from '../../runner/work.ts'
import { listAgentWatches, listWatches } from './monitoring.ts'
import { countAnswering, listHosts, type Shape } from './shape.ts'
import { inGuest, type Monitored } from './topology.ts'

export function staysHealthy(shape: Shape): Scenario<Monitored> {
  return {
    title: shape.title,
    topology: inGuest(shape),
    clients: 'are served',
    expect: {
      state: 'OK',
      never: [/^not safe:/],
      answering: countAnswering(shape),
      quiet: listWatches(shape),
    },
  }
}

interface Failover {
  /** What else happens, for example on a router. */
  readonly also?: Work
  /** The rules that the other hosts rightly report afterwards, beside recent-failover. */
  readonly reported?: readonly string[]
  /** A rule about another host, which `status` may name before the dead director. */
  readonly mayComeFirst?: string
  readonly verdict?: 'safe' | 'degraded' | 'cannot tell'
}

export function failsOver(shape: Shape, failover: Failover = {}): Scenario<Monitored> {
  const [dead = ''] = listHosts(shape, 'director')
  const { also = [], reported = [], verdict = 'safe', mayComeFirst } = failover
  const links = completePlan(shape.hosts).find(({ name }) => name === dead)?.links ?? []
  const quiet: string[] = listAgentWatches(shape).filter(name => !name.startsWith(`${dead}: `))
  return {
    title: `${dead} loses all its cables`,
    topology: inGuest(shape),
    cause: [{ lab: links.map(({ port }) => `ip link set dev ${port} down`).join('\n') }, also],
    clients: 'are served',
    expect: {
      // It depends on the moment whether the monitoring host can prove the death.
      state: ['CRITICAL', 'UNKNOWN'],
      rule: ['host-down', 'agent-silent', ...(mayComeFirst === undefined ? [] : [mayComeFirst])],
      on: mayComeFirst === undefined ? dead : undefined,
      firstLine: new RegExp(`^(?!.*(?:clients (?:may )?get no|overloaded)).*${dead}`, 'i'),
      prediction: { failure: dead, verdict },
      quiet,
      mayAlarm: Object.fromEntries(quiet.map(name => [name, ['recent-failover', ...reported]])),
    },
  }
}
