/** The settings of this host, from what its checks have read. */

import { type FoundProxy, findProxies } from '@lvs/checks/balancers'
import { rulesFiles, type Setting } from '@lvs/checks/core'
import type { DirectorFacts, DriftFacts } from '@lvs/checks/facts'
import { findLoaded, listLoads } from '@lvs/checks/facts'
import type { DirectorOptions } from '@lvs/checks/options'
import { filesOf, parseTimeouts } from '@lvs/checks/parsers'
import {
  locateByOptions,
  parseTextFile,
  processOf,
  readLocated,
  readProcess,
  readShared,
  valueIfOk,
} from '@lvs/checks/probe'
import { listTableSettings } from '#balancers/ipvs/settings.ts'
import { markTime } from '#core/setting-values.ts'
import { listKeepalivedSettings } from '#parsers/settings/keepalived.ts'
import { parseLimitSettings } from '#parsers/settings/limits.ts'
import type { Section } from '#wire/settings/schema.ts'
import { readComplete } from '../describe/describe-self.ts'
import { type Checked, factsOf, listRealServerFacts } from '../run-check.ts'
import { gatherNetwork } from './network.ts'
import { findVersion, gatherProxy, gatherStopped } from './proxies.ts'
import type { Readings } from './readings.ts'
import { sumScripts } from './scripts.ts'
import { addLoaded, makeSection, type OwnContext } from './section.ts'

export async function gatherSettings(
  checked: readonly Checked[],
  readings: Readings,
  context: OwnContext,
): Promise<Section[]> {
  const proxies: FoundProxy[] = await findProxies(context.probes, context.deadline)
  const ofProxies = proxies.map(async proxy => {
    const isAlone: boolean = proxies.every(each => each === proxy || each.name !== proxy.name)
    const name: string = isAlone ? proxy.name : `${proxy.name} with ${proxy.paths[0]?.slice(-100)}`
    const program: Program = {
      name,
      pid: proxy.family.pid,
      worker: proxy.worker,
      version: await findVersion(proxy, context),
    }
    return [...(await gatherProxy(name, proxy, context)), ...(await gatherProgram(program, context))]
  })
  const all: Section[][] = await Promise.all([
    gatherKeepalived(checked, proxies, context),
    gatherTable(checked, readings),
    ...ofProxies,
    gatherStopped(proxies, context),
    gatherNetwork(readings, context),
    ...(await findServers(checked, proxies, context)).map(each => gatherProgram(each, context)),
    gatherKernel(context),
  ])
  return all.flat()
}

/** A notify script may load these files, or start a program that does. */
const ofBalancers: readonly string[] = [
  '/etc/keepalived',
  '/etc/haproxy',
  '/etc/nginx',
  '/etc/ha.d',
  '/etc/ldirectord.cf',
  ...Object.values(rulesFiles),
]

async function gatherKeepalived(
  checked: readonly Checked[],
  proxies: readonly FoundProxy[],
  context: OwnContext,
): Promise<Section[]> {
  const { probes, deadline } = context
  const own = factsOf<DirectorFacts>('check_lvs_director', checked).find(({ local }) => local)
  if (own?.local === undefined || own.local.needsNoKeepalived) return []
  const facts = own.local
  const options = checked.find(each => each.facts === own)?.options as DirectorOptions

  const located = await locateByOptions(options, probes)
  const files = located.ok ? await readLocated(located.value, probes, deadline) : located
  const name: string = 'keepalived.conf'
  if (!files.ok) return [makeSection(name, 'keepalived', files)]
  const read = await readComplete(facts.config, files.value)
  if (!read.ok) return [makeSection(name, 'keepalived', read)]
  const { sources } = files.value
  const { scripts } = read.value.model
  const dormant: string[] = ofBalancers.filter(path => proxies.every(each => path !== `/etc/${each.process}`))
  const isInContainer: boolean = located.ok && located.value.root !== undefined && scripts.length > 0
  const section: Section = {
    ...makeSection(name, 'keepalived', listKeepalivedSettings(read.value, sources)),
    scripts: isInContainer
      ? undefined
      : await sumScripts(
          scripts,
          dormant,
          filesOf(sources).map(({ path }) => path),
          probes,
        ),
  }
  const running = valueIfOk(facts.keepalived)?.running
  if (running === undefined) return [section]
  const loaded = findLoaded(facts, 0)
  const load = { time: Math.max(...listLoads(facts)), isEdited: loaded === 'no' }
  const program = { name: 'keepalived', pid: running.parent.pid, worker: processOf(running, 'checkers').pid }
  return [
    loaded === 'unknown' ? section : await addLoaded(section, load, context),
    ...(await gatherProgram({ ...program, version: files.value.version }, context)),
  ]
}

async function gatherTable(checked: readonly Checked[], { outputs }: Readings): Promise<Section[]> {
  const [{ table } = {}] = factsOf<DriftFacts>('check_ipvs_drift', checked)
  if (table === undefined) return []
  if (!table.ok) return [makeSection('IPVS table', 'ipvs', table)]
  const { services, source, hz } = table.value
  const output = await outputs.get('ipvsadm -L --timeout')
  const timeouts = output?.ok ? parseTimeouts(output.value.stdout) : undefined
  return [
    makeSection('IPVS table', 'ipvs', listTableSettings(services, source === 'proc' ? hz : 1, timeouts)),
  ]
}

interface Program {
  readonly name: string
  /** Its first process, and one that does its work. */
  readonly pid: number
  readonly worker: number
  readonly version?: string | undefined
}

const maxServers: number = 5

/** The other programs behind the ports of a real server. */
async function findServers(
  checked: readonly Checked[],
  proxies: readonly FoundProxy[],
  { probes }: OwnContext,
): Promise<Program[]> {
  const listeners = listRealServerFacts(checked)
    .flatMap(({ local }) => local?.path?.listeners ?? [])
    .filter(({ pid }) => proxies.every(({ family }) => !family.members.includes(pid)))
  const found = [...new Map(listeners.map(({ name, pid }) => [name, pid]))].slice(0, maxServers)
  return Promise.all(
    found.map(async ([name, worker]) => {
      // Workers come and go.
      const own = await readProcess(worker, probes)
      const parent = own.ok ? await readProcess(own.value.parent, probes) : own
      const pid: number = parent.ok && parent.value.name === name ? parent.value.pid : worker
      return { name, pid, worker: pid }
    }),
  )
}

/** Each program is a section, so that its settings are still known after it has been stopped. */
async function gatherProgram(
  { name, pid, worker, version }: Program,
  context: OwnContext,
): Promise<Section[]> {
  const boot: number | undefined = await readBoot(context)
  const first = await readProcess(pid, context.probes)
  const limits = await parseTextFile(`/proc/${worker}/limits`, 65_536, parseLimitSettings, context.probes)
  if (boot === undefined || !first.ok || !limits.ok) return []
  const block: Setting[] = [...describeRun(version, boot + first.value.started * 1000), ...limits.value]
  return [makeSection(`process of ${name}`, 'program', [{ name, value: '', block }])]
}

async function gatherKernel(context: OwnContext): Promise<Section[]> {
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

/** Milliseconds since the epoch. Unlike the uptime, this is the same in each look. */
async function readBoot({ probes }: OwnContext): Promise<number | undefined> {
  const parse = (text: string): string | undefined => /^btime (\d{1,11})$/m.exec(text)?.[1]
  const seconds = await readShared(
    'boot',
    () => parseTextFile('/proc/stat', 1_000_000, parse, probes),
    probes,
  )
  return seconds.ok ? Number(seconds.value) * 1000 : undefined
}
