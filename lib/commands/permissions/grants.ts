import { basename } from 'node:path'
import { nftShortcuts } from '../../core/permissions.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { sudoersRule, sudoersUser, withTimeout } from '../../core/sudoers-word.ts'
import { listSystems, systems, type Tool } from '../../core/systems.ts'
import { usualUsers } from './account.ts'
import type { Agent } from './agent.ts'
import type { Barrier } from './barrier.ts'
import type { Host } from './host.ts'
import type { Lacks } from './lacks.ts'
import { isNeeded } from './packages.ts'

/** The fewest shell commands that give the user of the agent what it lacks. */
export function planCommands(lacks: Lacks, host: Host): string[] {
  const barriers = new Map(lacks.closed.flatMap(each => each.barriers).map(each => [each.path, each]))
  const ways = Map.groupBy(barriers.values(), barrier => chooseWay(barrier, host))
  const groups = new Set([
    ...(ways.get('join the group') ?? []).map(({ gid }) => host.groups[gid] ?? String(gid)),
    ...(lacks.journal ? ['systemd-journal'] : []),
    ...(lacks.processes ? [host.processGroup ?? processGroup] : []),
  ])
  const commands = [
    ...changeGroups(ways.get('change the group') ?? [], host),
    ...openToGroup([...(ways.get('change the group') ?? []), ...(ways.get('join the group') ?? [])]),
    ...changeAccessLists(ways.get('add to the access list') ?? [], host),
    ...(lacks.processes && host.processGroup === undefined ? showProcesses : []),
    ...(groups.size > 0
      ? [`usermod -aG ${quoteWord([...groups].join(','))} ${quoteWord(host.account.name)}`]
      : []),
    ...allowPrograms(lacks, host),
  ]
  const uses: Readonly<Record<string, boolean>> = {
    setfacl: ways.has('add to the access list'),
    setcap: lacks.refused.some(isForEverybody),
    visudo: !lacks.refused.every(isForEverybody),
  }
  const tools = host.missingTools.filter(tool => uses[tool])
  return [
    ...installPrograms([...lacks.programs, ...tools], host),
    ...commands,
    ...restartAgents(groups.size > 0 ? host.agents : host.agents.filter(({ isStale }) => isStale), host),
  ]
}

type Way = 'join the group' | 'change the group' | 'add to the access list'

/** Their members may read logs, and nothing else. */
const logGroups = ['adm', 'systemd-journal']

/**
 * After a rotation, the new log file has the same group: the user joins it. Any other group may open more than this file.
 * If its members use the file, it keeps its group.
 */
function chooseWay({ gid, isOpenToGroup, isWritableByGroup }: Barrier, { groups, account }: Host): Way {
  if (logGroups.includes(groups[gid] ?? '')) return 'join the group'
  // With a new group, the agent could change keepalived.conf, and so run any command as root.
  if (isWritableByGroup) return 'add to the access list'
  return isOpenToGroup && gid !== 0 && gid !== account.gid ? 'add to the access list' : 'change the group'
}

function changeGroups(barriers: readonly Barrier[], { account }: Host): string[] {
  return barriers.length === 0 ? [] : [`chgrp ${quoteWord(account.group)} ${listPaths(barriers)}`]
}

function openToGroup(barriers: readonly Barrier[]): string[] {
  const closed = barriers.filter(({ isOpenToGroup }) => !isOpenToGroup)
  const modes = Map.groupBy(closed, ({ lacks }) => lacks)
  return [...modes].map(([mode, some]) => `chmod g+${mode} ${listPaths(some)}`)
}

function listPaths(barriers: readonly Barrier[]): string {
  return barriers.map(({ path }) => quoteWord(path)).join(' ')
}

function changeAccessLists(barriers: readonly Barrier[], { account }: Host): string[] {
  return barriers.map(
    ({ path, lacks }) => `setfacl -m ${quoteWord(`u:${account.name}:${lacks}`)} ${quoteWord(path)}`,
  )
}

/** Its members see all processes, although /proc is mounted with hidepid. */
const processGroup = 'procview'
const showProcesses = [
  `groupadd -f ${processGroup}`,
  `mount -o remount,gid=${processGroup} /proc`,
  `sed -i '/^[^#].*hidepid=/s/hidepid=[a-z0-9]*/&,gid=${processGroup}/' /etc/fstab`,
]

/** Debian and Red Hat let every user run them, so a capability opens nothing new. sudo would need a line for each VIP. */
const isForEverybody = ([path = '']: readonly string[]) =>
  ['arping', 'ndisc6', 'ping'].includes(basename(path))

function allowPrograms({ refused, bySudo }: Lacks, host: Host): string[] {
  const paths = new Set(refused.filter(isForEverybody).map(([path = '']) => quoteWord(path)))
  const others = refused.filter(each => !isForEverybody(each))
  return [
    ...(paths.size > 0 ? [`setcap cap_net_raw+ep ${[...paths].join(' cap_net_raw+ep ')}`] : []),
    ...(others.length > 0 ? writeSudoers([...bySudo, ...others], host) : []),
  ]
}

/** A user of ssh has its own file, so that its rules do not replace those of NRPE. */
function locateSudoers(user: string): string {
  return `/etc/sudoers.d/lvs-checks${usualUsers.includes(user) ? '' : `-${user.replace(/[^\w-]/g, '_')}`}`
}

/** sudo ignores a file with a dot in its name, so it never reads one that visudo has not verified. */
function writeSudoers(commands: Lacks['refused'], { account, needsTerminal }: Host): string[] {
  const sudoersFile: string = locateSudoers(account.name)
  const draft = `${sudoersFile}.new`
  return [
    // On a full disk, the file would be empty, and visudo would accept that.
    `cat >${draft} <<'END' || rm -f ${draft}`,
    ...(needsTerminal ? [`Defaults:${sudoersUser(account.name)} !requiretty`] : []),
    ...commands
      .flatMap(addShortcuts)
      .map(([path = '', ...argv]) => withTimeout(path, argv))
      .map(([path, ...argv]) => sudoersRule(account.name, path, argv)),
    'END',
    `chmod 0440 ${draft}`,
    `visudo -cf ${draft} && mv ${draft} ${sudoersFile}`,
  ]
}

function addShortcuts(words: readonly string[]): (readonly string[])[] {
  const [path = ''] = words
  return [words, ...(basename(path) === 'nft' ? nftShortcuts : []).map(each => [path, ...each.split(' ')])]
}

function installPrograms(programs: readonly string[], { family }: Host): string[] {
  const missing: readonly Tool[] = programs.filter(isNeeded)
  if (missing.length === 0) return []
  if (family === undefined) return [`# Install these programs: ${missing.join(' ')}`]
  const { installer, packages } = systems[family]
  const names = new Set<string>(missing.map(program => packages[program]))
  // The shell that runs these commands may read them from stdin.
  return [`${installer} install -y ${[...names].join(' ')} </dev/null`]
}

/** A process reads its groups when it starts. */
function restartAgents(agents: readonly Agent[], { hasSystemd, services }: Host): string[] {
  const commands = agents.map(({ name, unit }) => {
    if (hasSystemd && unit !== undefined) return `systemctl restart ${quoteWord(unit)}`
    const names: readonly string[] = name === 'nrpe' ? listSystems().map(({ nrpe }) => nrpe.unit) : [name]
    const service = services.find(each => names.includes(each))
    return service === undefined
      ? `# Restart ${name}: it reads its groups when it starts.`
      : `service ${service} restart`
  })
  return [...new Set(commands)]
}
