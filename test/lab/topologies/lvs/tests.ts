import { expect, test } from 'vitest'
import { need } from '../../../support/need.ts'
import { playedKeepalived } from '../../machine/keepalived.ts'
import { type Listed, loadScenarios } from '../../runner/catalog.ts'
import { countLanes, type Done } from '../../runner/pool.ts'
import { makeTestPool, playAsTests } from '../../runner/tests.ts'
import type { Playing } from '../../runner/topology.ts'
import type { Cluster } from './cluster.ts'
import { lvs } from './topology.ts'

/** Work that ends its cluster, by its title. */
type Operations = Readonly<Record<string, (cluster: Cluster) => Promise<Done>>>

/** Plays the operations and the chosen scenarios under the single checks, in the same clusters. */
export function testInLvs(choose: (all: Listed[]) => Listed[], operations: Operations = {}): void {
  need(...lvs().needs)('a real cluster', async () => {
    const all: Listed[] = await loadScenarios('lvs', (await playedKeepalived()).version)
    const chosen: Listed[] = choose(all.filter(each => each.expect.second === undefined))
    const { faults = [], planned = [] } = Object.groupBy(chosen, each =>
      each.expect.transients ? 'planned' : 'faults',
    )
    const pool = makeTestPool()
    const playing: Playing = { only: 'checks', isQuick: true, confirmed: new Set() }
    const lanes: number = countLanes(lvs())

    // The operations and the planned work take longest, so they start early. But the boots of other guests would disturb their time limits.
    playAsTests(pool, faults.slice(0, lanes), playing)
    test.concurrent.for(Object.entries(operations))('%s', async ([title, work]) => {
      expect((await pool.use({ ...lvs(), key: 'lvs checks' }, title, work)).problems.join('\n\n')).toBe('')
    })
    playAsTests(pool, [...faults.slice(lanes, 2 * lanes), ...planned, ...faults.slice(2 * lanes)], playing)
  })
}
