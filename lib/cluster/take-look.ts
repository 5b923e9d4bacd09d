/** The look at a whole cluster: a new one, or that of another service. */

import type { Context } from './agent/run-check.ts'
import { findPlannedHosts } from './look/planned-hosts.ts'
import { findOutputs, findPlace, findShared, readMoment, type SharedFile, share } from './look/shared.ts'
import { keepCluster } from './model/cluster.ts'
import { askingOptions, type ClusterOptions, isService } from './site/options/options.ts'
import { expandWords } from './site/options/typed-words.ts'
import { hasTakenOver } from './wire/handover.ts'
import type { Snapshot } from './wire/look.ts'

/** These options change what a run asks or finds. Services with other values get a look of their own. */
const asking = ['config', 'config-id', 'cluster', ...askingOptions] as const

export async function takeLook(given: ClusterOptions, context: Context): Promise<Snapshot> {
  const options: ClusterOptions = await expandWords(given, context.probes)
  const declared: string[] = options['no-keepalived'] ? ['no keepalived'] : []
  const place: SharedFile = findPlace(options, 'look', ...asking.map(name => options[name]), ...declared)
  const look = (await readLook(place, options, context)) ?? (await lookAndStore(place, options, context))
  if (options.certificates === 'only')
    return (await import('./recall-certificates.ts')).recallCertificates(look, options, context.probes)
  if (options.generated === undefined || look.problem !== undefined) return look
  const { checkGenerated } = await import('./look/generated.ts')
  const lapses = await checkGenerated(look, options, context.probes)
  return lapses.length === 0 ? look : { ...look, lapses: [...(look.lapses ?? []), ...lapses] }
}

/** Each service has its own downtimes, as they are now. */
function addDowntimes(look: Snapshot, { downtimes }: ClusterOptions): Snapshot {
  if (look.problem !== undefined) return look
  return { ...look, ...findPlannedHosts({ planned: look.planned ?? [], downtimes }, look) }
}

async function readLook(
  place: SharedFile,
  options: ClusterOptions,
  { probes, deadline }: Context,
): Promise<Snapshot | undefined> {
  // A change counts once two runs have seen it, so they must not see the same look.
  if (options.previous?.memory?.isChanging) return undefined
  const shared = await findShared(place, options.shared, probes, deadline)
  if (shared === undefined) return undefined
  const [compared = ''] = shared.text.split(' ', 1)
  const saved: Snapshot | undefined = readOwnLook(shared.text.slice(compared.length))
  // Only a look of its own continues what another node has handed over.
  if (saved === undefined || !hasTakenOver(saved.sightings, options)) return undefined
  const look: Snapshot = { ...saved, isLate: undefined, age: shared.age }
  return options.configuration ? selectConfiguration(look, Number(compared)) : addDowntimes(look, options)
}

/**
 * Reads what writeSavedLook() of this version has written to the private store. Most services of a cluster do that, and the
 * schema for files of other people would double their cost. Returns undefined for a damaged text.
 */
function readOwnLook(text: string): Snapshot | undefined {
  try {
    return JSON.parse(text, text.includes('{"number":"') ? restoreNumber : undefined).look
  } catch {
    return undefined
  }
}

function restoreNumber(_: string, value: unknown): unknown {
  const { number } = Object(value)
  return ['NaN', 'Infinity', '-Infinity'].includes(number) ? Number(number) : value
}

/** The whole look explains a director without a description in another way, so --configuration then asks for itself. */
function selectConfiguration(look: Snapshot, compared: number): Snapshot | undefined {
  if (look.sources === undefined || look.sources.some(({ silence }) => silence !== undefined))
    return undefined
  return {
    ...look,
    reports: look.reports.slice(look.reports.length - compared),
    lapses: look.lapses?.filter(({ kind }) => kind !== 'silent agent'),
    views: [],
    direct: undefined,
    websites: undefined,
    skipped: undefined,
    isOnlyConfiguration: true,
  }
}

async function lookAndStore(place: SharedFile, options: ClusterOptions, context: Context): Promise<Snapshot> {
  const { watchStore } = await import('./look/unstored.ts')
  return watchStore(context.probes, isService(options), probes =>
    lookAgain(place, options, { ...context, probes }),
  )
}

async function addPast(look: Snapshot, options: ClusterOptions, { probes }: Context): Promise<Snapshot> {
  if (options.standby || look.problem !== undefined || look.isOnlyConfiguration) return look
  const { savePast } = await import('./save-past.ts')
  return savePast(look, keepCluster(addDowntimes(look, options)), options, probes)
}

async function lookAgain(place: SharedFile, options: ClusterOptions, context: Context): Promise<Snapshot> {
  const { probes, deadline } = context
  const isShared: boolean = options.shared !== undefined && !options.configuration && !options.standby
  const moment = isShared ? await readMoment(probes, deadline) : undefined
  const outputs = new Map<string, string | undefined>()
  const { look: present, compared = 0 } = await (await import('./look/whole-cluster.ts')).surveyWhole(
    { ...options, downtimes: undefined },
    { ...context, onOutputs: (address, sent) => outputs.set(address, sent) },
  )
  const look: Snapshot = await addPast(present, options, context)
  const own: Snapshot = addDowntimes(look, options)
  if (moment === undefined) return own
  const text: string = (await import('./wire/saved-look.ts')).writeSavedLook({ look })
  await Promise.all([
    share(place, `${compared} ${text.trimEnd()}`, moment, probes),
    // A silent agent must not keep its last outputs.
    ...[...outputs].map(([address, sent = '[]']) =>
      share(findOutputs(options, address), sent, moment, probes),
    ),
  ])
  const { recordLook } = await import('./history.ts')
  await recordLook(own, options, probes, { text, interval: options.shared?.seconds })
  return own
}
