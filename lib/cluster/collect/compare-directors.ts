/** Compares the configurations of the directors with each other. */

import {
  type Finding as CheckFinding,
  compareModels,
  fitToDirectors,
  joinDifferences,
  listLimit,
  type PeerDifference,
  stateOf,
  toFinding,
} from '@lvs/checks/rules'
import { formatService } from '@lvs/host/addresses'
import { namesOf, orderBy, undefinedIfEmpty } from '@lvs/host/data'
import { aboutAll, daemon, elsewhere, fix, type Hint, type ProblemSubjects } from '@lvs/host/findings'
import {
  type DescribedInstance,
  type DescribedModel,
  type DescribedVirtualServer,
  servicesOf,
} from '@lvs/host/keepalived-conf'
import { vipsOf } from '@lvs/objects/plan'
import { group, severity, state } from '@lvs/plugin'
import { formatPhrase } from '@lvs/plugin/text'
import type { ConfiguredDirector } from '#load/file/directors.ts'
import type { Finding } from '#rules/findings.ts'

type ComparedDirector = Pick<ConfiguredDirector, 'name' | 'model' | 'next' | 'description'> & {
  readonly addresses?: readonly string[]
}

interface Comparison {
  readonly host: string
  readonly peer: string
  readonly finding: Finding
}

/** The maximum number of differences for one pair of directors. The worst ones are kept. */
const maxDifferences = 300

/**
 * Compares each director with each other one. In each pair, `host` is the one that differs from more directors.
 * @param unconfirmed the models of further directors, which are not known to be current. They only count as partners of instances
 */
export function compareDirectors(
  directors: readonly ComparedDirector[],
  unconfirmed: readonly DescribedModel[],
): Comparison[] {
  // The index is built on demand, because most directors do not differ.
  let blocks: ReadonlyMap<object, Block> | undefined
  const findBlock: FindBlock = mark => {
    blocks ??= indexBlocks(directors)
    return mark && blocks.get(mark)
  }
  const compare = (director: ComparedDirector, peer: ComparedDirector) => {
    const others = [
      ...directors.flatMap(comparedDirector =>
        comparedDirector === director || comparedDirector === peer ? [] : comparedDirector.model,
      ),
      ...unconfirmed,
    ]
    const addresses = {
      own: director.description?.addresses ?? director.addresses,
      peer: peer.description?.addresses ?? peer.addresses,
    }
    // Drop mere advice (state OK). `pair-instance` means that only one of the two has an instance: a third may be its partner.
    return compareModels(director.model, peer.model, addresses).filter(
      ({ rule, mark }) =>
        stateOf(rule) !== 'OK' &&
        !(rule === 'pair-instance' && hasPartner(findBlock(mark)?.instance, others)),
    )
  }
  const pairs = directors.flatMap((director, at) =>
    directors.slice(at + 1).map(peer => ({ own: director, peer, differences: compare(director, peer) })),
  )
  const countDifferingPeers = (director: ComparedDirector) =>
    pairs.filter(({ own, peer, differences }) => [own, peer].includes(director) && differences.length > 0)
      .length
  return pairs.map(pair => {
    const isSwapped = countDifferingPeers(pair.own) < countDifferingPeers(pair.peer)
    const [own, peer] = isSwapped ? [pair.peer, pair.own] : [pair.own, pair.peer]
    const adviseReload = makeReloadAdviser(own, peer)
    const findings = (isSwapped ? compare(own, peer) : pair.differences)
      .toSorted(orderBy(({ rule }) => severity(stateOf(rule))))
      .slice(0, maxDifferences)
      .map(each => reportDifference(each, adviseReload(each) ?? nameFixes(each, own, peer), findBlock))
    const finding = findings.length === 0 ? state('OK', '') : group('', joinDifferences(findings))
    return { host: own.name, peer: peer.name, finding }
  })
}

/** True if one of the other models has an instance with the same virtual_router_id and address family. */
function hasPartner(instance: DescribedInstance | undefined, others: readonly DescribedModel[]): boolean {
  if (instance === undefined) return false
  return others
    .flatMap(({ instances }) => instances)
    .some(
      ({ vips, routerId }) =>
        routerId?.value === instance.routerId?.value && vips[0]?.family === instance.vips[0]?.family,
    )
}

/**
 * Returns a function that gives the hint for a difference that a reload would end.
 * `next` is the model of the files on disk, if keepalived has not loaded them. These may agree already.
 */
function makeReloadAdviser(
  director: ComparedDirector,
  peer: ComparedDirector,
): (difference: PeerDifference) => Hint | undefined {
  const notReloaded = [director, peer].flatMap(({ name, next, description }) =>
    next === undefined ? [] : { host: name, manager: description?.manager },
  )
  if (notReloaded.length === 0) return () => undefined
  const keyOf = ({ rule, values }: PeerDifference) => JSON.stringify([rule, values])
  const afterReload = new Set(
    compareModels(director.next ?? director.model, peer.next ?? peer.model).map(keyOf),
  )
  const hint = fitToDirectors(notReloaded, names => fix(`Load the changed file on ${names}`, daemon.reload))
  return difference => (afterReload.has(keyOf(difference)) ? undefined : hint)
}

/** Returns the fixes of a difference, with the names of the directors in place of the placeholders `host` and `peer`. */
function nameFixes({ fixes }: PeerDifference, director: ComparedDirector, peer: ComparedDirector): Hint {
  const names: Readonly<Record<string, string>> = { host: director.name, peer: peer.name }
  return fixes.map(phrase => elsewhere(fix(formatPhrase(phrase, ({ of, text }) => names[of] ?? text))))
}

/**
 * Converts a difference into a finding.
 * The file has the same path on all directors, so its location begins with the name of the director.
 */
function reportDifference(
  { rule, text, values, mark, related = [], affected }: PeerDifference,
  hint: Hint,
  findBlock: FindBlock,
): CheckFinding {
  // The blocks around these lines show which instances, VIPs and services the difference concerns.
  const marks = affected ?? [mark ?? [], related.map(each => each.mark)].flat()
  const host = findBlock(mark)?.host
  const about = aboutAll(marks.map(mark => findBlock(mark)?.findAbout()))
  const place = mark && { ...mark, file: host === undefined ? mark.file : `${host}:${mark.file}` }
  return toFinding({ rule, text, hint, values, about, mark: place, details: [] })
}

/** The innermost block of a configuration around a line. */
interface Block {
  readonly host: string
  readonly instance?: DescribedInstance
  /** Returns the instances, VIPs and services that the block defines. */
  findAbout(): ProblemSubjects
}

type FindBlock = (mark: object | undefined) => Block | undefined

/** Maps each mark of the models (the object with a `line` of keepalived.conf) to its block. */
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

function aboutInstances(instances: readonly DescribedInstance[]): ProblemSubjects {
  const vips = instances.flatMap(vipsOf)
  return { instances: namesOf(instances), vips: undefinedIfEmpty(vips) }
}

/** Names the services of a virtual server. Above `listLimit` it names none, which stands for any. */
function aboutServices(server: DescribedVirtualServer): ProblemSubjects {
  const services = servicesOf(server)
    .take(listLimit + 1)
    .map(formatService)
    .toArray()
  return services.length > listLimit ? {} : { services }
}
