/** Which calls the restricted key and the door allow. */

import { isAgentCheck } from '@lvs/checks/core'
import { locateConfig, type Probes } from '@lvs/checks/probe'
import { type Check, listRiskyOptions } from '@lvs/checks/runtime'
import { quote, quoteWords, splitWords } from '@lvs/plugin/text'
import { type Call, readCall, wordsOf } from '#site/options/call.ts'

export type Loaders = Readonly<Record<string, () => Promise<Check>>>

export interface AgentCall {
  readonly check: Check
  /** Written again from the tested options, so that the check cannot read them in another way. */
  readonly argv: readonly string[]
  /** Those that need `--allow`, also in the calls that it contains. */
  readonly risky: readonly string[]
}

/**
 * @param subject who refuses: `this key`
 * @throws RangeError if the call is not allowed
 */
export async function admitCall(
  words: readonly string[],
  allowed: readonly string[],
  subject: string,
  checks: Loaders,
  probes: Probes,
): Promise<AgentCall> {
  const call: AgentCall = await readAgentCall(words, subject, checks)
  const open: string[] = call.risky.filter(option => !allowed.includes(option))
  // Finding the file of keepalived costs time, and most calls do not name it.
  const used = open.length === 0 ? undefined : await locateConfig({}, probes)
  const refused = open.find(option => !used?.ok || option !== `config=${used.value.path}`)
  if (refused !== undefined) throw new RangeError(`${subject} does not allow the option ${quote(refused)}`)
  return call
}

/** @throws RangeError if no `--allow` would admit this call */
export async function readAgentCall(
  [name = '', ...words]: readonly string[],
  subject: string,
  checks: Loaders,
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
  const call: Call = readCall(check, words)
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

/** A request to a service of this host could change something. So `--allow` names all its words. */
export function nameRequest(argv: readonly string[]): string {
  return `request=${quoteWords(argv)}`
}
