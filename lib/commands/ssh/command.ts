import { readCall, wordsOf } from '../../cluster/site/options/call.ts'
import { renderLine } from '../../core/render.ts'
import { quoteWord, splitWords } from '../../core/shell-word.ts'
import { newerOptionsVariable, sshService, sshVariable } from '../../core/ssh-call.ts'
import { exitCodes } from '../../core/state.ts'
import { quote } from '../../core/text.ts'
import { locateConfig } from '../../probe/host/keepalived-config.ts'
import type { Signal } from '../../probe/signal.ts'
import type { Check } from '../../runtime/check.ts'
import { asksFor, parseOptions } from '../../runtime/cli/parse.ts'
import { type Result, run, type Surroundings } from '../../runtime/run.ts'
import { isAgentCheck, listRiskyOptions } from './allowed.ts'
import { sshCommandHelp, sshCommandOptions } from './options.ts'

type Loaders = Readonly<Record<string, () => Promise<Check>>>

interface Admitted {
  readonly check: Check
  readonly argv: readonly string[]
}

/** What the command needs from the program around it. */
export interface Program extends Surroundings {
  readonly checks: Loaders
}

/** `lvs-checks ssh-command`: the forced command of a key. It starts no shell, and never runs as root by itself. */
export async function runSshCommand(
  words: readonly string[],
  signal: Signal,
  program: Program,
): Promise<Result> {
  if (asksFor(sshCommandOptions, words, 'help'))
    return { exitCode: exitCodes.UNKNOWN, stdout: sshCommandHelp() }
  const parsed = parseOptions(sshCommandOptions, words)
  if (!parsed.ok) return refuse(parsed.problem)
  const admit = (more: readonly string[]): Promise<Admitted> =>
    admitCommand(process.env.SSH_ORIGINAL_COMMAND ?? '', [...parsed.values.allow, ...more], program.checks)
  try {
    // Finding the file of keepalived costs time, and most calls do not name it.
    const { check, argv } = await admit([]).catch(async () => {
      const used = await locateConfig({}, program.probes)
      return admit(used.ok ? [`config=${used.value.path}`] : [])
    })
    process.env[sshVariable] = 'user'
    return await run(check, argv, signal, program)
  } catch (error) {
    if (error instanceof RangeError) return refuse(error.message)
    throw error
  }
}

/**
 * The check that a client has asked for. The variables before it have no effect, except that with further options.
 * @throws RangeError if the key does not allow this command
 */
export function admitCommand(line: string, allowed: readonly string[], checks: Loaders): Promise<Admitted> {
  const words: string[] = splitWords(line)
  const start: number = words[0] === 'env' ? words.findIndex((word, at) => at > 0 && !/^\w+=/.test(word)) : 0
  const prefix = `${newerOptionsVariable}=`
  const newer =
    words
      .slice(0, start)
      .find(word => word.startsWith(prefix))
      ?.slice(prefix.length) ?? ''
  return admitCall([...words.slice(start), ...splitWords(newer)], allowed, checks)
}

/** Writes the words again from the options that it has tested, so that the check cannot read them in another way. */
async function admitCall(
  [name = '', ...words]: readonly string[],
  allowed: readonly string[],
  checks: Loaders,
  isNested = false,
): Promise<Admitted> {
  const isCluster = name === 'check_lvs_cluster'
  const check = isAgentCheck(name) && !(isCluster && isNested) ? await checks[name]?.() : undefined
  if (check === undefined)
    throw new RangeError(`this key only runs the agent${name === '' ? '' : `, not ${quote(name)}`}`)
  const call = readCall(check, words)
  const { agent, version } = call.options
  if (call.mode !== undefined) throw new RangeError(`this key does not allow --${call.mode}`)
  if (isCluster && agent === undefined && version === undefined)
    throw new RangeError(`this key only runs ${name} with --agent`)
  const risky = listRiskyOptions(call).find(option => !allowed.includes(option))
  if (risky !== undefined) throw new RangeError(`this key does not allow the option ${quote(risky)}`)
  const admitNested = async (line: string | true): Promise<string> => {
    const inner = await admitCall(splitWords(`${line}`), allowed, checks, true)
    return [inner.check.name, ...inner.argv].map(quoteWord).join(' ')
  }
  const options = { ...call.options }
  for (const name of ['call', 'with'])
    if (options[name] !== undefined)
      options[name] = await Promise.all([options[name]].flat().map(admitNested))
  return { check, argv: wordsOf({ ...call, options }, check) }
}

function refuse(text: string): Result {
  return { exitCode: exitCodes.UNKNOWN, stdout: renderLine(sshService, 'UNKNOWN', text) }
}
