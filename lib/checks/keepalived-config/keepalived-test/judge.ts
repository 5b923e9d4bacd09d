import { inspect } from '@lvs/host/findings'
import type { Outcome } from '@lvs/host/probes'
import { state } from '@lvs/plugin'
import type { Finding } from '#findings.ts'
import type { TestFacts } from '../facts.ts'
import { toFinding } from '../file/judge.ts'
import { report } from '../rules.ts'

/** Exit codes of `keepalived -t`. */
const meanings: Readonly<Record<number, string>> = {
  2: 'it cannot continue',
  4: 'it cannot run with this configuration',
  5: 'it found mistakes',
  6: 'scripts are not secure',
}

/**
 * Judges the result of `keepalived -t`.
 * @param hasMistakes this check has found mistakes itself, which explain the exit code
 */
export function judgeTest(test: Outcome<TestFacts>, hasMistakes: boolean): Finding[] {
  if (!test.ok)
    return [
      report('keepalived-test-failed', `cannot run keepalived -t: ${test.text}`, { actions: test.hint }),
    ]
  const { exitCode = 0, signal, scriptUser, remarks, messages } = test.value
  // keepalived before 2.2.8 ends itself after it has tested a script as another user.
  if (signal === 'SIGTERM' && scriptUser !== undefined) {
    const text = `keepalived -t ended itself at a script that runs as ${scriptUser}, as versions before 2.2.8 do: it did not test the rest`
    return [...remarks.map(toFinding), state('OK', text)]
  }
  if (signal !== undefined) {
    const text = `${signal} ended keepalived -t while it read the configuration`
    const actions = [inspect('Check how far it gets', 'keepalived -t -D')]
    return [report('keepalived-test-failed', text, { values: { signal }, actions })]
  }
  if (remarks.length > 0) return remarks.map(toFinding)
  if (exitCode !== 0 && messages === 0 && !hasMistakes) {
    const meaning = meanings[exitCode] ?? 'the meaning is unknown'
    const text = `keepalived -t ends with exit code ${exitCode} without a message: ${meaning}`
    return [report('keepalived-says', text, { values: { exitCode } })]
  }
  return [state('OK', `keepalived -t reports nothing more (exit code ${exitCode})`)]
}
