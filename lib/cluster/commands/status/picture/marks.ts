/** Decides which elements of the cluster diagram are marked as the cause or an effect of each fault. */

import { keysOf, orderBy } from '@lvs/host/data'
import { type State, severity, worst } from '@lvs/plugin'
import { isOfWebsite, type Problem } from '#model/problem.ts'
import type { Summary } from '#report/summary.ts'

/** Marks an element of the diagram as part of a fault. */
export interface FaultMark {
  readonly state: State
  /** The number of the fault, from 1. */
  readonly fault: number
  /** False if the element only shows an effect. */
  readonly isCause: boolean
}

export interface Marked {
  readonly mark?: FaultMark | undefined
}

export type Marks = ReadonlyMap<string, FaultMark>

/**
 * Returns the marks by these keys: `directors`, `host NAME`, `vip ADDRESS`, `service KEY`, `website NAME KEY`,
 * `pool NAME KEY`, `server NAME` and `server NAME KEY`. An element keeps the mark of its first fault.
 */
export function placeMarks({ causes }: Summary): Marks {
  const marks = new Map<string, FaultMark>()
  const add = (problems: readonly Problem[], fault: number, isCause: boolean) => {
    for (const problem of problems.toSorted(orderBy(each => severity(each.state))))
      for (const key of listPlaces(problem, isCause))
        marks.getOrInsert(key, { state: problem.state, fault, isCause })
  }
  // `alike` is the cause with its equals on other hosts. A director gets the state of the whole fault, which may be an outage.
  for (const [at, { cause, alike, state }] of causes.entries()) {
    add(
      alike.map(problem =>
        problem.place === 'director' && problem.state === cause.state ? { ...problem, state } : problem,
      ),
      at + 1,
      true,
    )
  }
  for (const [at, { consequences }] of causes.entries()) add(consequences, at + 1, false)
  // A service gets at least the state of the impact on its clients, as in their alarm.
  for (const [at, { impacts }] of causes.entries()) {
    for (const { target, state } of impacts) {
      if (typeof target === 'string') continue
      const known = marks.get(`service ${target.key}`) ?? { state, fault: at + 1, isCause: false }
      marks.set(`service ${target.key}`, { ...known, state: worst([known.state, state]) })
    }
  }
  return marks
}

/** Returns the keys of the elements that a problem marks. Its `place` is the kind of element that it is about. */
function listPlaces(problem: Problem, isCause: boolean): string[] {
  const { rule, about, values, place, host, peer, check } = problem
  const { vips = [], services = [], servers = new Set() } = problem
  if (place === 'VIP') return [...vips].map(vip => `vip ${vip}`)
  if (place === 'monitoring host' && check === 'check_keepalived_config') return ['directors']
  const keys = keysOf([...services])
  if (place === 'real server')
    return keys.length === 0 ? [`server ${host}`] : keys.map(key => `server ${host} ${key}`)
  const ofServers = [...servers].flatMap(name =>
    keys.length === 0 ? `server ${name}` : keys.map(key => `server ${name} ${key}`),
  )
  if (place === 'service' && isOfWebsite(problem))
    return keys.flatMap(key => [
      `service ${key}`,
      ...(about.websites ?? []).map(name => `website ${name.split('/')[0]} ${key}`),
    ])
  if (place === 'service') return [...keys.map(key => `service ${key}`), ...(isCause ? ofServers : [])]
  // A director that reports the fault of another host is not broken.
  if (!isCause) return []
  // The diagram only has the pools of the director that gets the clients (`isHeld`).
  const pools = values.isHeld && values.pool !== undefined ? (about.pools ?? [values.pool]) : []
  const ofPools: string[] = pools.flatMap(name => keys.map(key => `pool ${name} ${key}`))
  if (rule === 'server-outlier') return ofServers
  // Failing backends do not mark the director, unless other directors (`witnesses`) do not have this fault.
  if (about.backEnds !== undefined && values.witnesses === undefined) return [...ofPools, ...ofServers]
  const hosts = [host, peer ?? []].flat().map(name => `host ${name}`)
  return [...hosts, ...ofPools, ...(servers.size > 0 ? ofServers : keys.map(key => `service ${key}`))]
}
