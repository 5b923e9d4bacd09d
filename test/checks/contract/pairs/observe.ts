import { vi } from 'vitest'
import type { RuleId } from '../../../../lib/checks/findings.ts'
import type { Call } from '../../../../lib/checks/runtime/check.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { group, state } from '../../../../lib/plugin/result/finding.ts'
import { runCall } from '../../../../lib/plugin/run/run.ts'

/** Makes the probes for one run. They pass to `record` what the world can notice of each question. */
export type World = (record: (...question: unknown[]) => void) => Probes

/** The clock stands still, except while a check waits. */
export const now = Date.UTC(2026, 11, 20)

/** Each result gets advice of this rule, so that --state and --strict always have something to change. */
export function firstRuleOf({ check }: Pick<Call, 'check'>): string {
  return Object.keys(check.rules)[0] ?? ''
}

/** All that a call does, as one text: its questions, its exit code, and its output. Needs fake timers. */
export async function observe(call: Call, world: World): Promise<string> {
  const advice = { ...state('advice', 'advice'), rule: firstRuleOf(call) as RuleId }
  const judge: Call['mode']['judge'] = async (...given) => {
    const finding = await call.mode.judge(...given)
    return { ...finding, ...group(finding.text, [finding, advice, state('advice', 'more advice')]) }
  }
  vi.setSystemTime(now)
  const questions: string[] = []
  const probes = world((...question) => void questions.push(JSON.stringify(question)))
  const { exitCode, stdout } = await skipPauses(
    runCall({ ...call, mode: { ...call.mode, judge } }, new AbortController().signal, {
      probes,
      colour: false,
    }),
  )
  if (/internal error|did not finish/.test(stdout)) throw new Error(`${call.argv.join(' ')}: ${stdout}`)
  return [exitCode, stdout.replace(repetitions, ''), ...questions.sort()].join('\n')
}

/** Notes and thresholds only repeat an option. That is not an effect. */
const repetitions = /^note: .*\n|,"notes":\[.*?"\]|(?<==[\w.%]+);[^ "\n]*|,"(?:warning|critical)":\{.*?\}/gm

const waiting = Symbol()

export async function skipPauses<T>(running: Promise<T>): Promise<T> {
  for (;;) {
    const result = await Promise.race([running, new Promise<typeof waiting>(go => setImmediate(go, waiting))])
    if (result !== waiting) return result
    vi.advanceTimersByTime(50)
  }
}
