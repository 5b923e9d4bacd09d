import { findOtherOwner, findRulesText, type OtherIpvsOwner, type RulesText, readRules } from '@lvs/host/ipvs'
import { defaultConfigs } from '@lvs/host/keepalived'
import {
  type ConfigLocation,
  findKeepalivedOf,
  findManager,
  locateConfig,
  readFiles,
  readLocated,
} from '@lvs/host/keepalived-conf'
import { readLocalAddresses } from '@lvs/host/network'
import { netDirectory, type Outcome, type Probes, success, valueIfOk } from '@lvs/host/probes'
import { compareNetworkNamespace } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import { compare, isAsConfigured } from '#shared/drift/compare.ts'
import type { ExpectedTableFacts } from '#shared/drift/facts.ts'
import { findLoadedModel } from '#shared/loaded-config/loaded-model.ts'
import {
  kernelTable,
  lacksKeepalived,
  leavesTableToOthers,
  noKeepalived,
} from '#shared/other-servers/find.ts'
import { findOtherKeepalived } from '#shared/other-servers/other-keepalived.ts'
import { readSettled } from '#shared/read-settled.ts'
import type { DriftFacts } from './facts.ts'
import { markKeptFlows } from './health/gather/kept-flows.ts'
import { repeatChecks } from './health/gather/repeat-checks.ts'
import { concealChecks, readExpected } from './inputs/gather/config.ts'
import { expectBeforeReload } from './inputs/gather/pending-edit.ts'
import { readLiveTable, readTableFile } from './inputs/gather/table.ts'
import { gatherTakeover } from './inputs/gather/takeover.ts'
import { noteUnchecked } from './inputs/gather/unchecked.ts'
import {
  expectRules,
  expectScripted,
  expectServers,
  expectTable,
  expectWithoutKeepalived,
  offerTable,
} from './inputs/gather/without-keepalived.ts'
import { gatherLoad } from './load/gather.ts'
import { type DriftOptions, isSelected } from './options.ts'
import { gatherShares } from './shares/gather.ts'

/** Milliseconds that keepalived needs to load a configuration. */
const loadingTime = 2_000
/** Milliseconds after which a changed file is not expected to be loaded any more. */
const recentChangeMs = 30_000

/**
 * Gathers all facts of check_ipvs_drift: the configuration, the kernel's table (or the saved one of --table), the repeated
 * health checks, and the load. The first two are read again if keepalived may be loading a new file.
 */
export async function gatherDrift(
  options: DriftOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<DriftFacts> {
  const read = () => readConfigAndTable(options, probes, deadline)
  const settled = await readSettled(
    read,
    first => options.table === undefined && mayBeLoading(first, probes, deadline),
    loadingTime,
    deadline,
  )
  const repeatsChecks = options.table === undefined && !options['no-health-checks']
  const checked = repeatsChecks ? await repeatChecks(settled, read, options, probes, deadline) : settled
  const facts = await markKeptFlows(checked, probes, deadline)
  const { expected } = facts
  if (!expected.ok) return facts
  const more =
    options.table === undefined
      ? await examineTable(facts, read, options, probes, deadline)
      : await examineSavedTable(facts, probes, deadline)
  noteUnchecked(facts, options, probes)
  const load = await gatherLoad(facts, options, probes, deadline)
  const virtualServers = expected.value.virtualServers.map(concealChecks)
  return { ...facts, expected: success({ ...expected.value, virtualServers }), ...more, load }
}

/** Looks for the owner of virtual servers that are not configured, and for the cause of unevenly spread connections. */
async function examineTable(
  facts: DriftFacts,
  read: () => Promise<DriftFacts>,
  options: DriftOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<DriftFacts, 'otherOwner' | 'shares'>> {
  const compareSelected = ({ expected, table, addresses, health }: DriftFacts) => {
    const { services = [], strays = [] } =
      expected.ok && table.ok ? compare(expected.value, table.value, addresses, health) : {}
    return { services: services.filter(service => isSelected(service.expected.service, options)), strays }
  }
  if (!facts.table.ok) return {}
  const { pid, services: all } = facts.table.value
  const { services, strays } = compareSelected(facts)
  const mayHaveOwner =
    strays.length > 0 && (pid === undefined || (await compareNetworkNamespace(pid, probes)) !== 'other')
  const readAgain = async () => compareSelected(await read()).services
  const program = mayHaveOwner ? await findOtherOwner(all, probes, deadline) : undefined
  const keepalived = strays.length > 0 ? await findOtherKeepalived(strays, pid, probes, deadline) : undefined
  return {
    otherOwner: program ?? keepalived,
    shares: await gatherShares(services, readAgain, pid, probes, deadline),
  }
}

/**
 * Looks for the owner of unconfigured virtual servers in a saved table.
 * That table may be from another host, so a program here only counts if the table has its addresses.
 */
async function examineSavedTable(
  { expected, table }: DriftFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<DriftFacts, 'otherOwner'>> {
  if (!expected.ok || !table.ok || compare(expected.value, table.value).strays.length === 0) return {}
  const owner: OtherIpvsOwner | undefined = await findOtherOwner(table.value.services, probes, deadline)
  return owner?.services.length ? { otherOwner: owner } : {}
}

/** Reads the table, and what it should contain (`expected`): according to keepalived.conf, a rules file, or earlier runs. */
async function readConfigAndTable(
  options: DriftOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<DriftFacts> {
  const isDeclared: boolean = options['no-keepalived'] && options.config === undefined
  if (options['table-only'] || (await lacksKeepalived(isDeclared, probes)))
    return readWithoutKeepalived(undefined, options, probes, deadline)
  const located = await locate(options, probes)
  if (!located.ok) return { config: defaultConfigs[0], expected: located, table: located }
  const config = located.value.path
  const files = await (options.table === undefined || options.config === undefined
    ? readLocated(located.value, probes, deadline)
    : probes.configFiles(config, located.value.configId, deadline, [], 'saved'))
  if (!files.ok) return { config, expected: await offerTable(files, located.value, probes), table: files }
  const rules: RulesText | undefined = findRulesText(files.value)
  if (rules !== undefined) return readWithoutKeepalived(rules, { ...options, config }, probes, deadline)
  const parsed = readFiles(files.value)
  // A saved table may be that of another host, whose addresses are unknown.
  if (options.table !== undefined) {
    const expected = success(readExpected(files.value, parsed))
    return { config, expected, table: await readTableFile(options.table, probes) }
  }
  const { model, edit } = await findLoadedModel(located.value, parsed.read.model, options, probes, deadline)
  const value = readExpected(files.value, parsed, model)
  // The located process may belong to another file, and a hint must never end that one.
  const outcome = await findKeepalivedOf(located.value, options['pid-file'], value.global, probes)
  const running = valueIfOk(outcome)?.running
  const manager = findManager(located.value, value.global, running)
  const table = await readLiveTable(options, located.value, value, probes, deadline)
  if (!table.ok) return { config, manager, expected: success(value), table }
  const { instances } = model
  // A keepalived that only does VRRP leaves the table to a rules file or to another program.
  const isVrrpOnly: boolean =
    instances.length > 0 && value.errors.length === 0 && leavesTableToOthers({ model, running })
  const others = isVrrpOnly
    ? await expectWithoutKeepalived(table.value, { model, running }, probes, deadline)
    : undefined
  const hasOthers: boolean = others?.faultyRules !== undefined || Boolean(others?.virtualServers.length)
  const loaded = others && hasOthers ? others : expectScripted(value, table.value, model)
  const expected = success(expectBeforeReload(loaded, table.value, edit))
  const facts: DriftFacts = nameSource({ config, manager, expected, table })
  const takeover = running && (await gatherTakeover(facts, instances, running.parent, probes, deadline))
  if (takeover !== undefined) return { ...facts, takeover }
  if (!value.virtualServers.some(({ haSuspend }) => haSuspend)) return facts
  const { pid } = table.value
  const addresses = await readLocalAddresses(netDirectory(pid), probes)
  return { ...facts, addresses }
}

/**
 * Reads the facts without a keepalived.conf: the table is compared with a rules file, or judged alone.
 * @param rules the file that --config names
 */
async function readWithoutKeepalived(
  rules: RulesText | undefined,
  options: DriftOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<DriftFacts> {
  const config: string = options.config ?? options.table ?? kernelTable
  const given: ExpectedTableFacts = expectServers([], 'rules file')
  const table =
    options.table === undefined
      ? await readLiveTable(options, undefined, given, probes, deadline)
      : await readTableFile(options.table, probes)
  if (!table.ok) return { config, expected: success(given), table }
  if (rules !== undefined) {
    const file = await readRules(rules, table.value.services, probes, deadline)
    const others = file.isComplete ? undefined : await expectTable(table.value, probes, deadline)
    const expected = success({ ...expectRules(file, others?.virtualServers), history: others?.history })
    return nameSource({ config, expected, table })
  }
  const expected =
    options['table-only'] || table.value.saved
      ? await expectTable(table.value, probes, deadline)
      : await expectWithoutKeepalived(table.value, noKeepalived, probes, deadline)
  return nameSource({ config, expected: success(expected), table })
}

/** Sets `config` to the rules file if there is one, so that all messages name it instead of keepalived.conf. */
function nameSource(facts: DriftFacts): DriftFacts {
  const { origin, files: [file] = [] } = facts.expected.ok ? facts.expected.value : {}
  return origin === 'rules file' && file !== undefined ? { ...facts, config: file } : facts
}

async function locate(
  { config, 'config-id': configId, 'pid-file': pidFile, table }: DriftOptions,
  probes: Probes,
): Promise<Outcome<ConfigLocation>> {
  // Saved files may be those of another host.
  if (config !== undefined && table !== undefined)
    return success({
      path: config,
      source: config,
      configId,
      namespace: undefined,
      origin: 'request',
      running: undefined,
      programs: [],
    })
  return locateConfig({ config, configId, pidFile }, probes)
}

/** True if a configuration file is new, and the kernel does not match it yet. */
async function mayBeLoading(
  { expected, table, addresses }: DriftFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<boolean> {
  if (!expected.ok || !table.ok) return false
  // This comes first because it is cheaper than a comparison.
  const files = await Promise.all(expected.value.files.map(path => probes.describeFile(path)))
  const now = deadline.today()
  if (!files.some(file => file.ok && Math.abs(now - file.value.modified) < recentChangeMs)) return false
  const { services, strays, inconsistentTimeouts } = compare(expected.value, table.value, addresses)
  const isSame = services.every(isAsConfigured) && strays.length + inconsistentTimeouts.length === 0
  return !isSame || expected.value.edit !== undefined || expected.value.errors.length > 0
}
