import { describe, expect, test } from 'vitest'
import { type FindingOf, joinAlike, makeReporter } from '../../../lib/checks/core/finding.ts'
import { state } from '../../../lib/plugin/result/finding.ts'

const report = makeReporter({
  slow: { state: 'range', basis: 'observed', when: '' },
  prefix: { state: 'advice', basis: 'observed', when: '' },
  refused: { state: 'CRITICAL', basis: 'observed', cases: { 'on a standby': 'WARNING' }, when: '' },
})

describe('one cause, one statement', () => {
  const [down, slow] = [
    report('refused', 'a is down', { case: 'on a standby' }),
    report('refused', 'b is down'),
  ]
  const fine = { ...state('OK', 'c is up'), rule: 'refused' } as const
  const other = report('slow', 'd is slow')
  const join = (...findings: FindingOf[]) =>
    joinAlike(
      findings,
      ({ rule }) => (rule === 'refused' ? rule : undefined),
      number => `${number} more`,
    )

  test('statements with the same key become the evidence of the first one', () => {
    expect(join(fine, down, other, slow)).toEqual([
      fine,
      { ...down, state: 'CRITICAL', text: 'a is down (and 1 more)', children: [slow] },
      other,
    ])
  })
  test('a single one stays as it is', () => {
    expect(join(down, other)).toEqual([down, other])
  })
})
