/** Plays predictions against a real keepalived, on several stages at the same time. */
import { spawnSync } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { isNewer } from '../../../lib/host/keepalived-conf/version.ts'
import { noteStall } from '../../../scripts/gate/stalls.ts'
import { type Cluster, makeCluster, type Setting } from './cluster.ts'
import { edit } from './edits.ts'
import { chooseCases, type RoundKind, roundKinds } from './events.ts'
import { makeRandom, type Random } from './random.ts'
import type { Place } from './render.ts'
import { measure, playRound, type Result } from './round.ts'
import { type Actor, createTrackers, happen, type Stage, tidyUp, writeFile } from './stage.ts'
import { type Stall, watchStalls } from './stalls.ts'
import { makeTestbed, type Testbed } from './testbed.ts'

export interface Order {
  readonly count: number
  readonly seed: number
  readonly keepalived: string
  /** Stages at the same time, clusters on each, and the rounds after which it builds a new one. */
  readonly stages: number
  readonly clusters: number
  readonly rounds: number
  readonly say: (text: string) => void
  /** It prints all about the cases that a stall has spoiled. */
  readonly isVerbose?: boolean
}

export interface Score {
  readonly version: string
  readonly results: readonly Result[]
  /** Wrong predictions that a stall of the machine explains. They are not among the results, and nothing replaces them. */
  readonly spoiled: number
}

export async function playTrials(order: Order): Promise<Score> {
  const version = readVersion(order.keepalived)
  using watch = watchStalls()
  const results: Result[] = []
  let built = 0
  let spoiled = 0
  let promised = 0
  const lacksCases = (): boolean => results.length + spoiled + promised < order.count
  const playStage = async (number: number): Promise<void> => {
    const random = makeRandom(order.seed + number * 1_000_003)
    const setting = {
      random,
      directors: [2, 3, 2, 4, 2, 3][(order.seed + number) % 6] ?? 2,
      knowsHmac: !isNewer('2.4.0', version),
    }
    await using testbed = await makeTestbed(makePlaces(setting), order.keepalived)
    const stage = await fillStage(testbed, order.clusters, setting, version)
    // Each stage begins with another kind of event, but not with one that ends what it has never begun.
    const first = [0, 4, 7, 1, 5, 8, 2][number % 7] ?? 0
    for (let round = 0; round < order.rounds && lacksCases(); round++) {
      const kind = roundKinds[(first + round) % roundKinds.length] as RoundKind
      promised += order.clusters
      for (const result of await playKind(stage, kind, setting, version, watch.stalls)) {
        const { verdict, stall, report } = result
        if (verdict === 'wrong' && stall !== undefined) {
          spoiled++
          const text = `the machine stood still for ${stall.seconds.toFixed(3)} s, so one prediction of stage ${number} does not count`
          noteStall(text, order.isVerbose ? report : report.split('\n', 2).join(': '))
          continue
        }
        if (verdict === 'wrong') order.say(`wrong on stage ${number}, in round ${round}: ${report}\n`)
        results.push(result)
      }
      promised -= order.clusters
    }
  }
  const work = async (): Promise<void> => {
    while (lacksCases()) await playStage(built++)
  }
  await Promise.all(Array.from({ length: order.stages }, work))
  return {
    version,
    results: results.slice(
      0,
      Math.max(order.count, results.findLastIndex(({ verdict }) => verdict === 'wrong') + 1),
    ),
    spoiled,
  }
}

async function playKind(
  stage: Stage,
  kind: RoundKind,
  setting: Setting,
  version: string,
  stalls: readonly Stall[],
): Promise<Result[]> {
  const loaded = structuredClone(stage.clusters)
  const cases = await chooseCases(stage, kind, setting, version)
  const results = await playRound(stage, cases, loaded, setting.random, stalls)
  const reloaded = stage.actors.find(
    ({ name }) => cases[0]?.event.kind === 'reloads' && name === cases[0].event.director,
  )
  if (reloaded !== undefined) await tidyUp(stage, reloaded, 2 * measure(stage.clusters).round)
  return results
}

function makePlaces({ random, directors }: Setting): Place[] {
  const names = [
    ['eth0', 'eth1'],
    ['eth0', 'eth1'],
    ['ens3', 'ens4'],
    ['eth1', 'eth0'],
  ] as const
  const globals = {
    'vrrp_startup_delay 1.5': 0.2,
    vrrp_skip_check_adv_addr: 0.15,
    vrrp_higher_prio_send_advert: 0.1,
    vrrp_check_unicast_src: 0.1,
  }
  return random
    .shuffle([1, 2, 3, 4])
    .slice(0, directors)
    .map((number, at) => ({
      name: `d${at + 1}`,
      number,
      interfaces: random.pick(names),
      globals: Object.entries(globals).flatMap(([line, probability]) =>
        random.chance(probability) ? line : [],
      ),
    }))
}

async function fillStage(testbed: Testbed, size: number, setting: Setting, version: string): Promise<Stage> {
  const { random, directors } = setting
  const clusters = Array.from({ length: size }, (_, id) => makeCluster(id, setting))
  for (const cluster of clusters) if (random.chance(0.15)) edit(cluster, random.below(directors), setting)
  return openStage(testbed, clusters, version, random, await filterAdverts(testbed, random))
}

/**
 * Starts all directors, and waits until their roles have settled.
 * @param unheard the directors whose adverts the first one does not get
 */
export async function openStage(
  testbed: Testbed,
  clusters: readonly Cluster[],
  version: string,
  random: Random,
  unheard: readonly string[] = [],
): Promise<Stage> {
  const actors: Actor[] = []
  for (const [at, real] of testbed.directors.entries()) {
    const model = writeFile(testbed, clusters, at, version)
    const actor: Actor = {
      name: real.place.name,
      real,
      deafTo: at === 0 ? unheard : [],
      model,
      keepalived: 'stopped',
      readings: new Map(),
    }
    await createTrackers(actor, model, random)
    actors.push(actor)
  }
  const stage = { testbed, clusters, actors }
  await happen(
    stage,
    actors.map(({ name }) => ({ kind: 'starts', director: name })),
  )
  const { round, notice } = measure(clusters)
  await sleep((notice + 2 * round) * 1000)
  return stage
}

export function readVersion(keepalived: string): string {
  const version = /v(\d+\.\d+\.\d+)/.exec(String(spawnSync(keepalived, ['--version']).output))?.[1]
  if (version === undefined) throw new Error(`${keepalived} does not show a version of keepalived`)
  return version
}

/** Now and then the packet filter of the first director drops the adverts of the second. */
async function filterAdverts({ directors: [deaf, sender] }: Testbed, random: Random): Promise<string[]> {
  if (deaf === undefined || sender === undefined || !random.chance(0.1)) return []
  const rules = sender.addresses.map(each => `${each.includes(':') ? 'ip6' : 'ip'} saddr ${each} drop`)
  await deaf.act([
    `nft -f - <<END\ntable inet filter {\nchain input {\ntype filter hook input priority 0\n${rules.join('\n')}\n}\n}\nEND`,
  ])
  return [sender.place.name]
}

export function describeScore({ version, results, spoiled }: Score): string {
  const count = (verdict: Result['verdict'], among = results): number =>
    among.filter(each => each.verdict === verdict).length
  const tally = (among: readonly Result[]): string =>
    `${count('right', among)} right, ${count('wrong', among)} wrong, ${count('cannot tell', among)} cannot tell`
  const reasons = Map.groupBy(
    results.filter(({ verdict }) => verdict === 'cannot tell'),
    ({ reason }) => reason,
  )
  return [
    ...[...Map.groupBy(results, ({ kind }) => kind)].map(([kind, own]) => `${kind.padEnd(9)} ${tally(own)}`),
    ...[...reasons].map(([reason, own]) => `cannot tell: ${reason} (${own.length})`),
    `VIPs moved in ${results.filter(({ hasMoved }) => hasMoved).length} cases; cases that a stall has spoiled: ${spoiled}`,
    `the worst time was ${Math.max(0, ...results.map(({ deviation }) => deviation)).toFixed(2)} advert intervals outside of its range`,
    `keepalived ${version}, ${results.length} predictions: ${tally(results)} (${((100 * count('cannot tell')) / results.length).toFixed(1)} %)`,
  ].join('\n')
}
