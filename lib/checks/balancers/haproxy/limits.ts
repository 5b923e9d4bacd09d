/** Finds the limits of connections that HAProxy has reached, or nearly. A single reading may show a short burst. */
import type { Usage, Watched } from '../proxy/proxy.ts'
import type { HaproxyState } from './state.ts'

const nearly: number = 0.9
/** A smaller maxconn of a server is meant to be reached: it only lets so many requests work at once. */
const smallestLimit: number = 30

export function isBusy(state: HaproxyState): boolean {
  return listTight(state).length > 0 || state.pools.values().some(({ queued }) => queued)
}

export function compareLimits(
  first: HaproxyState,
  second: HaproxyState,
): Pick<Watched, 'full' | 'nearlyFull'> {
  const earlier = new Map(listTight(first).map(each => [`${each.scope} ${each.name}`, each]))
  const full = new Map<string, number>()
  const nearlyFull: Usage[] = []
  for (const each of listTight(second)) {
    const before: Usage | undefined = earlier.get(`${each.scope} ${each.name}`)
    if (before === undefined) continue
    const isFull: boolean = [before, each].every(({ used, limit }) => used >= limit)
    // A pool is only full if it has a queue.
    if (isFull && each.scope !== 'pool') full.set(each.name, each.limit)
    else nearlyFull.push(each)
  }
  return { full, nearlyFull }
}

function listTight({ usage, pools }: HaproxyState): Usage[] {
  const ofPools = [...pools].flatMap(([name, { servers }]): Usage | [] => {
    const able = [...servers.values()].filter(({ status }) => ['up', 'changing', 'no check'].includes(status))
    const chosen = able.some(({ isBackup }) => !isBackup) ? able.filter(({ isBackup }) => !isBackup) : able
    if (chosen.length === 0 || chosen.some(({ limit = 0 }) => limit < smallestLimit)) return []
    const add = (key: 'connections' | 'limit'): number =>
      chosen.reduce((sum, each) => sum + (each[key] ?? 0), 0)
    return { scope: 'pool', name, used: add('connections'), limit: add('limit') }
  })
  return [...usage, ...ofPools].filter(({ used, limit }) => used >= nearly * limit)
}
