/**
 * The comparisons that `lvs-checks diff` prints. The settings of a host have a section for each source, such as its routes.
 * A result lists the `differences`, the names of the `compared` sections, and as `gaps` what was not compared, with the reason.
 * With `showsAll` (--all), it includes derived values, and those that must differ between hosts, such as their addresses.
 */

import { findNamed } from '@lvs/host/data'
import type { Cluster } from '#model/cluster.ts'
import { sumChanges } from '#model/settings/changes.ts'
import type { SettingsComparison } from '#model/settings/settings.ts'
import { formatTime } from '#model/time.ts'
import type { SectionDifference, SettingChange } from '#wire/settings/pack.ts'

export interface Diff extends SettingsComparison {
  readonly cluster: Cluster
  /** What `host` is compared with: the host `other`, its own past, or the settings on its disk and in DNS. */
  readonly with: 'host' | 'past' | 'disk'
  readonly host: string
  /** The host that has the values `before`. */
  readonly other?: string
  readonly differences: readonly (SectionDifference & Partial<SettingChange>)[]
}

/** Compares the first host with each other one. If an agent has sent no settings, the saved ones count, and a gap says so. */
export function compareHosts(
  [other = '', ...hosts]: readonly string[],
  cluster: Cluster,
  showsAll: boolean,
): Diff[] {
  const { settings } = cluster
  return hosts.map(host => {
    const missingGaps = [other, host].flatMap(each => explainMissingSettings(each, cluster))
    const haveSettings: boolean = [other, host].every(each => settings.of(each).sections.length > 0)
    const found: SettingsComparison = haveSettings
      ? settings[showsAll ? 'compareAll' : 'compare'](settings.of(other), settings.of(host))
      : nothing
    return { ...found, cluster, with: 'host', host, other, gaps: [...missingGaps, ...found.gaps] }
  })
}

const nothing: SettingsComparison = { differences: [], compared: [], gaps: [] }

/**
 * Lists the changes of a host after `time`, in milliseconds since 1970. Its journal only has the changes after `since`.
 * Without `showsAll`, two changes of one value become one, and a change that was undone disappears.
 */
export function compareWithTime(host: string, time: number, cluster: Cluster, showsAll: boolean): Diff {
  const { settings, ended } = cluster
  const { since = ended, changes = [], all: allChanges = [] } = settings.readJournal(host) ?? {}
  const isNew = ({ until }: SettingChange): boolean => until > time
  // The sections that cannot be compared with that time: they have a `gap` with the reason, or were first seen later.
  const uncovered = settings.listUncovered(host, time)
  const compared: string[] = settings
    .of(host)
    .sections.flatMap(section => (uncovered.includes(section) ? [] : section.name))
  const sectionGaps = uncovered.map(({ name, gap = 'only later snapshots have seen that' }) => ({
    host,
    section: name,
    reason: gap,
  }))
  const missingGaps: SettingsComparison['gaps'] = explainMissingSettings(host, cluster)
  const earlyGap = {
    host,
    section: `changes before ${formatTime(since, ended)}`,
    reason: 'the monitoring host has no record of them',
  }
  return {
    ...{ cluster, with: 'past', host, compared },
    differences: showsAll ? allChanges.filter(isNew) : sumChanges(changes.filter(isNew)),
    gaps: [...missingGaps, ...(since > time && missingGaps.length === 0 ? [earlyGap] : []), ...sectionGaps],
  }
}

/** Compares a host in two snapshots. If either lacks its settings, the result only has one gap. */
export function compareWithSnapshot(
  host: string,
  earlier: Cluster,
  cluster: Cluster,
  showsAll: boolean,
): Diff {
  const missingGaps = [earlier, cluster].flatMap(cluster => explainMissingSettings(host, cluster)).slice(0, 1)
  const found =
    missingGaps.length > 0
      ? { ...nothing, gaps: missingGaps }
      : cluster.settings[showsAll ? 'compareAll' : 'compare'](
          earlier.settings.of(host),
          cluster.settings.of(host),
        )
  return { ...found, cluster, with: 'past', host }
}

/** Lists the changes that wait for a reload: where the settings that the host uses differ from those on its disk or in DNS. */
export function compareWithDisk(host: string, cluster: Cluster): Diff {
  return { ...cluster.settings.comparePending(host), cluster, with: 'disk', host }
}

/** Returns a gap with the reason if the agent of a host has sent no settings. Otherwise the list is empty. */
function explainMissingSettings(
  host: string,
  { settings, directors, realServers, ended }: Cluster,
): SettingsComparison['gaps'] {
  if (settings.hasSent(host)) return []
  // `answers` is undefined if no agent was asked. `seen` is the time of the saved settings, if there are any.
  const answers = findNamed([...directors, ...realServers], host)?.agent.or(undefined)
  const seen: number | undefined = settings.of(host).sections[0]?.seen
  const reason: string = answers
    ? 'its agent has sent none'
    : answers === false
      ? 'its agent has not answered. lvs-checks status shows why'
      : 'no agent was asked there'
  return [
    { host, section: seen === undefined ? 'settings' : `settings after ${formatTime(seen, ended)}`, reason },
  ]
}
