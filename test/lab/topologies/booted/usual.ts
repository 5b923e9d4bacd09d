/** The scenarios that each booted shape has: its setup, the stop of each host, and each single failure that `what-if` lists. */
import type { Scenario, Scenarios } from '../../runner/scenario.ts'
import { anyName } from '../pair/words.ts'
import { type Event, killHost, killUnit, pullCable } from './failures.ts'
import { type BootedShape, listDirectors } from './shape.ts'
import { followStop } from './stop.ts'
import { booted, type Monitored } from './topology.ts'

export function staysHealthy(shape: BootedShape): Scenario<Monitored> {
  return { title: shape.title, topology: booted(shape), clients: 'are served', expect: { state: 'OK' } }
}

export function stopEachHost(shape: BootedShape): Scenarios<Monitored> {
  const stop = (host: string): Scenario<Monitored> => ({
    title: `the steps of what-if --stop ${host} are followed`,
    topology: booted(shape),
    cause: cluster => followStop(cluster, host),
    clients: 'are served',
    expect: { state: 'OK', prediction: { stop: host } },
  })
  return Object.fromEntries(Object.keys(shape.hosts).map(host => [`stop-${host}`, stop(host)]))
}

/** The script that keepalived tracks, the unit behind it, and the rule for its failure. */
interface Tracker {
  readonly name: string
  readonly unit: string
  readonly rule: string
}

export function failEachDirector(shape: BootedShape, { name, unit, rule }: Tracker): Scenarios<Monitored> {
  const fail = (host: string): Scenarios<Monitored> => {
    const isDead = { state: 'CRITICAL', rule: 'host-down', on: host } as const
    return {
      ...survive(shape, host, `${host} dies`, killHost(shape, host), isDead),
      ...survive(shape, `${host}-${name}`, `${name} fails on ${host}`, killUnit(host, unit), {
        state: 'WARNING',
        rule,
        on: host,
      }),
      ...survive(shape, `${host}-eth0`, `eth0 goes down on ${host}`, pullCable(host), isDead),
    }
  }
  return Object.assign({}, ...listDirectors(shape).map(fail))
}

/** @param name that of `what-if`: a host, or a host with a port */
export function failBackEnd(
  shape: BootedShape,
  name: string,
  event: Event = killHost(shape, name),
): Scenarios<Monitored> {
  return survive(shape, name, `${name} dies`, event, { state: 'WARNING', rule: 'back-end-down' })
}

function survive(
  shape: BootedShape,
  failure: string,
  title: string,
  { cause, repair }: Event,
  status: Pick<Scenario['expect'], 'state' | 'rule' | 'on'>,
): Scenarios<Monitored> {
  const [host = ''] = failure.split(/[-:]/)
  const says: RegExp[] = [anyName(host, shape.hosts[host]?.address ?? host)]
  const expect = { ...status, says, prediction: { failure } }
  return {
    [`fail-${failure}`]: { title, topology: booted(shape), cause, clients: 'are served', expect, repair },
  }
}
