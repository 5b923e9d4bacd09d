/**
 * Checks whether a boot starts keepalived and the programs behind the service ports.
 * An "effect" is one thing that a `task` (a unit, a job or a script) does at boot, and an `obstacle` keeps it from happening.
 * Each result is `restored`, `lost`, or `not found`: the host may start the program in a way that the agent has not seen.
 */

import { type Boot, ofKeepalived } from '@lvs/host/boot'
import { readTextFile } from '@lvs/host/files'
import type { KeepalivedManager } from '@lvs/host/keepalived'
import { findMasterScript } from '@lvs/host/keepalived-conf'
import { runSsWithCgroups } from '@lvs/host/network'
import {
  keepalivedUnit,
  nameSettings,
  namesPort,
  parseContainerName,
  parseStarter,
  readSettings,
} from '@lvs/host/system'
import type { BootRequirement } from '#wire/boot.ts'
import type { OwnKeepalived, Roles } from '../roles.ts'
import {
  type BootNeedResult,
  type BootSearchResult,
  concludeFromObstacle,
  notFound,
  selectBootEffects,
  weighEffects,
} from '../search.ts'

/** The kinds of files that could start a program. If one of them is unreadable, a missing start does not count as lost. */
const topics = ['units', 'scripts'] as const
const maxPorts = 200
/** Units that start the programs of others. Their start at boot proves nothing about a program in their control group. */
const launcherUnitPattern = /^(?:cron|crond|atd|ssh|sshd|rc-local|getty@.*|user@.*)\.service$/

/**
 * Checks that a boot starts keepalived with its present file. Its own scripts cannot do that, so their effects do not count.
 * `manager` names its container, or a unit other than keepalived.service. `isExtra`: keepalived.service would use another file,
 * so only a command that names this file counts.
 */
export async function findKeepalived({ location }: OwnKeepalived, fullBoot: Boot): Promise<BootNeedResult> {
  const boot: Boot = { ...fullBoot, effects: fullBoot.effects.filter(({ task }) => task !== ofKeepalived) }
  const { manager, isExtra, path } = location
  const need: BootRequirement = { kind: 'keepalived', name: 'keepalived' }
  if (manager?.unit !== undefined) return { ...need, ...(await findService(manager.unit, boot)) }
  if (manager?.isContainer) return { ...need, ...(await findContainer(manager, boot)) }
  if (!isExtra) return { ...need, ...(await findService(keepalivedUnit, boot)) }
  const starts = selectBootEffects(boot, 'program', 'keepalived').filter(({ value }) => value?.includes(path))
  const found: BootSearchResult = weighEffects(starts, topics)
  const obstacle =
    found.effect === 'not found' ? ({ reason: 'other file', name: path } as const) : found.obstacle
  return { ...need, ...found, obstacle }
}

/**
 * Finds what starts a service at boot. It is restored if an effect of the boot starts it: a script of the boot, or of keepalived,
 * may start a service that is not enabled. Otherwise the result says why not: it is disabled or masked, its script cannot run,
 * or it is transient (from systemd-run).
 */
async function findService(name: string, boot: Boot): Promise<BootSearchResult> {
  // `startFile` has the `path` of the unit or init script, and an `obstacle` if that is not enabled. undefined: neither exists.
  const [startFile, unit] = [await boot.services.explain(name), await boot.services.load(name)]
  const aliases = boot.services.started.values().filter(({ identity }) => identity === unit?.identity)
  const bare: string = name.replace(/\.service$/, '')
  // A script may run the program itself. Only a daemon that detaches outlives it, which is only certain for these two programs.
  const launches = selectBootEffects(boot, 'program', bare)
    .filter(({ task }) => task !== name && !task.endsWith('.service'))
    .map(effect => ({
      ...effect,
      isSure: effect.isSure && /^(?:keepalived|nginx)$/.test(bare) && /^(?:-D)?$/.test(effect.value ?? ''),
    }))
  const starts = selectBootEffects(boot, 'service', name, ...aliases.map(alias => alias.name))
  const found: BootSearchResult = weighEffects(
    // Such a launch only counts if no enabled service exists.
    [...starts, ...(startFile?.obstacle || !startFile ? launches : [])],
    topics,
  )
  // A script that cannot run, such as one with CR LF, explains more than the failure of its unit. Its obstacle has a `line`.
  const brokenScript = boot.effects.find(
    ({ obstacle }) => obstacle?.name === startFile?.path && obstacle?.line !== undefined,
  )
  if (found.effect === 'restored') return found
  if (startFile?.obstacle !== undefined) {
    const certain: BootSearchResult = concludeFromObstacle(startFile.path, startFile.obstacle, topics)
    // With a `place`, something else in the boot may start the service, so the loss is not certain.
    return found.effect === 'not found' && found.place !== undefined
      ? { ...certain, effect: 'not found' }
      : certain
  }
  // The service is enabled, so no unreadable file could change the result: it has no topics.
  if (startFile !== undefined)
    return brokenScript
      ? concludeFromObstacle(startFile.path, brokenScript.obstacle, [])
      : { ...found, topics: [] }
  const isTransient: boolean = (await boot.files.list('/run/systemd/transient')).includes(name)
  return isTransient
    ? concludeFromObstacle(undefined, { reason: 'transient', name }, topics)
    : notFound(topics)
}

/** Finds out from its restart policy whether a container starts at boot. Only root can read that policy. */
async function findContainer(
  { engine, id }: Pick<KeepalivedManager, 'engine' | 'id'>,
  boot: Boot,
): Promise<BootSearchResult> {
  // `cri`: Kubernetes runs the container.
  if (engine === 'cri')
    return concludeFromObstacle(undefined, { reason: 'unknown form', name: 'Kubernetes' }, [])
  const about = { name: id?.slice(0, 12) ?? 'NAME', detail: engine ?? 'docker' }
  const path = `/var/lib/docker/containers/${id}/hostconfig.json`
  const [, policy] = /"RestartPolicy":\{"Name":"([\w-]*)"/.exec((await boot.files.read(path)) ?? '') ?? []
  if (policy === undefined)
    return concludeFromObstacle(undefined, { reason: 'unknown restart policy', ...about }, [])
  if (policy === 'always' || policy === 'unless-stopped') return findService('docker.service', boot)
  // A unit or a script may start it by a name that only its engine knows.
  return { effect: 'not found', obstacle: { reason: 'no restart policy', ...about } }
}

/**
 * Checks that a boot starts the program behind each service port. `local` are the services that a director serves itself, and
 * `targets` those that are forwarded to this host. The control groups of the sockets show the units, and the worst result counts.
 * If a service is stopped for the maintenance, its configuration files show its port.
 */
export async function findServices(
  { targets, local, director }: Roles,
  boot: Boot,
): Promise<BootNeedResult[]> {
  const ports = new Map<string, { readonly port: number; readonly mayWait: boolean }>()
  for (const { vip, protocol, port } of local)
    ports.set(`${protocol} ${port}`, {
      port,
      mayWait: director !== undefined && findMasterScript(vip, director.model) !== undefined,
    })
  for (const { service } of targets)
    if (service !== undefined)
      ports.set(`${service.protocol} ${service.port}`, { port: service.port, mayWait: false })
  if (ports.size === 0) return []
  const owners = await listOwners(boot)
  const settingsCache = new Map<string, Promise<string[]>>()
  const facts: BootNeedResult[] = []
  for (const [name, { port, mayWait }] of ports.entries().take(maxPorts)) {
    const groups: string[] = [...(owners.get(name) ?? [])].slice(0, 20)
    const results = await Promise.all(groups.map(group => findOwner(group, boot)))
    const known = results.filter(result => result !== undefined)
    const found =
      known.find(({ effect }) => effect !== 'restored') ??
      known[0] ??
      (await findByPort(port, settingsCache, boot))
    // A notify script may only start this program when the director gets the VIP. Then the boot need not start it.
    const waitsForVip: boolean = mayWait && !owners.has(name) && found.effect !== 'restored'
    if (!waitsForVip) facts.push({ kind: 'service', name, ...found })
  }
  const [skipped] = ports.keys().drop(maxPorts)
  if (skipped === undefined) return facts
  boot.files.noteExcess('units', maxPorts, 'ports of services')
  facts.push({ kind: 'service', name: skipped, effect: 'not found', topics: ['units'] })
  return facts
}

/** Returns the control groups of the sockets on each port, in the format of /proc/PID/cgroup. */
async function listOwners({ files: { probes, deadline } }: Boot): Promise<Map<string, Set<string>>> {
  const answer = await runSsWithCgroups('-Hlntup', probes, deadline)
  const owners = new Map<string, Set<string>>()
  for (const line of answer.ok ? answer.value.stdout.split('\n').slice(0, 5_000) : []) {
    const [protocol = '', , , , local = ''] = line.trim().split(/\s+/, 5)
    if (/^(?:127\.|\[::1\])/.test(local)) continue
    const [group, pid] = [/ cgroup:(\/\S+)/.exec(line)?.[1], /,pid=(\d+),/.exec(line)?.[1]]
    const file =
      group === undefined && pid !== undefined
        ? await readTextFile(`/proc/${pid}/cgroup`, 65_536, probes)
        : undefined
    owners
      .getOrInsert(`${protocol.toUpperCase()} ${local.slice(local.lastIndexOf(':') + 1)}`, new Set())
      .add(file?.ok ? file.value : `0::${group}`)
  }
  return owners
}

/**
 * Checks that a boot starts the unit or container of a control group.
 * Returns undefined if the group does not show what has started the program.
 */
async function findOwner(groups: string, boot: Boot): Promise<BootSearchResult | undefined> {
  const unit: string = /\/([\w@.-]{1,200}\.socket)$/m.exec(groups)?.[1] ?? parseStarter(groups) ?? ''
  const container = parseContainerName(groups)
  // docker-proxy listens for a container.
  if (unit === 'docker.service') return findContainer({ engine: 'docker' }, boot)
  if (!/\.(?:service|socket)$/.test(unit)) return container && findContainer(container, boot)
  return launcherUnitPattern.test(unit) ? undefined : findService(unit, boot)
}

/**
 * Finds the service for a port whose owner is unknown: a socket unit, or a service whose files in /etc name the port.
 * `configured` caches the lines of these files.
 */
async function findByPort(
  port: number,
  configured: Map<string, Promise<string[]>>,
  boot: Boot,
): Promise<BootSearchResult> {
  const { services, files } = boot
  const socket = services.started.values().find(({ ports }) => ports.includes(port))
  if (socket !== undefined) return findService(socket.name, boot)
  const inEtc = await files.list('/etc')
  const scripts: string[] = [...services.initScripts.keys()].map(
    path => `${path.slice('/etc/init.d/'.length)}.service`,
  )
  const found: BootSearchResult[] = []
  for (const name of [...(await services.listNames()), ...scripts]) {
    if (name === keepalivedUnit || files.deadline.signal.aborted) continue
    const paths: string[] = nameSettings(name).flatMap(each => (inEtc.includes(each) ? `/etc/${each}` : []))
    const settings = await configured.getOrInsertComputed(paths.join(), () =>
      readSettings(paths, files.probes),
    )
    if (namesPort('', settings, port)) found.push(await findService(name, boot))
  }
  const best = found.find(({ effect }) => effect === 'restored') ?? found[0]
  // A port in a file is only a clue to the program.
  return best?.effect === 'restored' ? best : { topics, ...best, effect: 'not found' }
}
