import { expect, test } from 'vitest'
import { isNewer } from '../../../lib/host/keepalived-conf/version.ts'
import type { Event } from '../../../lib/host/simulation/cluster-state.ts'
import { need } from '../../support/need.ts'
import type { Cluster, Instance, Part } from './cluster.ts'
import { makeRandom } from './random.ts'
import { playRound } from './round.ts'
import { writeFile } from './stage.ts'
import { makeTestbed } from './testbed.ts'
import { describeScore, openStage, playTrials, readVersion } from './trials.ts'

const keepalived = process.env.KEEPALIVED ?? '/usr/sbin/keepalived'
const timeout = 600_000

need(
  'netns',
  'keepalived',
  'busybox',
  'nft',
)('the model of VRRP and the real keepalived', () => {
  test.concurrent('agree in 100 random predictions', { timeout }, async () => {
    const seed = Number(process.env.TEST_SEED ?? 1)
    console.log(`predictions with TEST_SEED=${seed}`)
    const score = await playTrials({
      count: 100,
      seed,
      keepalived,
      stages: 7,
      clusters: 5,
      rounds: 4,
      say: console.log,
    })
    console.log(describeScore(score))
    const { wrong = [], right = [] } = Object.groupBy(score.results, ({ verdict }) => verdict)
    expect(
      wrong.map(({ report }) => report),
      `TEST_SEED=${seed}`,
    ).toEqual([])
    // One cluster with a race counts in each of its rounds, so the share of doubts varies widely in so few cases.
    expect(right.length).toBeGreaterThan(70)
    expect(right.filter(({ hasMoved }) => hasMoved).length).toBeGreaterThan(5)
  })

  test.concurrent('agree on the usual edits of a pair', { timeout }, async () => {
    const version = readVersion(keepalived)
    const withOtherVips = isNewer('2.3.3', version) ? 'd1,d2' : 'd1'
    const addVip = ({ instances }: Part) => instances[0]?.vips.push(5)
    const setPriority = (priority: number) => (part: Part) =>
      Object.assign(part.instances[0] ?? {}, { priority })
    const cases = [
      { title: 'a new VIP on the MASTER', on: 0, edit: addVip, holders: withOtherVips },
      { title: 'a new VIP on the standby', on: 1, edit: addVip, holders: withOtherVips },
      { title: 'a new VIP in a sync group on the MASTER', size: 2, on: 0, edit: addVip, holders: 'd1' },
      { title: 'a new VIP in a sync group on the standby', size: 2, on: 1, edit: addVip, holders: 'd1' },
      {
        title: 'a new VIP in each member of a sync group',
        size: 2,
        on: 0,
        edit: ({ instances }: Part) => instances.map(({ vips }, at) => vips.push(5 - at)),
        holders: withOtherVips,
      },
      {
        title: 'a new excluded VIP',
        on: 0,
        edit: ({ instances }: Part) => instances[0]?.excluded.push(5),
        holders: 'd1',
      },
      { title: 'a higher priority on the standby', on: 1, edit: setPriority(250), holders: 'd2' },
      { title: 'the same with nopreempt', nopreempt: true, on: 1, edit: setPriority(250), holders: 'd1' },
      {
        title: 'a lower priority on the MASTER with nopreempt',
        nopreempt: true,
        on: 0,
        edit: setPriority(10),
        holders: 'd1',
      },
    ]
    const clusters = cases.map(({ size = 1, nopreempt = false }, id) => makePair(id, size, nopreempt))
    const places = [1, 2].map(number => ({
      name: `d${number}`,
      number,
      interfaces: ['eth0', 'eth1'] as const,
      globals: [],
    }))
    const random = makeRandom(1)
    await using testbed = await makeTestbed(places, keepalived)
    const stage = await openStage(testbed, clusters, version, random)
    for (const director of [0, 1]) {
      const loaded = structuredClone(clusters)
      const own = cases.flatMap((each, id) =>
        each.on === director ? { ...each, cluster: clusters[id] as Cluster } : [],
      )
      for (const { cluster, edit } of own) edit(cluster.parts[director] as Part)
      const event: Event = {
        kind: 'reloads',
        director: `d${director + 1}`,
        model: writeFile(testbed, clusters, director, version),
      }
      const results = await playRound(
        stage,
        own.map(({ cluster, title }) => ({ cluster, event, text: title })),
        loaded,
        random,
        [],
      )
      for (const [at, { holders, predicted, report }] of results.entries()) {
        // That of the VIP which both files have.
        expect(String(Object.values(holders)[0]), report).toBe(own[at]?.holders)
        expect(predicted, report).toEqual(holders)
      }
    }
  })
})

function makePair(id: number, size: number, nopreempt: boolean): Cluster {
  const makePart = (priority: number): Part => {
    const instances = Array.from(
      { length: size },
      (_, slot): Instance => ({
        name: `VI_${id}_${slot}`,
        network: 0,
        family: 4,
        vrid: slot,
        vips: [slot],
        excluded: [],
        version: 2,
        interval: 1,
        priority,
        state: 'BACKUP',
        nopreempt,
        preemptDelay: 0,
        namesSource: false,
        uses: [],
        options: [],
      }),
    )
    const group =
      size > 1 ? { members: instances.map(({ name }) => name), uses: [], hasWeights: false } : undefined
    return { instances, group, trackers: [] }
  }
  return { id, parts: [makePart(240), makePart(20)] }
}
