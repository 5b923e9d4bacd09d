import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { nameService } from '../../lib/cluster/model/names.ts'
import type { Concern } from '../../lib/cluster/model/problem.ts'
import { type Prediction, stateOf } from '../../lib/cluster/predict/prediction.ts'
import { writeSavedSnapshot } from '../../lib/cluster/wire/saved-snapshot.ts'
import { listRecorded, recorded } from '../lab/runner/recorded.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { readWallScene } from '../lab/wall/wall.ts'
import { listAllDecisions, listAllWords, listFailoverRisks } from './agreement/decisions.ts'
import { isAffecting, listMismatches, readProxyTile } from './agreement/mismatches.ts'
import { Views } from './agreement/views.ts'
import {
  anyOutline,
  anySize,
  buildCluster,
  type Cluster,
  type Outline,
  plain,
  type Size,
  smallest,
} from './generated/cluster.ts'
import { garble, listDecisions } from './generated/distort.ts'
import { askProxy, isAffected, isCured } from './generated/effects.ts'
import { areIndependent, faultNames, faults, proxyFaults } from './generated/faults.ts'
import { runChecks } from './generated/run-checks.ts'

// All views of a look agree. TEST_SEED=N tries other clusters and samples, and AGREEMENT=all takes more clusters, and no samples.

const isThorough = process.env.AGREEMENT === 'all'
const seed = fc.readConfigureGlobal().seed ?? 1

function sample<Value>(arbitrary: fc.Arbitrary<Value>, numRuns: number, salt = 0): Value[] {
  return fc.sample(fc.noBias(arbitrary), { numRuns, seed: seed * 1_000 + salt })
}

function choose<Item>(items: readonly Item[], max: number, salt: number): readonly Item[] {
  if (isThorough || items.length <= max) return items
  return sample(fc.shuffledSubarray([...items], { minLength: max, maxLength: max }), 1, salt).flat() as Item[]
}

const healthy: Outline = {
  applications: (['DR', 'NAT', 'TUN', 'local'] as const).map(delivery => ({ delivery })),
  isOneInstance: false,
  sharesServers: true,
}
const alone = [...faultNames, ...proxyFaults].flatMap(fault =>
  [...new Set([faults[fault].of[0], faults[fault].of.at(-1)])].flatMap(
    (delivery = 'DR'): Outline => ({ ...healthy, applications: [{ delivery, fault }] }),
  ),
)
const anyPair = fc
  .tuple(fc.constantFrom(...faultNames), fc.constantFrom(...faultNames, ...proxyFaults))
  .filter(([one, other]) => areIndependent(one, other))
  .chain(names => anyOutline(...names))
const anySmallSize = anySize.map(size => ({ ...size, vips: size.vips.map(each => 1 + (each % 2)) }))

const generated = [
  ...[healthy, ...alone].map((outline): [Outline, Size] => [outline, smallest]),
  ...sample(fc.tuple(anyPair, anySmallSize), isThorough ? 200 : 8),
].map(([outline, size]) => {
  const name = outline.applications
    .map(({ delivery, fault = 'no fault' }) => `${fault} (${delivery})`)
    .join(', and ')
  const truth: Cluster | undefined = buildCluster(outline, size, plain)
  return { name, truth, take: () => runChecks(truth) }
})
const scenes = [
  ...generated,
  ...Object.entries(readWallScene()).map(([name, snapshot]) => ({
    name: `the page: ${name}`,
    truth: undefined,
    take: async () => snapshot,
  })),
  ...listRecorded().map(name => ({ name, truth: undefined, take: async () => recorded(name) })),
]

/** The generator knows which clients are hurt, and whether an event cures that. */
function isSafeInTruth({ question }: Prediction, truth: Cluster): boolean {
  const tracker = question.kind === 'fail' ? question.tracker?.name : undefined
  return truth.applications.every(
    each =>
      !isAffected(truth, each) ||
      (question.kind !== 'reload' && isCured(truth, each, question.host, tracker)),
  )
}

/** Why an event may cure a recorded scene: it takes away the host of each fault that hurts, or one of two holders of its VIPs. */
function hasReasonToBeSafe(
  { question: { kind, host }, vips: moves }: Prediction,
  { status, cluster }: Views,
): boolean {
  const affecting = status.causes.filter(({ hurtsUsers }) => hurtsUsers)
  return (
    kind !== 'reload' &&
    affecting.length > 0 &&
    affecting.every(({ alike, hurting: felt }) => {
      const isOfHost = alike.every(
        each => each.host === host || (each.servers?.size === 1 && each.servers.has(host)),
      )
      const vips = felt.flatMap(each => [...(each.vips ?? [])])
      const isSplit = vips.some(vip => cluster.findVip(vip).holders.length > 1)
      return isOfHost || (isSplit && moves.every(({ after }) => after.length === 1))
    })
  )
}

function listConditions(predictions: readonly Prediction[]): string[] {
  return predictions.map(({ condition }) => condition)
}

async function expectNoFalseSafety(views: Views, truth: Cluster | undefined): Promise<void> {
  const isFelt = isAffecting(views.check('clients').state)
  if (truth !== undefined) {
    expect
      .soft(isFelt, 'the alarm about clients')
      .toBe(truth.applications.some(each => isAffected(truth, each)))
    const isStill = ({ state, values }: Concern) => values?.isPresent && isAffecting(state)
    const cured = views.failures.filter(each => isSafeInTruth(each, truth) && each.concerns.some(isStill))
    expect.soft(listConditions(cured), 'still fails, although that cures it').toEqual([])
  }
  if (!isFelt) return
  const unfounded = (await views.predictions()).filter(
    each => stateOf(each) === 'OK' && !(truth ? isSafeInTruth(each, truth) : hasReasonToBeSafe(each, views)),
  )
  expect.soft(listConditions(unfounded), 'safe, although clients stay hurt').toEqual([])
}

/** @param isDeep otherwise only the diagnosis, from which the other views start */
async function expectNoSentenceIsRead(views: Views, isDeep: boolean): Promise<void> {
  const list = isDeep ? listAllDecisions : ({ status }: Views) => listDecisions(status)
  expect.soft(await list(new Views(garble(views.look))), 'with nonsense').toEqual(await list(views))
  if (!isDeep) return
  let turn = 0
  expect
    .soft(
      listFailoverRisks(views, () => `blah ${turn++}`),
      'with nonsense in the predictions',
    )
    .toEqual(listFailoverRisks(views, String))
}

/** These get the properties that compute all views again. A recorded scene costs much more than a generated one. */
const deep = new Set([
  ...scenes.filter(({ truth }) => truth),
  ...choose(
    scenes.filter(({ truth }) => !truth),
    16,
    0,
  ),
])

// One test for all properties, so that the views of only one scene use memory.
test.each(scenes.map(each => [each.name, each] as const))('all views agree: %s', async (_, scene) => {
  const { truth, take } = scene
  const views = new Views(await take())
  await expectNoFalseSafety(views, truth)
  expect.soft(listMismatches(views), 'views that differ').toEqual([])
  await expectNoSentenceIsRead(views, deep.has(scene))
  // A recording is a saved look already.
  if (truth === undefined) return
  const saved = new Views(openSnapshot(writeSavedSnapshot({ snapshot: views.look })))
  expect.soft(await listAllWords(saved), 'the saved snapshot').toEqual(await listAllWords(views))
})

describe('the properties do not hold merely because nothing is safe', () => {
  const listSafe = async (outline: Outline) => {
    const { failures } = new Views(await runChecks(buildCluster(outline, smallest, plain)))
    return failures.flatMap(each => (stateOf(each) === 'OK' ? each.condition : []))
  }

  test('a healthy cluster', async () => {
    const work = await new Views(await runChecks(buildCluster(healthy, smallest, plain))).work()
    const safe = work.flatMap(each => (stateOf(each) === 'OK' ? each.condition : []))
    expect(safe).toEqual(
      expect.arrayContaining(['you stop lvs1', 'you reboot lvs1', 'you reload lvs1 again']),
    )
    expect(await listSafe(healthy)).toEqual(expect.arrayContaining(['lvs1 dies', 'lvs2 dies', 'web01 dies']))
  })

  test.each([
    ['DR', 'the director drops packets'],
    ['local', 'the active director lacks its backends'],
    ['local', 'the proxy is stopped on the active director'],
  ] as const)('a failover cures it: %s, %s', async (delivery, fault) => {
    expect(await listSafe({ ...healthy, applications: [{ delivery, fault }] })).toContain('lvs1 dies')
  })
})

test.each([undefined, ...proxyFaults])(
  'the tiles of a proxy show what each director does: %s',
  async fault => {
    const truth = buildCluster({ ...healthy, applications: [{ delivery: 'local', fault }] }, smallest, plain)
    const views = new Views(await runChecks(truth))
    const [[application], [service]] = [truth.applications, views.cluster.services]
    if (application === undefined || service === undefined) expect.fail('the cluster has no service')
    for (const director of truth.directors)
      expect(readProxyTile(views, nameService(service), director.name), director.name).toMatch(
        askProxy(truth, application, director) ? /^(?:fails|not ready)$/ : /^(?:ready|gets the clients)$/,
      )
  },
)
