import { groupAlike } from '@lvs/host/data'
import { type ConfigFiles, readFiles } from '@lvs/host/keepalived-conf'
import { failure, noteGap, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { formatCount, type Phrase, say } from '@lvs/plugin/text'
import type { PeerFacts } from '../../facts.ts'
import { listIds } from '../../file/facts.ts'
import { toReading, toRemarks } from '../../file/gather/remarks.ts'
import { allowForUnknownFiles, type CheckedConfig, isPartial } from '../../file/gather/unknown-files.ts'
import type { ConfigGiven } from '../../options.ts'
import { stateOf } from '../../rules.ts'
import { directors } from '../directors.ts'
import { compareModels } from './compare.ts'
import { type DifferenceRule, difference, type PeerDifference } from './difference.ts'
import { compareHealthChecks } from './health-checks.ts'
import {
  explainTrial,
  type Models,
  maxWork,
  type SimulatedFailure,
  simulateSingleFailures,
} from './simulate-failures.ts'

/** Reads the configuration of the other director, and compares it with that of this one. */
export async function gatherPeer(
  config: CheckedConfig,
  path: string,
  { 'peer-id': id, preference }: ConfigGiven,
  probes: Probes,
  deadline: Deadline,
): Promise<PeerFacts> {
  const { version } = config.files
  const read = (files: ConfigFiles) => allowForUnknownFiles(readFiles(files), true)
  const ask = (configId: string | undefined) =>
    probes.configFiles(path, configId, deadline, version, 'another host')
  const first = await ask(id)
  if (!first.ok) return { path, reading: first }
  let peer = read(first.value)
  if (id === undefined && peer.read.parsed.conditions.size > 0) {
    // One of the other ids in @ lines is that of the other director. If there is none, an invented id matches no line.
    const ids = listIds(peer.read.parsed.conditions.keys()).filter(each => each !== config.files.configId)
    if (ids.length > 1) return { path, reading: success(toReading(peer, [])), ids }
    const again = await ask(ids[0] ?? `peer-of-${config.files.configId}`)
    if (!again.ok) return { path, reading: again }
    peer = read(again.value)
  }
  const reading = success(toReading(peer, []))
  if (isSame(config, peer)) return { path, reading, same: true }
  if (!config.readable || !peer.readable) return { path, reading }
  const all = comparePair(config, peer, preference, probes)
  // A file that the check does not know may contain what only the other director seems to have.
  const differences =
    isPartial(config) || isPartial(peer) ? all.filter(({ rule }) => !oneSidedRules.has(rule)) : all
  return { path, reading, differences: toRemarks(differences, [config, peer]).remarks }
}

function comparePair(
  own: CheckedConfig,
  peer: CheckedConfig,
  preferences: readonly string[],
  probes: Probes,
): PeerDifference[] {
  const models = { own: own.read.model, peer: peer.read.model }
  const differences = [
    ...compareModels(models.own, models.peer),
    ...compareHealthChecks(models.own, models.peer),
  ]
  const simulated = simulateSingleFailures(models)
  if (simulated === undefined) {
    const text = `the files have too many instances and trackers: the limit is about ${formatCount(maxWork)} combinations`
    noteGap('the failover', failure('malformed', text), probes)
    return differences
  }
  // `course` is the outcome of a failure: `after` lists the VIP owners, and `isRestless` means that they keep changing.
  // The failure of a --preference tracker is fine as long as one director keeps the VIPs.
  const isPreferred = ({ failure, course }: SimulatedFailure) =>
    course.after.length === 1 && !course.isRestless && preferences.includes(failure?.tracker?.name ?? '')
  const trials = simulated.filter(failure => !isPreferred(failure))
  const isBroken = (config: CheckedConfig) =>
    toReading(config, []).remarks.some(({ rule }) => stateOf(rule) === 'CRITICAL')
  const flaws = compareFailovers(trials, models)
  // A failover would only show these differences and mistakes again.
  const isRepeated =
    flaws.length > 0 &&
    (differences.some(({ rule }) => electionRules.has(rule)) || [own, peer].some(isBroken))
  return [...differences, ...compareWeights(trials, models), ...(isRepeated ? [] : flaws)]
}

/** The differences that disturb the election of a MASTER. */
const electionRules: ReadonlySet<DifferenceRule> = new Set([
  'pair-instance',
  'pair-vrid',
  'pair-vips',
  'pair-authentication',
  'pair-hmac',
  'pair-advert-interval',
  'pair-version',
  'pair-unicast',
  'pair-sync-group',
])

/** The differences that may only mean that one file is incomplete. */
const oneSidedRules: ReadonlySet<DifferenceRule> = new Set([
  'pair-instance',
  'pair-vips',
  'pair-sync-group',
  'pair-weight',
  'pair-failover',
  'pair-sync-daemon',
  'pair-virtual-server',
  'pair-real-server',
])

function isSame({ files: a }: CheckedConfig, { files: b }: CheckedConfig): boolean {
  const [own, peer] = [a, b].map(({ sources }) => sources.main.map(({ identity }) => identity).join('\0'))
  return own === peer && a.configId === b.configId
}

/** The longest acceptable delay of a failover, in seconds. Clients give up before that. */
const maxDelay = 30

interface FailoverFlaw {
  readonly reason: string
  readonly result: Phrase
  readonly hint: Phrase
}

/**
 * Reports failures that leave the VIPs with both directors, with none, or too long with the wrong one.
 * Each kind is reported once.
 */
export function compareFailovers(trials: readonly SimulatedFailure[], models: Models): PeerDifference[] {
  const flawed = trials.flatMap(trial => {
    const flaw = findFlaw(trial)
    return flaw === undefined ? [] : { ...trial, ...flaw }
  })
  return groupAlike(flawed, ({ reason }) => reason).map(([{ failure, course, reason, result, hint }]) => {
    const own = models[failure?.side ?? 'own'].instances.find(({ name }) => name === course.instance)
    const mark = course.obstacles.find(({ place }) => place !== undefined)?.place?.mark ?? own?.mark
    const values = { reason, tracker: failure?.tracker?.name }
    return difference('pair-failover', say`${describeFailure(failure)}, ${result}`, hint, [mark], values)
  })
}

function describeFailure(failure: SimulatedFailure['failure']): Phrase {
  if (failure === undefined) return 'after their start'
  const { side, tracker } = failure
  return tracker === undefined
    ? say`if ${directors[side]} dies`
    : say`if ${tracker.name} fails on ${directors[side]}`
}

function findFlaw(trial: SimulatedFailure): FailoverFlaw | undefined {
  const { failure, course } = trial
  const { instance, after, isRestless, obstacles } = course
  const group = obstacles.find(obstacle => obstacle.kind === 'sync group')
  const delay = obstacles.find(obstacle => obstacle.kind === 'preempt delay')
  const [because = '', hint = 'Find the reason with lvs-checks what-if --files-only FILE1 FILE2'] = group
    ? explainTrial(group, trial)
    : []
  if (isRestless)
    return { reason: 'restless', result: `${instance} keeps moving between the directors`, hint }
  if (after.length > 1)
    return { reason: 'split', result: say`${directors.both} are MASTER of ${instance}`, hint }
  if (after.length === 0) return { reason: 'vacant', result: `no director is MASTER of ${instance}`, hint }
  if (failure?.tracker === undefined) return undefined
  if (group !== undefined && after[0] === failure.side)
    return { reason: 'sync group', result: say`${instance} stays there, because ${because}`, hint }
  if (delay === undefined || delay.seconds <= maxDelay) return undefined
  const [waits, fix = hint] = explainTrial(delay, trial)
  return { reason: 'preempt_delay', result: say`${instance} moves late, because ${waits}`, hint: fix }
}

/** Reports the trackers whose failure on the MASTER cannot move the VIPs to the other director, each once. */
export function compareWeights(trials: readonly SimulatedFailure[], models: Models): PeerDifference[] {
  return groupAlike(trials, ({ failure }) => failure?.tracker?.name).flatMap(same => {
    const differences = same.values().map(each => reportWeight(each, models))
    return differences.find(Boolean) ?? []
  })
}

/** Reports a failure after which the same director keeps the VIPs. An obstacle with `holder` is a weight, or nopreempt. */
function reportWeight(trial: SimulatedFailure, models: Models): PeerDifference | undefined {
  const { failure, course } = trial
  const obstacle = course.obstacles.find(obstacle => 'holder' in obstacle)
  const name = failure?.tracker?.name
  if (failure === undefined || name === undefined || obstacle === undefined) return undefined
  const { side } = failure
  if (`${course.after}` !== side) return undefined
  const { kind: reason, holderPriority: master, priority: backup, weight, place } = obstacle
  const [because, fix = []] = explainTrial(obstacle, trial)
  const text = say`a failure of ${name} on ${directors[side]} cannot move ${course.instance}, because ${because}`
  const mayBeMeant = reason === 'weight' && weight !== 0
  const hints = [
    fix,
    mayBeMeant ? 'If its weight is only a preference, name it with --preference' : [],
  ].flat()
  const mark = place?.mark ?? models[side].instances.find(instance => instance.name === course.instance)?.mark
  return {
    ...difference('pair-weight', text, hints, [mark], { reason, master, backup }),
    about: { instances: [course.instance], vips: course.vips, trackers: [name] },
  }
}
