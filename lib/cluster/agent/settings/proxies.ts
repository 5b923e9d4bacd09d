/** Collects the settings of HAProxy and nginx: their configuration, certificate files, DNS names and version. */

import { balancers, splitAddress } from '@lvs/balancers/pools'
import {
  type FoundProxy,
  findEdit,
  formatReload,
  type LocatedConfig,
  maxNeeds,
  ProxyFiles,
  readConfig,
} from '@lvs/balancers/proxy'
import { parseAddress } from '@lvs/host/addresses'
import { limits, type Setting } from '@lvs/host/data'
import type { Outcome } from '@lvs/host/probes'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import type { SettingsSection } from '#wire/settings/schema.ts'
import { markTime } from '#wire/settings/values.ts'
import {
  addLoaded,
  type LoadedSettingsSource,
  makeSection,
  openOwnSettings,
  type SettingsContext,
} from './section.ts'

/** Names a proxy by its main file. The name must not depend on the other proxies, or it would seem to stop with one of them. */
export function nameProxy(name: string, process: string, [path = '']: readonly string[]): string {
  return path === '' || path.startsWith(`/etc/${process}/${process}.`)
    ? name
    : `${name} with ${path.slice(-100)}`
}

/**
 * Describes the files of HAProxy or nginx, and the addresses of the servers that they name.
 * @param name distinguishes it from the other proxies of this host
 */
export async function gatherProxy(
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
export async function gatherStopped(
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
export async function findVersion(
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
