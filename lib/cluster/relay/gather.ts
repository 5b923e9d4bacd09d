import { splitWords } from '../../core/shell-word.ts'
import type { State } from '../../core/state.ts'
import { quote } from '../../core/text.ts'
import type { Deadline } from '../../probe/deadline.ts'
import type { Probes } from '../../probe/probes.ts'
import { defaultsOf } from '../../runtime/cli/parse.ts'
import type { Loaders } from '../agent/run-check.ts'
import { callAgent } from '../look/transport.ts'
import { directorsOptions } from '../site/directors-options.ts'
import { addTransport, readSiteFile } from '../site/read-cluster.ts'
import { Refusal } from '../site/refusal.ts'
import { emptySite, type Site } from '../site/site.ts'
import { addSiteOptions } from '../site/site-options.ts'
import type { RelayFacts } from './judge.ts'
import type { RelayOptions } from './options.ts'

const states: readonly State[] = ['OK', 'WARNING', 'CRITICAL', 'UNKNOWN']
/** No check prints more. */
const outputLimit = 65_000

/** Runs one check on another host, by ssh. */
export async function gatherRelay(
  checks: Loaders,
  given: RelayOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<RelayFacts> {
  const { on: address = '', call, ...others } = given
  const [name = '', ...words] = call === undefined ? ['check_lvs_cluster', '--version'] : splitWords(call)
  const check = Object.hasOwn(checks, name) ? await checks[name]?.() : undefined
  if (call !== undefined && check === undefined)
    return { kind: 'not-checked', text: `--call: unknown check ${quote(name)}` }
  try {
    const written: Site = given.site === undefined ? emptySite : await readSiteFile(given.site, probes)
    const options = addSiteOptions({ ...defaultsOf(directorsOptions), ...others, ssh: true }, written)
    const site: Site = addTransport(written, options)
    const answer = await callAgent(
      { name: address, address, family: site.system },
      { command: '', check: name, words: () => words },
      (output, exitCode) =>
        check === undefined ? readVersion(output) : readResult(output, exitCode, check.service),
      { site, options, probes, deadline },
    )
    return answer.ok ? answer.value : { kind: 'agent-silent', text: answer.text, hint: answer.hint }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return { kind: 'cluster-unreadable', text: error.message, hint: error.hint }
  }
}

function readVersion(output: string): RelayFacts | undefined {
  const [, version] = /check_lvs_cluster (\d[\w.+~-]{0,40})$/m.exec(output) ?? []
  return version === undefined ? undefined : { kind: 'version', version }
}

/** A shell profile may print something first. The check begins with its state, or as --output selects. */
function readResult(output: string, exitCode: number | undefined, service: string): RelayFacts | undefined {
  const state: State | undefined = states[exitCode ?? -1]
  const start: number = output.search(new RegExp(`${service} ${state} - |\\{"check":|^# HELP lvs`, 'm'))
  if (state === undefined || start < 0) return undefined
  return {
    kind: 'result',
    state,
    output: output.slice(start, start + outputLimit).replace(/[^\P{Cc}\n]/gu, ' '),
  }
}
