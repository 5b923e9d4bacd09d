import { defaultConfigs } from '../../parsers/host/keepalived-process.ts'
import { readFiles } from '../../parsers/keepalived/read-config.ts'
import type { Deadline } from '../../probe/deadline.ts'
import { readInterfaces } from '../../probe/host/iproute.ts'
import { findOtherOwner, type OtherOwner } from '../../probe/host/ipvs-owners.ts'
import {
  type ConfigLocation,
  findKeepalivedOf,
  findManager,
  locateConfig,
  readLocated,
} from '../../probe/host/keepalived-config.ts'
import { readLocalAddresses } from '../../probe/host/local-addresses.ts'
import { readNetwork } from '../../probe/host/processes.ts'
import { type Outcome, success } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'
import { readSettled } from '../../probe/second-look.ts'
import { findScript, findStandbyScript } from '../standby-script.ts'
import { compare, isAsConfigured } from './compare/compare.ts'
import { findOtherKeepalived } from './differences/gather.ts'
import type { DriftFacts } from './facts.ts'
import { repeatChecks } from './health/gather/repeat-checks.ts'
import { concealChecks, readExpected } from './inputs/gather/config.ts'
import { readLiveTable, readTableFile } from './inputs/gather/table.ts'
import { noteUnchecked } from './inputs/gather/unchecked.ts'
import { gatherLoad } from './load/gather.ts'
import { type DriftOptions, isSelected } from './options.ts'
import { gatherShares } from './shares/gather.ts'

/** Milliseconds that keepalived needs to load a configuration. */
const loadingTime = 2_000
/** Milliseconds after which a changed file is not expected to be loaded any more. */
const newFor = 30_000

/** Reads the configuration and the kernel's table. Both are read again if keepalived may be loading a new file. */
export async function gatherDrift(
  options: DriftOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<DriftFacts> {
  const read = () => readBoth(options, probes, deadline)
  const settled = await readSettled(
    read,
    first => options.table === undefined && mayBeLoading(first, probes, deadline),
    loadingTime,
    deadline,
  )
  const canAsk = options.table === undefined && !options['no-health-checks']
  const facts = canAsk ? await repeatChecks(settled, read, options, probes, deadline) : settled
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

/** Looks for the owner of virtual servers that are not configured, and for the reason of uneven shares. */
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
    return { services: services.filter(each => isSelected(each.expected.service, options)), strays }
  }
  if (!facts.table.ok) return {}
  const { pid, services: all } = facts.table.value
  const { services, strays } = compareSelected(facts)
  const mayHaveOwner =
    strays.length > 0 && (pid === undefined || (await readNetwork(pid, probes)) !== 'other')
  const readAgain = async () => compareSelected(await read()).services
  const program = mayHaveOwner ? await findOtherOwner(all, probes, deadline) : undefined
  const keepalived = strays.length > 0 ? await findOtherKeepalived(strays, pid, probes, deadline) : undefined
  return {
    otherOwner: program ?? keepalived,
    shares: await gatherShares(services, readAgain, pid, probes, deadline),
  }
}

/** A saved table may be that of another host. It is that of a program here if it has the addresses of this program. */
async function examineSavedTable(
  { expected, table }: DriftFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<DriftFacts, 'otherOwner'>> {
  if (!expected.ok || !table.ok || compare(expected.value, table.value).strays.length === 0) return {}
  const owner: OtherOwner | undefined = await findOtherOwner(table.value.services, probes, deadline)
  return owner?.services.length ? { otherOwner: owner } : {}
}

async function readBoth(options: DriftOptions, probes: Probes, deadline: Deadline): Promise<DriftFacts> {
  const located = await locate(options, probes)
  if (!located.ok) return { config: defaultConfigs[0], expected: located, table: located }
  const config = located.value.path
  const files = await readLocated(located.value, probes, deadline)
  if (!files.ok) return { config, expected: files, table: files }
  const parsed = readFiles(files.value)
  const value = readExpected(files.value, parsed)
  const expected = success(value)
  // A saved table may be that of another host, whose addresses are unknown.
  if (options.table !== undefined) {
    return { config, expected, table: await readTableFile(options.table, probes) }
  }
  // The located process may belong to another file, and a hint must never end that one.
  const own = await findKeepalivedOf(located.value, options['pid-file'], value.global, probes)
  const manager = findManager(located.value, value.global, own.ok ? own.value.running : undefined)
  const table = await readLiveTable(options, located.value, value, probes, deadline)
  const { instances } = parsed.read.model
  const isEmpty: boolean = table.ok && table.value.services.length === 0 && !table.value.enter?.length
  if (isEmpty && own.ok && own.value.running !== undefined && findScript(instances) !== undefined) {
    const interfaces = await readInterfaces(probes, deadline)
    const standbyScript = interfaces.ok ? findStandbyScript(instances, interfaces.value) : undefined
    if (standbyScript !== undefined) return { config, manager, expected, table, standbyScript }
  }
  if (!value.virtualServers.some(({ haSuspend }) => haSuspend)) return { config, manager, expected, table }
  const pid = table.ok ? table.value.pid : undefined
  const addresses = await readLocalAddresses(pid === undefined ? '/proc/net' : `/proc/${pid}/net`, probes)
  return { config, manager, expected, table, addresses }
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

/** True if a file is new, and the kernel is not yet as it configures. */
async function mayBeLoading(
  { expected, table, addresses }: DriftFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<boolean> {
  if (!expected.ok || !table.ok) return false
  // This comes first because it is cheaper than a comparison.
  const files = await Promise.all(expected.value.files.map(path => probes.describeFile(path)))
  const now = deadline.today()
  if (!files.some(file => file.ok && Math.abs(now - file.value.modified) < newFor)) return false
  const { services, strays, inconsistentTimeouts } = compare(expected.value, table.value, addresses)
  const isSame = services.every(isAsConfigured) && strays.length + inconsistentTimeouts.length === 0
  return !isSame || expected.value.errors.length > 0
}
