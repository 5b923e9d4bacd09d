import type { Deadline } from '@lvs/plugin'
import { formatCount } from '@lvs/plugin/text'
import { readFiles } from '#parsers/keepalived/read-config.ts'
import type { ConfigFiles } from '#parsers/keepalived/sources.ts'
import { noteGap } from '#probe/gaps.ts'
import { failure, success } from '#probe/outcome.ts'
import type { Probes } from '#probe/probes.ts'
import type { PeerFacts } from '../../facts.ts'
import { listIds } from '../../file/facts.ts'
import { toReading, toRemarks } from '../../file/gather/remarks.ts'
import { allowForUnknownFiles, type CheckedConfig, isPartial } from '../../file/gather/unknown-files.ts'
import type { ConfigGiven } from '../../options.ts'
import { stateOf } from '../../rules.ts'
import { compareModels } from './compare.ts'
import type { Difference, DifferenceRule } from './difference.ts'
import { compareFailovers } from './failover.ts'
import { maxWork, playFailures, type Trial } from './trials.ts'
import { compareWeights } from './weights.ts'

/** Reads the configuration of the other director, and compares it with that of this one. */
export async function gatherPeer(
  own: CheckedConfig,
  path: string,
  { 'peer-id': id, preference }: ConfigGiven,
  probes: Probes,
  deadline: Deadline,
): Promise<PeerFacts> {
  const { version } = own.files
  const read = (files: ConfigFiles) => allowForUnknownFiles(readFiles(files), true)
  const ask = (configId: string | undefined) =>
    probes.configFiles(path, configId, deadline, version, 'another host')
  const first = await ask(id)
  if (!first.ok) return { path, reading: first }
  let peer = read(first.value)
  if (id === undefined && peer.read.parsed.conditions.size > 0) {
    // One of the other ids in @ lines is that of the other director.
    const ids = listIds(peer.read.parsed.conditions.keys()).filter(each => each !== own.files.configId)
    if (ids.length > 1) return { path, reading: success(toReading(peer, [])), ids }
    const again = await ask(ids[0] ?? `peer-of-${own.files.configId}`)
    if (!again.ok) return { path, reading: again }
    peer = read(again.value)
  }
  const reading = success(toReading(peer, []))
  if (isSame(own, peer)) return { path, reading, same: true }
  if (!own.readable || !peer.readable) return { path, reading }
  const all = comparePair(own, peer, preference, probes)
  // A file that the check does not know may contain what only the other director seems to have.
  const differences = isPartial(own) || isPartial(peer) ? all.filter(({ rule }) => !ofOneSide.has(rule)) : all
  return { path, reading, differences: toRemarks(differences, [own, peer]).remarks }
}

function comparePair(
  own: CheckedConfig,
  peer: CheckedConfig,
  preferences: readonly string[],
  probes: Probes,
): Difference[] {
  const models = { own: own.read.model, peer: peer.read.model }
  const differences = compareModels(models.own, models.peer)
  const played = playFailures(models)
  if (played === undefined) {
    const text = `the files have too many instances and trackers: the limit is about ${formatCount(maxWork)} combinations`
    noteGap('the failover', failure('malformed', text), probes)
    return differences
  }
  const isPreferred = ({ failure, course }: Trial) =>
    course.after.length === 1 && !course.isRestless && preferences.includes(failure?.tracker?.name ?? '')
  const trials = played.filter(each => !isPreferred(each))
  const isBroken = (config: CheckedConfig) =>
    toReading(config, []).remarks.some(({ rule }) => stateOf(rule) === 'CRITICAL')
  const flaws = compareFailovers(trials, models)
  // A failover would only show these differences and mistakes again.
  const isRepeated =
    flaws.length > 0 && (differences.some(({ rule }) => ofElection.has(rule)) || [own, peer].some(isBroken))
  return [...differences, ...compareWeights(trials, models), ...(isRepeated ? [] : flaws)]
}

const ofElection: ReadonlySet<DifferenceRule> = new Set([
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

const ofOneSide: ReadonlySet<DifferenceRule> = new Set([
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
