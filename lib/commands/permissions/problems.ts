import { basename } from 'node:path'
import { type Source, sources } from '../../core/permissions.ts'
import { joinWords } from '../../core/text.ts'
import type { Host } from './host.ts'
import type { Closed, Lacks } from './lacks.ts'
import { isNeeded } from './packages.ts'

/** Something that the user of the agent lacks, and what the checks do not see without it. Two sentences. */
export interface Obstacle {
  readonly text: string
  readonly effect: string
}

export function listProblems(lacks: Lacks, { account, agents }: Host): Obstacle[] {
  const { name } = account
  const problems: Obstacle[] = []
  const add = (text: string, effect: string) => problems.push({ text, effect })
  for (const [effect, files] of Map.groupBy(lacks.closed, effectOf))
    add(`${name} cannot read ${joinWords(files.map(({ path }) => path))}`, effect)
  if (lacks.ofContainer?.includes('config'))
    add(
      `${name} cannot read keepalived.conf in its container`,
      'Mount it from this host, and name it with --config.',
    )
  if (lacks.ofContainer?.includes('log'))
    add(
      `${name} cannot read the log of the container`,
      'Let it log to the journal, or use the check with --no-log.',
    )
  if (lacks.journal) add(`${name} cannot read the journal`, withoutSource(sources.journal))
  if (lacks.noLog)
    add('this host has no log of keepalived', 'Install rsyslog, or use the check with --no-log.')
  if (lacks.processes)
    add(`${name} cannot see the processes of other users`, withoutSource(sources.processes))
  for (const program of new Set(lacks.refused.map(nameOf)))
    add(`${name} cannot run ${program}`, withoutProgram(program))
  for (const program of lacks.programs)
    if (isNeeded(program)) add(`${program} is not installed`, withoutProgram(program))
  for (const agent of new Set(agents.flatMap(each => (each.isStale ? [each.name] : []))))
    add(`${agent} runs without a group of ${name}`, 'It reads the groups when it starts.')
  return problems
}

function effectOf({ use }: Closed): string {
  if (use === 'config' || use === 'list') return withoutSource(sources['keepalived.conf'])
  if (use === 'log') return withoutSource(sources.journal)
  return use === 'see' ? 'keepalived runs it, and a check tests it.' : 'The options of a check name it.'
}

/** timeout(1) runs tcpdump. */
function nameOf(words: readonly string[]): string {
  const names = words.map(word => basename(word))
  return (names[0] === 'timeout' ? names[2] : names[0]) ?? ''
}

/** Many sources need ip. */
function withoutProgram(program: string): string {
  const isUser = ([id, { sudo = [] }]: [string, Source]) =>
    id === program || sudo.some(line => nameOf(line.split(' ')) === program)
  return withoutSource(program === 'ip' ? undefined : Object.entries<Source>(sources).find(isUser)?.[1])
}

function withoutSource(source: Source | undefined): string {
  return `Without this, the checks do not see ${source?.why ?? 'most of this host'}.`
}
