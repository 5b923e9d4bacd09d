import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { readAnswer } from '../../../lib/cluster/wire/read-answer.ts'
import { writeAnswer } from '../../../lib/cluster/wire/write-answer.ts'
import { recorded } from '../../cluster/support.ts'
import { ofPrograms } from './distortions.ts'
import { directReaders } from './exceptions.ts'

test('the damaged answer of an agent is refused, or keeps its problems', () => {
  const facts = recorded('keepalived-killed')
  const stdout = writeAnswer({ ...facts, reports: facts.reports.filter(({ host }) => host === 'd1') })
  const listRules = (text: string) =>
    readAnswer(text)?.reports.flatMap(({ problems }) => problems.map(({ rule }) => rule))
  const whole = listRules(stdout)
  expect(whole?.length).toBeGreaterThan(0)
  const property = fc.property(
    fc.constantFrom(...Object.values(ofPrograms)),
    fc.double({ min: 0, max: 1, noNaN: true }),
    (distort, at) => {
      const output = distort({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false }, at)
      expect(listRules(output.ok ? output.value.stdout : '') ?? whole).toEqual(whole)
    },
  )
  fc.assert(property, { numRuns: 40 })
  const withoutProblems = facts.reports.map(each => ({ ...each, problems: [] }))
  expect(readAnswer(writeAnswer({ ...facts, reports: withoutProblems }))).toBeUndefined()
})

test('a new reader uses lib/host/probes/sources.ts', () => {
  const lib = join(import.meta.dirname, '../../../lib')
  const direct = /probes\s*\.(?:command|readFile|readFileStart)\(|\b(?:readTextFile|runPrivileged)\(/
  const files = globSync('{host,balancers,checks,cluster}/**/*.ts', {
    cwd: lib,
    exclude: ['checks/runtime', 'cluster/commands'],
  })
  const found = files.filter(file => direct.test(readFileSync(join(lib, file), 'utf8')))
  expect(found.filter(file => !directReaders.includes(file))).toEqual([])
})
