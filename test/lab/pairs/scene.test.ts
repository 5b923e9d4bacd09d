import { expect, test } from 'vitest'
import { scoreOutput } from './scene.ts'

const fault = { cause: { host: 'd1', words: [/listens/, /443/] }, untrue: [/packet filter/] } as const

test.each([
  ['named', 2, 'nothing listens on port 443 of d1'],
  ['named later', 2, 'port 443 is refused\nnothing listens on d1'],
  ['noticed', 2, 'nothing listens on port 443 of d10'],
  ['noticed', 1, 'nothing listens on port 80 of d1'],
  ['missed', 0, 'nothing listens on port 443 of d1'],
])('a fault is %s with exit code %i and %j', (score, exitCode, output) => {
  expect(scoreOutput(fault, exitCode, output)).toEqual({ score, falseStatements: [] })
})

test('one host of a list is enough, and an address must be whole', () => {
  const scene = { cause: { host: ['app1', '192.0.2.3'], words: [] }, untrue: [] }
  const scores = ['app1', '192.0.2.3:80', '192.0.2.31:80'].map(line => scoreOutput(scene, 1, line).score)
  expect(scores).toEqual(['named', 'named', 'noticed'])
})

test('a harmless situation is quiet only with exit code 0', () => {
  const scores = [0, 1, 3, null].map(exitCode => scoreOutput({ untrue: [] }, exitCode, '').score)
  expect(scores).toEqual(['quiet', 'false alarm', 'false alarm', 'false alarm'])
})

test('a false statement counts in any line', () => {
  expect(scoreOutput(fault, 2, 'nothing listens on port 443 of d1\nthe packet filter drops it')).toEqual({
    score: 'named',
    falseStatements: ['the packet filter drops it'],
  })
})
