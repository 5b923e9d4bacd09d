/** Predicts what a reload of keepalived does on one director, by comparing the loaded configuration with the new file. */

import type { DescribedInstance, DescribedModel } from '@lvs/host/keepalived-conf'
import { identifyInstance, type SimulatedDirector } from '@lvs/host/simulation'
import type { DescribedOutline, Outline } from '#wire/description/outline-entries.ts'
import { compareOutlines, type OutlineDifference } from './compare-outlines.ts'
import { type DefectName, listDefects } from './defects.ts'
import { findEffect, type ReloadEffect } from './effects.ts'
import { outlineServer } from './outline-server.ts'
import { planServices, type ServicePlan } from './services.ts'

/** A configuration without its secrets. */
export interface Configuration {
  readonly model: DescribedModel
  /** Absent: only the model is known. */
  readonly outline?: DescribedOutline | undefined
}

interface NewFile extends Configuration {
  /** True if the file has a mistake on which keepalived exits. */
  readonly isFatal: boolean
  /** `keepalived -t` fails. */
  readonly failsTest: boolean
}

export interface Edit extends OutlineDifference {
  readonly effect: ReloadEffect
}

/** An instance of the new file, and the loaded one that it follows. */
interface InstanceMatch {
  readonly instance: DescribedInstance
  /** Absent if the instance is new. */
  readonly predecessor?: DescribedInstance
  /** True if keepalived does not recognise the instance: it gives up the old one, and starts this one from the beginning. */
  readonly isRemade: boolean
}

interface MovedVip {
  readonly address: string
  /** The name of the loaded instance. */
  readonly from: string
  readonly to: DescribedInstance
}

/** What a reload does on one director. */
export interface ReloadPlan {
  /**
   * Whether keepalived loads the file. It keeps the loaded one with `refused` (a reload cannot change a setting), and with `test
   * fails` (the loaded file has reload_check_config, and the new one fails that test).
   * It exits with `fatal` (a fatal mistake), and with `strict` (the new file has that keyword and any mistake).
   */
  readonly result: 'loaded' | 'refused' | 'test fails' | 'fatal' | 'strict'
  readonly edits: readonly Edit[]
  /**
   * What was compared. `all`: each line. `not the virtual servers`: of those, only the main keywords.
   * `only the model`: one side has no outline (its list of lines), so only the main keywords of the virtual servers.
   */
  readonly compared: 'all' | 'not the virtual servers' | 'only the model'
  /** This field and the following ones describe the new file, even if keepalived does not load it. */
  readonly movedVips: readonly MovedVip[]
  readonly services: readonly ServicePlan[]
  readonly defects: readonly DefectName[]
}

/** Compares the two configurations. `state` is the present IPVS table of the director, with its connections. */
export function planReload(
  loaded: Configuration,
  next: NewFile,
  state: Pick<SimulatedDirector, 'table' | 'kernel'>,
): ReloadPlan {
  const instances = matchInstances(loaded.model, next.model)
  const compared =
    loaded.outline === undefined || next.outline === undefined
      ? 'only the model'
      : loaded.outline.lacksServers || next.outline.lacksServers
        ? 'not the virtual servers'
        : 'all'
  const predecessors = new Map(
    instances.map(({ instance, predecessor }) => [instance.name, predecessor?.name]),
  )
  const lines = (side: Configuration): Outline => chooseLines(side, compared)
  const differences = compareOutlines(lines(loaded), lines(next), predecessors)
  const services = planServices({ ...state, model: loaded.model }, next.model)
  const edits = [...listEdits(differences, instances, services, loaded.model.global.version)]
  return {
    result: findResult(loaded, next, edits),
    edits,
    compared,
    movedVips: listMovedVips(instances),
    services,
    defects: listDefects({ differences, services, loaded: loaded.model, next: next.model }),
  }
}

/**
 * Matches each new instance with a loaded one. keepalived ignores the names: `identifyInstance` returns what it compares.
 * An instance that it does not recognise is remade if a leftover one has the same name or VIP. Each of those matches only once.
 */
function matchInstances(loaded: DescribedModel, next: DescribedModel): InstanceMatch[] {
  const identify = (instance: DescribedInstance) => identifyInstance(instance, loaded.global.version)
  const loadedByIdentity = new Map(loaded.instances.map(instance => [identify(instance), instance]))
  const newIdentities = new Set(next.instances.map(identify))
  const unmatched = new Set(loaded.instances.filter(instance => !newIdentities.has(identify(instance))))
  const byName = new Map(unmatched.values().map(each => [each.name, each]))
  const byVip = new Map(
    unmatched.values().flatMap(each => each.vips.map(({ address }) => [address, each] as const)),
  )
  return next.instances.map(instance => {
    const same = loadedByIdentity.get(identify(instance))
    if (same !== undefined) return { instance, predecessor: same, isRemade: false }
    const similar = [byName.get(instance.name), ...instance.vips.map(({ address }) => byVip.get(address))]
    const predecessor = similar.find(each => each !== undefined && unmatched.delete(each))
    return { instance, predecessor, isRemade: predecessor !== undefined }
  })
}

/**
 * Lists the VIPs that go from one instance to another, while both continue.
 * One may add the address before the other removes it.
 */
function listMovedVips(matches: readonly InstanceMatch[]): MovedVip[] {
  const kept = matches.flatMap(({ instance, predecessor, isRemade }) =>
    predecessor === undefined || isRemade ? [] : { instance, predecessor },
  )
  const owners = new Map(kept.flatMap(each => each.predecessor.vips.map(({ address }) => [address, each])))
  return kept.flatMap(({ instance }) =>
    instance.vips.flatMap(({ address }) => {
      const owner = owners.get(address)
      // The VIP has not moved if it is new, stays in its instance, or is still in the old instance too.
      const isKept =
        owner === undefined ||
        owner.instance === instance ||
        owner.instance.vips.some(vip => vip.address === address)
      return isKept ? [] : { address, from: owner.predecessor.name, to: instance }
    }),
  )
}

/**
 * Returns the outline of one side for the comparison. An entry is `[keyword, value, checksum of the hidden words, block]`.
 * Both sides must be of the same kind. So if one lacks its virtual servers, both get them from their models.
 */
function chooseLines({ model, outline }: Configuration, compared: ReloadPlan['compared']): Outline {
  if (outline !== undefined && compared === 'all') return outline.entries
  const entries: Outline = compared === 'only the model' ? [] : (outline?.entries ?? [])
  return [
    ...entries.filter(([keyword]) => keyword !== 'virtual_server'),
    ...model.virtualServers.map(outlineServer),
  ]
}

/** Gives each difference its effect. Adds an edit for each instance or service that is renamed or recreated without one. */
function* listEdits(
  differences: readonly OutlineDifference[],
  instances: readonly InstanceMatch[],
  services: readonly ServicePlan[],
  version: string,
): Generator<Edit> {
  const remade = new Set(instances.flatMap(({ instance, isRemade }) => (isRemade ? instance.name : [])))
  const explained = new Set<string>()
  // The blocks whose weight or method changes. `within` lists the blocks around a difference, the outermost first.
  const resent = new Set(
    differences.flatMap(difference => (isSending(difference) ? difference.within.slice(-1) : [])),
  )
  for (const difference of differences) {
    const [kind, name = ''] = difference.within[0] ?? []
    const isRemade = kind === 'vrrp_instance' && remade.has(name)
    if (isRemade) explained.add(name)
    const owner = difference.within.at(-1)
    // A new lthreshold or uthreshold only reaches the kernel if keepalived sends this real server again.
    const isUnsent = hasKeyword(difference, /^[lu]threshold$/) && owner !== undefined && !resent.has(owner)
    const effect = isRemade
      ? 'made again'
      : isUnsent
        ? 'ignored until a restart'
        : findEffect(difference, version)
    yield { ...difference, effect }
  }
  for (const { instance, predecessor, isRemade } of instances) {
    const head = (name: string) => ['vrrp_instance', name, ''] as const
    if (predecessor !== undefined && predecessor.name !== instance.name)
      yield {
        effect: isRemade ? 'made again' : 'changed in place',
        within: [],
        before: [head(predecessor.name)],
        after: [head(instance.name)],
      }
    // A global setting has changed it.
    else if (isRemade && !explained.has(instance.name))
      yield { effect: 'made again', within: [head(instance.name)], before: [], after: [] }
  }
  for (const { key, isRemade } of services)
    if (isRemade) yield { effect: 'made again', within: [['service', key, '']], before: [], after: [] }
}

/** True for a change of weight or lvs_method. Only these make keepalived send a real server to the kernel again. */
function isSending(difference: OutlineDifference): boolean {
  return hasKeyword(difference, /^(?:weight|lvs_method)$/)
}

function hasKeyword({ before, after }: OutlineDifference, pattern: RegExp): boolean {
  return [...before, ...after].some(([keyword]) => pattern.test(keyword))
}

/** Decides whether the file is loaded, in the order of keepalived: the test, the settings of the parent, the children. */
function findResult(loaded: Configuration, next: NewFile, edits: readonly Edit[]): ReloadPlan['result'] {
  if (hasTest(loaded) && (next.failsTest || next.isFatal)) return 'test fails'
  if (edits.some(({ effect }) => effect === 'refused')) return 'refused'
  if (next.isFatal) return 'fatal'
  return hasTest(next) && next.failsTest ? 'strict' : 'loaded'
}

/** True if the configuration has reload_check_config. */
export function hasTest({ outline }: Configuration): boolean {
  return (outline?.entries ?? []).some(
    ([keyword, , , block]) =>
      keyword === 'global_defs' && block?.some(([each]) => each === 'reload_check_config'),
  )
}
