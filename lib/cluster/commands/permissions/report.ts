import { type Source, sources } from '@lvs/checks/core'
import { exitCodes } from '@lvs/plugin'
import { type Result, renderLine } from '@lvs/plugin/runner'
import { clean, count, joinWords } from '@lvs/plugin/text'
import { type Host, planCommands } from './grants.ts'
import type { Lacks } from './lacks.ts'

/** The problems as comments, then the commands: a shell can run the whole output. */
export function renderReport(lacks: Lacks, host: Host, calls: number): Result {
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
  const lines = [...remarks.map(each => `# ${clean(each)}`), ...commands]
  return {
    exitCode: exitCodes[state],
    stdout: `# ${renderLine('LVS PERMISSIONS', state, summary)}${lines.map(line => `${line}\n`).join('')}`,
  }
}

/** Something that the user lacks, and what follows from that. Two sentences. */
interface Shortage {
  readonly text: string
  readonly effect: string
}

function listProblems(lacks: Lacks, name: string): Shortage[] {
  const problems: Shortage[] = []
  const add = (text: string, effect: string) => problems.push({ text, effect })
  if (lacks.door !== undefined)
    add(
      `the door is not open for all checks of ${name}`,
      'Without it, they may miss the log, the packet filter, limits of IPVS, open files, and the statistics and errors of a proxy.',
    )
  for (const refusal of lacks.refusals) add(refusal, `So the checks only see what ${name} may read.`)
  if (lacks.unseen.length > 0)
    add(`${name} cannot read ${joinWords(lacks.unseen, 10)}`, 'The door changes none of these files.')
  if (lacks.closed.length > 0)
    add(
      `${name} cannot read ${joinWords(lacks.closed.map(({ path }) => path))}`,
      'The options of a check name it.',
    )
  if (lacks.ping !== undefined) add(`${name} cannot run ping`, withoutSource(sources.ping))
  if (lacks.noLog)
    add('this host has no log of keepalived', 'Install rsyslog, or use the check with --no-log.')
  if (lacks.processes)
    add(`${name} cannot see the processes of other users`, withoutSource(sources.processes))
  for (const program of lacks.programs) {
    const source = Object.entries<Source>(sources).find(([id]) => id === program || id === `${program} -Sn`)
    add(`${program} is not installed`, withoutSource(source?.[1]))
  }
  return problems
}

function withoutSource(source: Source | undefined): string {
  return `Without this, the checks do not see ${source?.why ?? 'most of this host'}.`
}
