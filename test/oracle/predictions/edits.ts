/** What people change in the file of one director, on purpose or by mistake. */
import {
  addTracker,
  type Cluster,
  type Instance,
  listOthers,
  makeInstance,
  makeSecret,
  options,
  type Part,
  priorities,
  type Setting,
  slots,
  weights,
} from './cluster.ts'

interface Target extends Setting {
  readonly cluster: Cluster
  readonly director: number
  readonly part: Part
  readonly instance: Instance
}

const edits: Readonly<Record<string, (target: Target) => void>> = {
  nothing: () => {},
  priority: ({ instance, random }) => {
    instance.priority = random.pick([...priorities, 255])
  },
  'all priorities': ({ part, random }) => {
    const priority = random.pick(priorities)
    for (const each of part.instances) each.priority = priority
  },
  state: ({ instance }) => {
    instance.state = instance.state === 'MASTER' ? 'BACKUP' : 'MASTER'
  },
  nopreempt: ({ instance }) => {
    instance.nopreempt = !instance.nopreempt
  },
  preempt_delay: ({ instance }) => {
    instance.preemptDelay = instance.preemptDelay === 0 ? 2 : 0
  },
  advert_int: ({ instance }) => {
    instance.interval = instance.interval === 1 ? (instance.version === 2 ? 2 : 0.5) : 1
  },
  version: ({ instance }) => {
    if (instance.family === 4) Object.assign(instance, { version: 5 - instance.version, interval: 1 })
  },
  virtual_router_id: ({ instance, part }) => {
    instance.vrid = findFree(part.instances.map(({ vrid }) => vrid)) ?? instance.vrid
  },
  authentication: target => {
    target.instance.secret = target.random.chance(0.3) ? undefined : makeSecret(target)
  },
  'add VIP': target => addVip(target, target.instance.vips),
  'add excluded VIP': target => addVip(target, target.instance.excluded),
  'remove VIP': ({ instance }) => {
    if (instance.vips.length > 1) instance.vips.pop()
    else instance.excluded.pop()
  },
  'move VIP': ({ part, random }) => {
    const giver = part.instances.find(({ vips, excluded }) => vips.length + excluded.length > 1)
    const takers = part.instances.filter(
      each => each !== giver && each.network === giver?.network && each.family === giver.family,
    )
    if (giver !== undefined && takers.length > 0)
      random.pick(takers).excluded.push((giver.excluded.pop() ?? giver.vips.pop()) as number)
  },
  unicast: ({ instance, director, directors }) => {
    instance.peers = instance.peers === undefined ? listOthers(director, directors) : undefined
    instance.options = instance.options.filter(
      each => !/^(?:use_vmac|check_unicast_src|mcast_dst_ip|strict_mode)/.test(each),
    )
  },
  'remove peer': ({ instance: { peers = [] }, random }) => {
    if (peers.length > 1) peers.splice(random.below(peers.length), 1)
  },
  'multicast group': ({ instance }) => {
    if (instance.peers === undefined)
      toggle(instance.options, `mcast_dst_ip ${instance.family === 4 ? '224.0.0.19' : 'ff02::13'}`)
  },
  'strict mode': ({ instance }) => {
    if (instance.peers === undefined && instance.family === 4) toggle(instance.options, 'strict_mode')
  },
  option: ({ instance, random }) => toggle(instance.options, random.pick(options)),
  rename: ({ instance, part: { group } }) => {
    const name = instance.name.endsWith('b') ? instance.name.slice(0, -1) : `${instance.name}b`
    if (group !== undefined) group.members = group.members.map(each => (each === instance.name ? name : each))
    instance.name = name
  },
  'sync group': ({ part }) => {
    const members = part.instances.map(({ name }) => name)
    part.group =
      part.group === undefined && members.length > 1 ? { members, uses: [], hasWeights: false } : undefined
  },
  'add instance': target => {
    const { part, cluster, instance, director, directors, random } = target
    const slot = findFree(
      part.instances.flatMap(({ name, vrid, vips, excluded }) => [
        vrid,
        Number(name.split(/[_b]/)[2]),
        ...vips,
        ...excluded,
      ]),
    )
    if (slot === undefined) return
    const added = { ...makeInstance(cluster.id, slot, target), priority: instance.priority }
    part.instances.push({ ...added, peers: added.peers && listOthers(director, directors) })
    if (random.chance(0.7)) part.group?.members.push(added.name)
  },
  'remove instance': ({ part, instance }) => {
    part.instances = part.instances.filter(each => each !== instance)
    if (part.group !== undefined)
      part.group.members = part.group.members.filter(each => each !== instance.name)
    if (part.group?.members.length === 0) part.group = undefined
  },
  'add tracker': ({ cluster, part, random }) => addTracker(cluster.id, part, random),
  'remove tracker': ({ instance, part }) => void (instance.uses.pop() ?? part.group?.uses.pop()),
  weight: ({ instance, part, random }) => {
    const use = instance.uses[0] ?? part.group?.uses[0]
    if (use !== undefined) use.weight = random.pick(weights)
  },
}

/** Changes the part of one director, and returns the name of the edit. */
export function edit(cluster: Cluster, director: number, setting: Setting): string {
  const { random } = setting
  const part = cluster.parts[director] as Part
  // Without this, all clusters would be broken after a few reloads.
  if (part.instances.length === 0 || random.chance(0.25)) return copyPart(cluster, director, setting)
  const [name, apply] = random.pick(Object.entries(edits))
  apply({ ...setting, cluster, director, part, instance: random.pick(part.instances) })
  return name
}

/** The director gets the file of another one, with its own priorities and peers. */
function copyPart({ parts }: Cluster, director: number, { random, directors }: Setting): string {
  const others = listOthers(director, directors)
  const copy = structuredClone(parts[random.pick(others)] as Part)
  const priority = parts[director]?.instances[0]?.priority ?? random.pick(priorities)
  for (const each of copy.instances) Object.assign(each, { priority, peers: each.peers && others })
  parts[director] = copy
  return 'copy from another director'
}

function addVip({ part }: Target, list: number[]): void {
  const free = findFree(part.instances.flatMap(({ vips, excluded }) => [...vips, ...excluded]))
  if (free !== undefined) list.push(free)
}

function findFree(taken: readonly number[]): number | undefined {
  return [...Array(slots).keys()].findLast(each => !taken.includes(each))
}

function toggle(lines: string[], line: string): void {
  if (lines.includes(line)) lines.splice(lines.indexOf(line), 1)
  else lines.push(line)
}
