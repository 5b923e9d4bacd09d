import { expect, test } from 'vitest'
import { mayHaveMoved } from '../../../../lib/checks/vip-conflict/answers/judge/answers.ts'
import { isAnsweredTwice } from '../../../../lib/checks/vip-conflict/facts.ts'
import { macsOf, makeRound } from '../../../../lib/host/network/arp/round.ts'

const macOf = (host: string) => `00:00:5e:00:53:0${host}`
/** Three requests. `order` lists the hosts that answered: `1212`. */
const roundOf = (order: string) =>
  makeRound(
    [...order].map(host => ({ mac: macOf(host) })),
    3,
  )

test.each([
  ['111', false],
  ['112', true],
  ['1122', true],
  ['1212', false],
  ['121', true],
  ['122', true],
  ['121212', false],
  ['2112', false],
  ['', false],
])('answers in the order %j: the address may have moved: %s', (order, moved) => {
  expect(mayHaveMoved(roundOf(order))).toBe(moved)
})

test.each([
  ['111', false],
  ['11111', false],
  ['111111', true],
])('answers with one MAC, %j: two hosts use this MAC: %s', (order, twice) => {
  expect(isAnsweredTwice(roundOf(order), macOf('1'))).toBe(twice)
})

test('a flood of answers is cut, but a MAC that answers late is kept', () => {
  const round = makeRound(
    [...'1'.repeat(10_000), '2'].map(host => ({ mac: macOf(host) })),
    3,
  )
  expect(macsOf(round)).toEqual([macOf('1'), macOf('2')])
  expect(round.answers.length).toBeLessThan(200)
})
