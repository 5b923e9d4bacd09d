/**
 * Gives access to the settings of all hosts in a snapshot, and compares them between hosts or over time.
 * A section has the settings from one source, such as the routes, as a packed text (`used`).
 * It is only unpacked when it is needed. A journal is the saved list of the changes of one host.
 */

import { isInSubnet } from '@lvs/host/addresses'
import { findNamed, groupAlike, namesOf, orderBy, type Setting, type SettingKind } from '@lvs/host/data'
import { formatCount } from '@lvs/plugin/text'
import { listAllHosts } from '#wire/all-hosts.ts'
import type { Certificate } from '#wire/certificate.ts'
import { clusterLimits } from '#wire/limits.ts'
import type { Occurrence } from '#wire/occurrences.ts'
import { compareSettings, type Identities } from '#wire/settings/compare.ts'
import { packSettings, type SectionDifference, type SettingChange, Unpacker } from '#wire/settings/pack.ts'
import type { HostSettingsHistory, SettingsSection } from '#wire/settings/schema.ts'
import { markTime, wordOfSetting } from '#wire/settings/values.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { listInstanceVips } from '../filtered-adverts.ts'
import { identifyProblem } from '../occurrences/incidents.ts'
import type { ClusterParts } from '../parts.ts'
import type { Problem } from '../problem.ts'
import { isRuleOfDocker, withoutDerived } from './derived.ts'
import { type Interfaces, pairInterfaces, renameInterfaces } from './interfaces.ts'

/** The result of comparing the settings of two hosts, or of one host at two times. */
export interface SettingsComparison {
  readonly differences: readonly SectionDifference[]
  /** The names of the sections that were compared. */
  readonly compared: readonly string[]
  readonly gaps: readonly { readonly host: string; readonly section: string; readonly reason: string }[]
}

/** The settings of one host at one time. */
export interface HostSections {
  readonly host: string
  readonly sections: readonly SettingsSection[]
}

export interface OwnSubnet {
  /** The address of the host itself. */
  readonly address: string
  readonly prefix: number
  readonly device: string
}

export interface SettingsJournal {
  /** The journal has all changes after this time. */
  readonly since: number
  /** The changes without derived values, oldest first. */
  readonly changes: readonly SettingChange[]
  /** The changes including derived values. */
  readonly all: readonly SettingChange[]
}

/** The kinds of sections that contain interface names. These are mapped before two hosts are compared. */
const withInterfaces: readonly SettingKind[] = ['keepalived', 'filter', 'link', 'address', 'route', 'sysctl']

/** The maximum number of addresses of one host that are searched for a subnet. */
const maxSubnets: number = 50

/** The last snapshot in which a problem was absent. */
export interface GoodSnapshot {
  readonly time: number
  /** The directors that had a VIP. */
  readonly active: readonly string[]
}

/**
 * The settings and journals of all hosts in one snapshot. It unpacks them on demand, and caches the results.
 * `certificates` and `occurrences` may be empty if the caller needs neither the section of certificates nor findGoodSnapshot().
 */
export class ClusterSettings {
  readonly #sent: ReadonlyMap<string, readonly SettingsSection[]>
  readonly #pasts: ReadonlyMap<string, HostSettingsHistory>
  readonly #goodSnapshots: ReadonlyMap<string, GoodSnapshot | undefined>
  readonly #parts: ClusterParts
  readonly #certificates: readonly Certificate[]
  readonly #unpacker = new Unpacker()
  readonly #sections = new Map<string, readonly SettingsSection[]>()
  readonly #journals = new Map<string, SettingsJournal | undefined>()
  /** The remaining budget for comparisons. In a saved snapshot, thousands of hosts may share the same huge texts. */
  #workLeft: number = 4 * clusterLimits.settingsOfSnapshot

  constructor(
    { views, past }: Snapshot,
    parts: ClusterParts,
    certificates: readonly Certificate[],
    occurrences: readonly Occurrence[],
  ) {
    this.#sent = new Map(views.flatMap(({ host, settings }) => (settings?.length ? [[host, settings]] : [])))
    this.#pasts = new Map(past?.hosts.map(host => [host.host, host]))
    // By the key of each problem. `before` is the run before it began; undefined if the first saved run already had it.
    this.#goodSnapshots = new Map(
      occurrences
        .filter(({ kind }) => kind === 'problem')
        .map(({ subject, before, active = [] }) => [
          subject,
          before === undefined ? undefined : { time: before, active },
        ]),
    )
    this.#parts = parts
    this.#certificates = certificates
  }

  /** Returns the hosts that have sent their settings in this snapshot. */
  listHosts(): string[] {
    return [...this.#sent.keys()]
  }

  hasSent(host: string): boolean {
    return this.#sent.has(host)
  }

  /**
   * Returns the sections of a host. For a silent director, these are the last known ones, which have `seen`.
   * Any other silent host has none.
   */
  of(host: string, kinds?: readonly SettingKind[]): HostSections {
    const sections = this.#sections.getOrInsertComputed(host, () => {
      const sent = this.#sent.get(host)
      if (sent !== undefined) return [...sent, ...this.#describeCertificates(host)]
      return this.#pasts.get(host)?.sections ?? []
    })
    return { host, sections: kinds ? sections.filter(({ kind }) => kinds.includes(kind)) : sections }
  }

  /** Unpacks the settings that a section has in use. Returns undefined if they are unknown. */
  read(section: SettingsSection | undefined): readonly Setting[] | undefined {
    return section?.used === undefined ? undefined : this.#unpacker.readSettings(section.used)
  }

  /** Returns the settings of the first section of this kind, or an empty list if they are unknown. */
  list(host: string, kind: SettingKind): readonly Setting[] {
    return this.read(this.of(host, [kind]).sections[0]) ?? []
  }

  listOwnSubnets(host: string): OwnSubnet[] {
    const own: readonly Setting[] = this.list(host, 'address')
    return own.slice(0, maxSubnets).map(({ value }) => {
      const [address = '', prefix, , device = ''] = value.split(/[/ ]/)
      return { address, prefix: Number(prefix), device }
    })
  }

  /** Returns the subnet in which this host reaches an address without a router. */
  findOwnSubnet(host: string, target: string): OwnSubnet | undefined {
    return this.listOwnSubnets(host).find(({ address, prefix }) => isInSubnet(target, address, prefix))
  }

  /** Compares two hosts, or one host at two times. Omits what must differ, what follows the VIPs, and derived values. */
  compare(before: HostSections, after: HostSections): SettingsComparison {
    const found: SettingsComparison = this.compareForJournal(before, after)
    return { ...found, differences: withoutDerived(found.differences, before.host !== after.host) }
  }

  /**
   * Like `compare`, but keeps derived values.
   * Still omits the effects of failovers and containers, which would displace the real changes from a journal.
   */
  compareForJournal(before: HostSections, after: HostSections): SettingsComparison {
    const found: SettingsComparison =
      before.host === after.host
        ? this.compareAll(before, after)
        : this.compareAll(before, after, { before: this.#identify(before), after: this.#identify(after) })
    return { ...found, differences: this.#withoutEffects(found.differences, after.host) }
  }

  /**
   * Compares all sections. With `hosts` (their names and addresses), omits what must differ between them; without, omits nothing.
   * Two hosts first get the same interface names. A section that one side lacks, or that exceeds the budget, becomes a gap.
   */
  compareAll(before: HostSections, after: HostSections, hosts?: Identities): SettingsComparison {
    const interfaceNames =
      hosts && this.#workLeft > 0
        ? pairInterfaces(this.#readInterfaces(before), this.#readInterfaces(after))
        : new Map<string, string>()
    // Renaming the second host to its own names removes the same checksums as on the first.
    const keptNames = new Map(interfaceNames.values().map(name => [name, name]))
    const kinds = new Map([...before.sections, ...after.sections].map(({ name, kind }) => [name, kind]))
    const all = [...kinds].map(([section, kind]): SettingsComparison => {
      const [one, other] = [before, after].map(({ sections }) => findNamed(sections, section))
      const renames: boolean = interfaceNames.size > 0 && withInterfaces.includes(kind)
      // Equal packed texts need no unpacking.
      if (!renames && one?.used !== undefined && one.used === other?.used)
        return { differences: [], compared: [section], gaps: [] }
      // A snapshot does not probe the certificates of every host, and a standby may have no IPv6 address.
      if ((kind === 'certificate' || kind === 'route') && !(one && other))
        return { differences: [], compared: [], gaps: [] }
      const [old, present] = [one, other].map(each => (this.#workLeft > 0 ? this.read(each) : undefined))
      if (old === undefined || present === undefined) {
        const gaps = [
          ...(old ? [] : [{ host: before.host, section, reason: explainGap(one) }]),
          ...(present ? [] : [{ host: after.host, section, reason: explainGap(other) }]),
        ]
        return { differences: [], compared: [], gaps }
      }
      this.#workLeft -= measureWork(old) + measureWork(present)
      const found = renames
        ? compareSettings(renameInterfaces(old, interfaceNames), renameInterfaces(present, keptNames), hosts)
        : compareSettings(old, present, hosts)
      const differences = found.map(each => ({ ...each, section, kind }))
      return { differences, compared: [section], gaps: [] }
    })
    return {
      differences: all.flatMap(each => each.differences),
      compared: all.flatMap(each => each.compared),
      gaps: all.flatMap(each => each.gaps),
    }
  }

  /** Compares the settings that a host uses with those on its disk or in DNS. */
  comparePending(host: string): SettingsComparison {
    const sections = this.of(host).sections.filter(({ pending }) => pending !== undefined)
    return this.compare(
      { host, sections },
      { host, sections: sections.map(section => ({ ...section, used: section.pending })) },
    )
  }

  /** Returns the journal of a host, or undefined if the snapshot has no history of it. */
  readJournal(host: string): SettingsJournal | undefined {
    return this.#journals.getOrInsertComputed(host, () => {
      const past = this.#pasts.get(host)
      const all = past?.journal === undefined ? [] : this.#unpacker.readChanges(past.journal)
      if (past === undefined || all === undefined) return undefined
      // Derived values are recognized among the changes of one snapshot (the same `until`). `false`: these are not two hosts.
      const changes = groupAlike(all, ({ until }) => until).flatMap(own => withoutDerived(own, false))
      return { since: past.since, changes, all }
    })
  }

  /** The changes in the journal of a host. Empty if it has no journal. */
  readChanges(host: string): readonly SettingChange[] {
    return this.readJournal(host)?.changes ?? []
  }

  /** The sections of a host whose changes after this time are unknown, although it has a journal. */
  listUncovered(host: string, time: number): SettingsSection[] {
    const { later = [] } = this.#pasts.get(host) ?? {}
    return this.of(host).sections.filter(
      ({ name, used }) => used === undefined || later.some(each => each.name === name && each.since > time),
    )
  }

  /** Returns the last snapshot without any of these problems, or undefined if none is known. */
  findGoodSnapshot(problems: readonly Problem[]): GoodSnapshot | undefined {
    const known = this.#goodSnapshots
    // A problem without an occurrence is ignored. One whose beginning is unknown makes the result unknown.
    const snapshots = problems
      .map(identifyProblem)
      .flatMap(each => (known.has(each) ? [known.get(each)] : []))
    return snapshots.includes(undefined) ? undefined : snapshots.sort(orderBy(each => Number(each?.time)))[0]
  }

  #readInterfaces({ sections }: HostSections): Interfaces {
    const read = (kind: SettingKind) => this.read(sections.find(section => section.kind === kind)) ?? []
    return { links: read('link'), addresses: read('address') }
  }

  /** Returns the names and addresses of a host. It is no difference if two hosts each have their own in the same place. */
  #identify({ host, sections }: HostSections): Set<string> {
    const { index } = this.#parts
    const addresses = this.read(sections.find(({ kind }) => kind === 'address')) ?? []
    const own: string[] = [
      // The `label` of an address setting is the bare address.
      ...addresses.flatMap(({ label }) => label ?? []),
      ...(findNamed(listAllHosts(this.#parts), host)?.addresses ?? []),
    ]
    const name: string = this.#parts.findDirector(host)?.description?.hostName ?? host
    return new Set([host, name, ...own.filter(each => !index.isVip(each))])
  }

  /**
   * Drops the differences that are side effects. A failover moves addresses, with their routes and listeners.
   * A global forwarding sysctl sets that of each interface.
   */
  #withoutEffects(all: readonly SectionDifference[], host: string): SectionDifference[] {
    if (all.length === 0) return []
    const { findDirector, instances, vips } = this.#parts
    const moving = new Set([
      ...instances.flatMap(instance => instance.vips),
      ...(findDirector(host)?.instances.or([]) ?? []).flatMap(listInstanceVips),
      ...vips.flatMap(vip => vip.floating?.address ?? []),
    ])
    const followsVip = (difference: SectionDifference): boolean =>
      findDirector(host) !== undefined &&
      listRequiredAddresses(difference).some(address => moving.has(address))
    const names = new Set(namesOf(all))
    const followsSwitch = ({ name }: SectionDifference): boolean =>
      switches.some(([main, others]) => name !== main && names.has(main) && others.test(name))
    return all.filter(
      difference => !followsVip(difference) && !followsSwitch(difference) && !isRuleOfDocker(difference),
    )
  }

  /** Returns a section with the certificates of a host that the test requests of the monitoring host have seen. */
  #describeCertificates(host: string): SettingsSection[] {
    const { index, findVip } = this.#parts
    // A certificate at the VIP (without a `host`) belongs to the VIP owner, unless IPVS (a `scheduler`) forwards the connections.
    const findVipOwner = (key: string): string | undefined => {
      const [service] = index.findServices(key)
      return service?.scheduler === undefined ? findVip(service?.vip).holders[0] : undefined
    }
    const ends = new Map(
      this.#certificates.flatMap(
        ({ service, website = service, host: own = findVipOwner(service), chain }) =>
          own === host && chain !== undefined ? [[website, chain.end]] : [],
      ),
    )
    const settings = [...ends].map(([name, end]) => ({
      name: `end of the certificate for ${name}`,
      value: markTime(end),
      isOptional: true,
    }))
    return settings.length === 0
      ? []
      : [{ name: 'certificates', kind: 'certificate', used: packSettings(settings) }]
  }
}

/** Returns the addresses of the host without which a setting would not exist. */
function listRequiredAddresses({ kind, name, before = '', after = '' }: SectionDifference): string[] {
  const both: string = `${before} ${after}`
  // An address on lo is not moved by a failover: a director that is also a real server keeps the VIP there.
  if (kind === 'listener' || (kind === 'address' && !/ on lo\b/.test(both)))
    return both.match(wordOfSetting) ?? []
  if (!name.startsWith('route ')) return []
  // The kernel adds a route for each address of IPv6.
  const own: string[] =
    name.includes(':') && both.trim().startsWith('dev ') ? [name.slice('route '.length)] : []
  return [...own, ...(both.match(/(?<= src )\S+/g) ?? [])]
}

/** Global sysctls, each with the sysctls that the kernel changes along with it. */
const switches: readonly (readonly [main: string, others: RegExp])[] = [
  ['net.ipv4.ip_forward', /^net\.ipv4\.conf\.(?:.*\.forwarding|all\.accept_redirects)$/],
  ['net.ipv6.conf.all.forwarding', /^net\.ipv6\.conf\..*\.forwarding$/],
  ['net.ipv6.conf.all.disable_ipv6', /\.disable_ipv6$/],
]

/** Estimates the cost of comparing settings: 1 for each setting, and 1 for each 100 characters. */
function measureWork(all: readonly Setting[]): number {
  return all.reduce(
    (sum, { name, value, block = [] }) => sum + 1 + (name.length + value.length) / 100 + measureWork(block),
    0,
  )
}

function explainGap(section: SettingsSection | undefined): string {
  if (section === undefined) return 'its agent has not sent that'
  return (
    section.gap ??
    `the text is damaged, or the snapshot exceeds the limit of ${formatCount(clusterLimits.settingsOfSnapshot)} settings`
  )
}
