import type { Failure } from '@lvs/checks/probe'
import type { HostDiagnostic } from '@lvs/checks/rules'
import { exitCodes } from '@lvs/plugin'
import type { Result } from '@lvs/plugin/runner'
import { clean, count, formatAction, formatPhrase, joinWords, shorten, withVerb } from '@lvs/plugin/text'
import { type Launch, searchPath } from './launch.ts'
import type { ScriptRun } from './run.ts'
import type { CheckingScript } from './scripts.ts'

const maxLines = 40

function print(exitCode: Result['exitCode'], lines: readonly string[]): Result {
  return { exitCode, stdout: `${lines.map(line => shorten(clean(line), 400)).join('\n')}\n` }
}

export function renderRefusal({ text, hint = [] }: Pick<Failure, 'text' | 'hint'>): Result {
  return print(exitCodes.UNKNOWN, [
    `LVS SCRIPT UNKNOWN - ${text}`,
    ...hint.map(each => `hint: ${formatAction(each)}`),
  ])
}

export function renderList(scripts: readonly CheckingScript[], path: string): Result {
  if (scripts.length === 0) return print(exitCodes.OK, [`${path} has no vrrp_script and no MISC_CHECK.`])
  const width: number = scripts.reduce((max, { name }) => Math.max(max, name.length), 0)
  const rows: string[] = scripts.map(({ name, words, users }) => {
    const instances: string = joinWords(users?.map(({ instance }) => instance) ?? []) || 'no instance'
    return `${name.padEnd(width)}  ${words[0]} (${users === undefined ? 'MISC_CHECK' : `tracked by ${instances}`})`
  })
  return print(exitCodes.OK, [...rows, '', 'Run one of them as keepalived does: lvs-checks try-script NAME'])
}

/** If keepalived has used a shell, it counts "not found" and "not executable" as a success. */
export function hasSucceeded(
  { isDynamic }: CheckingScript,
  { usesShell }: Launch,
  { exitCode }: ScriptRun,
): boolean {
  if (exitCode === undefined) return false
  return (
    exitCode === 0 || (usesShell && [126, 127].includes(exitCode)) || (isDynamic === true && exitCode >= 2)
  )
}

/** Arguments may contain passwords, so it only shows their number. */
export function renderRun(
  script: CheckingScript,
  launch: Launch,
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
    ...section('Output, which keepalived discards:', listOutput(run)),
    ...section(
      'Known traps:',
      pitfalls.flatMap(({ text, hint = [] }) => [
        formatPhrase(text),
        ...hint.map(each => `hint: ${formatAction(each)}`),
      ]),
    ),
    ...section('Different from your shell:', differences),
    ...section('Not imitated, so the result under keepalived may differ:', limits),
  ])
}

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

function listOutput({ output }: ScriptRun): string[] {
  const lines: string[] = output.total === 0 ? [] : output.bytes.toString().replace(/\n$/, '').split('\n')
  const isCut: boolean = output.isCut || lines.length > maxLines
  return [...lines.slice(0, maxLines), ...(isCut ? [`… (${output.total} bytes in all)`] : [])]
}

/** Programs read these variables by themselves. */
const implicit =
  /^(?:HOME|KUBECONFIG|(?:https?|all|no)_proxy|(?:PG|MYSQL_|REDISCLI_|AWS_|ETCDCTL_|VAULT_|DOCKER_)\w+|\w+_HOME|(?:PYTHON|LD_LIBRARY_)PATH)$/i

/**
 * What differs from the shell of the caller, and may matter for this script. It shows no value of a variable, except PATH.
 * @param source the commands of the script, as far as they are known
 */
export function listDifferences(
  launch: Launch,
  source: string,
  hasFailed: boolean,
  shell: NodeJS.ProcessEnv,
): string[] {
  const { user, environment, folder, umask } = launch
  const code: string = source.replace(/^[ \t]*#.*/gm, '')
  const namesIn = (pattern: RegExp): string[] => [...new Set(code.match(pattern))].slice(0, 500)
  const used: string[] = namesIn(/(?<=\$\{?)[A-Za-z_]\w*/g)
  // A shell sets these itself.
  const assigned: string[] = [...namesIn(/\b[A-Za-z_]\w{0,99}(?==)/g), 'PWD', 'SHLVL', '_']
  const variables: string[] = Object.keys(shell).filter(
    name =>
      name !== 'PATH' &&
      !assigned.includes(name) &&
      (used.includes(name) || (hasFailed && implicit.test(name))),
  )
  const unset: string[] = variables.filter(name => environment[name] === undefined)
  const changed: string[] = variables.filter(name => ![undefined, shell[name]].includes(environment[name]))
  const own = { environment: shell, folder: '/' }
  const programs: string[] = namesIn(
    /(?<=(?:^|[;|&(`!]|\b(?:if|then|else|do|exec|env) )[ \t]{0,40})[a-z][\w.-]*(?![\w=./-])/gm,
  )
  const lost: string[] = assigned.includes('PATH')
    ? []
    : programs.filter(name => searchPath(name, own) !== undefined && searchPath(name, launch) === undefined)
  return [
    hasFailed && user.uid !== 0 && `It runs as ${user.name}, without the further groups of this user.`,
    lost.length > 0 && `Its PATH lacks ${joinWords(lost)}: ${environment.PATH ?? 'PATH is not set'}`,
    unset.length > 0 && `${withVerb(unset)} not set.`,
    changed.length > 0 && `${withVerb(changed, 'has another value', 'have other values')}.`,
    /(?:^|[\s"'=<>])\.\.?\/|\$PWD/.test(code) && `Relative paths begin in ${folder}.`,
    (umask & 0o100) !== 0 &&
      /\bmk(?:dir|temp -d)\b/.test(code) &&
      `With its umask, only root can enter the folders that it creates.`,
  ].filter(each => each !== false)
}
