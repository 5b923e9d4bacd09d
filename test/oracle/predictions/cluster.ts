/** Random clusters. Many share one keepalived on each director, but no VRID, VIP or tracker. */
import type { Random } from './random.ts'

/** Each cluster has so many VRIDs, and so many VIPs on each network. */
export const slots = 6
export const maxClusters = 40

export interface Cluster {
  readonly id: number
  /** What each director has of it. */
  readonly parts: Part[]
}

export interface Part {
  instances: Instance[]
  group?: { members: string[]; uses: Use[]; hasWeights: boolean }
  trackers: Tracker[]
}

export interface Instance {
  name: string
  network: 0 | 1
  family: 4 | 6
  /** VRIDs and VIPs are slots of the cluster. */
  vrid: number
  vips: number[]
  excluded: number[]
  version: 2 | 3
  interval: number
  priority: number
  state: 'MASTER' | 'BACKUP'
  nopreempt: boolean
  preemptDelay: number
  /** A password: with `PASS` or `AH` in version 2, and for auth_hmac with its mode. */
  secret?: { kind: string; word: string }
  /** Directors, by their numbers. Absent: multicast. */
  peers?: number[]
  namesSource: boolean
  uses: Use[]
  /** Further lines. */
  options: string[]
}

export interface Tracker {
  kind: 'script' | 'file' | 'interface'
  name: string
  weight?: number
  /** Further lines of a vrrp_script. */
  options: string[]
}

/** A line in track_script, track_file or track_interface. */
export interface Use {
  name: string
  weight?: number
  isReversed?: boolean
}

export interface Setting {
  readonly random: Random
  readonly directors: number
  readonly knowsHmac: boolean
}

export const priorities = [30, 50, 70, 80, 90, 99, 100, 110, 120, 130, 150, 180, 200, 240, 254]
export const weights = [0, 0, 0, 0, -5, -20, -30, -60, -100, -200, -253, 2, 20, 40, 70, 120]
export const options = [
  'skip_check_adv_addr',
  'lower_prio_no_advert',
  'higher_prio_send_advert',
  'dont_track_primary',
  'down_timer_adverts 2',
  'down_timer_adverts 4',
]

export function makeCluster(id: number, setting: Setting): Cluster {
  const { random, directors } = setting
  const template: Part = { instances: [], trackers: [] }
  const size = random.pick([1, 1, 1, 2, 2, 3])
  const first = makeInstance(id, 0, setting)
  // People copy their first instance.
  for (let slot = 0; slot < size; slot++) {
    const own = slot === 0 || random.chance(0.25) ? makeInstance(id, slot, setting) : structuredClone(first)
    template.instances.push({
      ...own,
      name: `VI_${id}_${slot}`,
      vrid: slot,
      vips: [slot],
      network: random.pick([0, 0, 1]),
    })
  }
  if (random.chance(0.25)) template.instances[0]?.vips.push(slots - 1)
  if (size > 1 && random.chance(0.85))
    template.group = {
      members: template.instances.map(({ name }) => name),
      uses: [],
      hasWeights: random.chance(0.4),
    }
  for (let count = random.pick([1, 1, 2, 2, 3]); count > 0; count--) addTracker(id, template, random)
  const ranks = drawPriorities(setting)
  const parts = Array.from({ length: directors }, () => structuredClone(template))
  for (let slot = 0; slot < size; slot++) {
    const own = slot > 0 && random.chance(0.2) ? drawPriorities(setting) : ranks
    for (const [director, { instances }] of parts.entries()) {
      const instance = instances[slot] as Instance
      instance.priority = own[director] as number
      instance.peers &&= listOthers(director, directors)
      if (instance.priority === Math.max(...own) && random.chance(instance.nopreempt ? 0.1 : 0.5))
        instance.state = 'MASTER'
      if (random.chance(0.05)) instance.nopreempt = !instance.nopreempt
    }
  }
  return { id, parts }
}

export function listOthers(director: number, directors: number): number[] {
  return [...Array(directors).keys()].filter(each => each !== director)
}

function drawPriorities({ random, directors }: Setting): number[] {
  const drawn = random.shuffle(priorities).slice(0, directors)
  if (random.chance(0.06)) drawn[random.below(directors)] = 255
  if (random.chance(0.08)) drawn[0] = drawn[1] as number
  return drawn
}

export function makeInstance(id: number, slot: number, setting: Setting): Instance {
  const { random } = setting
  const family = random.chance(0.15) ? 6 : 4
  const version = family === 6 || random.chance(0.4) ? 3 : 2
  const peers = random.chance(0.3) ? [] : undefined
  return {
    name: `VI_${id}_${slot}`,
    network: 0,
    family,
    vrid: slot,
    vips: [slot],
    excluded: [],
    version,
    interval: version === 2 ? 1 : random.pick([0.3, 0.5, 1]),
    priority: 100,
    state: 'BACKUP',
    nopreempt: random.chance(0.2),
    preemptDelay: random.chance(0.15) ? random.pick([1.5, 2, 3]) : 0,
    secret: random.chance(0.3) ? makeSecret(setting) : undefined,
    peers,
    namesSource: family === 6 || random.chance(0.6),
    uses: [],
    options: [
      ...options.filter(() => random.chance(0.06)),
      ...(peers !== undefined && random.chance(0.2) ? ['check_unicast_src'] : []),
      ...(peers === undefined && family === 4 && random.chance(0.05) ? ['use_vmac'] : []),
      ...(peers === undefined && family === 4 && random.chance(0.12) ? ['strict_mode'] : []),
    ],
  }
}

export function makeSecret({ random, knowsHmac }: Setting): Instance['secret'] {
  const kinds = [
    'PASS',
    'PASS',
    'PASS',
    'AH',
    ...(knowsHmac ? ['enforce', 'permissive', 'receive-only'] : []),
  ]
  return { kind: random.pick(kinds), word: random.pick(['one', 'one', 'two']) }
}

export function addTracker(id: number, part: Part, random: Random): void {
  const kind = random.pick(['script', 'script', 'file', 'file', 'interface'] as const)
  const name = [0, 1, 2, 3]
    .map(at => `${kind[0]}${id}x${at}`)
    .find(each => !part.trackers.some(({ name }) => name === each))
  if (name === undefined || part.instances.length === 0 || (kind === 'interface' && !name.endsWith('x0')))
    return
  const lines = { 'interval 2': 0.1, 'fall 2': 0.25, 'rise 2': 0.2, init_fail: 0.08 }
  const weight = random.pick(weights)
  const isInline = kind === 'interface' || random.chance(0.4)
  part.trackers.push({
    kind,
    name,
    weight: isInline || random.chance(0.1) ? undefined : weight,
    options: Object.entries(lines).flatMap(([line, probability]) => (random.chance(probability) ? line : [])),
  })
  const use: Use = isInline
    ? { name, weight, isReversed: random.chance(weight === 0 ? 0.04 : 0.12) }
    : { name }
  if (part.group !== undefined && random.chance(0.5)) part.group.uses.push(use)
  else
    for (const each of random.chance(0.5) ? part.instances : [random.pick(part.instances)])
      each.uses.push({ ...use })
}
