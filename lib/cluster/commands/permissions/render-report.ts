/** Formats the report of `lvs-checks permissions`. */

import { type FactSource, factSources } from '@lvs/checks/runtime'
import { type Result, renderLine } from '@lvs/plugin/runner'
import { clean, count, joinWords, quote } from '@lvs/plugin/text'
import { makeResult } from '#load/options/command.ts'
import { type GrantHost, planCommands } from './grants.ts'
import type { MissingAccess } from './missing-access.ts'
import type { AccessProblem } from './problem.ts'

/** Prints the problems as shell comments, then the commands, so that a shell can run the whole output. */
export function renderReport(lacks: MissingAccess, host: GrantHost, calls: number): Result {
  const problems = listProblems(lacks, host.account.name)
  const [first, ...others] = problems
  const { account, isRoot, enforcesSelinux } = host
  const state = first === undefined ? 'OK' : 'WARNING'
  const more = others.length === 0 ? '' : ` (and ${others.length} more)`
  const summary =
    first === undefined
      ? `${account.name} can read everything that the checks on this host need (${count(calls, 'command')})`
      : `${first.text}${more}`
  const commands = planCommands(lacks, host)
  const remarks = [
    ...problems.map(({ text, effect }) => `${text}. ${effect}`),
    ...(enforcesSelinux ? ['SELinux is enforcing. This command does not test its rules.'] : []),
    ...(commands.length === 0 ? [] : ['Run these commands as root, or pipe this output to sh.']),
    ...(first === undefined || isRoot ? [] : ['Then test again: root finds more.']),
  ]
  const lines = [...remarks.map(remark => `# ${clean(remark)}`), ...commands]
  return makeResult(
    state,
    `# ${renderLine('LVS PERMISSIONS', state, summary)}${lines.map(line => `${line}\n`).join('')}`,
  )
}

function listProblems(lacks: MissingAccess, name: string): AccessProblem[] {
  const problems: AccessProblem[] = []
  const add = (text: string, effect: string) => problems.push({ text, effect })
  problems.push(...(lacks.allowedHosts?.problems ?? []))
  if (lacks.helper !== undefined)
    add(
      `the privileged helper is not enabled for all checks of ${name}`,
      'Without it, they may miss the log, the firewall, limits of IPVS, open files, and the statistics and errors of a proxy.',
    )
  if (lacks.unneeded.length > 0)
    add(
      `the privileged helper allows ${joinWords(lacks.unneeded.map(each => quote(each)))}, but no ssh key or NRPE command of ${name} needs that`,
      'To keep such an option, allow it by hand: see lvs-checks door --help.',
    )
  for (const refusal of lacks.refusals) add(refusal, `So the checks only see what ${name} may read.`)
  if (lacks.unseen.length > 0)
    add(
      `${name} cannot read ${joinWords(lacks.unseen, 10)}`,
      'The privileged helper changes none of these files.',
    )
  if (lacks.closed.length > 0)
    add(
      `${name} cannot read ${joinWords(lacks.closed.map(({ path }) => path))}`,
      'The checks need that access.',
    )
  if (lacks.sudo?.rules !== undefined)
    add(
      `${name} lacks the current rules for sudo`,
      'Without them, the checks may miss the log, the firewall, and what only ipvsadm shows.',
    )
  if (lacks.sudo?.refusal !== undefined)
    add(
      `sudo ignores the rules for ${name}`,
      `Make sure that /etc/sudoers includes /etc/sudoers.d: ${lacks.sudo.refusal}`,
    )
  if (lacks.ping !== undefined) add(`${name} cannot run ping`, withoutSource(factSources.ping))
  if (lacks.noLog)
    add('this host has no log of keepalived', 'Install rsyslog, or use the check with --no-log.')
  if (lacks.processes)
    add(`${name} cannot see the processes of other users`, withoutSource(factSources.processes))
  for (const program of lacks.programs) {
    // A source says what the checks read with a program. That of ipvsadm has the id `ipvsadm -Sn`.
    const source = Object.entries<FactSource>(factSources).find(
      ([id]) => id === program || id === `${program} -Sn`,
    )
    add(`${program} is not installed`, withoutSource(source?.[1]))
  }
  return problems
}

function withoutSource(source: FactSource | undefined): string {
  return `Without this, the checks do not see ${source?.why ?? 'most of this host'}.`
}
