/** The dispatcher of `lvs-checks`: selects a check or a command from the command line, and loads it on demand. */

import { basename } from 'node:path'
import { type Check, ownProcess, parts, realProbes } from '@lvs/checks/runtime'
import { mayColour, type Result } from '@lvs/plugin/runner'
import { unknownCheck } from './core/command.ts'
import { registry, runCheck } from './registry.ts'
import { siteDirectory } from './site/file/site-directory.ts'

/** What the program can do besides running checks. */
const commands: Readonly<Record<string, (words: readonly string[], signal: AbortSignal) => Promise<Result>>> =
  {
    status,
    'what-if': whatIf,
    diff,
    setup,
    init,
    explain,
    objects,
    permissions,
    door,
    'try-script': tryScript,
    'ssh-setup': sshSetup,
    'ssh-command': sshCommand,
    serve,
    install,
    docs,
  }

/**
 * Runs the check whose name the program was called by (through a link), or else the check or command that the first argument
 * names.
 */
export function start(signal: AbortSignal): Promise<Result> | Result {
  const words = rewriteHelpArguments(process.argv.slice(2))
  const called = basename(process.argv0)
  const surroundings = ownProcess()
  if (Object.hasOwn(registry, called)) return runCheck([called, ...words], signal, surroundings)
  const [first, ...rest] = words
  if (first === undefined || first.startsWith('-') || first === 'help' || first === 'version')
    return list(first)
  if (Object.hasOwn(registry, first)) return runCheck(words, signal, surroundings)
  const command = Object.hasOwn(commands, first) ? commands[first] : undefined
  const names: string[] = [...Object.keys(registry), ...Object.keys(commands)]
  return (
    command?.(rest, signal) ?? unknownCheck(first, names, first.startsWith('check') ? 'check' : 'command')
  )
}

/** Rewrites `help CHECK` to `CHECK --help`. */
function rewriteHelpArguments(words: readonly string[]): readonly string[] {
  const [first, second, ...rest] = words
  return first === 'help' && second !== undefined ? [second, '--help', ...rest] : words
}

function loadChecks(): Promise<Check[]> {
  return Promise.all(Object.values(registry).map(load => load()))
}

async function list(word: string | undefined): Promise<Result> {
  const { describeProgram } = await import('./commands/help/program.ts')
  return describeProgram(word, await loadChecks())
}

async function status(words: readonly string[], signal: AbortSignal): Promise<Result> {
  const { runStatus } = await import('./commands/status/command.ts')
  return runStatus(words, signal, { ...ownProcess(), checks: parts, siteDirectory })
}

async function whatIf(words: readonly string[], signal: AbortSignal): Promise<Result> {
  const { runWhatIf } = await import('./commands/what-if/command.ts')
  return runWhatIf(words, signal, { ...ownProcess(), checks: parts, siteDirectory })
}

async function diff(words: readonly string[], signal: AbortSignal): Promise<Result> {
  const { runDiff } = await import('./commands/diff/command.ts')
  return runDiff(words, signal, { ...ownProcess(), checks: parts, siteDirectory })
}

async function setup(words: readonly string[], signal: AbortSignal): Promise<Result> {
  const { runSetup } = await import('./commands/setup/command.ts')
  const checks = await loadChecks()
  return runSetup(words, signal, { checks, loaders: parts, probes: realProbes })
}

async function init(words: readonly string[], signal: AbortSignal): Promise<Result> {
  const { runInit } = await import('./commands/init/init.ts')
  return runInit(words, signal, { checks: parts, probes: realProbes, siteDirectory })
}

async function explain(words: readonly string[]): Promise<Result> {
  const { explain } = await import('./commands/explain/explain.ts')
  return explain(words, await loadChecks())
}

async function objects(words: readonly string[], signal: AbortSignal): Promise<Result> {
  const { runObjects } = await import('./commands/objects/objects.ts')
  const checks = await loadChecks()
  return runObjects(words, signal, { checks, runCheck, probes: realProbes, colour: mayColour() })
}

async function permissions(words: readonly string[], signal: AbortSignal): Promise<Result> {
  const { runPermissions } = await import('./commands/permissions/permissions.ts')
  return runPermissions(words, signal, registry, realProbes)
}

async function door(words: readonly string[], signal: AbortSignal): Promise<Result> {
  const { runDoor } = await import('./commands/door/command.ts')
  return runDoor(words, signal, realProbes)
}

async function tryScript(words: readonly string[], signal: AbortSignal): Promise<Result> {
  const { runTryScript } = await import('./commands/try-script/command.ts')
  return runTryScript(words, signal, realProbes)
}

async function sshSetup(words: readonly string[], signal: AbortSignal): Promise<Result> {
  const { runSshSetup } = await import('./commands/ssh/setup.ts')
  const checks = await loadChecks()
  return runSshSetup(words, signal, { checks, probes: realProbes })
}

async function sshCommand(words: readonly string[], signal: AbortSignal): Promise<Result> {
  const { runSshCommand } = await import('./commands/ssh/command.ts')
  const { forwardToHelper } = await import('./commands/ssh/forward.ts')
  const answer = await forwardToHelper(words, signal)
  return answer && 'exitCode' in answer
    ? answer
    : runSshCommand(words, signal, ownProcess(), registry, answer)
}

async function serve(words: readonly string[], signal: AbortSignal): Promise<Result> {
  const { runServe } = await import('./commands/serve/serve.ts')
  return runServe(words, signal, registry)
}

async function install(words: readonly string[]): Promise<Result> {
  const { installLinks } = await import('./commands/install/install.ts')
  return installLinks(words, Object.keys(registry))
}

async function docs(words: readonly string[]): Promise<Result> {
  const { showDocs } = await import('./commands/docs/docs.ts')
  return showDocs(words)
}
