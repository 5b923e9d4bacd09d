/** The dispatcher of `lvs-checks`: selects a check or a command from the command line, and loads it on demand. */

import { basename } from 'node:path'
import { type Check, ownProcess, parts } from '@lvs/checks/runtime'
import { realProbes } from '@lvs/host/probes'
import { mayColour, type Result } from '@lvs/plugin/runner'
import type { CommandContext } from './commands/status/command.ts'
import { siteDirectory } from './load/file/site-directory.ts'
import { unknownCheck } from './load/options/command.ts'
import { registry, runCheck } from './registry.ts'

type Command = (words: readonly string[], signal: AbortSignal) => Promise<Result>

/** What the program can do besides running checks. */
const commands: Readonly<Record<string, Command>> = {
  status: async (...call) => (await import('./commands/status/command.ts')).runStatus(...call, makeContext()),
  'what-if': async (...call) =>
    (await import('./commands/what-if/command.ts')).runWhatIf(...call, makeContext()),
  diff: async (...call) => (await import('./commands/diff/command.ts')).runDiff(...call, makeContext()),
  setup: async (...call) =>
    (await import('./commands/setup/command.ts')).runSetup(...call, {
      checks: await loadChecks(),
      loaders: parts,
      probes: realProbes,
    }),
  init: async (...call) =>
    (await import('./commands/init/init.ts')).runInit(...call, {
      checks: parts,
      probes: realProbes,
      siteDirectory,
    }),
  explain: async words => (await import('./commands/explain/explain.ts')).explain(words, await loadChecks()),
  objects: async (...call) =>
    (await import('./commands/objects/objects.ts')).runObjects(...call, {
      checks: await loadChecks(),
      runCheck,
      probes: realProbes,
      colour: mayColour(),
    }),
  permissions: async (...call) =>
    (await import('./commands/permissions/permissions.ts')).runPermissions(...call, registry, realProbes),
  door: async (...call) =>
    (await import('./commands/door/command.ts')).runDoor(...call, registry, realProbes),
  'try-script': async (...call) =>
    (await import('./commands/try-script/command.ts')).runTryScript(...call, realProbes),
  'ssh-setup': async (...call) =>
    (await import('./commands/ssh/setup.ts')).runSshSetup(...call, {
      checks: await loadChecks(),
      probes: realProbes,
    }),
  'ssh-command': sshCommand,
  serve: async (...call) => (await import('./commands/serve/serve.ts')).runServe(...call, registry),
  install: async words =>
    (await import('./commands/install/install.ts')).installLinks(words, Object.keys(registry)),
  docs: async words => (await import('./commands/docs/docs.ts')).showDocs(words),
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

/** Returns what the commands that take a snapshot need from this process. */
function makeContext(): CommandContext {
  return { ...ownProcess(), checks: parts, siteDirectory }
}

async function list(word: string | undefined): Promise<Result> {
  const { describeProgram } = await import('./commands/help/program.ts')
  return describeProgram(word, await loadChecks())
}

async function sshCommand(words: readonly string[], signal: AbortSignal): Promise<Result> {
  const { runSshCommand } = await import('./commands/ssh/command.ts')
  const { forwardToHelper } = await import('./commands/ssh/forward.ts')
  const answer = await forwardToHelper(words, signal)
  return answer && 'exitCode' in answer
    ? answer
    : runSshCommand(words, signal, ownProcess(), registry, answer)
}
