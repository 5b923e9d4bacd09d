import { fix, inspect } from '@lvs/checks/core'
import type { Model } from '@lvs/checks/parsers'
import {
  type ChildRole,
  type ConfigLocation,
  failure,
  findKeepalivedOf,
  isStartedByRoot,
  type Keepalived,
  locateConfig,
  type Outcome,
  type Probes,
  processOf,
  readLocated,
  readWhole,
  success,
  textLimit,
} from '@lvs/checks/probe'
import { findPitfalls } from '@lvs/checks/rules'
import { type Deadline, exitCodes, type Values } from '@lvs/plugin'
import { asksFor, type Result, startDeadline } from '@lvs/plugin/runner'
import { quote } from '@lvs/plugin/text'
import { parseCommand } from '#core/command.ts'
import { planLaunch } from './launch.ts'
import { tryScriptHelp, tryScriptOptions } from './options.ts'
import { hasSucceeded, listDifferences, renderList, renderRefusal, renderRun } from './report.ts'
import { runOnce } from './run.ts'
import { type CheckingScript, listScripts } from './scripts.ts'
import { readInherited } from './surroundings.ts'

type Options = Values<typeof tryScriptOptions>

/** For all but the script, which has its own time limit. */
const seconds = 30

/** `lvs-checks try-script`. It is not a check, so no agent, `serve` or restricted key can start it. */
export async function runTryScript(
  words: readonly string[],
  signal: AbortSignal,
  probes: Probes,
): Promise<Result> {
  if (asksFor(tryScriptOptions, words, 'help'))
    return { exitCode: exitCodes.UNKNOWN, stdout: tryScriptHelp() }
  const parsed = parseCommand(tryScriptOptions, words, 'script')
  if (!parsed.ok) return renderRefusal({ text: parsed.problem })
  if (parsed.values.script !== undefined && process.getuid?.() !== 0)
    return renderRefusal({ text: 'only root can run a script as keepalived does', hint: [fix('Use sudo')] })
  using deadline = startDeadline(seconds, signal)
  const result = await tryScript(parsed.values, signal, probes, deadline)
  return result.ok ? result.value : renderRefusal(result)
}

async function tryScript(
  options: Options,
  signal: AbortSignal,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<Result>> {
  const located = await locateConfig({ config: options.config, configId: options['config-id'] }, probes)
  if (!located.ok) return located
  const files = await readLocated(located.value, probes, deadline)
  const read = files.ok ? await readWhole(files.value) : files
  if (!read.ok) return read
  const { model } = read.value
  const { version } = model.global
  const scripts: CheckingScript[] = listScripts(model)
  if (options.script === undefined) return success(renderList(scripts, located.value.path))
  const script = scripts.find(({ name }) => name === options.script)
  if (script === undefined)
    return failure('missing', `${located.value.path} has no script ${quote(options.script)}`, [
      inspect('List the scripts', 'lvs-checks try-script'),
      fix('Name another file with --config FILE'),
    ])
  const role = script.users === undefined ? 'checkers' : 'vrrp'
  const running = await findReachable(located.value, model, role, probes)
  const inherited = running.ok ? await readInherited(running.value, role, version, probes) : running
  if (!inherited.ok) return inherited
  const launch = await planLaunch(script, model, inherited.value, probes, deadline)
  if (!launch.ok)
    return {
      ...launch,
      text: `${script.name} was not run, because keepalived would not run it: ${launch.text}`,
    }
  const readText = async (path: string): Promise<string> => {
    const start = await probes.readFileStart(path, textLimit)
    return start.ok && !start.value.includes(0) ? start.value.toString('latin1') : ''
  }
  const { path } = launch.value
  const rest: readonly string[] = script.words.slice(1)
  const pitfalls = await findPitfalls(
    launch.value.usesShell ? script : { ...script, words: [path, ...rest] },
    version,
    probes,
    readText,
    async () => launch.value.user.name,
  )
  // An argument may be a script for an interpreter, or its commands.
  const texts: string[] = await Promise.all(
    [path, ...rest.filter(word => word.startsWith('/')).slice(0, 5)].map(readText),
  )
  const source: string = [...texts, ...rest.filter((_, at) => rest[at - 1] === '-c')].join('\n')
  const stops: boolean =
    pitfalls.some(({ rule }) => rule === 'script-stops-keepalived') || mayStop(launch.value.argv, source)
  if (stops && !options['may-stop-keepalived'])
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

/** The keepalived of this file, if it runs. It fails if a script would see another host there. */
async function findReachable(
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
  if (running.network !== 'other') return success(running)
  return failure('denied', 'cannot imitate keepalived: it has its own network namespace', [
    fix(`Write this before the command: nsenter -t ${processOf(running, role).pid} -n`),
  ])
}

const daemon = /keepalived(?:\.service|\.pid)?(?![\w/.-])/
const ending = /(?<![\w-])(?:stop|restart|p?kill(?:all)?(?! -0))(?![\w.-])/

/** Wider than the rule script-stops-keepalived, and for any language: a needless refusal costs less than a failover. */
export function mayStop(argv: readonly string[], source: string): boolean {
  const call: string = argv.join(' ')
  // With a number or without an argument, killall5 sends a signal to all processes.
  if (/^\S*\/killall5(?: -?[\do]|$)/.test(call)) return true
  const lines: string[] = [call, ...source.split('\n')].filter(line => !/^\s*#/.test(line))
  const isInVariable: boolean = lines.some(line => /^\s*(?:local )?\w+=/.test(line) && daemon.test(line))
  return lines.some(line => ending.test(line) && (daemon.test(line) || (isInVariable && line.includes('$'))))
}
