/** Builds the shell commands that grant the missing permissions, for the output of `lvs-checks permissions`. */

import { formatAcl } from '@lvs/host/files'
import { type DistributionFamily, systems, type Tool } from '@lvs/host/system'
import { quoteWord } from '@lvs/plugin/text'
import { type AccessBarrier, isOpenToGroup } from './access-barriers.ts'
import type { AgentAccount } from './account.ts'
import type { MissingAccess } from './missing-access.ts'
import { renderSudoCommands } from './sudo-rules.ts'

/** The facts about this host that decide which commands grant a permission. Plain data. */
export interface GrantHost {
  readonly account: AgentAccount
  /** Whether the checks ran as root first, which can see everything. */
  readonly isRoot: boolean
  /** The family of the Linux distribution; undefined if it is not a known one. */
  readonly family: DistributionFamily | undefined
  /** Programs that grant access and are not installed. */
  readonly missingTools: readonly Tool[]
  readonly enforcesSelinux: boolean
  /** True for --no-door. */
  readonly avoidsHelper?: boolean
}

/**
 * Commands that create a group that sees all processes although /proc is mounted with hidepid.
 * The privileged helper gives this group to its worker.
 */
const showProcesses: readonly string[] = [
  'groupadd -f procview',
  'mount -o remount,gid=procview /proc',
  `sed -i '/^[^#].*hidepid=/s/hidepid=[a-z0-9]*/&,gid=procview/' /etc/fstab`,
]

/**
 * Returns a minimal list of commands that give the user of the agent what it lacks. `closed` are the files that it cannot read,
 * each with its `barriers`: the paths on the way whose mode denies access. `helper` is set if the privileged helper ("door")
 * must be enabled, `unneeded` are options that it should not allow, and `processes` is true if /proc hides them.
 */
export function planCommands(
  { programs, helper, unneeded, closed, ping, processes, sudo, allowedHosts }: MissingAccess,
  host: GrantHost,
): string[] {
  const { name, gid, group } = host.account
  // One barrier for each path. A directory may lack both `x` and `rx`: the longer one comes last, and wins.
  const barriers = new Map(
    closed
      .flatMap(path => path.barriers)
      .toSorted((one, other) => one.lacks.length - other.lacks.length)
      .map(barrier => [barrier.path, barrier]),
  )
  // `listed` files get an ACL, and `regrouped` ones the group of the agent. A file gets an ACL with --no-door, if its group may
  // write to it (mode bit 2), which the agent must not inherit, or if a group other than root and ours would lose its access.
  const { listed = [], regrouped = [] } = Object.groupBy(barriers.values(), each =>
    host.avoidsHelper || each.groupMode & 2 || (isOpenToGroup(each) && each.gid !== 0 && each.gid !== gid)
      ? 'listed'
      : 'regrouped',
  )
  const modes = Map.groupBy(
    regrouped.filter(each => !isOpenToGroup(each)),
    ({ lacks }) => lacks,
  )
  const needs: Partial<Record<Tool, unknown>> = { setcap: ping, setfacl: listed[0], sudo: sudo?.rules }
  const tools: Tool[] = host.missingTools.filter(tool => needs[tool] !== undefined)
  const allow: string = helper?.allow.map(each => ` --allow ${quoteWord(each)}`).join('') ?? ''
  return [
    ...(allowedHosts?.commands ?? []),
    ...installPrograms([...programs, ...tools], host.family),
    ...(processes && !host.avoidsHelper ? showProcesses : []),
    ...(helper
      ? [`${helper.program} door --open --user ${quoteWord(name)}${helper.prunes ? ' --prune' : ''}${allow}`]
      : []),
    ...(unneeded.length > 0
      ? [`${quoteWord(process.execPath)} door --open --user ${quoteWord(name)} --prune`]
      : []),
    ...(regrouped.length > 0 ? [`chgrp ${quoteWord(group)} ${listPaths(regrouped)}`] : []),
    ...[...modes].map(([mode, some]) => `chmod g+${mode} ${listPaths(some)}`),
    ...listed.map(
      each => `setfacl -m ${formatAcl(name, each.lacks, each.groupMode)} ${quoteWord(each.path)}`,
    ),
    ...(ping === undefined ? [] : [`setcap cap_net_raw+ep ${quoteWord(ping)}`]),
    ...(sudo?.rules === undefined ? [] : renderSudoCommands(name, sudo.rules)),
  ]
}

function listPaths(barriers: readonly AccessBarrier[]): string {
  return barriers.map(({ path }) => quoteWord(path)).join(' ')
}

function installPrograms(missing: readonly Tool[], family: DistributionFamily | undefined): string[] {
  if (missing.length === 0) return []
  if (family === undefined) return [`# Install these programs: ${missing.join(' ')}`]
  const { installer, packages } = systems[family]
  const names = new Set<string>(missing.map(program => packages[program]))
  // The shell that runs these commands may read them from stdin.
  return [`${installer} install -y ${[...names].join(' ')} </dev/null`]
}
