/** Gathers for `check_lvs_cluster --relay`, which returns the result of one check on a director or a real server. */

import type { Probes } from '@lvs/host/probes'
import type { Deadline, State } from '@lvs/plugin'
import { quote, splitWords } from '@lvs/plugin/text'
import type { CheckLoaders } from '#agent/run-check.ts'
import { findOutputs, findShared } from '#collect/shared.ts'
import { noteAge } from '#load/options/sharing.ts'
import { findOutput, versionCall } from '#wire/outputs.ts'
import type { RelayFacts } from './judge.ts'
import type { RelayOptions } from './options.ts'

const states: readonly State[] = ['OK', 'WARNING', 'CRITICAL', 'UNKNOWN']
/** The maximum length of the output. No check prints more. */
const outputLimit = 65_000

/** Gets the result of one check on another host: from the shared snapshot, or else by ssh or NRPE. */
export async function gatherRelay(
  checks: CheckLoaders,
  options: RelayOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<RelayFacts> {
  const { on, call } = options
  const words: readonly string[] = call === undefined ? versionCall : splitWords(call)
  const [name = ''] = words
  if (call !== undefined && !Object.hasOwn(checks, name))
    return { kind: 'not-checked', text: `--call: unknown check ${quote(name)}` }
  const read = (output: string, exitCode: number | undefined, service?: string) =>
    call === undefined ? readVersion(output) : readResult(output, exitCode, service)

  const shared = await findShared(findOutputs(options, on?.host ?? ''), options.shared, probes, deadline)
  const [, exitCode, text = ''] = (shared && findOutput(shared.text, words)) ?? []
  const known = read(text, exitCode)
  if (shared !== undefined && known !== undefined) return addAge(known, shared.age)
  const check = await checks[name]?.()
  const { askRelay } = await import('./ask.ts')
  return askRelay(words, (output, code) => read(output, code, check?.service), options, probes, deadline)
}

/** Adds a note about the age of a shared result. Only plain text, which begins with a capital letter, has room for one. */
function addAge(facts: RelayFacts, age: number): RelayFacts {
  if (facts.kind !== 'result' || !/^[A-Z]/.test(facts.output)) return facts
  const notes: string[] = noteAge(age, facts.state).map(note => `note: ${note}\n`)
  return { ...facts, output: facts.output + notes.join('') }
}

function readVersion(output: string): RelayFacts | undefined {
  const [, version] = /check_lvs_cluster (\d[\w.+~-]{0,40})$/m.exec(output) ?? []
  return version === undefined ? undefined : { kind: 'version', version }
}

/**
 * Finds the result in the output of a check: `SERVICE STATE - `, JSON or metrics. A shell profile may print something before it.
 * `service` is a pattern for the first word. Control characters become spaces.
 */
function readResult(
  output: string,
  exitCode: number | undefined,
  service = '^[A-Z ]{1,40}',
): RelayFacts | undefined {
  const state: State | undefined = states[exitCode ?? -1]
  const start: number = output.search(new RegExp(`${service} ${state} - |\\{"check":|^# HELP lvs`, 'm'))
  if (state === undefined || start < 0) return undefined
  return {
    kind: 'result',
    state,
    output: output.slice(start, start + outputLimit).replace(/[^\P{Cc}\n]/gu, ' '),
  }
}
