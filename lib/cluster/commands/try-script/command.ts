import { findPitfalls } from '@lvs/checks/rules'
import { findNamed } from '@lvs/host/data'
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
import { failure, type Outcome, type Probes, success } from '@lvs/host/probes'
import { isStartedByRoot } from '@lvs/host/system'
import type { Deadline, OptionValues } from '@lvs/plugin'
import { containsFlag, type Result, startDeadline } from '@lvs/plugin/runner'
import { quote } from '@lvs/plugin/text'
import { makeResult, parseCommand } from '#load/options/command.ts'
import { runsAsRoot } from '../user.ts'
import { listDifferences } from './differences.ts'
import { readInherited } from './inherited-environment.ts'
import { planLaunch } from './launch.ts'
import { tryScriptHelp, tryScriptOptions } from './options.ts'
import { hasSucceeded, renderList, renderRefusal, renderRun } from './render.ts'
import { runOnce } from './run.ts'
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
