/**
 * Collects the settings of this host in sections (one for each source), reusing what its checks have read.
 * The monitoring host compares them between hosts and between runs. A setting with `isOwn` may differ between hosts, and the
 * absence of one with `isOptional` proves nothing. `addLoaded` separates what a program has loaded from what is on the disk.
 */

import { listTableSettings } from '@lvs/balancers/ipvs'
import { type FoundProxy, findProxies } from '@lvs/balancers/proxy'
import { type DirectorFacts, type DriftFacts, findLoaded, listLoads } from '@lvs/checks/facts'
import type { DirectorOptions } from '@lvs/checks/options'
import type { Setting } from '@lvs/host/data'
import { parseTextFile } from '@lvs/host/files'
import { parseTimeouts } from '@lvs/host/ipvs'
import { processOf } from '@lvs/host/keepalived'
import { filesOf, locateByOptions, readLocated } from '@lvs/host/keepalived-conf'
import { readShared, valueIfOk } from '@lvs/host/probes'
import { readProcess, rulesFiles } from '@lvs/host/system'
import type { SettingsSection } from '#wire/settings/schema.ts'
import { markTime } from '#wire/settings/values.ts'
import { readComplete } from '../describe/describe-self.ts'
import { type CheckRun, factsOf, listRealServerFacts } from '../run-check.ts'
import { gatherNetwork } from './network.ts'
import { listKeepalivedSettings } from './parse/keepalived.ts'
import { parseLimitSettings } from './parse/limits.ts'
import type { ProbeRecorder } from './probe-recorder.ts'
import { findVersion, gatherProxy, gatherStopped, nameProxy } from './proxies.ts'
import { listTestedAddresses, sumScripts } from './scripts.ts'
import { addLoaded, makeSection, type SettingsContext } from './section.ts'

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
