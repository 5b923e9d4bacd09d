import { fitToDirectors } from '@lvs/checks/advice'
import {
  type About,
  aboutAll,
  daemon,
  elsewhere,
  fix,
  formatService,
  type Hint,
  listLimit,
  orderBy,
} from '@lvs/checks/core'
import {
  type DescribedInstance,
  type DescribedModel,
  type DescribedVirtualServer,
  servicesOf,
} from '@lvs/checks/parsers'
import {
  type Finding as CheckFinding,
  compareModels,
  type Difference,
  joinDifferences,
  stateOf,
  toFinding,
} from '@lvs/checks/rules'
import { group, severity, state } from '@lvs/plugin'
import { formatPhrase } from '@lvs/plugin/text'
import { namesOf } from '#core/lists.ts'
import type { Finding } from '#rules/findings.ts'
import { type Director, vipsOf } from '#site/file/directors.ts'

type ComparedDirector = Pick<Director, 'name' | 'model' | 'next' | 'description'>

interface Comparison {
  readonly host: string
  readonly peer: string
  readonly finding: Finding
}

/** Nobody reads more. The worst ones are kept. */
const maxDifferences = 300

/**
 * Compares each director with each other one. The one that differs from most others comes first.
 * @param absent the models of further directors, which are not known to be current
 */
export function compareDirectors(
  directors: readonly ComparedDirector[],
  absent: readonly DescribedModel[],
): Comparison[] {
  // Most directors do not differ.
  let blocks: ReadonlyMap<object, Block> | undefined
  const findBlock: FindBlock = mark => {
    blocks ??= indexBlocks(directors)
    return mark && blocks.get(mark)
  }
  const compare = (own: ComparedDirector, peer: ComparedDirector) => {
    const others = [
      ...directors.flatMap(each => (each === own || each === peer ? [] : each.model)),
      ...absent,
    ]
    const addresses = { own: own.description?.addresses, peer: peer.description?.addresses }
    return compareModels(own.model, peer.model, addresses).filter(
      ({ rule, mark }) =>
        stateOf(rule) !== 'OK' && !(rule === 'pair-instance' && isCovered(findBlock(mark)?.instance, others)),
    )
  }
  const pairs = directors.flatMap((own, at) =>
    directors.slice(at + 1).map(peer => ({ own, peer, differences: compare(own, peer) })),
  )
  const countOdd = (director: ComparedDirector) =>
    pairs.filter(({ own, peer, differences }) => [own, peer].includes(director) && differences.length > 0)
      .length
  return pairs.map(pair => {
    const isTurned = countOdd(pair.own) < countOdd(pair.peer)
    const [own, peer] = isTurned ? [pair.peer, pair.own] : [pair.own, pair.peer]
    const adviseReload = findReload(own, peer)
    const findings = (isTurned ? compare(own, peer) : pair.differences)
      .toSorted(orderBy(({ rule }) => severity(stateOf(rule))))
      .slice(0, maxDifferences)
      .map(each => reportDifference(each, adviseReload(each) ?? nameFixes(each, own, peer), findBlock))
    const finding = findings.length === 0 ? state('OK', '') : group('', joinDifferences(findings))
    return { host: own.name, peer: peer.name, finding }
  })
}

/** An instance that one director lacks may have its partner on a third one. */
function isCovered(instance: DescribedInstance | undefined, others: readonly DescribedModel[]): boolean {
  if (instance === undefined) return false
  return others
    .flatMap(({ instances }) => instances)
    .some(
      ({ vips, routerId }) =>
        routerId?.value === instance.routerId?.value && vips[0]?.family === instance.vips[0]?.family,
    )
}

/** During a change, the files may agree already. Returns the hint for a difference that only needs a reload. */
function findReload(
  own: ComparedDirector,
  peer: ComparedDirector,
): (difference: Difference) => Hint | undefined {
  const waiting = [own, peer].flatMap(({ name, next, description }) =>
    next === undefined ? [] : { host: name, manager: description?.manager },
  )
  if (waiting.length === 0) return () => undefined
  const keyOf = ({ rule, values }: Difference) => JSON.stringify([rule, values])
  const lasting = new Set(compareModels(own.next ?? own.model, peer.next ?? peer.model).map(keyOf))
  const hint = fitToDirectors(waiting, names => fix(`Load the changed file on ${names}`, daemon.reload))
  return difference => (lasting.has(keyOf(difference)) ? undefined : hint)
}

function nameFixes({ fixes }: Difference, own: ComparedDirector, peer: ComparedDirector): Hint {
  const names: Readonly<Record<string, string>> = { host: own.name, peer: peer.name }
  return fixes.map(each => elsewhere(fix(formatPhrase(each, ({ of, text }) => names[of] ?? text))))
}

/** The file has the same path on all directors, so its place begins with the name of one. */
function reportDifference(
  { rule, text, values, mark, related = [], affected }: Difference,
  hint: Hint,
  findBlock: FindBlock,
): CheckFinding {
  const marks = affected ?? [mark ?? [], related.map(each => each.mark)].flat()
  const host = findBlock(mark)?.host
  const about = aboutAll(marks.map(each => findBlock(each)?.findAbout()))
  const place = mark && { ...mark, file: host === undefined ? mark.file : `${host}:${mark.file}` }
  return toFinding({ rule, text, hint, values, about, mark: place, details: [] })
}

/** The innermost block of a configuration around a line. */
interface Block {
  readonly host: string
  readonly instance?: DescribedInstance
  /** What it defines. */
  findAbout(): About
}

type FindBlock = (mark: object | undefined) => Block | undefined

function indexBlocks(directors: readonly ComparedDirector[]): ReadonlyMap<object, Block> {
  const blocks = new Map<object, Block>()
  const add = (part: unknown, block: Block): void => {
    if (typeof part !== 'object' || part === null) return
    if ('line' in part) blocks.getOrInsert(part, block)
    else for (const inner of Object.values(part)) add(inner, block)
  }
  // Inner blocks come first, because a mark keeps its first block.
  for (const { name: host, model } of directors) {
    for (const instance of model.instances) {
      for (const vip of instance.vips)
        add(vip, { host, instance, findAbout: () => ({ instances: [instance.name], vips: [vip.address] }) })
      add(instance, { host, instance, findAbout: () => aboutInstances([instance]) })
    }
    for (const group of model.syncGroups) {
      const isMember = ({ name }: DescribedInstance) => group.members.some(({ value }) => value === name)
      add(group, { host, findAbout: () => aboutInstances(model.instances.filter(isMember)) })
    }
    for (const server of model.virtualServers) {
      for (const { mark, address } of server.realServers)
        add(mark, { host, findAbout: () => ({ ...aboutServices(server), realServers: [address] }) })
      for (const target of server.targets)
        add(target, { host, findAbout: () => aboutServices({ ...server, targets: [target] }) })
      add(server.mark, { host, findAbout: () => aboutServices(server) })
    }
    add(model.global, { host, findAbout: () => ({}) })
  }
  return blocks
}

function aboutInstances(instances: readonly DescribedInstance[]): About {
  const vips = instances.flatMap(vipsOf)
  return { instances: namesOf(instances), vips: vips.length === 0 ? undefined : vips }
}

function aboutServices(server: DescribedVirtualServer): About {
  const services = servicesOf(server)
    .take(listLimit + 1)
    .map(formatService)
    .toArray()
  return services.length > listLimit ? {} : { services }
}
