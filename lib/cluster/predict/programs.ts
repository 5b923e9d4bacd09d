/** Predicts the death of a program that serves a VIP. If a tracker notices it, the failure of that tracker is its prediction. */

import { findBalancer, type OwnProgram } from '@lvs/balancers/pools'
import { addressesOf } from '@lvs/host/addresses'
import { groupAlike, keysOf, namesOf } from '@lvs/host/data'
import { elsewhere, fix, inspect } from '@lvs/host/findings'
import type { DescribedInstance, DetailedTracker } from '@lvs/host/keepalived-conf'
import { isSameTracker, keyOfTracker, listWatches } from '@lvs/host/simulation'
import { joinWords, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { Service } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import { listGeneralDoubts } from './doubts.ts'
import { findSimulated } from './moves.ts'
import { explainStay } from './no-failover.ts'
import { type Assumption, makePrediction, type Prediction } from './prediction.ts'
import { joinServices } from './sentences.ts'
import { listPrograms } from './services/places.ts'

type ServingProgram = Pick<OwnProgram, 'name' | 'services' | 'unit' | 'process'>

/** Whether a tracker notices the death of a program. */
type TrackerDetection = 'notices' | 'may notice' | 'blind'

/** An instance that is MASTER, and whose VIPs need a program. */
interface DependentInstance {
  readonly instance: string
  /** The services on the VIPs of the instance that the program serves. */
  readonly services: readonly Service[]
  /** The trackers of the instance and of its sync group. */
  readonly trackers: readonly (DetailedTracker & {
    readonly detection: TrackerDetection
    readonly isFailing: boolean
  })[]
}

/** Returns one prediction for each program of a director whose death no tracker can notice. */
export function predictUntracked(host: string, cluster: Cluster): Prediction[] {
  return listKnownPrograms(host, cluster).flatMap(program => {
    const blind: DependentInstance[] = listDependents(host, program, cluster).filter(({ trackers }) =>
      trackers.every(({ detection }) => detection === 'blind'),
    )
    if (blind.length === 0 || listGeneralDoubts(cluster).length > 0) return []
    const concerns: Concern[] = [reportUntracked(host, program, blind)]
    return makePrediction(
      { kind: 'fail', host, program: program.name },
      { outcome: 'no VIP moves', concerns },
    )
  })
}

/**
 * Adds the assumption "this tracker notices the death of the program" to the prediction for each such tracker.
 * It is left out if this tracker has started a real failover that still counts (`precedents`).
 */
export function addAssumptions(predictions: readonly Prediction[], cluster: Cluster): Prediction[] {
  const byHost = new Map<string, TrustedTrackers[]>()
  return predictions.map(prediction => {
    const { question, precedents = [], assumptions = [] } = prediction
    if (question.kind !== 'fail' || question.tracker === undefined || precedents.length > 0) return prediction
    const { host, tracker } = question
    const own = byHost
      .getOrInsertComputed(host, () => listTrustedTrackers(host, cluster))
      .filter(({ trackers }) => trackers.some(each => isSameTracker(each, tracker)))
    return { ...prediction, assumptions: [...assumptions, ...own] }
  })
}

type TrustedTrackers = Assumption & Pick<DependentInstance, 'trackers'>

/**
 * Returns an assumption for each program and instance with trackers that may notice its death. Empty without a standby.
 * The services without a known program count as one program. A process that keepalived tracks itself needs no assumption.
 */
function listTrustedTrackers(host: string, cluster: Cluster): TrustedTrackers[] {
  if (cluster.directors.length < 2) return []
  const programs: OwnProgram[] = listKnownPrograms(host, cluster)
  const otherServices: string[] = cluster.services.flatMap(({ key }) =>
    programs.some(program => program.services.includes(key)) ? [] : key,
  )
  return [...programs, { name: 'the service', services: otherServices }].flatMap(program =>
    listDependents(host, program, cluster).flatMap(instance => {
      const trackers = instance.trackers.filter(({ detection }) => detection !== 'blind')
      // Also true for an empty list: predictUntracked() reports a known program whose trackers are all blind.
      if (trackers.every(({ kind, detection }) => kind === 'process' && detection === 'notices')) return []
      return {
        trackers,
        claim: `${namesOf(trackers).join(' or ')} notices the death of ${program.name}`,
        detail: 'it fails on that director, and on no other',
        test: inspect(
          `Stop ${program.name} on the standby for a minute, and check that lvs-checks status reports a failed tracker`,
        ),
      }
    }),
  )
}

/**
 * Returns the programs that are known to serve the ports of a director. Empty without a standby: no tracker would help then.
 * A proxy with unknown pools only may serve them, so it only counts if its agent has shown a tree of pools for it.
 */
export function listKnownPrograms(host: string, { findDirector, directors, trees }: Cluster): OwnProgram[] {
  const isProven = ({ name, hasUnknownPools }: OwnProgram): boolean =>
    !hasUnknownPools || trees.some(({ director, balancer }) => director === host && balancer.name === name)
  return directors.length < 2 ? [] : (findDirector(host)?.programs ?? []).filter(isProven)
}

/** Returns the paths of the scripts that always find themselves among the processes. */
export function listSelfFinding(host: string, { problems }: Cluster): Set<string | undefined> {
  return new Set(
    problems.flatMap(problem =>
      problem.rule === 'script-finds-itself' && problem.host === host ? (problem.values.script ?? []) : [],
    ),
  )
}

/** Lists the MASTER instances of a director whose VIPs need the program, and whether each of their trackers notices its death. */
function listDependents(host: string, program: ServingProgram, cluster: Cluster): DependentInstance[] {
  const { model, instances: states = {}, failing = [] } = findSimulated(cluster.situation, host) ?? {}
  const all: readonly DescribedInstance[] = model?.instances ?? []
  const others: OwnProgram[] = listKnownPrograms(host, cluster).filter(ownProgram => ownProgram !== program)
  const selfFinding = listSelfFinding(host, cluster)
  return all.flatMap(instance => {
    const { name, vips, candidate } = instance
    // `candidate` has the trackers and the sync group of the instance. It is absent if the director has not described them.
    if (states[name]?.role !== 'MASTER' || candidate === undefined) return []
    const services: Service[] = listPrograms(cluster, new Set(addressesOf(vips))).filter(({ key }) =>
      program.services.includes(key),
    )
    if (services.length === 0) return []
    const members =
      candidate.group === undefined
        ? [instance]
        : all.filter(each => each.candidate?.group === candidate.group)
    const watches: DetailedTracker[] = groupAlike(members.flatMap(listWatches), keyOfTracker)
      .map(([first]) => first)
      .filter(({ kind }) => kind !== 'interface' && kind !== 'bfd')
    // A script that finds itself always succeeds. If it is the only tracker, the prediction of its own failure reports that.
    const findsItself = (tracker: DetailedTracker): boolean =>
      watches.length > 1 && selfFinding.has(tracker.program)
    const trackers = watches.map(watch => {
      // A tracker that fails while the program runs cannot fail once more.
      const isFailing: boolean = failing.some(one => isSameTracker(one, watch))
      const detection: TrackerDetection =
        isFailing || findsItself(watch) ? 'blind' : findTrackerDetection(watch, program, others)
      return { ...watch, detection, isFailing }
    })
    return { instance: name, services, trackers }
  })
}

/** `looksFor` is the process or unit that a tracker tests for. With `*` before it, a part of the name is enough. */
function findTrackerDetection(
  { looksFor }: DetailedTracker,
  program: ServingProgram,
  others: readonly OwnProgram[],
): TrackerDetection {
  if (looksFor === undefined) return 'may notice'
  const matches = (program: ServingProgram): boolean =>
    listNames(program).some(name =>
      looksFor.startsWith('*') ? name.includes(looksFor.slice(1)) : name === looksFor,
    )
  if (matches(program)) return 'notices'
  // The process name of a known proxy is certain. Of any other program only the unit is known, so the tracker may still mean it.
  return findBalancer(program.name).proxy !== undefined || others.some(matches) ? 'blind' : 'may notice'
}

function listNames({ name, unit, process }: ServingProgram): string[] {
  const names = [process ?? findBalancer(name).proxy?.process, unit?.replace(/\.service$/, '')]
  return names.filter(name => name !== undefined)
}

function reportUntracked(host: string, { name }: OwnProgram, blind: readonly DependentInstance[]): Concern {
  const services: Service[] = blind.flatMap(instance => instance.services)
  const vips: string[] = uniq(services.flatMap(({ vip }) => vip ?? []))
  const instances: string[] = blind.map(({ instance }) => instance)
  const [, action] = explainStay(
    { kind: 'untracked' },
    { instance: joinWords(instances, 3), vips, trackers: [] },
  )
  const trackers = blind.flatMap(instance => instance.trackers)
  const reasons: string[] = trackers.map(explainBlindness)
  const failing = trackers.find(({ isFailing }) => isFailing)
  const start: string = failing ? 'keepalived does not notice it' : `keepalived does not track ${name}`
  return {
    rule: 'service-untracked',
    state: 'CRITICAL',
    text: `${withVerb(vips, 'stays', 'stay', 3)} there, and clients of ${joinServices(services)} get no answer`,
    because: reasons.length === 0 ? start : `${start}: ${joinWords(uniq(reasons), 3)}`,
    actions: [
      elsewhere(failing ? fix(`Correct ${failing.name}: it must succeed while ${name} runs`) : action),
    ],
    about: { host, vips, instances, services: keysOf(services) },
    isByDesign: failing ? undefined : true,
  }
}

function explainBlindness({ name, looksFor, isFailing }: DependentInstance['trackers'][number]): string {
  if (isFailing) return `${name} already fails`
  return looksFor === undefined
    ? `${name} finds itself`
    : `${name} only looks for ${looksFor.replace('*', '')}`
}
