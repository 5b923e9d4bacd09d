import type { Hint } from '../core/action.ts'
import { type Finding, metricsOf, override, state, statementsOf, withHost } from '../core/finding.ts'
import type { Gap } from '../core/gap.ts'
import { blameLookalike, hasTypographicQuotes } from '../core/lookalike.ts'
import { fillLabels } from '../core/metric.ts'
import { advise } from '../core/nearest.ts'
import { say } from '../core/phrase.ts'
import { checkFamilies, listSamples, renderPrometheus } from '../core/prometheus.ts'
import { renderJson, renderLine, renderText } from '../core/render.ts'
import { findRuleId, type Rules } from '../core/rule.ts'
import { exitCodes } from '../core/state.ts'
import { quote, shorten } from '../core/text.ts'
import type { ConfigFiles } from '../parsers/keepalived/sources.ts'
import { remaining } from '../probe/deadline.ts'
import { waitForClosing } from '../probe/net/closing.ts'
import { isStarved, overload } from '../probe/overload.ts'
import type { Probes } from '../probe/probes.ts'
import type { Signal } from '../probe/signal.ts'
import type { AnyMode, Check } from './check.ts'
import { commonIdle, commonOptions, validateCommon } from './cli/common.ts'
import { renderHelp } from './cli/help.ts'
import { describeIdle, describeNeverTriggering, describeUnmatched, type Idle } from './cli/idle.ts'
import { type Table, takesValue, type Values } from './cli/option.ts'
import { asksFor, findName, type GivenOption, type Parsed, parseOptions, textsOf } from './cli/parse.ts'
import { startDeadline } from './clock.ts'
import { watchComputing } from './cpu-watchdog.ts'
import { withGaps } from './gaps.ts'
import { version } from './version.ts'

/** The result of a check. It has no other effect: no print, no exit, no module state. */
export interface Result {
  readonly exitCode: 0 | 1 | 2 | 3
  readonly stdout: string
  /** Only for people: monitoring systems would show it instead of the result. No check has it. */
  readonly stderr?: string
}

/** Settings of a front end for all its checks. */
export interface Surroundings {
  readonly probes: Probes
  /** Whether stdout is a terminal with colours. */
  readonly colour: boolean
  /** Whether it is any terminal. Other output may become a mail. */
  readonly isTerminal?: boolean
  /** Ends the process with a result. Only for a process with one check: then even computing ends at the deadline. */
  readonly exit?: (result: Result) => never
  /** The process has started for this check, so the monitoring system has been waiting since then. */
  readonly isOwnProcess?: boolean
  /** See `Deadline`. */
  readonly isHurried?: boolean
}

/**
 * Runs one check. Re-entrant: any number of them may run at the same time in one process.
 * @param argv the words after the program name
 * @param signal stops the check early; the result is then UNKNOWN
 */
export async function run(
  check: Check,
  argv: readonly string[],
  signal: Signal,
  surroundings: Surroundings,
): Promise<Result> {
  const call = await loadCall(check, argv, surroundings.probes, surroundings.isTerminal)
  return 'exitCode' in call ? withoutReason(call) : runCall(call, signal, surroundings)
}

/** A command line that checks nothing. Without a reason, it asks for the help or the version. */
export type Refused = Result & { readonly reason?: string }

export function withoutReason({ exitCode, stdout }: Refused): Result {
  return { exitCode, stdout }
}

/** A valid command line. It can run any number of times. */
export interface Call {
  readonly check: Check
  readonly mode: AnyMode
  readonly values: Values<typeof commonOptions & Table>
  readonly argv: readonly string[]
  /** The options of --extra-opts, as `--NAME=VALUE` or `--NAME`. They may be secret. */
  readonly fileWords?: readonly string[]
}

/** Reads a command line, and the files of its --extra-opts. */
export async function loadCall(
  check: Check,
  argv: readonly string[],
  probes: Probes,
  isTerminal?: boolean,
): Promise<Call | Refused> {
  const mayNameFile = (word: string) =>
    word.startsWith('--e') && '--extra-opts'.startsWith(word.split('=', 1).join())
  if (!argv.some(mayNameFile) || argv[0] === 'help') return readCall(check, argv)
  try {
    const { readFileWords } = await import('./extra-opts/expand.ts')
    const syntaxOf = (mode: AnyMode) => ({ ...mode, table: tableOf(check, mode) })
    const [first, ...others] = check.modes
    const words = await readFileWords(check.name, [syntaxOf(first), ...others.map(syntaxOf)], argv, probes)
    if (!words.ok) {
      if (asksFor(commonOptions, argv, 'help')) return showHelp(check, readWords(check, argv).mode, argv)
      return asksFor(commonOptions, argv, 'version')
        ? showVersion(check)
        : unknown(check, words.text, words.hint, isTerminal)
    }
    const call = readCall(check, [...words.value, ...argv])
    return 'exitCode' in call ? call : { ...call, argv, fileWords: words.value }
  } catch (error) {
    return unknown(check, describeBug(check, error))
  }
}

/** Reads a command line without the files of --extra-opts. Returns the result if there is nothing to check: the help, the version, or a mistake. */
export function readCall(check: Check, argv: readonly string[]): Call | Refused {
  if (argv[0] === 'help') return readCall(check, ['--help', ...argv.slice(1)])
  try {
    const { mode, table, parsed } = readWords(check, argv)
    if (!parsed.ok) {
      // -h works on a command line with mistakes, too. On a correct one it may be the value of another option.
      if (asksFor(table, argv, 'help')) return showHelp(check, mode, argv)
      if (asksFor(table, argv, 'version')) return showVersion(check)
      return unknown(check, elsewhere(check, mode, argv) ?? parsed.problem)
    }
    const values = extendTimeout({ check, mode, argv, values: parsed.values as Call['values'] })
    if (values.help !== undefined) return showHelp(check, mode, argv)
    if (values.version) return showVersion(check)
    const problem =
      twoModes(check, values) ??
      unknownRule(check, values) ??
      validateCommon(values) ??
      mode.validate?.(values)
    return problem === undefined ? { check, mode, values, argv } : unknown(check, problem)
  } catch (error) {
    return unknown(check, describeBug(check, error))
  }
}

/** Nagios and Icinga kill a check after 60 s, and its output is lost. */
const maxImpliedSeconds = 50

/** Without -t, a call gets the time that its other options need, as in check_http and check_ping. */
function extendTimeout(call: Call): Call['values'] {
  const { mode, values } = call
  const timeout: number = Math.min(maxImpliedSeconds, mode.neededSeconds?.(values) ?? 0)
  const isKept: boolean = timeout <= values.timeout || listGiven(call).some(({ name }) => name === 'timeout')
  return isKept ? values : { ...values, timeout }
}

export function runCall(call: Call, signal: Signal, surroundings: Surroundings): Promise<Result> {
  return examine(call, signal, surroundings)
    .then(examined => present(call, examined, surroundings))
    .catch(error => reportBug(call.check, error))
}

/** The result of a call that has not come to its end. */
export function reportUnfinished(call: Call, reason: string, hint?: Hint): Result {
  return present(call, { finding: state('UNKNOWN', `${call.check.name} ${reason}`, { actions: hint }) })
}

export function reportOverload(call: Call, reason: string): Result {
  return present(call, { finding: reportNoResult(call, reason, true) })
}

export function reportBug(check: Check, error: unknown): Result {
  return withoutReason(unknown(check, describeBug(check, error)))
}

export function describeBug(check: Check, error: unknown): string {
  return `internal error: ${describeError(error)}. This is a bug in ${check.name}, not a problem of the cluster`
}

/** A command line as one mode of the check reads it. */
interface Reading {
  readonly mode: AnyMode
  readonly table: Table
  readonly parsed: Parsed<Table>
}

/**
 * Reads a command line in the mode that it selects. Only parsing shows for certain which one that is: the flag may be
 * shortened (`--tc`), and a word that looks like it may be the value of another option.
 */
function readWords(check: Check, argv: readonly string[]): Reading {
  const named = check.modes.find(mode => mode.flag !== undefined && argv.includes(`--${mode.flag}`))
  const guess = readAs(check, named ?? check.modes[0], argv)
  if (!guess.parsed.ok) return guess
  const selected = modesGiven(check, guess.parsed.values)[0] ?? check.modes[0]
  return selected === guess.mode ? guess : readAs(check, selected, argv)
}

function readAs(check: Check, mode: AnyMode, argv: readonly string[]): Reading {
  const table = tableOf(check, mode)
  return { mode, table, parsed: parseOptions(table, argv, mode.positional) }
}

function modesGiven(check: Check, values: Readonly<Record<string, unknown>>): AnyMode[] {
  return check.modes.filter(mode => mode.flag !== undefined && values[mode.flag] === true)
}

function twoModes(check: Check, values: Readonly<Record<string, unknown>>): string | undefined {
  const given = modesGiven(check, values).map(mode => `--${mode.flag}`)
  return given.length > 1 ? `use only one of ${given.join(' and ')}` : undefined
}

/** The word after --help selects a part of the help: `--help all`, `--help tls`. */
function showHelp(check: Check, mode: AnyMode, argv: readonly string[]): Result {
  const [, word] = /(?:^| )(?:-h|--help)[ =](\S+)/.exec(argv.join(' ')) ?? []
  return { exitCode: exitCodes.UNKNOWN, stdout: renderHelp(check, mode, version, word) }
}

function showVersion(check: Check): Result {
  return { exitCode: exitCodes.UNKNOWN, stdout: `${check.name} ${version}\n` }
}

const tables = new WeakMap<Check, Map<AnyMode, Table>>()

/** All options that a mode accepts. */
export function tableOf(check: Check, mode: AnyMode): Table {
  const ofModes = tables.getOrInsertComputed(check, () => new Map())
  return ofModes.getOrInsertComputed(mode, () => ({ ...commonOptions, ...modeFlags(check), ...mode.options }))
}

/** All calls of a mode in which an option has no effect. */
export function idleOf(mode: AnyMode): readonly Idle<Call['values']>[] {
  return [...(mode.idle ?? []), ...commonIdle]
}

function modeFlags(check: Check): Table {
  return Object.fromEntries(
    check.modes.flatMap(({ flag, since }) =>
      flag === undefined ? [] : [[flag, { type: 'flag', help: '', since }] as const],
    ),
  )
}

/** Explains an option of another plugin, or of another mode of this check. */
function elsewhere(check: Check, mode: AnyMode, argv: readonly string[]): string | undefined {
  for (const word of argv) {
    const written = word.startsWith('--')
      ? word.split('=', 1)[0]
      : word.startsWith('-')
        ? word.slice(0, 2)
        : undefined
    if (written === undefined || hasOption({ ...commonOptions, ...mode.options }, written)) continue
    const [, declined] =
      Object.entries(mode.declined ?? {}).find(([names]) => names.split(' ').includes(written)) ?? []
    if (declined !== undefined) return `${written} is not supported: ${declined}`
    const others = check.modes.filter(each => each.flag !== undefined && hasOption(each.options, written))
    if (others.length > 0 && !hasOption(modeFlags(check), written)) {
      return `${written} requires ${others.map(({ flag }) => `--${flag}`).join(' or ')}`
    }
  }
  return undefined
}

function hasOption(table: Table, written: string): boolean {
  if (written.startsWith('--')) return findName(table, written.slice(2)) !== undefined
  return Object.values(table).some(option => option.short === written.slice(1))
}

function unknownRule(check: Check, values: Values<typeof commonOptions>): string | undefined {
  const names = Object.keys(check.rules)
  const stranger = values.state.find(each => findRuleId(check.rules, each.rule) === undefined)
  if (stranger === undefined) return undefined
  const advice = advise(stranger.rule, names, `lvs-checks explain ${check.name} lists them`)
  return `--state: unknown rule ${quote(stranger.rule)}, ${advice}`
}

/** The result of a call before it is rendered. */
export interface Examined {
  readonly finding: Finding
  /** undefined if the check has not finished. */
  readonly facts?: unknown
  /** The finding that an agent sends, if that has a further problem. */
  readonly forCluster?: Finding
}

/**
 * Milliseconds from the start of a process to its check. After the first, even little computing takes long. After the second,
 * a look at a cluster would take longer than the 60 s after which Nagios kills it and reports CRITICAL. A -t above 30 s raises it.
 */
const startMs = { slow: 3_000, hopeless: 10_000 }

/** Names the reason if this host is to blame. */
function reportNoResult({ check, mode, values }: Call, text: string, isOverloaded: boolean): Finding {
  if (!isOverloaded) return state('UNKNOWN', `${check.name} ${text}`)
  const finding: Finding = state('UNKNOWN', `${check.name} ${text}: ${overload.text}`, {
    actions: overload.hint,
  })
  return mode.judgeOverload?.(finding, values) ?? finding
}

/** Gathers the facts of a call within its deadline, and judges them. */
export async function examine(call: Call, signal: Signal, surroundings: Surroundings): Promise<Examined> {
  const { mode, values } = call
  const started: number = surroundings.isOwnProcess ? process.uptime() * 1000 : 0
  if (started > Math.max(startMs.hopeless, (values.timeout * 1000) / 3))
    return {
      finding: reportNoResult(call, `has needed ${Math.round(started / 1000)} s to start`, true),
    }
  const deadline = startDeadline(values.timeout, signal, surroundings.isHurried)
  const reportLate = (): Finding =>
    reportNoResult(call, `did not finish within ${values.timeout} s`, isStarved(deadline))
  const { probes, exit } = surroundings
  const watch =
    exit &&
    watchComputing(probes, deadline, started > startMs.slow, () => {
      const finding: Finding = reportLate()
      deadline.stop()
      return exit(present(call, { finding }, surroundings))
    })
  const gaps: Gap[] = []
  let { whyNoDoor } = probes
  const configs: ConfigFiles[] = []
  const watched: Probes = watch?.probes ?? probes
  const noting: Probes = {
    ...watched,
    async configFiles(path, id, own, reader, ...rest) {
      const given = values['keepalived-version'] as string | undefined
      const files = await watched.configFiles(path, id, own, given ?? reader, ...rest)
      if (files.ok && ('keepalived-version' in mode.options || path === values.config))
        configs.push(files.value)
      return files
    },
    noteGap: gap => void gaps.push(gap),
    noteDistrust: problem => {
      whyNoDoor ??= problem
    },
  }
  let facts: unknown
  let finding: Finding
  try {
    if (started > startMs.slow) await watch?.resume()
    const gathered = mode.gather(values, noting, deadline).then(found => ({ found }))
    const first = await Promise.race([gathered, deadline.overdue])
    if (first === undefined) {
      gathered.catch(() => undefined)
      finding = reportLate()
    } else {
      facts = first.found
      await watch?.resume()
      finding = withGaps(mode.judge(facts, values), gaps)
      if (configs.length > 0)
        finding = (await import('./config-notes.ts')).addConfigNotes(finding, configs, call)
      if (mode.store) finding = await mode.store(finding, values, probes, deadline.today())
    }
  } finally {
    deadline.stop()
  }
  if (signal.aborted) finding = reportNoResult(call, `was stopped before it finished`, isStarved(deadline))
  // The caller may give up at the time limit, so the result must be out a second before.
  if (exit) await waitForClosing(signal.aborted ? 0 : remaining(deadline) - 1_000)
  finding = applyStates(call, finding)
  if (whyNoDoor === undefined) return { finding, facts }
  const { addDoorFailure } = await import('./door/result.ts')
  const checked = {
    check: call.check,
    isAboutItsHost: mode.isAboutItsHost?.(values) === true,
    given: listGiven({ ...call, fileWords: [] }),
    applyStates: (door: Finding) => applyStates(call, door),
  }
  return { ...(await addDoorFailure(checked, finding, whyNoDoor, probes)), facts }
}

/** Applies --state and --strict. */
export function applyStates({ check, values }: Call, finding: Finding): Finding {
  const states = new Map(
    values.state.map(each => [findRuleId(check.rules, each.rule) ?? each.rule, each.state]),
  )
  return override(finding, states, values.strict)
}

/** The options of a call as they were written: those of its files, and those on its command line. */
export function listGiven({ check, mode, argv, fileWords = [] }: Call): readonly GivenOption[] {
  const read = textsOf(tableOf(check, mode), [...fileWords, ...argv], mode.positional)
  return read.ok ? read.given : []
}

/** These options tell one call of a check from the others. */
const targetOptions = [
  'IP-address',
  'hostname',
  'method',
  'vip',
  'local-service',
  'port',
  'url',
  'query',
  'type',
  'transport',
  'site',
  'config',
  'peer',
  'udp',
  'extra-opts',
]

/** What a call checks, without passwords and queries: `192.0.2.10 80 /health`. */
export function describeTarget(call: Call): string {
  // A section stands for its options, which may be secret.
  const given = listGiven({ ...call, fileWords: [] })
  const words: string[] = given
    .filter(({ name, value }) => targetOptions.includes(name) && value !== '')
    .sort((one, other) => targetOptions.indexOf(one.name) - targetOptions.indexOf(other.name))
    .map(({ name, value }) => value ?? name)
  return shorten(
    words.map(word => word.replace(/[?#;\uff1f].*/s, '').replace(/\/\/.*@/s, '//')).join(' '),
    200,
  )
}

/** `keepalived.conf` is a valid host name. */
function describeFileAsHost({ values: { hostname }, mode }: Call): string[] {
  const word: string = `${hostname}`
  return Object.hasOwn(mode.options, 'config') && word.endsWith('.conf')
    ? [`the check has read ${quote(word)} as a host name: use --config for a file`]
    : []
}

/** The notes that follow from the options of a call alone. */
export function describeCall(call: Call): string[] {
  const { check, mode, values } = call
  const table: Table = tableOf(check, mode)
  const possible: Rules = mode.listRules?.(values) ?? check.rules
  const foreign = values.state.filter(({ rule }) => findRuleId(possible, rule) === undefined)
  return [
    ...describeIdle(idleOf(mode), table, values),
    ...describeNeverTriggering(table, values, listGiven(call)),
    ...describeUnmatched(
      'state',
      foreign.map(({ rule }) => rule),
      'rule that this call can report',
    ),
    ...(mode.describeImplied?.(values, call.argv) ?? []),
  ]
}

/** The OK of a host check says what it has left out. A cluster does not get this sentence, because it checks the rest too. */
function addHostCheckLimit({ mode, values }: Call, finding: Finding): Finding {
  if (!mode.hostCheckLimit || values.hostname === undefined || finding.state !== 'OK') return finding
  return { ...finding, text: say`${finding.text}. Host check only: ${mode.hostCheckLimit}` }
}

/**
 * Names the lookalikes in values that are valid as they are, such as `-s “ok”`. They may be meant, so they only count if
 * the result is not OK, or if a pattern that never matches makes it OK.
 */
function describePasted(call: Call, { state }: Finding): string[] {
  const allCount: boolean = state !== 'OK' || call.values['invert-regex'] === true
  if (!allCount && !('not-string' in call.values)) return []
  const table: Table = tableOf(call.check, call.mode)
  return listGiven(call).flatMap(({ name, typed, value = '' }) => {
    const option = allCount || name === 'not-string' ? table[name] : undefined
    // The message about a missing file has named it.
    if (!takesValue(option) || option.kind.placeholder === 'FILE') return []
    const pasted = blameLookalike(value, () => hasTypographicQuotes(value), option.secret)
    return pasted === undefined ? [] : `the value of ${typed} ${pasted}, unless you mean it`
  })
}

export function present(call: Call, examined: Examined, surroundings?: Surroundings): Result {
  const { check, mode, values } = call
  const notes = [
    ...describeCall(call),
    ...(examined.finding.state === 'UNKNOWN' ? describeFileAsHost(call) : []),
    ...describePasted(call, examined.finding),
    ...(examined.finding.notes ?? []),
  ]
  const limited: Finding = addHostCheckLimit(call, examined.finding)
  const finding: Finding = { ...limited, notes: notes.length === 0 ? undefined : notes }
  const exitCode = exitCodes[finding.state]
  const answer = examined.facts === undefined ? undefined : mode.answer?.(examined.facts, values)
  if (answer !== undefined) return { exitCode, stdout: answer }
  if (values.output === 'prometheus') {
    const problems = statementsOf(finding).filter(each => each.state !== 'OK')
    const measured = { state: finding.state, problems, metrics: metricsOf(finding) }
    return {
      exitCode,
      stdout: renderPrometheus(
        listSamples(measured, { check: check.name, target: describeTarget(call) }),
        checkFamilies,
      ),
    }
  }
  const facts = values.verbose > 2 ? examined.facts : undefined
  const perfdata = mode.listLabels && fillLabels(mode.listLabels(values, examined.facts), metricsOf(finding))
  if (values.output === 'json') {
    // Not imported: it would slow down each start.
    const located = mode.isAboutItsHost?.(values)
      ? withHost(finding, process.getBuiltinModule('node:os').hostname())
      : finding
    return { exitCode, stdout: renderJson(located, { check: check.name, version }, facts, perfdata) }
  }
  const style = {
    service: check.service,
    verbosity: values.verbose,
    colour: surroundings?.colour === true,
    isTerminal: surroundings?.isTerminal,
  }
  return { exitCode, stdout: renderText(finding, style, facts, perfdata) }
}

export function unknownCheck(name: string, names: readonly string[], noun = 'check'): Result {
  const advice: string = advise(name, names, 'lvs-checks --help lists them')
  return reportUnknown(`unknown ${noun} ${quote(name)}, ${advice}`)
}

/** The result if the program itself cannot continue, outside of any check. */
export function reportUnknown(text: string): Result {
  return { exitCode: exitCodes.UNKNOWN, stdout: renderLine('LVS', 'UNKNOWN', text) }
}

function unknown({ service }: Check, text: string, actions?: Hint, isTerminal?: boolean): Refused {
  const stdout =
    actions === undefined
      ? renderLine(service, 'UNKNOWN', text)
      : renderText(state('UNKNOWN', text, { actions }), { service, verbosity: 0, colour: false, isTerminal })
  return { exitCode: exitCodes.UNKNOWN, stdout, reason: text }
}

/** The message of an error and its place in our code. */
function describeError(error: unknown): string {
  if (!(error instanceof Error)) return quote(String(error))
  const place = /\(?([^()\s/]{1,100}:\d+:\d+)\)?$/m.exec(error.stack ?? '')?.[1]
  return `${error.name}: ${error.message}${place === undefined ? '' : ` at ${place}`}`
}
