import { expect, test } from 'vitest'
import { report } from '../../lib/checks/lvs-director/daemon/rules.ts'
import type { Finding } from '../../lib/cluster/rules/findings.ts'
import { hasTrait } from '../../lib/cluster/rules/rule-index.ts'

// The type checker runs this test too: it fails if one of the marked lines compiles.
test('only the declared values of a rule compile', () => {
  const finding: Finding = report('keepalived-not-running', 'x', { values: { ending: 'stopped' } })
  const { values } = finding
  expect(values?.ending).toBe('stopped')
  // @ts-expect-error no rule declares this key
  expect(values?.endng).toBeUndefined()
  const misspelt = { seconds: 1, endng: 'stopped' }
  // @ts-expect-error also outside a literal
  report('keepalived-not-running', 'x', { values: misspelt })
  // @ts-expect-error another rule declares this key
  report('keepalived-not-running', 'x', { values: { unit: 'a.service' } })
  // @ts-expect-error the value is an id
  report('keepalived-not-running', 'x', { values: { ending: 'it has crashed' } })
  // @ts-expect-error no check has this rule
  expect(hasTrait('keepalived-not-runing', 'absence')).toBe(false)
})
