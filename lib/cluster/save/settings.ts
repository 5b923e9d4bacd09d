/**
 * Compares the settings of each host with those of the last snapshot, and keeps a journal of the changes. root and the
 * monitoring system share the journal. A section has the settings from one source, such as the routes, packed in `used`.
 */

import { findNamed } from '@lvs/host/data'
import type { Probes } from '@lvs/host/probes'
import { openStored, type StoredFile } from '@lvs/host/state'
import { type ClusterKey, makeKey } from '#collect/cluster-keys.ts'
import { listAllCertificates } from '#model/certificates.ts'
import { readParts } from '#model/normalize/normalize.ts'
import type { ClusterParts } from '#model/parts.ts'
import { ClusterSettings } from '#model/settings/settings.ts'
import { listStops } from '#model/settings/stops.ts'
import { readStored } from '#wire/fields.ts'
import { clusterLimits } from '#wire/limits.ts'
import { packChanges, type SettingChange, Unpacker } from '#wire/settings/pack.ts'
import {
  type HostSettingsHistory,
  hostPastSchema,
  maxSections,
  type SettingsSection,
} from '#wire/settings/schema.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { clusterFiles } from '#wire/stored-files.ts'

/** The settings that the hosts have in one snapshot. */
interface PresentSettings extends ClusterParts {
  readonly settings: ClusterSettings
  readonly ended: number
}

function readPresent(snapshot: Snapshot): PresentSettings {
  const parts: ClusterParts = readParts(snapshot)
  const settings = new ClusterSettings(snapshot, parts, listAllCertificates(snapshot), [])
  return { ...parts, settings, ended: snapshot.ended }
}

/** Loads the journals of changed settings, and adds the changes of this snapshot. `save` stores them for the next run. */
export async function loadJournals(
  snapshot: Snapshot,
  key: ClusterKey,
  probes: Probes,
): Promise<Pick<Snapshot, 'past'> & { save(): Promise<void> }> {
  const present: PresentSettings = readPresent(snapshot)
  const { directors, realServers } = present
  const { began } = snapshot
  const lastRun = snapshot.occurrences?.run
  // The directors, and the real servers whose agents this run has queried, with or without a response.
  const named = new Map(
    [...realServers.filter(({ agent }) => agent.or(undefined) !== undefined), ...directors].map(server => [
      server.name,
      server,
    ]),
  )
  const hosts: HostSettingsHistory[] = []
  const updated = new Map<StoredFile<HostSettingsHistory>, HostSettingsHistory>()
  for (const [host, { addresses }] of named) {
    const file = openStored<HostSettingsHistory>(
      clusterFiles.settings,
      makeKey(clusterFiles.settings, key, host, addresses[0]),
      probes,
      hostPastSchema,
    )
    const stored: HostSettingsHistory | undefined = await file.load()
    // The sections of the last run are saved without a time, so that an unchanged file only needs a new modification time.
    // They count as seen at the earliest of that time and of the starts of the last run and this one.
    const known = stored && markSeen(stored, Math.min(file.savedAt ?? began, lastRun?.began ?? began, began))
    if (present.settings.hasSent(host)) {
      const { sections, ...past } = updateSettingsJournal(host, known, present)
      updated.set(file, { ...past, sections })
      hosts.push(past)
    } else if (known !== undefined)
      // A silent director keeps its saved sections in the snapshot, so that it can still be compared. A real server does not.
      hosts.push(present.findDirector(host) ? known : { ...known, sections: undefined })
  }
  return {
    past: hosts.length === 0 ? snapshot.past : { hosts },
    async save() {
      for (const [file, content] of updated) await file.save(content)
    },
  }
}

/** An agent does not know whether its responses have arrived. So the oldest one within this time is the base for the changes. */
const lostAnswersMs: number = 3_600_000

/**
 * Adds the changes of settings to the snapshot of a single host.
 * @param sent what the agents of this host have saved of their last responses
 */
export function addOwnPast(snapshot: Snapshot, sent: readonly string[]): Snapshot {
  const all: HostSettingsHistory[] = sent
    .flatMap(text => readStored(hostPastSchema, text) ?? [])
    .filter(({ host }) => host === snapshot.layout.name)
    .sort((one, other) => other.since - one.since)
  // The newest comes first. If none is recent, the newest is the base.
  const base = all.findLast(({ since }) => since > snapshot.ended - lostAnswersMs) ?? all[0]
  if (base === undefined) return snapshot
  const { sections: _, ...past } = updateSettingsJournal(
    base.host,
    markSeen(base, base.since),
    readPresent(snapshot),
  )
  return { ...snapshot, past: { hosts: [past] } }
}

/** Sets `seen`, the time at which a snapshot has last had a section, for each section that lacks it. */
function markSeen(past: HostSettingsHistory, seen: number): HostSettingsHistory {
  return { ...past, sections: past.sections?.map(section => ({ seen: Math.floor(seen), ...section })) }
}

/**
 * Compares the current settings of a host with the saved ones, and appends the differences to its journal. A change lies between
 * `from` and `until`. The journal is complete after `since`, and for the sections in `later` after their own time.
 */
function updateSettingsJournal(
  host: string,
  known: HostSettingsHistory | undefined,
  { settings, findDirector, ended }: PresentSettings,
): HostSettingsHistory {
  const until: number = Math.floor(ended)
  const present: SettingsSection[] = settings.of(host).sections.filter(({ used }) => used !== undefined)
  const old: readonly SettingsSection[] = known?.sections ?? []
  const { differences, compared } = settings.compareForJournal(
    { host, sections: old },
    { host, sections: present },
  )
  const readEarlier = (): readonly SettingChange[] | undefined =>
    known?.journal === undefined ? [] : new Unpacker().readChanges(known.journal)
  // A program that has stopped or come back is a change too.
  const stops = listStops(old, present, differences, () => readEarlier() ?? [])
  const changes = [...differences, ...stops].map((difference): SettingChange => {
    const from: number = findNamed(old, difference.section)?.seen ?? until
    // When the program has loaded this section, converted to the clock of this host.
    const loaded: number =
      (findNamed(present, difference.section)?.loaded ?? 0) - (findDirector(host)?.clock.ahead ?? 0)
    // The time of the last reload only counts if it lies between the two snapshots. A log only shows whole seconds.
    return {
      ...difference,
      from,
      until,
      loaded: loaded > from - 1_000 && loaded <= until ? Math.round(loaded) : undefined,
    }
  })
  const oldest: number = until - clusterFiles.settings.lifetime
  // Keep a section that is missing only because a program is stopped or the user has fewer rights.
  const unseen: SettingsSection[] = old.filter(
    ({ name, seen = 0 }) => !findNamed(present, name) && seen > oldest,
  )
  const sections = [...present.map(({ name, kind, used }) => ({ name, kind, used })), ...unseen].slice(
    0,
    maxSections,
  )
  const since: number = Math.min(known?.since ?? until, until)
  // A section that could not be compared with a saved one, such as a new one, is only known from this snapshot on.
  const later = sections.flatMap(({ name }) =>
    known && findNamed(present, name) && !compared.includes(name)
      ? { name, since: until }
      : (findNamed(known?.later ?? [], name) ?? []),
  )
  if (changes.length === 0) return { host, since, later, journal: known?.journal, sections }
  const earlier = readEarlier()
  const all: SettingChange[] = [...(earlier ?? []), ...changes]
  const max: number = findDirector(host) ? clusterLimits.changesOfDirector : clusterLimits.changesOfServer
  // Keep at most `max` changes, and none that is older than the lifetime of the file.
  const kept: SettingChange[] = all.slice(
    Math.max(
      all.length - max,
      all.findIndex(each => each.until > oldest),
    ),
  )
  const journal: string | undefined = packChanges(kept)
  // The time up to which changes are missing, because they were dropped, or because the journal is unreadable or too large.
  const lostUntil: number = earlier && journal ? (all.at(-kept.length - 1)?.until ?? 0) : until
  return { host, since: Math.max(since, lostUntil), later, journal, sections }
}
