import { type ConfigFiles, readFiles } from '@lvs/host/keepalived-conf'
import { failure, noteGap, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { formatCount } from '@lvs/plugin/text'
import type { PeerFacts } from '../../facts.ts'
import { listIds } from '../../file/facts.ts'
import { toReading, toRemarks } from '../../file/gather/remarks.ts'
import { allowForUnknownFiles, type CheckedConfig, isPartial } from '../../file/gather/unknown-files.ts'
import type { ConfigGiven } from '../../options.ts'
import { stateOf } from '../../rules.ts'
import { compareModels } from './compare.ts'
import type { DifferenceRule, PeerDifference } from './difference.ts'
import { compareFailovers, compareWeights } from './failover-flaws.ts'
import { compareHealthChecks } from './health-checks.ts'
import { maxWork, type SimulatedFailure, simulateSingleFailures } from './simulate-failures.ts'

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
