/**
 * Works out what a host does at boot by reading its units, network files, scripts and cron jobs. It runs none of them.
 * The prediction of a reboot uses the result.
 */

import type { Deadline } from '@lvs/plugin'
import { groupAlike } from '#data/group-alike.ts'
import { namesOf } from '#data/lists.ts'
import type { Interface } from '#network/parse/interface.ts'
import type { Probes } from '#probes/probes.ts'
import { networkDirectories } from '#system/systems.ts'
import { automaticTunnels } from '../parse/commands.ts'
import { listLines } from '../parse/lines.ts'
import type { BootCall, Programs } from './call.ts'
import type { BootEffect, BootOrigin, Obstacle } from './effect.ts'
import { BootFiles } from './files.ts'
import { plainName, startIfupdown } from './ifupdown.ts'
import { startNetworkManager } from './network-manager.ts'
import { isNetplanApplied, startNetworkd } from './networkd.ts'
import { KnownPrograms } from './programs.ts'
import { loadFirewalld } from './rules.ts'
import { startUnit, usualPath } from './start-unit.ts'
import { type KernelFiles, readKernelFiles } from './sysctl.ts'
import { nameUnitOf, Services, type SystemdUnit } from './units.ts'

/** What a host does at boot, as far as this user can read it. */
export interface Boot extends KernelFiles {
  readonly effects: readonly BootEffect[]
  readonly services: Services
  readonly files: BootFiles
}

/** What the caller knows about the host. */
export interface KnownBootInputs {
  readonly interfaces: readonly Interface[]
  /** Commands that keepalived runs. */
  readonly commands: readonly { readonly words: readonly string[]; readonly place: string }[]
  /** Scripts that may be meant for the boot. */
  readonly scripts: readonly string[]
}

/** The `task` of the effects of keepalived's own commands. For other effects, `task` names their unit or job. */
export const ofKeepalived = 'scripts of keepalived'

/** Files that are not interpreted. Only their words are recorded, because such a file may set up what it mentions. */
const otherFiles: readonly string[] = [
  `${networkDirectories.netplan}/*.yaml`,
  ...['network-scripts/ifcfg-*', 'network-scripts/route*', 'modules/*.modules'].map(
    each => `/etc/sysconfig/${each}`,
  ),
  ...['/etc/NetworkManager/dispatcher.d/*', '/etc/networkd-dispatcher/routable.d/*', '/sbin/ifup-local'],
  ...['/etc/local.d/*.start', '/etc/udev/rules.d/*.rules', '/etc/tmpfiles.d/*.conf'],
]

/** Limits for the scripts in /usr/local. A VIP script is short. */
const maxLocal = { files: 300, bytes: 16_000 }

/**
 * True for an interface that exists without configuration: the kernel finds its hardware, and a container gets its veth from
 * outside.
 */
export const isPreexistingInterface = ({ kind = 'veth' }: Interface): boolean => kind === 'veth'

/**
 * Reads the units, network files and scripts of this host, and returns what its next boot sets up, in the order of a boot.
 * An effect has `isSure` if the boot certainly reaches its line, and an `obstacle` if something keeps the boot from running it.
 */
export async function readBoot(known: KnownBootInputs, probes: Probes, deadline: Deadline): Promise<Boot> {
  const files = new BootFiles(probes, deadline)
  const [services, kernel] = [await Services.read(files), await readKernelFiles(files)]
  const given: Interface[] = known.interfaces.filter(isPreexistingInterface)
  const programs = new KnownPrograms(files, services, kernel, ['lo', ...automaticTunnels, ...namesOf(given)])
  const begin = (task: string, obstacle?: Obstacle): BootCall => {
    const environment = new Map([['PATH', usualPath]])
    return { task, place: task, isSure: services.hasSystemd, obstacle, environment, depth: 0 }
  }
  for (const path of (await Promise.all(otherFiles.map(file => files.expand(file)))).flat())
    programs.effects.mentionFile(
      (await files.read(path, path.includes('netplan') ? 'network' : undefined)) ?? '',
      path,
      begin(path),
    )
  const isEarly = ({ entries }: SystemdUnit): boolean =>
    entries.some(({ key, value }) => key === 'Unit.Before' && value.includes('network-pre.target'))
  const { early = [], late = [] } = Object.groupBy(services.started.values(), each =>
    isEarly(each) ? 'early' : 'late',
  )
  for (const { name } of early) await startUnit(name, begin(name), programs)
  await startManagers(known, begin, programs)
  for (const { name } of late) if (name !== 'rc-local.service') await startUnit(name, begin(name), programs)
  await startScripts(begin, programs)
  for (const { words, place } of known.commands)
    await programs.run(words, { ...begin(ofKeepalived), place }, 'caller')
  await followUnstarted(known, begin, programs)
  const isApplied: boolean = (await services.load('systemd-sysctl.service'))?.isMasked === false
  return {
    ...kernel,
    assignments: isApplied ? kernel.assignments : [],
    effects: programs.effects.all,
    services,
    files,
  }
}

/** Makes the context for the first command of a unit, job or script. `task` is its name. */
type Begin = (task: string, obstacle?: Obstacle) => BootCall

/** Returns the origin of everything that a service does, or undefined if the host does not have it. */
async function findOrigin(name: string, begin: Begin, { services }: Programs): Promise<BootCall | undefined> {
  const service = await services.explain(name)
  const failed: Obstacle | undefined = services.hasFailed(name) ? { reason: 'failed', name } : undefined
  return service && { ...begin(name, service.obstacle ?? failed), place: service.path }
}

async function startManagers(
  { interfaces }: KnownBootInputs,
  begin: Begin,
  programs: Programs,
): Promise<void> {
  const [firewalld, ifupdown, networkd, manager] = await Promise.all(
    ['firewalld', 'networking', 'systemd-networkd', 'NetworkManager'].map(name =>
      findOrigin(`${name}.service`, begin, programs),
    ),
  )
  if (firewalld) await loadFirewalld(firewalld, programs)
  const hasUdev: boolean = programs.services.hasMetConditions('systemd-udevd.service')
  const hardware: string[] = hasUdev ? namesOf(interfaces.filter(isPreexistingInterface)) : []
  if (ifupdown && (await programs.testFile('-x', '/sbin/ifup')) !== false)
    await startIfupdown(ifupdown, hardware, programs)
  // netplan starts systemd-networkd without enabling it.
  const isGenerated: boolean =
    networkd?.obstacle?.reason === 'disabled' && (await isNetplanApplied(programs.files))
  if (networkd)
    await startNetworkd(isGenerated ? { ...networkd, obstacle: undefined } : networkd, interfaces, programs)
  if (manager) await startNetworkManager(manager, programs)
}

async function startScripts(begin: Begin, programs: Programs): Promise<void> {
  const { services, files } = programs
  for (const [path, isEnabled] of services.initScripts)
    if (isEnabled) await startUnit(nameUnitOf(path.slice('/etc/init.d/'.length)), begin(path), programs)
  // A generator enables rc-local.service at each boot, if /etc/rc.local is executable.
  if ((await services.load('rc-local.service')) === undefined)
    await programs.run(['/etc/rc.local'], { ...begin('rc.local'), isSure: false }, 'kernel')
  else await startUnit('rc-local.service', begin('rc.local'), programs)
  const ofDebian = await findOrigin('cron.service', begin, programs)
  const cron = ofDebian ?? (await findOrigin('crond.service', begin, programs))
  if (cron === undefined) return
  const shared: string[] = ['/etc/crontab', ...(await files.expand('/etc/cron.d/*', 'cron'))]
  for (const path of [...shared, ofDebian ? '/var/spool/cron/crontabs/root' : '/var/spool/cron/root']) {
    const isSkipped: boolean = ofDebian !== undefined && !plainName.test(path)
    const obstacle: Obstacle | undefined =
      cron.obstacle ?? (isSkipped ? { reason: 'dotted name', name: path } : undefined)
    await runCronJobs(path, shared.includes(path), { ...cron, obstacle }, programs)
  }
}

/** Follows the @reboot jobs of a crontab. `isShared` is true if each job names its user. */
async function runCronJobs(
  path: string,
  isShared: boolean,
  cron: BootOrigin,
  programs: Programs,
): Promise<void> {
  const [text = '', about] = [await programs.files.read(path, 'cron'), await programs.files.describe(path)]
  const lines = listLines(text, path)
  // cron ignores the whole file if others may change it, or if a line has a mistake or no end.
  const isAccepted: boolean =
    about.ok &&
    about.value.owner === 0 &&
    (about.value.mode & (isShared ? 0o22 : 0o177)) === 0 &&
    text.endsWith('\n') &&
    lines.every(line => /^\w+ ?=|^(?:@[a-z]+|(?:[\d*,/-]+ ){3}\S+ \S+) \S+/.test(line.text))
  const environment = new Map([['PATH', '/usr/bin:/bin']])
  for (const { text: line, place } of lines) {
    const [, name, value = ''] = /^(\w+) ?= ?["']?([^"']*)/.exec(line) ?? []
    if (name !== undefined) environment.set(name, value)
    const [, user, command] = (isShared ? /^@reboot (\S+) (.*)/ : /^@reboot()(.*)/).exec(line) ?? []
    // The job must run as root. cron turns % into a line break, and a carriage return anywhere in the file raises a doubt too.
    const isSure: boolean =
      cron.isSure &&
      isAccepted &&
      /^(?:root|)$/.test(user ?? '') &&
      !/[%\r]/.test(text.includes('\r') ? text : line)
    const call: BootCall = { ...cron, task: place, place, isSure, environment, depth: 0 }
    if (command !== undefined) await programs.runLine(command, call)
  }
}

/** Returns the words of each line that may start a unit in a way that the agent does not follow. */
function listNamedUnits(effects: readonly BootEffect[]): Set<string> {
  const words: BootEffect[] = effects.filter(
    ({ kind, obstacle }) => kind === 'mention' && obstacle === undefined,
  )
  const lines = groupAlike(words, ({ place }) => place).map(line => namesOf(line))
  return new Set(lines.filter(line => /\bsystemctl\b.*\b(?:re)?start\b/.test(line.join())).flat())
}

/** Follows the units and scripts that no boot starts, each with that `obstacle`. They may explain what was set up by hand. */
async function followUnstarted(known: KnownBootInputs, begin: Begin, programs: Programs): Promise<void> {
  const { files, services, called, effects } = programs
  const started = new Set(
    effects.all.flatMap(({ kind, name, obstacle }) => (kind === 'service' && !obstacle ? name : [])),
  )
  const named: ReadonlySet<string> = listNamedUnits(effects.all)
  const loaders: string[] = ['nftables', 'netfilter-persistent', 'iptables', 'ip6tables', 'ufw'].map(
    each => `${each}.service`,
  )
  for (const name of new Set([
    ...services.possible,
    ...(await services.listNames(['/etc/systemd/system'])),
    ...loaders,
  ])) {
    const obstacle = started.has(name) ? undefined : (await services.explain(name))?.obstacle
    if (obstacle === undefined) continue
    const isNamed: boolean = named.has(name) || named.has(name.replace(/\.service$/, ''))
    const mayStart: boolean = services.possible.has(name) || (isNamed && obstacle.reason !== 'masked')
    await startUnit(name, mayStart ? { ...begin(name), isSure: false } : begin(name, obstacle), programs)
  }
  const local = await Promise.all(['/usr/local/sbin/*', '/usr/local/bin/*'].map(each => files.expand(each)))
  for (const name of [
    ...services.initScripts.keys(),
    ...known.scripts,
    ...local.flat().slice(0, maxLocal.files),
  ]) {
    const about = called.has(name) ? undefined : await files.describe(name)
    const reason = services.initScripts.has(name) ? 'init script disabled' : 'not called'
    if (about?.ok && about.value.size <= maxLocal.bytes)
      await programs.run([name, 'start'], begin(name, { reason, name }), 'caller')
  }
}
