/** Decides which check calls the restricted ssh key and the privileged helper allow. */

import { type Check, listRiskyOptions } from '@lvs/checks/runtime'
import { locateConfig } from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'
import { isAgentCheck } from '@lvs/host/system'
import { type CheckCall, readCall, wordsOf } from '@lvs/objects/plan'
import { quote, quoteWords, splitWords } from '@lvs/plugin/text'

/** A function that loads each check, by the name of the check. */
export type AllowedChecks = Readonly<Record<string, () => Promise<Check>>>

export interface AgentCall {
  readonly check: Check
  /** The arguments, rebuilt from the validated options, so that the check cannot parse them differently. */
  readonly argv: readonly string[]
  /** The options that need `--allow`, including those of nested calls. */
  readonly risky: readonly string[]
}

/**
 * Parses a call and verifies that it is allowed; throws RangeError if not.
 * Each risky option must be in `allowed`, as `NAME=VALUE`. Only --config with the file that keepalived uses needs no entry.
 * `subject` names the refusing party in the message, such as "this key".
 */
export async function authorizeCall(
  words: readonly string[],
  allowed: readonly string[],
  subject: string,
  checks: AllowedChecks,
  probes: Probes,
): Promise<AgentCall> {
  const call: AgentCall = await readAgentCall(words, subject, checks)
  const unlisted: string[] = call.risky.filter(option => !allowed.includes(option))
  // Finding the file of keepalived costs time, and most calls do not name it.
  const used = unlisted.length === 0 ? undefined : await locateConfig({}, probes)
  const refused = unlisted.find(option => !used?.ok || option !== `config=${used.value.path}`)
  if (refused !== undefined) throw new RangeError(`${subject} does not allow the option ${quote(refused)}`)
  return call
}

/**
 * Parses a call of the agent and lists its risky options. Throws RangeError if no `--allow` could admit this call: a check that
 * is not for agents, a mode other than the default one, or check_lvs_cluster without --agent or --version.
 * --call and --with contain further command lines, which it parses with `isNested`. Those must not be check_lvs_cluster again.
 * Only they may be check_vip_service, a test request, which counts as one risky option with all its arguments.
 */
export async function readAgentCall(
  [name = '', ...words]: readonly string[],
  subject: string,
  checks: AllowedChecks,
  isNested: boolean = false,
): Promise<AgentCall> {
  const request = isNested && name === 'check_vip_service' ? await checks[name]?.() : undefined
  if (request !== undefined) {
    const argv: string[] = wordsOf(readCall(request, words), request)
    return { check: request, argv, risky: [nameRequest(argv)] }
  }
  const isCluster: boolean = name === 'check_lvs_cluster'
  const check = isAgentCheck(name) && !(isCluster && isNested) ? await checks[name]?.() : undefined
  if (check === undefined)
    throw new RangeError(`${subject} only runs the agent${name === '' ? '' : `, not ${quote(name)}`}`)
  const call: CheckCall = readCall(check, words)
  const options = { ...call.options }
  if (call.mode !== undefined) throw new RangeError(`${subject} does not allow --${call.mode}`)
  if (isCluster && options.agent === undefined && options.version === undefined)
    throw new RangeError(`${subject} only runs ${name} with --agent`)
  const risky: string[] = listRiskyOptions(call)
  const readNested = async (line: string | true): Promise<string> => {
    const inner: AgentCall = await readAgentCall(splitWords(`${line}`), subject, checks, true)
    risky.push(...inner.risky)
    return quoteWords([inner.check.name, ...inner.argv])
  }
  for (const name of ['call', 'with'])
    if (options[name] !== undefined) options[name] = await Promise.all([options[name]].flat().map(readNested))
  return { check, argv: wordsOf({ ...call, options }, check), risky }
}

/** Like `readAgentCall`, but returns undefined for a call that the privileged helper never runs. */
export function tryAgentCall(
  words: readonly string[],
  checks: AllowedChecks,
): Promise<AgentCall | undefined> {
  return readAgentCall(words, 'the privileged helper', checks).catch(error => {
    if (error instanceof RangeError) return undefined
    throw error
  })
}

/**
 * Returns the value of `--allow` that admits a test request.
 * It contains all arguments, because a request to a service of this host could change something.
 */
export function nameRequest(argv: readonly string[]): string {
  return `request=${quoteWords(argv)}`
}
