import type { Family } from '../../core/systems.ts'
import type { Deadline } from '../../probe/deadline.ts'
import { readTextFile } from '../../probe/host/text-file.ts'
import type { Probes } from '../../probe/probes.ts'
import { findProgram } from '../../probe/programs/command.ts'
import type { Account } from './account.ts'
import { type Agent, findAgents } from './agent.ts'

/** What decides how this host grants a permission. Plain data. */
export interface Host {
  readonly account: Account
  /** Whether the checks ran as root first, which can see everything. */
  readonly isRoot: boolean
  /** Names of groups by number. */
  readonly groups: Readonly<Record<number, string>>
  /** The running agents of this user. */
  readonly agents: readonly Agent[]
  readonly hasSystemd: boolean
  /** The scripts in /etc/init.d. */
  readonly services: readonly string[]
  /** undefined for a distribution of another family. */
  readonly family: Family | undefined
  /** Programs that grant access and are not installed. */
  readonly missingTools: readonly string[]
  /** The group that sees all processes although /proc is mounted with hidepid. */
  readonly processGroup: string | undefined
  /** sudo refuses users without a terminal, such as the agent. */
  readonly needsTerminal: boolean
  readonly enforcesSelinux: boolean
}

const fileLimit = 16_000_000

/** Reads them as root, as far as possible: the user may see less. */
export async function describeHost(account: Account, probes: Probes, deadline: Deadline): Promise<Host> {
  const read = async (path: string) => {
    const text = await readTextFile(path, fileLimit, probes)
    return text.ok ? text.value : ''
  }
  const [groups, mounts, sudoers, selinux, services, systemd, agents] = await Promise.all([
    probes.command('getent', ['group'], deadline),
    read('/proc/mounts'),
    read('/etc/sudoers'),
    read('/sys/fs/selinux/enforce'),
    probes.listFolder('/etc/init.d', 10_000),
    probes.describeFile('/run/systemd/system'),
    findAgents(account, probes),
  ])
  const lines = groups.ok ? groups.value.stdout.matchAll(/^([^:\n]+):[^:\n]*:(\d+):/gm) : []
  const names: Readonly<Record<number, string>> = Object.fromEntries(
    [...lines].map(([, name, id]) => [id, name]),
  )
  const [, processGroup] = /^\S+ \/proc proc \S*\bgid=(\d+)/m.exec(mounts) ?? []
  return {
    account,
    isRoot: process.getuid?.() === 0,
    groups: names,
    agents,
    hasSystemd: systemd.ok,
    services: services.ok ? services.value : [],
    family: (await probes.thisHost()).family,
    missingTools: ['setcap', 'setfacl', 'visudo'].filter(name => findProgram(name) === undefined),
    processGroup: processGroup === undefined ? undefined : (names[Number(processGroup)] ?? processGroup),
    needsTerminal: /^[ \t]*Defaults\s+requiretty/m.test(sudoers),
    enforcesSelinux: selinux.trim() === '1',
  }
}
