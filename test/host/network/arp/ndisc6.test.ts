import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { explainArpFailure } from '../../../../lib/host/network/arp/failure.ts'
import { joinRounds, parseNdisc } from '../../../../lib/host/network/arp/ndisc6.ts'

const capture = (name: string) =>
  readFileSync(fileURLToPath(new URL(`../../../fixtures/arp/ndisc6/${name}.txt`, import.meta.url)), 'utf8')

test('two hosts answer', () => {
  expect(parseNdisc(capture('two-holders'))).toEqual({
    sent: 1,
    answers: [{ mac: '00:00:5e:00:53:02' }, { mac: '00:00:5e:00:53:01' }],
    replies: 2,
  })
})

test('no host answers: the round has no answers', () => {
  expect(parseNdisc(capture('nobody'))).toEqual({ sent: 1, answers: [], replies: 0 })
})

test('without permission ndisc6 does not send a solicitation', () => {
  expect(parseNdisc(capture('not-permitted'))).toBeUndefined()
  expect(explainArpFailure(capture('not-permitted'), 'eth0')?.kind).toBe('denied')
})

test('three calls become one round of three requests', () => {
  const one = parseNdisc(capture('two-holders'))
  expect(one === undefined ? undefined : joinRounds([one, one, one])).toMatchObject({ sent: 3, replies: 6 })
})

test.each([
  ['is cut inside an answer', (text: string) => text.slice(0, text.lastIndexOf('address'))],
  ['has an answer in an unknown form', (text: string) => text.replace('Target', 'Ziel')],
])('a round has a gap if the output %s', (_, change) => {
  expect(parseNdisc(capture('two-holders'))?.gap).toBeUndefined()
  expect(parseNdisc(change(capture('two-holders')))).toMatchObject({ replies: 1, gap: 'output' })
})
