/** Reads a rules file as `ipvsadm-restore` and the boot scripts load it. `npm run oracle -- rules-files` compares both. */

import { explainLookalike, quote, toAscii } from '@lvs/plugin/text'
import { formatEndpoint } from '#addresses/endpoint.ts'
import { formatService } from '#addresses/service.ts'
import { finishDrafts, type ServiceDraft } from './drafts.ts'
import { correctSaved, type IpvsadmRule, readRule, removeShellSyntax } from './rule.ts'
import { OptionError } from './rule-options.ts'
import type { RuleContext } from './rule-values.ts'
import { schedulers } from './schedulers.ts'
import type { TableService } from './table.ts'
import { TableError } from './table-error.ts'

/** Thrown if the check cannot resolve a name in a rule. ipvsadm may be able to. */
export class LookupError extends TableError {}

export interface RulesProblem {
  /** What ipvsadm does with the line. After `stops`, it loads no later rule. */
  readonly effect: 'stops' | 'skips' | 'unknown'
  readonly line: number
  readonly text: string
  /** The line has a name that the check cannot look up. */
  readonly hasName?: boolean
}

export interface ParsedRulesFile {
  /** The table that the author has meant. Without problems, it is the table that ipvsadm loads. */
  readonly services: readonly TableService[]
  /** The first problem with each effect. */
  readonly problems: readonly RulesProblem[]
  /** False if the meaning of a line is unclear, so that `services` may lack something. */
  readonly isComplete: boolean
  /** Because ipvsadm stops, a virtual server gets no real server. */
  readonly losesService: boolean
}

export interface RulesHost extends Omit<RuleContext, 'refuse'> {
  /** The schedulers that the kernel is using. A patched kernel has some of its own. */
  readonly schedulers?: readonly string[]
}

/** Matches a line that adds a virtual or real server, also after a prompt or in a script. */
const addition: RegExp =
  /^(?![ \t]*[#!])(?:.{0,80}ipvsadm\S{0,2})?[ \t]{0,80}(?:-a(?:[tuf]|[ \t]+-)|--add-se)/im
const keepalivedBlock: RegExp = /^[ \t]*(?:global_defs|vrrp_|virtual_server|real_server|include)/m

/** True for a rules file, also for one that ipvsadm cannot load. False for a keepalived.conf. */
export function isRulesFile(text: string): boolean {
  const start: string = text.slice(0, 20_000)
  if (keepalivedBlock.test(start)) return false
  // Debian ships a file that has only this comment, with a typo.
  return addition.test(toAscii(start)) || /^# em(?:pt|tp)y rules file for ipvsadm\s*$/.test(start)
}

/** True for a shell script that calls ipvsadm for each rule. */
export function isScript(path: string, text: string): boolean {
  return (text.startsWith('#!') || path.endsWith('.sh')) && !/^[ \t]{0,80}-/m.test(text)
}

/** Matches a line of a script that adds no rule, and can neither start another command nor continue in the next line. */
const harmlessCommand: RegExp =
  /^(?:set(?: -[euvx]*o?| pipefail)+|(?:[a-z/]*\/)?(?:echo|modprobe|sysctl|sleep) (?:[\w =.,:/>-]|"[^"`$\\]*"|'[^']*')*)$/

const maxMistakes: number = 10_000
const maxLineLength: number = 4_000

/**
 * Simulates how ipvsadm loads a rules file, and returns the table with the problems.
 * `byShell` is true if a shell runs the file: it knows comments and paths, and continues after each mistake.
 */
export function parseRulesFile(text: string, host: RulesHost, byShell = false): ParsedRulesFile {
  const table = new Map<string, ServiceDraft>()
  // The table has these virtual servers, but the kernel has refused them.
  const refused = new Set<string | undefined>()
  const problems = new Map<RulesProblem['effect'], RulesProblem>()
  // Set at the line where ipvsadm stops: the virtual servers that have real servers by then. Later lines only fill `table`.
  let servedAtStop: ReadonlySet<string> | undefined
  let isComplete = true
  let mistakes = 0
  let number = 0
  const note = (effect: RulesProblem['effect'], text: string, hasName?: boolean): void => {
    if (servedAtStop !== undefined) return
    problems.getOrInsert(effect, { effect, line: number, text, hasName })
    if (effect === 'stops') servedAtStop = new Set(table.keys().filter(key => table.get(key)?.servers.size))
  }
  for (const [written] of text.matchAll(/[^\n]*\n?/g)) {
    number++
    // The loaders only remove comments that begin in the first column.
    if (written.startsWith('#') || written === '\n') continue
    const line: string = written.slice(0, maxLineLength).replace('\n', '')
    if (byShell && harmlessCommand.test(removeShellSyntax(line).trim())) continue
    // First parse the line as ipvsadm does. If that fails, parse a repaired line leniently, to learn what the author meant.
    let rule = servedAtStop ? undefined : tryRule(byShell ? removeShellSyntax(line) : line, host, true)
    if (rule instanceof TableError || servedAtStop) {
      const error = rule
      rule = tryRule(repair(line), host, false)
      if (error instanceof TableError) {
        const isUnknown: boolean = error instanceof LookupError || (byShell && rule instanceof TableError)
        const effect = isUnknown ? 'unknown' : byShell || error instanceof OptionError ? 'skips' : 'stops'
        note(effect, explain(line, error, byShell), error instanceof LookupError)
      }
      if ((error !== undefined || rule instanceof TableError) && ++mistakes === maxMistakes) {
        isComplete = false
        break
      }
    }
    // ipvsadm passes any word to the kernel as the scheduler.
    const pasted = rule instanceof TableError ? undefined : explainLookalike(rule?.entry?.scheduler ?? '')
    if (pasted !== undefined) {
      note('skips', `the line ${pasted}`)
      rule = tryRule(repair(line).replace(/["']/g, ''), host, false)
    }
    if (rule instanceof TableError) isComplete = false
    else if (rule !== undefined) {
      const key: string | undefined = rule.entry && formatService(rule.entry.service)
      if (rule.command === '-L' && key !== undefined && (!table.has(key) || refused.has(key)) && !byShell)
        note('stops', `-L cannot find ${key}`)
      const refusal: string | undefined = applyRule(rule, table, host.schedulers ?? [])
      if (refusal !== undefined) note('skips', refusal)
      if (rule.command === '-A') refused[refusal === undefined ? 'delete' : 'add'](key)
    }
  }
  return {
    services: [...finishDrafts([...table.values()]).values()],
    problems: [...problems.values()],
    isComplete,
    losesService: table.keys().some(key => servedAtStop?.has(key) === false),
  }
}

/** Parses a rule, and returns its error instead of throwing it. With `isStrict`, it refuses all that ipvsadm refuses. */
function tryRule(line: string, host: RulesHost, isStrict: boolean): IpvsadmRule | TableError | undefined {
  const refuse = (text: string): void => {
    if (isStrict) throw new TableError(text)
  }
  try {
    return readRule(line, { ...host, refuse })
  } catch (error) {
    if (error instanceof TableError) return error
    throw error
  }
}

/** Corrects the mistakes whose meaning is clear. Timeouts and the sync daemon are not part of the table. */
function repair(line: string): string {
  return /--s(?:et|tart-daemon)\b/.test(line) ? '' : correctSaved(removeShellSyntax(toAscii(line)))
}

/** Names the cause of a mistake, if the parser has only seen its effect. */
function explain(line: string, { message }: TableError, byShell: boolean): string {
  const rule: string = removeShellSyntax(line)
  const lookalike: string | undefined = explainLookalike(rule)
  if (lookalike !== undefined) return `the line ${lookalike}`
  if (rule.includes('$') || /^\s*\w+=/.test(rule)) return 'only a shell knows the values of variables'
  if (byShell && !/^\s*(?:ipvsadm\s|-)/.test(rule)) return 'the check cannot evaluate this shell command'
  if (byShell || rule === line) return message
  return /(?:^|[ \t])#/.test(line)
    ? 'a comment must begin in the first column'
    : 'a rule must not begin with the path of ipvsadm'
}

/**
 * Matches the addresses that the kernel refuses for a real server: multicast, broadcast, link-local, IPv4-mapped and
 * unspecified ones.
 */
const refusedAddress: RegExp =
  /^(?:2(?:2[4-9]|3\d)\.|ff..:|fe80:|::ffff:|(?:255\.255\.255\.255|0\.0\.0\.0|::)$)/

/**
 * Applies a rule to a table as the kernel does (ip_vs_ctl.c).
 * Returns why the kernel refuses the rule, if something is missing from the table then.
 * So it returns nothing for a second -A of the same virtual server.
 * A rule with a refused value still changes the table, as its author has meant it.
 * The keys of `table` are those of `formatService`.
 * `otherSchedulers` are those that this kernel is known to have, besides the schedulers of Linux.
 */
function applyRule(
  { command, entry, server, engine }: IpvsadmRule,
  table: Map<string, ServiceDraft>,
  otherSchedulers: readonly string[],
): string | undefined {
  if (command === '-C') table.clear()
  if (entry === undefined) return undefined
  const { service, scheduler } = entry
  const key: string = formatService(service)
  const draft: ServiceDraft | undefined = table.get(key)
  if (command === '-D') table.delete(key)
  if (draft === undefined && /^-[Eae]$/.test(command)) return `no line before this one adds ${key} with -A`
  if (command === (draft === undefined ? '-A' : '-E')) {
    // ipvsadm does not print the third flag of sh and mh, so no table shows it.
    const flags = entry.flags?.filter(flag => flag !== 'flag-3' || !/^[sm]h$/.test(scheduler))
    table.set(key, { ...entry, flags, servers: draft?.servers ?? new Map() })
    if (!schedulers.has(scheduler) && !['none', ...otherSchedulers].includes(scheduler))
      return `Linux has no scheduler ${quote(scheduler)}`
    if (engine !== undefined && engine !== 'sip') return `Linux has no persistence engine ${quote(engine)}`
  }
  if (draft === undefined || server === undefined) return undefined
  // With DR and TUN, ipvsadm uses the port of the virtual server.
  const port =
    command !== '-d' && service.kind === 'address' && server.forward !== 'NAT' ? service.port : server.port
  const name: string = formatEndpoint(server.address, port)
  if (command === '-d') draft.servers.delete(name)
  if (command !== (draft.servers.has(name) ? '-e' : '-a'))
    return command === '-e' ? `no line before this one adds ${name} with -a` : undefined
  draft.servers.set(name, { ...server, port })
  if (refusedAddress.test(server.address)) return `${server.address} cannot be a real server`
  return (server.lower ?? 0) > (server.upper ?? 0) ? '-y is greater than -x' : undefined
}
