import { expect, test } from 'vitest'
import { readAnswer } from '../../../security/fuzz/http.ts'
import { properAnswers, sloppyAnswers } from '../../../support/http-answers.ts'

const served = { status: 200, body: 'ok', isComplete: true, problem: '' }

test.each(properAnswers)('%j has no flaw', text => {
  for (const size of [1, 3, 1000]) expect(readAnswer(text, size)).toEqual({ ...served, flaws: [] })
})

test.each(sloppyAnswers)('%s: %j is accepted', (flaw, text) => {
  for (const size of [1, 3, 1000]) expect(readAnswer(text, size)).toEqual({ ...served, flaws: [flaw] })
})

test.each([
  'HTTP/1.1 200 OK\r\n',
  'HTTP/1.1 200 OK\r\nContent-Le',
  'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n',
  'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n',
])('%j is incomplete, although the connection has ended', text => {
  expect(readAnswer(text).isComplete).toBe(false)
})

test('folded lines count towards the limits', () => {
  expect(readAnswer(`HTTP/1.1 200 OK\nA: b\n${' c\n'.repeat(500)}\n`).problem).toMatch(/^lines$/)
})
