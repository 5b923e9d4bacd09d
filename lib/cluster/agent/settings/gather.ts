/**
 * Collects the settings of this host in sections (one for each source), reusing what its checks have read.
 * The monitoring host compares them between hosts and between runs. A setting with `isOwn` may differ between hosts, and the
 * absence of one with `isOptional` proves nothing. `addLoaded` separates what a program has loaded from what is on the disk.
 */

import { listTableSettings } from '@lvs/balancers/ipvs'
import { balancers, splitAddress } from '@lvs/balancers/pools'
import {
  type FoundProxy,
  findEdit,
  findProxies,
  formatReload,
  type LocatedConfig,
  maxNeeds,
  ProxyFiles,
  readConfig,
} from '@lvs/balancers/proxy'
import { type DirectorFacts, type DriftFacts, findLoaded, listLoads } from '@lvs/checks/facts'
import type { DirectorOptions } from '@lvs/checks/options'
import { parseAddress } from '@lvs/host/addresses'
import { limits, type Setting } from '@lvs/host/data'
import { parseTextFile } from '@lvs/host/files'
import { parseTimeouts } from '@lvs/host/ipvs'
import { processOf } from '@lvs/host/keepalived'
import { filesOf, locateByOptions, readLocated } from '@lvs/host/keepalived-conf'
import { type Outcome, readShared, valueIfOk } from '@lvs/host/probes'
import { readProcess, rulesFiles } from '@lvs/host/system'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import type { SettingsSection } from '#wire/settings/schema.ts'
import { markTime } from '#wire/settings/values.ts'
import { readComplete } from '../describe/describe-self.ts'
import { type CheckRun, factsOf, listRealServerFacts } from '../run-check.ts'
import { gatherNetwork } from './network.ts'
import { listKeepalivedSettings } from './parse/keepalived.ts'
import { parseLimitSettings } from './parse/limits.ts'
import type { ProbeRecorder } from './probe-recorder.ts'
import { listTestedAddresses, sumScripts } from './scripts.ts'
import {
  addLoaded,
  type LoadedSettingsSource,
  makeSection,
  openOwnSettings,
  type SettingsContext,
} from './section.ts'

/**
 * Returns the sections of this host: keepalived, the IPVS table, the proxies, the network, the other servers and the kernel.
 * @param checked the results of its checks
 * @param recorder has the outputs that these checks have read
 */
export async function gatherSettings(
  checked: readonly CheckRun[],
  recorder: ProbeRecorder,
  context: SettingsContext,
): Promise<SettingsSection[]> {
  const proxies: FoundProxy[] = await findProxies(context.probes, context.deadline)
  const ofProxies = proxies.map(async proxy => {
    const name: string = nameProxy(proxy.name, proxy.process, proxy.paths)
    const program: Program = {
      name,
      pid: proxy.family.pid,
      worker: proxy.worker,
      version: await findVersion(proxy, context),
    }
    return [...(await gatherProxy(name, proxy, context)), ...(await gatherProgram(program, context))]
  })
  const all: SettingsSection[][] = await Promise.all([
    gatherKeepalived(checked, proxies, context),
    gatherTable(checked, recorder),
    ...ofProxies,
    gatherStopped(proxies, context),
    gatherNetwork(recorder, context),
    ...(await findServers(checked, proxies, context)).map(server => gatherProgram(server, context)),
    gatherKernel(context),
  ])
  return all.flat()
}

/** Names a proxy by its main file. The name must not depend on the other proxies, or it would seem to stop with one of them. */
function nameProxy(name: string, process: string, [path = '']: readonly string[]): string {
  return path === '' || path.startsWith(`/etc/${process}/${process}.`)
    ? name
    : `${name} with ${path.slice(-100)}`
}

/** A notify script may load these files, or start a program that does. */
const balancerPaths: readonly string[] = [
  '/etc/keepalived',
  '/etc/haproxy',
  '/etc/nginx',
  '/etc/ha.d',
  '/etc/ldirectord.cf',
  ...Object.values(rulesFiles),
]

/** Returns the sections of keepalived.conf, with the checksum of its scripts, and of the process. Only a director has them. */
async function gatherKeepalived(
  checked: readonly CheckRun[],
  proxies: readonly FoundProxy[],
  context: SettingsContext,
): Promise<SettingsSection[]> {
  const { probes, deadline } = context
  const directorFacts = factsOf<DirectorFacts>('check_lvs_director', checked).find(({ local }) => local)
  if (directorFacts?.local === undefined || directorFacts.local.needsNoKeepalived) return []
  const facts = directorFacts.local
  const options = checked.find(run => run.facts === directorFacts)?.options as DirectorOptions

  const located = await locateByOptions(options, probes)
  const files = located.ok ? await readLocated(located.value, probes, deadline) : located
  const name: string = 'keepalived.conf'
  if (!files.ok) return [makeSection(name, 'keepalived', files)]
  const read = await readComplete(facts.config, files.value)
  if (!read.ok) return [makeSection(name, 'keepalived', read)]
  const { sources } = files.value
  const { scripts } = read.value.model
  // The files of a running proxy have a section of their own. The others only count for the checksum of the scripts.
  const uncomparedPaths: string[] = balancerPaths.filter(path =>
    proxies.every(proxy => path !== `/etc/${proxy.process}`),
  )
  // With `root`, the paths of the scripts are those of a container. They get no checksum.
  const isInContainer: boolean = located.ok && located.value.root !== undefined && scripts.length > 0
  const section: SettingsSection = {
    ...makeSection(name, 'keepalived', listKeepalivedSettings(read.value, sources)),
    scripts: isInContainer
      ? undefined
      : await sumScripts(
          scripts,
          uncomparedPaths,
          filesOf(sources).map(({ path }) => path),
          probes,
        ),
    ...(await listTestedAddresses(scripts, probes)),
  }
  const running = valueIfOk(facts.keepalived)?.running
  if (running === undefined) return [section]
  // Whether keepalived has loaded its present files. With 0, an edit counts at once. `listLoads` has its start and its reloads.
  const loaded = findLoaded(facts, 0)
  const load = { time: Math.max(...listLoads(facts)), isEdited: loaded === 'no' }
  const program = { name: 'keepalived', pid: running.parent.pid, worker: processOf(running, 'checkers').pid }
  return [
    loaded === 'unknown' ? section : await addLoaded(section, load, context),
    ...(await gatherProgram({ ...program, version: files.value.version }, context)),
  ]
}

async function gatherTable(
  checked: readonly CheckRun[],
  { outputs }: ProbeRecorder,
): Promise<SettingsSection[]> {
  const [{ table } = {}] = factsOf<DriftFacts>('check_ipvs_drift', checked)
  if (table === undefined) return []
  if (!table.ok) return [makeSection('IPVS table', 'ipvs', table)]
  const { services, source, hz } = table.value
  const output = await outputs.get('ipvsadm -L --timeout')
  const timeouts = output?.ok ? parseTimeouts(output.value.stdout) : undefined
  return [
    // /proc shows a persistence timeout in kernel ticks (`hz` for each second), and ipvsadm in seconds.
    makeSection('IPVS table', 'ipvs', listTableSettings(services, source === 'proc' ? hz : 1, timeouts)),
  ]
}

interface Program {
  readonly name: string
  /** The main process. `worker` is one that does the work. */
  readonly pid: number
  readonly worker: number
  readonly version?: string | undefined
}

const maxServers: number = 5

/** Returns the programs behind the ports of a real server that are not proxies. */
async function findServers(
  checked: readonly CheckRun[],
  proxies: readonly FoundProxy[],
  { probes }: SettingsContext,
): Promise<Program[]> {
  const listeners = listRealServerFacts(checked)
    .flatMap(({ local }) => local?.path?.listeners ?? [])
    .filter(({ pid }) => proxies.every(({ family }) => !family.members.includes(pid)))
  const found = [...new Map(listeners.map(({ name, pid }) => [name, pid]))].slice(0, maxServers)
  return Promise.all(
    found.map(async ([name, worker]) => {
      // Workers come and go, so their parent counts, if it has the same name.
      const outcome = await readProcess(worker, probes)
      const parent = outcome.ok ? await readProcess(outcome.value.parent, probes) : outcome
      const pid: number = parent.ok && parent.value.name === name ? parent.value.pid : worker
      return { name, pid, worker: pid }
    }),
  )
}

/**
 * Describes the version, start time and limits of a program.
 * Each program is a section of its own, so that its settings are still known after it has been stopped.
 */
async function gatherProgram(
  { name, pid, worker, version }: Program,
  context: SettingsContext,
): Promise<SettingsSection[]> {
  const boot: number | undefined = await readBoot(context)
  const mainProcess = await readProcess(pid, context.probes)
  const limits = await parseTextFile(`/proc/${worker}/limits`, 65_536, parseLimitSettings, context.probes)
  if (boot === undefined || !mainProcess.ok || !limits.ok) return []
  const block: Setting[] = [...describeRun(version, boot + mainProcess.value.started * 1000), ...limits.value]
  return [makeSection(`process of ${name}`, 'program', [{ name, value: '', block }])]
}

async function gatherKernel(context: SettingsContext): Promise<SettingsSection[]> {
  const boot: number | undefined = await readBoot(context)
  const release = await parseTextFile(
    '/proc/sys/kernel/osrelease',
    1_000,
    text => /^\d\S*/.exec(text)?.[0],
    context.probes,
  )
  if (boot === undefined || !release.ok) return []
  return [
    makeSection('kernel', 'program', [{ name: 'Linux', value: '', block: describeRun(release.value, boot) }]),
  ]
}

function describeRun(version: string | undefined, start: number): Setting[] {
  const started: Setting = { name: 'start', value: markTime(start), isOwn: true }
  return version === undefined ? [started] : [{ name: 'version', value: version, isOptional: true }, started]
}

/** Returns the boot time in milliseconds since the epoch. Unlike the uptime, it is the same in each run. */
async function readBoot({ probes }: SettingsContext): Promise<number | undefined> {
  const parse = (text: string): string | undefined => /^btime (\d{1,11})$/m.exec(text)?.[1]
  const seconds = await readShared(
    'boot',
    () => parseTextFile('/proc/stat', 1_000_000, parse, probes),
    probes,
  )
  return seconds.ok ? Number(seconds.value) * 1000 : undefined
}

/**
 * Describes the files of HAProxy or nginx, and the addresses of the servers that they name.
 * @param name distinguishes it from the other proxies of this host
 */
async function gatherProxy(
  name: string,
  proxy: FoundProxy,
  context: SettingsContext,
): Promise<SettingsSection[]> {
  const { config, loaded: time } = proxy

  if (!config.ok) return [describeConfig(name, config)]
  // `isOfConfig`: the configuration has changed since the worker has started. Otherwise only the saved content can show an edit.
  const edit = await findEdit(proxy, config.value, context.probes)
  const load: LoadedSettingsSource = { time, isEdited: 'unknown', reload: formatReload(proxy) }
  const files: SettingsSection = describeConfig(name, config)
  const sections: SettingsSection[] = [
    await addLoaded(files, edit?.isOfConfig ? { ...load, isEdited: true } : load, context),
  ]
  // With `distrust`, a user other than root may have chosen these paths.
  const certificates: Setting[] = proxy.distrust ? [] : await describeCertificateFiles(config.value, context)
  if (certificates.length > 0)
    sections.push(
      await addLoaded(
        makeSection(`certificate files of ${name}`, 'certificate', certificates),
        load,
        context,
      ),
    )
  const addresses: Setting[] = await resolveNames(config.value, context)
  if (addresses.length === 0) return sections
  const names: SettingsSection = makeSection(`named servers of ${name}`, 'name', addresses)
  // Unless it follows DNS, the proxy keeps the addresses from its last reload.
  return [...sections, config.value.followsDns ? names : await addLoaded(names, load, context)]
}

/** How long the files of a stopped proxy are still read. After that, the proxy may be out of use. */
const maxStopMs: number = 3_600_000

/** The only paths that are accepted from the state directory. A saved path must not lead the agent to any other file. */
const usualPath: RegExp = /^\/etc\/(haproxy|nginx)\/(?:\1\.(?:cfg|conf)|conf\.d\/?)$/

/**
 * Reads the configuration of proxies that have stopped recently, from the paths saved while they ran.
 * A wrong line may be what keeps a proxy from starting.
 */
async function gatherStopped(
  running: readonly FoundProxy[],
  context: SettingsContext,
): Promise<SettingsSection[]> {
  const all = balancers.map(async ({ name, proxy }): Promise<SettingsSection[]> => {
    if (proxy === undefined) return []
    const file = openOwnSettings(`files of ${name}`, context)
    const proxies: FoundProxy[] = running.filter(proxy => proxy.name === name)
    if (proxies.length > 0) {
      // Paths are only saved for a single proxy that root or its unit has started (`isGenuine`). `none` matches no usual path.
      const [only] =
        proxies.length === 1 ? proxies.filter(({ isGenuine, config }) => isGenuine && config.ok) : []
      await file.save(only?.paths.join('\n') ?? 'none')
      return []
    }
    const paths: string[] = (await file.load())?.split('\n') ?? []
    const isRecent: boolean = context.deadline.today() - Number(file.savedAt) < maxStopMs
    if (!isRecent || !paths.every(path => usualPath.test(path))) return []
    const config = await readConfig(await proxy.loadReader(), paths, new ProxyFiles(context.probes))
    if (!config.ok) return []
    return [{ ...describeConfig(nameProxy(name, proxy.process, paths), config), isStopped: true }]
  })
  return Promise.all(all).then(lists => lists.flat())
}

/**
 * Describes the certificate files of a proxy by their modification times.
 * The agent opens none, because a file may contain the key.
 */
async function describeCertificateFiles(
  { needs }: LocatedConfig,
  { probes }: SettingsContext,
): Promise<Setting[]> {
  const all = needs.slice(0, maxNeeds).map(async (path): Promise<Setting[]> => {
    const about = await probes.describeFile(path)
    if (!about.ok && about.kind !== 'missing') return []
    const value: string = about.ok ? markTime(about.value.modified) : 'missing'
    return [{ name: `time of ${path}`, value, isOwn: true, isOptional: true }]
  })
  return Promise.all(all).then(lists => lists.flat())
}

const resolveSeconds: number = 1

/** Returns the present addresses of the backends that the proxy names by DNS. A name whose lookup takes too long is omitted. */
async function resolveNames(
  { pools }: LocatedConfig,
  { probes, deadline }: SettingsContext,
): Promise<Setting[]> {
  const hosts = new Set(
    pools.flatMap(({ servers }) => servers.flatMap(server => splitAddress(server.address).host ?? [])),
  )
  const names: string[] = [...hosts].filter(
    host => /^[\w.-]+$/.test(host) && parseAddress(host) === undefined,
  )
  if (names.length === 0) return []
  const soon: Deadline = withinSeconds(resolveSeconds, deadline)
  const all = names.slice(0, limits.askedBackEnds).map(async (name): Promise<Setting[]> => {
    const found = await probes.resolve(name, undefined, soon)
    if (!found.ok && soon.signal.aborted) return []
    const value: string = found.ok ? uniq(found.value).sort().join(' ') : 'none'
    return [{ name: `address of ${name}`, value, isOptional: true }]
  })
  return Promise.all(all).then(lists => lists.flat())
}

/** Returns the version of the installed binary. The binary only runs again after its file has changed. */
async function findVersion(
  { process: program }: FoundProxy,
  context: SettingsContext,
): Promise<string | undefined> {
  const { probes, deadline } = context
  const path = await probes.findProgram(program)
  const about = path.ok ? await probes.describeFile(path.value) : path
  if (!about.ok) return undefined
  const file = openOwnSettings(program, context)
  const head: string = `${about.value.modified} ${about.value.size} `
  const stored = await file.load()
  if (stored?.startsWith(head)) return stored.slice(head.length)
  const run = await probes.command(program, ['-v'], deadline)
  const [version] = (run.ok && /\d{1,3}\.\d[\w.+~-]{0,40}/.exec(run.value.stdout + run.value.stderr)) || []
  if (version !== undefined) await file.save(head + version)
  return version
}

function describeConfig(name: string, config: Outcome<Pick<LocatedConfig, 'listSettings'>>): SettingsSection {
  return makeSection(`config of ${name}`, 'proxy', config.ok ? (config.value.listSettings?.() ?? []) : config)
}
