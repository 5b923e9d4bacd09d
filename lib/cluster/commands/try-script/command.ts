import { findPitfalls, type HostDiagnostic } from '@lvs/checks/rules'
import { countColumns, findNamed } from '@lvs/host/data'
import { fix, inspect } from '@lvs/host/findings'
import { type ChildRole, type Keepalived, processOf, textLimit } from '@lvs/host/keepalived'
import {
  type ConfigLocation,
  findKeepalivedOf,
  locateConfig,
  type Model,
  parseCompleteConfig,
  readLocated,
} from '@lvs/host/keepalived-conf'
import { type Failure, failure, type Outcome, type Probes, success } from '@lvs/host/probes'
import { hideWords } from '@lvs/host/secrets'
import { isStartedByRoot } from '@lvs/host/system'
import { type Deadline, exitCodes, type OptionValues } from '@lvs/plugin'
import { containsFlag, type Result, startDeadline } from '@lvs/plugin/runner'
import {
  clean,
  count,
  formatAction,
  formatPhrase,
  joinWords,
  mayHoldSecret,
  quote,
  shorten,
  withVerb,
} from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { makeResult, parseCommand } from '#load/options/command.ts'
import { runsAsRoot } from '../user.ts'
import { readInherited } from './inherited-environment.ts'
import { planLaunch, type ScriptLaunch, searchPath } from './launch.ts'
import { tryScriptHelp, tryScriptOptions } from './options.ts'
import { runOnce, type ScriptRun } from './run.ts'
import { type CheckingScript, listScripts } from './scripts.ts'

type Options = OptionValues<typeof tryScriptOptions>

/** The timeout for everything except the script, which has its own. */
const timeoutSeconds = 30

/**
 * `lvs-checks try-script`: runs a vrrp_script or a MISC_CHECK once, as keepalived does. Without a name, it lists them.
 * It is not a check, so no agent, `serve` or restricted key can start it.
 */
export async function runTryScript(
  words: readonly string[],
  signal: AbortSignal,
  probes: Probes,
): Promise<Result> {
  if (containsFlag(tryScriptOptions, words, 'help')) return makeResult('UNKNOWN', tryScriptHelp())
  const parsed = parseCommand(tryScriptOptions, words, 'script')
  if (!parsed.ok) return renderRefusal({ text: parsed.problem })
  if (parsed.values.script !== undefined && !runsAsRoot())
    return renderRefusal({ text: 'only root can run a script as keepalived does', hint: [fix('Use sudo')] })
  using deadline = startDeadline(timeoutSeconds, signal)
  const result = await tryScript(parsed.values, signal, probes, deadline)
  return result.ok ? result.value : renderRefusal(result)
}

/**
 * Lists the scripts, or runs the named one. The steps: read keepalived.conf, find what the script inherits from keepalived,
 * work out how keepalived would start it, refuse it if it may stop keepalived, run it, and render the result.
 */
async function tryScript(
  options: Options,
  signal: AbortSignal,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<Result>> {
  const located = await locateConfig({ config: options.config, configId: options['config-id'] }, probes)
  if (!located.ok) return located
  const files = await readLocated(located.value, probes, deadline)
  const read = files.ok ? await parseCompleteConfig(files.value) : files
  if (!read.ok) return read
  const { model } = read.value
  const { version } = model.global
  const scripts: CheckingScript[] = listScripts(model)
  if (options.script === undefined) return success(renderList(scripts, located.value.path))
  const script = findNamed(scripts, options.script)
  if (script === undefined)
    return failure('missing', `${located.value.path} has no script ${quote(options.script)}`, [
      inspect('List the scripts', 'lvs-checks try-script'),
      fix('Name another file with --config FILE'),
    ])
  // `users` are the instances that track a vrrp_script. A MISC_CHECK lacks this list, and runs in the checker process.
  const role = script.users === undefined ? 'checkers' : 'vrrp'
  const running = await findImitableKeepalived(located.value, model, role, probes)
  const inherited = running.ok ? await readInherited(running.value, role, version, probes) : running
  if (!inherited.ok) return inherited
  const launch = await planLaunch(script, model, inherited.value, probes, deadline)
  if (!launch.ok)
    return {
      ...launch,
      text: `${script.name} was not run, because keepalived would not run it: ${launch.text}`,
    }
  // Returns the start of a text file. It is empty for a binary or unreadable file.
  const readText = async (path: string): Promise<string> => {
    const start = await probes.readFileStart(path, textLimit)
    return start.ok && !start.value.includes(0) ? start.value.toString('latin1') : ''
  }
  const { path } = launch.value
  const scriptArguments: readonly string[] = script.words.slice(1)
  const pitfalls = await findPitfalls(
    // Without a shell, the pitfalls are those of the program that the search in keepalived's PATH has found.
    launch.value.usesShell ? script : { ...script, words: [path, ...scriptArguments] },
    version,
    probes,
    readText,
    async () => launch.value.user.name,
  )
  // An argument may be a script for an interpreter, or its commands.
  const texts: string[] = await Promise.all(
    [path, ...scriptArguments.filter(word => word.startsWith('/')).slice(0, 5)].map(readText),
  )
  const source: string = [
    ...texts,
    ...scriptArguments.filter((_, at) => scriptArguments[at - 1] === '-c'),
  ].join('\n')
  const mayStop: boolean =
    pitfalls.some(({ rule }) => rule === 'script-stops-keepalived') ||
    mayStopKeepalived(launch.value.argv, source)
  if (mayStop && !options['may-stop-keepalived'])
    return failure(
      'denied',
      `${script.name} was not run, because it may stop keepalived, which moves the VIPs`,
      [
        fix('To run it anyway, use --may-stop-keepalived'),
        inspect('Read about a better way', 'lvs-checks explain script-stops-keepalived'),
      ],
    )
  const run = await runOnce(launch.value, script.timeout, signal, probes, deadline)
  if (!run.ok) return run
  const hasFailed: boolean = !hasSucceeded(script, launch.value, run.value)
  const differences: string[] = listDifferences(launch.value, source, hasFailed, process.env)
  return success(renderRun(script, launch.value, run.value, pitfalls, differences))
}

/**
 * Finds the running keepalived of this configuration file, if any.
 * Fails if it runs in a container or another network namespace, where a script would see another host.
 */
async function findImitableKeepalived(
  location: ConfigLocation,
  { global }: Model,
  role: ChildRole,
  probes: Probes,
): Promise<Outcome<Keepalived | undefined>> {
  const found = await findKeepalivedOf(location, undefined, global, probes)
  if (!found.ok) return found
  const { running } = found.value
  if (running?.contained || location.manager?.isContainer)
    return failure(
      'denied',
      'cannot imitate keepalived: it runs in a container, which has other programs and users',
      [fix('Run the script in the container, as its script_user')],
    )
  // Any user can start a process with this name, and choose its environment.
  if (running === undefined || !(await isStartedByRoot(running.parent.pid, probes))) return success(undefined)
  // `network` compares its namespace with that of this command. An unknown one counts as the same.
  if (running.network !== 'other') return success(running)
  return failure('denied', 'cannot imitate keepalived: it has its own network namespace', [
    fix(`Write this before the command: nsenter -t ${processOf(running, role).pid} -n`),
  ])
}

/** Matches keepalived, its unit or its pid file, but not a longer path or name such as /etc/keepalived/check. */
const namesKeepalived = /keepalived(?:\.service|\.pid)?(?![\w/.-])/
/** Matches a word that ends a process. `kill -0` only tests whether it runs. */
const stopCommand = /(?<![\w-])(?:stop|restart|p?kill(?:all)?(?! -0))(?![\w.-])/

/**
 * True if a script may stop keepalived. This test is wider than the rule script-stops-keepalived, and works for any
 * language: a needless refusal costs less than a failover.
 */
export function mayStopKeepalived(argv: readonly string[], source: string): boolean {
  const call: string = argv.join(' ')
  // With a number or without an argument, killall5 sends a signal to all processes.
  if (/^\S*\/killall5(?: -?[\do]|$)/.test(call)) return true
  const lines: string[] = [call, ...source.split('\n')].filter(line => !/^\s*#/.test(line))
  // After a line such as `unit=keepalived`, a stop command with any variable counts.
  const isInVariable: boolean = lines.some(
    line => /^\s*(?:local )?\w+=/.test(line) && namesKeepalived.test(line),
  )
  return lines.some(
    line => stopCommand.test(line) && (namesKeepalived.test(line) || (isInVariable && line.includes('$'))),
  )
}

const maxLines = 40

function print(exitCode: Result['exitCode'], lines: readonly string[]): Result {
  return { exitCode, stdout: `${lines.map(line => shorten(clean(line), 400)).join('\n')}\n` }
}

function renderRefusal({ text, hint = [] }: Pick<Failure, 'text' | 'hint'>): Result {
  return print(exitCodes.UNKNOWN, [
    `LVS SCRIPT UNKNOWN - ${text}`,
    ...hint.map(action => `hint: ${formatAction(action)}`),
  ])
}

function renderList(scripts: readonly CheckingScript[], path: string): Result {
  if (scripts.length === 0) return print(exitCodes.OK, [`${path} has no vrrp_script and no MISC_CHECK.`])
  const width: number = scripts.reduce((max, { name }) => Math.max(max, countColumns(name)), 0)
  const rows: string[] = scripts.map(({ name, words, users }) => {
    const instances: string = joinWords(users?.map(({ instance }) => instance) ?? []) || 'no instance'
    return `${name}${' '.repeat(width - countColumns(name))}  ${words[0]} (${users === undefined ? 'MISC_CHECK' : `tracked by ${instances}`})`
  })
  return print(exitCodes.OK, [...rows, '', 'Run one of them as keepalived does: lvs-checks try-script NAME'])
}

/**
 * True if keepalived would count the run as a success. If it has used a shell, that includes 126 (not executable) and
 * 127 (not found). With misc_dynamic, an exit code from 2 only sets the weight.
 */
function hasSucceeded(
  { isDynamic }: CheckingScript,
  { usesShell }: ScriptLaunch,
  { exitCode }: ScriptRun,
): boolean {
  if (exitCode === undefined) return false
  return (
    exitCode === 0 || (usesShell && [126, 127].includes(exitCode)) || (isDynamic === true && exitCode >= 2)
  )
}

/** Renders the result of a run. It shows only the number of arguments, because they may contain passwords. */
function renderRun(
  script: CheckingScript,
  launch: ScriptLaunch,
  run: ScriptRun,
  pitfalls: readonly HostDiagnostic[],
  differences: readonly string[],
): Result {
  const { name, mark, words, timeout } = script
  const { user, folder, umask, argv, usesShell, limits } = launch
  const isGood: boolean = hasSucceeded(script, launch, run)
  const end: string =
    run.exitCode === undefined ? `was ended by ${run.signal}` : `exited with ${run.exitCode}`
  const late: string = run.isLate ? `reached its time limit of ${timeout} s, and ` : ''
  const state = isGood ? 'OK' : 'CRITICAL'
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : ['', title, ...lines.map(line => `  ${line}`)]
  return print(exitCodes[state], [
    `LVS SCRIPT ${state} - ${name} ${late}${end} after ${run.seconds.toFixed(2)} s: keepalived counts a ${isGood ? 'success' : 'failure'}`,
    ...describeEffects(script, isGood, run),
    '',
    `script:  ${mark.file}:${mark.line}`,
    `program: ${usesShell ? `${words[0]}, through /bin/sh` : `${argv[0]}, without a shell`}, with ${count(words.length - 1, 'argument')}`,
    `user:    ${user.name} (uid ${user.uid}, gid ${user.gid})`,
    `start:   in ${folder}, with umask ${umask.toString(8).padStart(4, '0')}, no input, and a time limit of ${timeout} s`,
    ...section('Output, which keepalived discards:', listOutput(run, words)),
    ...section(
      'Known pitfalls:',
      pitfalls.flatMap(({ text, hint = [] }) => [
        formatPhrase(text),
        ...hint.map(action => `hint: ${formatAction(action)}`),
      ]),
    ),
    ...section('Different from your shell:', differences),
    ...section('Not imitated, so the result under keepalived may differ:', limits),
  ])
}

/** Describes what the result does: to the real server of a MISC_CHECK, or to the instances that track a vrrp_script (`users`). */
function describeEffects(
  { users, isDynamic }: CheckingScript,
  isGood: boolean,
  { exitCode = 0 }: ScriptRun,
): string[] {
  if (users === undefined) {
    if (!isGood) return ['If its retries fail too, this real server gets no new connections.']
    return isDynamic && exitCode >= 2
      ? [`With misc_dynamic, the weight of this real server becomes ${exitCode - 2}.`]
      : []
  }
  if (users.length === 0) return ['No instance tracks this script, so its result has no effect.']
  // A failure affects the usual trackers, and a success those with `reverse`. Either sign of a weight then costs that priority.
  const effects = Map.groupBy(
    users.filter(({ isReversed = false }) => isGood === isReversed),
    ({ weight }) => Math.abs(weight),
  )
  return [...effects].map(([weight, same]) => {
    const instances: string = joinWords(same.map(({ instance }) => instance))
    const { fall = 1 } = same[0] ?? {}
    const when: string = isGood
      ? 'With reverse, this'
      : fall > 1
        ? `After ${fall} failures in a row, this`
        : 'This'
    return `${when} ${weight === 0 ? `puts ${instances} into the FAULT state` : `lowers the priority of ${instances} by ${weight}`}.`
  })
}

/** Lists the lines of the output. A script may repeat its arguments, so it hides those that look like a secret. */
function listOutput({ output }: ScriptRun, [, ...argv]: readonly string[]): string[] {
  const words: string[] = argv.flatMap(word => word.split(/\s+/))
  // Also secret: `-pPASSWORD` unless it is a port, `user:password`, and the word after -p, -a, or one like --token.
  const secrets: string[] = words.filter(
    (word, at) =>
      mayHoldSecret(word) ||
      /^-p\D|^\w+:[^/\d]/.test(word) ||
      /^-[pa]$|pass|token|key/i.test(words[at - 1] ?? ''),
  )
  const text: string = hideWords(secrets.map(word => word.replace(/^-p/, '')))(output.bytes.toString())
  const lines: string[] = output.total === 0 ? [] : text.replace(/\n$/, '').split('\n')
  const isCut: boolean = output.isCut || lines.length > maxLines
  return [...lines.slice(0, maxLines), ...(isCut ? [`… (${output.total} bytes in all)`] : [])]
}

/** Matches the environment variables that programs read without a script naming them. */
const implicitVariable =
  /^(?:HOME|KUBECONFIG|(?:https?|all|no)_proxy|(?:PG|MYSQL_|REDISCLI_|AWS_|ETCDCTL_|VAULT_|DOCKER_)\w+|\w+_HOME|(?:PYTHON|LD_LIBRARY_)PATH)$/i

/**
 * Lists what differs from the shell of the caller, and may matter for this script.
 * It shows no value of a variable, except PATH. `source` has the commands of the script, as far as they are known.
 */
function listDifferences(
  launch: ScriptLaunch,
  source: string,
  hasFailed: boolean,
  callerVariables: NodeJS.ProcessEnv,
): string[] {
  const { user, environment, folder, umask } = launch
  const code: string = source.replace(/^[ \t]*#.*/gm, '')
  const namesIn = (pattern: RegExp): string[] => uniq(code.match(pattern) ?? []).slice(0, 500)
  const used: string[] = namesIn(/(?<=\$\{?)[A-Za-z_]\w*/g)
  // The variables that the script assigns, and those that a shell sets itself.
  const assigned: string[] = [...namesIn(/\b[A-Za-z_]\w{0,99}(?==)/g), 'PWD', 'SHLVL', '_']
  // The caller's variables that matter: those that the script uses, and after a failure those that its programs may read.
  const variables: string[] = Object.keys(callerVariables).filter(
    name =>
      name !== 'PATH' &&
      !assigned.includes(name) &&
      (used.includes(name) || (hasFailed && implicitVariable.test(name))),
  )
  const unset: string[] = variables.filter(name => environment[name] === undefined)
  const changed: string[] = variables.filter(
    name => ![undefined, callerVariables[name]].includes(environment[name]),
  )
  const callerShell = { environment: callerVariables, folder: '/' }
  // The words in the position of a command: at the start of a line, or after an operator or a keyword of the shell.
  const programs: string[] = namesIn(
    /(?<=(?:^|[;|&(`!]|\b(?:if|then|else|do|exec|env) )[ \t]{0,40})[a-z][\w.-]*(?![\w=./-])/gm,
  )
  const programsNotInPath: string[] = assigned.includes('PATH')
    ? []
    : programs.filter(
        name => searchPath(name, callerShell) !== undefined && searchPath(name, launch) === undefined,
      )
  return [
    hasFailed && user.uid !== 0 && `It runs as ${user.name}, without the further groups of this user.`,
    programsNotInPath.length > 0 &&
      `Its PATH lacks ${joinWords(programsNotInPath)}: ${environment.PATH ?? 'PATH is not set'}`,
    unset.length > 0 && `${withVerb(unset)} not set.`,
    changed.length > 0 && `${withVerb(changed, 'has another value', 'have other values')}.`,
    /(?:^|[\s"'=<>])\.\.?\/|\$PWD/.test(code) && `Relative paths begin in ${folder}.`,
    (umask & 0o100) !== 0 &&
      /\bmk(?:dir|temp -d)\b/.test(code) &&
      `With its umask, only root can enter the directories that it creates.`,
  ].filter(each => each !== false)
}
