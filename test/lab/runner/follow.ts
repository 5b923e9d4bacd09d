/** Follows the steps that `lvs-checks status` prints, as a user would. */

import { setTimeout as sleep } from 'node:timers/promises'
import type { NextStep } from '../../../lib/cluster/report/sentences/steps.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { cleanCommand } from '../../../lib/plugin/output/show-command.ts'
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'
import { diagnose, explainAll } from '../../cluster/diagnose.ts'
import type { Run } from '../../support/binary.ts'

/** The hosts that a printed step can name. */
export interface Names {
  readonly all: readonly string[]
  readonly directors: readonly string[]
  readonly monitor: string
}

/** A user's way to a cluster with a fault. */
export interface Console {
  readonly names: Names
  /** Functions of bash for the programs that its hosts lack. The checks do not see them. */
  readonly standIns: string
  /** Matches the commands for which they have no stand-in either. */
  readonly lacks?: RegExp
  /** Runs a script as root. */
  run(host: string, script: string): Promise<Run>
  /** Waits for good answers to a real client. Returns the last bad one if the time is over before. */
  askClient(): Promise<string | undefined>
  /** The same while a director is stopped. Default: askClient. */
  askAfterFailover?(): Promise<string | undefined>
  askStatus(): Promise<Snapshot>
  /** The runs of `status` until the consequences of a fault have ended. Default: 3. */
  readonly maxRuns?: number
  /** The fix must survive each of these events on the hosts that it has changed. */
  readonly events?: readonly (readonly [
    name: string,
    happen: (hosts: readonly string[]) => Promise<unknown>,
  ])[]
}

/** What a user knows beyond the printed steps. */
export interface Reader<Work> {
  /** Does what a step asks for in words, such as an edit. Without it, such a fix is not followed. */
  readonly byHand?: Work
  /** Matches the steps whose condition is false. */
  readonly skips?: RegExp
  /** Why no single command on that host can bring the clients back, so that they need the later steps too. */
  readonly needsSequel?: string
  /** The rules that `status` rightly reports after the fix. */
  readonly remains?: readonly string[]
}

export interface Followed {
  readonly outcome: /** The printed commands ran. Then a real client got its answers, and `status` was OK. */
    | 'fixed'
    /** The same, but the fix is in words, and the scenario did what they say. */
    | 'fixed by hand'
    /** The first step only looks. Its command has no placeholder, and ran without an error. */
    | 'next step'
    /** The first step has no command, and the scenario does not follow it. */
    | 'in words'
    /** The first step only looks, with a program that the hosts lack. Or a trial has nothing that it can judge. */
    | 'not tried'
    /** A command had an error, or the fault remained. */
    | 'failed'
  /** The reason of a failure, or else what the fix has survived and what remains. */
  readonly note: string
  /** The commands that have changed a host in a trial. */
  readonly commands?: readonly string[]
}

/** These rules report the last minutes of the log, so no fix ends them at once. */
const history: readonly string[] = ['log-errors', 'recent-failover', 'flapping']

/** Words in capitals that programs expect. */
const keywords =
  /\b(VI_\w+|INPUT|OUTPUT|FORWARD|(PRE|POST)ROUTING|ACCEPT|DROP|REJECT|MARK|REDIRECT|[DS]?NAT|MASQUERADE|TUN|NOTRACK|LOCAL|NEW|FIN|SYN|RST|ACK|CONT|HUP|STATE|BACKUP|HTTP|_TRANSPORT)\b/g

/** In quotes, `status` prints `<`, `>` and `|` as other characters, so nobody can paste these either. */
export function findPlaceholder(command: string): string | undefined {
  return /[A-Z]{3,}|[…‹›¦]|\.\.\./.exec(cleanCommand(command).replace(keywords, ''))?.[0]
}

/** `command` is as printed. */
export interface Task extends Pick<NextStep, 'kind' | 'command'> {
  readonly line: string
  readonly hosts: readonly string[]
  readonly needsHand: boolean
  /** It completes the fix before it: it loads an edit, announces a VIP, or keeps a setting for the next boot. */
  readonly isSequel?: boolean
}

/** The steps of a cause without their alternatives, and without the advice for later. */
export function listTasks(steps: readonly NextStep[], names: Names): Task[] {
  // A step without a host is for that of the step before. The user begins on the monitoring host.
  let hosts: readonly string[] = [names.monitor]
  return steps
    .filter(({ label }) => !/^(or|for the next failover|if that does not help)\b/.test(label))
    .map(({ kind, label, lead, text, command }) => {
      hosts = findHosts(label, names) ?? findHosts(lead, names) ?? hosts
      // A back end has only its address.
      const needsHand = command === undefined || /, then\b|^On [\d.]+,/.test(lead)
      const isSequel: boolean = /^(then|to keep it)\b/.test(label) || /^Then\b|, then run\b/.test(lead)
      const line: string = `${label}: ${text}`
      return { kind, command: command && cleanCommand(command), line, hosts, needsHand, isSequel }
    })
}

/** The hosts that a step names. */
export function findHosts(words: string, names: Names): readonly string[] | undefined {
  if (/\bon routers and\b/.test(words)) return [names.monitor]
  if (/\bon (both|all|each) directors?\b/i.test(words)) return names.directors
  const hostName = `(?:${names.all.join('|')})\\b`
  const namedHosts = new RegExp(`\\bon (${hostName}(?:(?:, | and )${hostName})*)`, 'i')
  return namedHosts.exec(words)?.[1]?.split(/, | and /)
}

/** Follows only the first step of the first cause. If that is a fix, it must be enough for the clients. */
export async function follow(
  snapshot: Snapshot,
  console: Console,
  reader: Reader<() => Promise<unknown>>,
): Promise<Followed> {
  const { byHand, skips } = reader
  const [first, ...later] = listTasks(explainAll(snapshot)[0]?.steps ?? [], console.names).filter(
    ({ line }) => !skips?.test(line),
  )
  if (first === undefined) return { outcome: 'failed', note: 'status prints no step' }
  if (first.kind === 'look') {
    const [lacking] = console.lacks?.exec(first.command ?? '') ?? []
    if (lacking !== undefined) return { outcome: 'not tried', note: `needs ${lacking}` }
    const error = await runTask(first, console)
    if (error !== undefined) return { outcome: 'failed', note: error }
    return { outcome: first.command === undefined ? 'in words' : 'next step', note: '' }
  }
  if (first.needsHand && byHand === undefined) return { outcome: 'in words', note: '' }
  const sequels: Task[] = later.filter(each => isFix(each) && (each.isSequel || reader.needsSequel))
  // An edit or a start in words shares its line with the command that keepalived needs afterwards.
  const count: number = first.command === undefined || reader.needsSequel ? sequels.length + 1 : 1
  return runFixes([first, ...sequels], console, reader, count)
}

/**
 * Afterwards, and after each event of the console, a real client must be served and `status` must be quiet.
 * @param enough the number of tasks after which the client must be served already
 */
export async function runFixes(
  tasks: readonly Task[],
  console: Console,
  { byHand, remains = [] }: Reader<() => Promise<unknown>>,
  enough: number = tasks.length,
): Promise<Followed> {
  const fail = (reason: string): Followed => ({
    outcome: 'failed',
    note: `${reason}\n${tasks.map(({ line }) => line).join('\n')}`,
  })
  const byHandAt = tasks.find(({ needsHand }) => needsHand)
  for (const [at, task] of tasks.entries()) {
    const answer: string | undefined = at === enough ? await console.askClient() : undefined
    if (answer !== undefined) return fail(`after the first step alone, a client gets: ${answer}`)
    const isCommandFirst = /\brun this\b/i.test(task.line)
    if (task === byHandAt && !isCommandFirst) await byHand?.()
    const error = await runTask(task, console)
    if (error !== undefined) return fail(error)
    if (task === byHandAt && isCommandFirst) await byHand?.()
  }
  const hosts = [...new Set(tasks.flatMap(({ hosts }) => hosts))]
  const events = console.events ?? []
  const remaining = new Set<string>()
  for (const [name, happen] of [['the fix', undefined] as const, ...events]) {
    await happen?.(hosts)
    const { problem, rules } = await examine(console, [...history, ...remains])
    if (problem !== undefined) return fail(`after ${name}, ${problem}`)
    for (const rule of rules) remaining.add(rule)
  }
  const notes = [
    ...(events.length === 0 ? [] : [`survives ${events.map(([name]) => name).join(' and ')}`]),
    ...(remaining.size === 0 ? [] : [`status still reports ${[...remaining].sort().join(', ')}`]),
  ]
  const isByHand = byHandAt !== undefined && byHand !== undefined
  return { outcome: isByHand ? 'fixed by hand' : 'fixed', note: notes.join('; ') }
}

export function isFix({ kind }: Task): boolean {
  return kind === 'fix'
}

/** A look such as ping or diff may end with any exit code, so only these messages count as its error. */
const misuse = /command not found|usage:|syntax error|(invalid|unknown|unrecognized) (option|argument)/i

/** Returns the error. A user ends a look such as tcpdump with Ctrl-C. */
export async function runTask(
  { kind, command, hosts }: Pick<Task, 'kind' | 'command' | 'hosts'>,
  console: Console,
): Promise<string | undefined> {
  if (command === undefined) return undefined
  const placeholder = findPlaceholder(command)
  if (placeholder !== undefined) return `${command} has the placeholder ${placeholder}`
  const seconds = kind === 'look' ? 3 : 60
  const script = `timeout ${seconds} bash -c ${quoteWord(`${console.standIns}\n${command}`)} </dev/null`
  for (const host of hosts) {
    const { exitCode, stderr } = await console.run(host, script)
    if (misuse.test(stderr) || (kind === 'fix' && exitCode !== 0))
      return `on ${host}, ${command} ends with ${exitCode}: ${stderr.trim()}`
  }
  return undefined
}

async function examine(
  console: Console,
  allowed: readonly string[],
): Promise<{ problem?: string; rules: readonly string[] }> {
  const answer = await console.askClient()
  for (let run = 1; ; run++) {
    const { causes, explain } = diagnose(await console.askStatus())
    const rules = causes.map(({ cause }) => cause.rule)
    const problems = [
      ...(answer === undefined ? [] : [`a client gets: ${answer}`]),
      ...causes.flatMap(each =>
        allowed.includes(each.cause.rule)
          ? []
          : `status reports ${each.cause.rule}: ${explain(each).sentence}`,
      ),
    ]
    if (problems.length === 0) return { rules }
    if (answer !== undefined || run === (console.maxRuns ?? 3)) return { problem: problems.join('; '), rules }
    await sleep(4000)
  }
}
