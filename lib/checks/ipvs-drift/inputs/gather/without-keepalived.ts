/** Works out what the IPVS table should contain if keepalived does not fill it: from a rules file, or from the table itself. */

import { formatService } from '@lvs/host/addresses'
import { fix, orElse } from '@lvs/host/findings'
import {
  findOtherOwner,
  type RulesFile,
  readBootRules,
  readProcTable,
  type TableService,
  toModel,
  toVirtualServer,
} from '@lvs/host/ipvs'
import {
  type ConfigLocation,
  type Model,
  type Origin,
  servicesOf,
  type VirtualServer,
} from '@lvs/host/keepalived-conf'
import { selectLocal } from '@lvs/host/network'
import { type Failure, type Outcome, type Probes, success, valueIfOk } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { compare } from '#shared/drift/compare.ts'
import type { ExpectedTableFacts, TableFacts } from '#shared/drift/facts.ts'
import { nameTarget } from '#shared/ipvs-commands.ts'
import { type DirectorSetup, selectUnowned } from '#shared/other-servers/find.ts'
import { type SavedIpvsEntry, trackIpvsEntries } from '#shared/other-servers/history.ts'

export function expectServers(virtualServers: readonly VirtualServer[], origin: Origin): ExpectedTableFacts {
  const { global } = toModel([])
  return { configId: '', conditional: false, files: [], global, virtualServers, errors: [], origin }
}

/**
 * Returns what a rules file expects.
 * @param others what is expected of the entries of the table, if the file is not complete
 */
export function expectRules(
  { virtualServers, ...file }: RulesFile,
  others: readonly VirtualServer[] = [],
): ExpectedTableFacts {
  const declared = new Set(virtualServers.flatMap(block => [...servicesOf(block)].map(formatService)))
  const rest = others.filter(block => !servicesOf(block).some(each => declared.has(formatService(each))))
  const faultyRules = file.problems.length > 0 ? success(file) : undefined
  return { ...expectServers([...virtualServers, ...rest], 'rules file'), files: [file.path], faultyRules }
}

/** Expects each entry as it is. Each still needs a usable real server. */
function expectEntries(entries: readonly TableService[], { from }: TableFacts): ExpectedTableFacts {
  return expectServers(
    entries.map(entry => toVirtualServer(entry, 'table', from)),
    'table',
  )
}

/** Expects all entries of the table but those of Kubernetes, for --table-only. */
export async function expectTable(
  table: TableFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<ExpectedTableFacts> {
  const owned = new Set((await findOtherOwner(table.services, probes, deadline))?.services)
  const present: TableService[] = table.services.filter(({ service }) => !owned.has(formatService(service)))
  return table.saved ? expectEntries(present, table) : expectSeen(present, table, probes, deadline)
}

/** Expects the rules file that the boot loads, or else the table alone. A file that is not understood must not hide an outage. */
export async function expectWithoutKeepalived(
  table: TableFacts,
  director: DirectorSetup,
  probes: Probes,
  deadline: Deadline,
): Promise<ExpectedTableFacts> {
  const rules: Outcome<RulesFile> | undefined = await readBootRules(table.services, probes, deadline)
  const file: RulesFile | undefined = valueIfOk(rules)
  if (file?.isComplete && file.virtualServers.length > 0) return expectRules(file)
  const present: TableService[] = await selectUnowned(table.services, director, probes, deadline)
  const expected: ExpectedTableFacts = await expectSeen(present, table, probes, deadline)
  if (file?.problems.length)
    return { ...expectRules(file, expected.virtualServers), history: expected.history }
  if (rules?.ok !== false) return expected
  const hint = [...(rules.hint ?? []).slice(0, 1), orElse(fix('Use --table-only'))]
  return { ...expected, faultyRules: { ...rules, hint } }
}

/** Expects these entries of the table, and the virtual servers and real servers that earlier runs have seen there. */
async function expectSeen(
  present: readonly TableService[],
  table: TableFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<ExpectedTableFacts> {
  const now: number = deadline.today()
  const { entries, path } = await trackIpvsEntries(present, { now }, probes)
  const inTable = new Set(table.services.map(({ service }) => formatService(service)))
  const absent = entries.filter(
    ({ service, servers }) => !inTable.has(formatService(service)) && servers.length > 0,
  )
  const lost: SavedIpvsEntry[] = absent.length === 0 ? [] : await selectLost(absent, present, probes)
  const expected = expectEntries([...entries.filter(({ seen }) => seen === now), ...lost], table)
  return { ...expected, history: path }
}

/**
 * Selects the absent entries that this host should still have. Pacemaker moves an entry together with its VIP.
 * If no remaining entry has its VIP here either, the table does not depend on the VIPs.
 */
async function selectLost(
  absent: readonly SavedIpvsEntry[],
  present: readonly TableService[],
  probes: Probes,
): Promise<SavedIpvsEntry[]> {
  const vipsOf = ({ service }: TableService): string[] =>
    service.kind === 'address' ? [service.address] : []
  const held = new Set(await selectLocal([...absent, ...present].flatMap(vipsOf), probes))
  const isHeld = (entry: TableService): boolean => vipsOf(entry).some(vip => held.has(vip))
  const staysWithoutVip = ({ service }: TableService): boolean =>
    present.length > 0 && (service.kind === 'fwmark' || !present.some(isHeld))
  return absent.filter(entry => isHeld(entry) || staysWithoutVip(entry))
}

/** Adds the entries of the table for which a script of keepalived.conf runs ipvsadm. They are there on purpose. */
export function expectScripted(
  expected: ExpectedTableFacts,
  table: TableFacts,
  { scripts }: Model,
): ExpectedTableFacts {
  const calls = scripts.filter(({ words }) => words.some(word => /\bipvsadm\b/.test(word)))
  if (calls.length === 0) return expected
  const lines: string[] = calls.map(({ words }) => ` ${words.join(' ')} `)
  const scripted: VirtualServer[] = compare(expected, table)
    .strays.filter(({ service }) => lines.some(line => line.includes(` ${nameTarget(service)} `)))
    .map(entry => toVirtualServer(entry, 'table', table.from))
  return { ...expected, virtualServers: [...expected.virtualServers, ...scripted] }
}

/** Suggests --no-keepalived if keepalived.conf is missing, but the table has virtual servers. */
export async function offerTable(
  unread: Failure,
  { origin }: ConfigLocation,
  probes: Probes,
): Promise<Failure> {
  const found =
    unread.kind === 'missing' && origin === 'default' ? await readProcTable(undefined, probes) : undefined
  if (!found?.ok || found.value === 'no-module' || found.value.table.services.size === 0) return unread
  const hint = [
    fix('If another program fills the IPVS table of this director, use --no-keepalived'),
    orElse(fix('Name keepalived.conf or a rules file with --config FILE')),
  ]
  return { ...unread, hint }
}
