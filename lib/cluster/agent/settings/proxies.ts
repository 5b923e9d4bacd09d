/** The files of HAProxy or nginx, and the addresses of the servers that they name. */

import {
  balancers,
  type FoundProxy,
  findEdit,
  formatReload,
  type LocatedConfig,
  maxNeeds,
  ProxyFiles,
  readConfig,
  splitAddress,
} from '@lvs/checks/balancers'
import { limits, parseAddress, type Setting, unique } from '@lvs/checks/core'
import type { Outcome } from '@lvs/checks/probe'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { markTime } from '#core/setting-values.ts'
import type { Section } from '#wire/settings/schema.ts'
import { addLoaded, type Load, makeSection, type OwnContext, openOwnSettings } from './section.ts'

/** @param name tells it from the other proxies of this host */
export async function gatherProxy(name: string, proxy: FoundProxy, context: OwnContext): Promise<Section[]> {
  const { config, loaded: time } = proxy

  if (!config.ok) return [describeConfig(name, config)]
  const edit = await findEdit(proxy, config.value, context.probes)
  const load: Load = { time, isEdited: 'unknown', reload: formatReload(proxy) }
  const files: Section = describeConfig(name, config)
  const sections: Section[] = [
    await addLoaded(files, edit?.isOfConfig ? { ...load, isEdited: true } : load, context),
  ]
  const certificates: Setting[] = proxy.distrust ? [] : await describeNeeds(config.value, context)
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
  const names: Section = makeSection(`named servers of ${name}`, 'name', addresses)
  return [...sections, config.value.followsDns ? names : await addLoaded(names, load, context)]
}

/** After that, the proxy may be out of use. */
const maxStopMs: number = 3_600_000

/** A stored path must not lead the agent to any other file. */
const usualPath: RegExp = /^\/etc\/(haproxy|nginx)\/(?:\1\.(?:cfg|conf)|conf\.d\/?)$/

/** A wrong line may keep a proxy from starting. So the agent remembers the files of each proxy, and still reads them then. */
export async function gatherStopped(running: readonly FoundProxy[], context: OwnContext): Promise<Section[]> {
  const all = balancers.map(async ({ name, proxy }): Promise<Section[]> => {
    if (proxy === undefined) return []
    const file = openOwnSettings(`files of ${name}`, context)
    const own: FoundProxy[] = running.filter(each => each.name === name)
    if (own.length > 0) {
      const [only] = own.length === 1 ? own.filter(({ isGenuine, config }) => isGenuine && config.ok) : []
      await file.save(only?.paths.join('\n') ?? 'none')
      return []
    }
    const paths: string[] = (await file.load())?.split('\n') ?? []
    const isRecent: boolean = context.deadline.today() - Number(file.savedAt) < maxStopMs
    if (!isRecent || !paths.every(each => usualPath.test(each))) return []
    const config = await readConfig(await proxy.loadReader(), paths, new ProxyFiles(context.probes))
    if (!config.ok) return []
    return [{ ...describeConfig(name, config), isStopped: true }]
  })
  return (await Promise.all(all)).flat()
}

/** The agent opens no certificate, because its file may contain the key. */
async function describeNeeds({ needs }: LocatedConfig, { probes }: OwnContext): Promise<Setting[]> {
  const all = needs.slice(0, maxNeeds).map(async (path): Promise<Setting[]> => {
    const about = await probes.describeFile(path)
    if (!about.ok && about.kind !== 'missing') return []
    const value: string = about.ok ? markTime(about.value.modified) : 'missing'
    return [{ name: `time of ${path}`, value, isOwn: true, isOptional: true }]
  })
  return (await Promise.all(all)).flat()
}

const resolveSeconds: number = 1

async function resolveNames({ pools }: LocatedConfig, { probes, deadline }: OwnContext): Promise<Setting[]> {
  const hosts = new Set(
    pools.flatMap(({ servers }) => servers.flatMap(each => splitAddress(each.address).host ?? [])),
  )
  const names: string[] = [...hosts].filter(
    each => /^[\w.-]+$/.test(each) && parseAddress(each) === undefined,
  )
  if (names.length === 0) return []
  const soon: Deadline = withinSeconds(resolveSeconds, deadline)
  const all = names.slice(0, limits.askedBackEnds).map(async (name): Promise<Setting[]> => {
    const found = await probes.resolve(name, undefined, soon)
    if (!found.ok && soon.signal.aborted) return []
    const value: string = found.ok ? unique(found.value).sort().join(' ') : 'none'
    return [{ name: `address of ${name}`, value, isOptional: true }]
  })
  return (await Promise.all(all)).flat()
}

/** That of the installed program. It is only asked after a change of its file. */
export async function findVersion(
  { process: program }: FoundProxy,
  context: OwnContext,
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

function describeConfig(name: string, config: Outcome<Pick<LocatedConfig, 'listSettings'>>): Section {
  return makeSection(`config of ${name}`, 'proxy', config.ok ? (config.value.listSettings?.() ?? []) : config)
}
