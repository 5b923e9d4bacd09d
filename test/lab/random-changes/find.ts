/** Finds the scenarios of a seed with clients alone. */
import { setTimeout as sleep } from 'node:timers/promises'
import { makeRandom, type Random } from '../../oracle/predictions/random.ts'
import { findHarmful } from '../runner/judge/changes.ts'
import { changeApplication, type ShapeName } from '../topologies/shop/changes.ts'
import { isInGuest, measureClients } from '../topologies/shop/cluster.ts'
import { Testbed } from '../topologies/shop/testbed.ts'
import { listCandidates } from './candidates/survey.ts'
import { type Change, describeChange, type Kind, shapes } from './change.ts'
import { addEntry, type Entry, listEntries } from './scenarios.ts'

/** The numbers of scenarios are for one shape. */
export interface Goal {
  readonly seed: number
  readonly harmful: number
  readonly harmless: number
  /** Each change gets one trial, and only the play proves its harm. Most draws use the settings that have hurt in earlier seeds. */
  readonly isQuick: boolean
  readonly hasManagement: boolean
  say(text: string): void
}

/** Kinds with many settings get more turns. Those that rarely hurt are tried in batches. */
const turns: Partial<Record<Kind, number>> = { keepalived: 5, proxy: 8, sysctl: 4, ipvs: 3, filter: 2 }
const batchSizes: Partial<Record<Kind, number>> = { sysctl: 64, filter: 2 }

type Found = Pick<Entry, 'changes' | 'areOlder' | 'fault' | 'needsFailover'>

const listOfSeed = (shape: ShapeName, seed: number): Entry[] =>
  Object.values(listEntries(shape)).filter(each => each.seed === seed)

/** It continues a seed that exists. A repair can fail, so it may need several clusters. */
export async function findScenarios(shape: ShapeName, goal: Goal): Promise<boolean> {
  const known: Entry[] = listOfSeed(shape, goal.seed)
  const random: Random = makeRandom(10_000 * goal.seed + 1000 * shapes.indexOf(shape) + known.length)
  const harmless: Change[] = known.flatMap(({ changes }) => changes).filter(each => !each.isHarmful)
  const innocent: Change[] = [...new Map(harmless.map(each => [each.cause, each])).values()]
  for (let round = 0; round < 8; round++) {
    try {
      await using bed = await Testbed.open(shape)
      await bed.reset()
      const ways: number = Math.max((await bed.sendBurst()).ways, (await bed.sendBurst()).ways)
      await fillSeed({ ...goal, bed, random, ways, innocent, candidates: await listCandidates(bed) })
      addFaults(shape, goal)
      return true
    } catch (error) {
      goal.say(`${shape} needs a new cluster: ${error}`)
    }
  }
  return false
}

/** Nobody knows its rule yet. Write that into its file after the first play. */
function keep(shape: ShapeName, { seed, hasManagement, say }: Goal, found: Found): void {
  const isFault: boolean = (findHarmful(found.changes) ?? found.fault) !== undefined
  const name: string = addEntry({
    topology: shape,
    seed,
    hasManagement: hasManagement || undefined,
    ...found,
    clients: isFault ? 'fail' : 'are served',
    expect: isFault
      ? { state: ['WARNING', 'CRITICAL', 'UNKNOWN'] }
      : { state: ['OK', 'WARNING'], mails: 'none' },
  })
  say(`found ${shape}/${name}`)
}

/** Adds three faults that no change has caused: alone, with harmless changes, and after them. */
function addFaults(shape: ShapeName, goal: Goal): void {
  const random: Random = makeRandom(10_000 * goal.seed + shapes.indexOf(shape))
  const all: Entry[] = listOfSeed(shape, goal.seed)
  const known: Entry[] = all.filter(({ changes }) => findHarmful(changes))
  if (known.length === 0 || all.some(({ fault }) => fault)) return
  for (const [hasChanges, areOlder] of [[false], [true], [true, true]] as const)
    keep(shape, goal, {
      changes: hasChanges ? random.pick(known).changes.filter(each => !each.isHarmful) : [],
      areOlder,
      fault: changeApplication(random.pick([['web2'], ['web1', 'web2']]), {
        when: '',
        ...random.pick([{ status: 500 }, { crashes: true }] as const),
      }),
    })
}

interface Search extends Goal {
  readonly bed: Testbed
  readonly random: Random
  readonly candidates: readonly Change[]
  /** The changes that have proved harmless. */
  readonly innocent: Change[]
  /** Those of a burst in the healthy cluster. */
  readonly ways: number
}

async function fillSeed(search: Search): Promise<void> {
  const { seed, bed, random, innocent, isQuick } = search
  const { shape } = bed
  const listHarmful = (of: ShapeName): Change[] =>
    listOfSeed(of, seed).flatMap(each => findHarmful(each.changes) ?? [])
  while (listOfSeed(shape, seed).filter(each => each.clients === 'are served').length < search.harmless)
    keep(shape, search, { changes: await findHarmless(search) })
  const identify = ({ kind, setting, on }: Change): string => `${kind} ${setting} ${isOnDirector(bed, on)}`
  const listUsed = (): Set<string> =>
    new Set(
      shapes
        .filter(each => isInGuest(each) === isInGuest(shape))
        .flatMap(each => listHarmful(each))
        .map(identify),
    )
  const promising = new Set(
    Object.values(listEntries(shape))
      .filter(each => each.seed < seed)
      .flatMap(({ changes }) => findHarmful(changes) ?? [])
      .map(identify),
  )
  for (let found = listHarmful(shape); found.length < search.harmful; found = listHarmful(shape)) {
    if (innocent.length < (isQuick ? 3 : 4 + 0.75 * found.length)) await findHarmless(search)
    const used: Set<string> = listUsed()
    const hasRoom = (kind: Kind): boolean =>
      found.filter(each => each.kind === kind).length < search.harmful / 4
    const isGuided: boolean = isQuick && random.chance(0.75)
    const batch: Change[] = draw(
      search,
      each => hasRoom(each.kind) && !used.has(identify(each)) && (!isGuided || promising.has(identify(each))),
    )
    const suspect: Change | undefined = await bisect(search, isQuick ? batch.slice(0, 1) : batch)
    if (suspect === undefined) continue
    const changes: Change[] = [{ ...suspect, isHarmful: true }]
    for (const each of random.shuffle(innocent))
      if (changes.length < 4 && fits(each, changes)) changes.push(each)
    const proven: Found | undefined = isQuick
      ? { changes: random.shuffle(changes), needsFailover: isOnStandby(bed, suspect) || undefined }
      : await proveHarm(bed, random.shuffle(changes))
    // The other shape may have found the same setting meanwhile.
    if (proven !== undefined && !listUsed().has(identify(suspect))) keep(shape, search, proven)
    trace(search, proven === undefined ? 'no lasting harm' : 'harmful', [suspect])
  }
}

const isOnDirector = (bed: Testbed, [host = '']: readonly string[]): boolean => bed.directors.includes(host)

const isOnStandby = (bed: Testbed, { on }: Change): boolean => `${on}` === bed.directors[1]

/** Two edits of one file would move each other's lines. */
const fits = (change: Change, others: readonly Change[]): boolean =>
  others.every(({ kind }) => kind !== change.kind)

function trace({ bed, say }: Search, verdict: string, [first, ...more]: readonly Change[]): void {
  if (process.env.LAB_TRACE && first)
    say(`${bed.shape}, ${verdict}: ${describeChange(first)} (and ${more.length} more)`)
}

/** Chooses a role, a kind, its hosts, some settings, and a value for each. */
function draw({ bed, random, candidates }: Search, isAllowed: (change: Change) => boolean): Change[] {
  const role: readonly string[] = random.chance(isInGuest(bed.shape) ? 0.4 : 0.1)
    ? bed.servers
    : bed.directors
  const on: readonly string[] = random.chance(0.4) ? role : [random.pick(role)]
  const byKind = Map.groupBy(
    candidates.filter(each => on.every(host => each.on.includes(host)) && isAllowed(each)),
    ({ kind }) => kind,
  )
  if (byKind.size === 0) return []
  const kind: Kind = random.pick([...byKind.keys()].flatMap(each => Array<Kind>(turns[each] ?? 1).fill(each)))
  const settings: Change[][] = [...Map.groupBy(byKind.get(kind) ?? [], ({ setting }) => setting).values()]
  return random
    .shuffle(settings)
    .slice(0, batchSizes[kind] ?? 1)
    .map(values => ({ ...random.pick(values), on }))
}

/** Several changes on the same hosts as one script, in which each may fail. */
function merge(first: Change, batch: readonly Change[]): Change {
  const join = (scripts: string[]): string => `set +e\n${scripts.join('\n')}\n:`
  return batch.length === 1
    ? first
    : {
        ...first,
        cause: join(batch.map(each => each.cause)),
        repair: join(batch.map(each => each.repair).reverse()),
      }
}

/** A quick guess. To save a failover, the active director stands in for the standby. */
async function screen(search: Search, batch: readonly Change[]): Promise<'hurts' | 'unfit' | 'quiet'> {
  const { bed, candidates, innocent, isQuick } = search
  const [first] = batch
  if (first === undefined) return 'unfit'
  const hasTwin: boolean =
    isOnStandby(bed, first) && candidates.some(({ cause, on }) => cause === first.cause && on.length > 1)
  if (!(await bed.apply([{ ...merge(first, batch), on: hasTwin ? bed.directors.slice(0, 1) : first.on }]))) {
    await bed.undo()
    return 'unfit'
  }
  // A reload takes a moment, and a health check must fail several times.
  if (first.kind === 'keepalived' || first.kind === 'proxy')
    await sleep(first.kind === 'keepalived' || bed.shape === 'haproxy' ? 4500 : 500)
  const { failed, ways } = await bed.sendBurst()
  const lasts: boolean =
    failed > 0 && (!isQuick || (await bed.settle().then(() => bed.sendBurst())).failed > 1)
  await bed.undo()
  const verdict = lasts ? 'hurts' : failed > 0 || ways < search.ways ? 'unfit' : 'quiet'
  // One burst may miss the harm to VRRP.
  if (isQuick && verdict === 'quiet' && ['sysctl', 'proxy', 'filter', 'route', 'ipvs'].includes(first.kind))
    innocent.push(first)
  trace(search, verdict, batch)
  if (verdict !== 'quiet' || ['keepalived', 'program', 'link', 'address'].includes(first.kind)) {
    await bed.flushNeighbours()
    if (!(await isIntact(search, 0))) await bed.reset()
  }
  return verdict
}

async function bisect(search: Search, batch: readonly Change[]): Promise<Change | undefined> {
  if ((await screen(search, batch)) !== 'hurts') return undefined
  if (batch.length === 1) return batch[0]
  let rest: readonly Change[] = batch
  while (rest.length > 1) {
    const half: Change[] = rest.slice(0, rest.length >> 1)
    rest = (await screen(search, half)) === 'hurts' ? half : rest.slice(half.length)
  }
  return bisect(search, rest)
}

/** Only this director has the VIP, no request fails, and all servers get some. */
async function isIntact({ bed, ways }: Search, director: number): Promise<boolean> {
  if (`${await bed.listHolders()}` !== bed.directors[director]) return false
  for (let round = 0; round < 3; round++) {
    const burst = await bed.sendBurst()
    if (burst.failed > 0 || burst.ways >= ways) return burst.failed === 0
  }
  return false
}

/** Four changes that leave the cluster intact, also after a failover. */
async function findHarmless(search: Search): Promise<Change[]> {
  const { bed, innocent } = search
  const objections: number = await bed.countObjections()
  for (;;) {
    const changes: Change[] = []
    while (changes.length < 4) {
      const one: Change[] = draw(
        search,
        each => fits(each, changes) && innocent.every(({ setting }) => setting !== each.setting),
      ).slice(0, 1)
      if ((await screen(search, one)) === 'quiet') changes.push(...one)
    }
    const isHarmless: boolean =
      (await bed.apply(changes)) &&
      (await bed.countObjections()) <= objections &&
      (await bed.settle().then(() => isIntact(search, 0))) &&
      (await bed.failOver().then(() => isIntact(search, 1)))
    await bed.reset()
    trace(search, isHarmless ? 'harmless' : 'not harmless', changes)
    if (!isHarmless) continue
    innocent.push(...changes)
    return changes
  }
}

/** The harm must outlast the reaction of the health checks and of VRRP. */
async function proveHarm(bed: Testbed, changes: readonly Change[]): Promise<Found | undefined> {
  const isAffecting = async (): Promise<boolean> => {
    if ((await bed.sendBurst()).failed === 0) return false
    await bed.setClients('steady')
    await sleep(3000)
    const { failed, requests } = await measureClients(bed.shop, 4)
    return failed >= Math.max(2, 0.08 * requests)
  }
  let proven: Found | undefined
  if (await bed.apply(changes)) {
    await bed.settle()
    if (await isAffecting()) proven = { changes }
    else if (changes.some(each => each.isHarmful && isOnStandby(bed, each))) {
      await bed.failOver()
      if (await isAffecting()) proven = { changes, needsFailover: true }
    }
  }
  await bed.reset()
  return proven
}
