import { expect, test } from 'vitest'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { CommandOutcome } from '../../../lib/host/probes/programs/command.ts'
import { forFirstReading, shareSources } from '../../../lib/host/probes/share.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { probesThatAnswer } from '../../support/probes.ts'

const deadline = makeManualDeadline(undefined, 30)
const late = failure('timeout', 'too late')
const print = (stdout: string) => success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false })

function answerInTurn(...answers: CommandOutcome[]) {
  const command = async () => answers.shift() ?? expect.unreachable('one program too many')
  return shareSources({ ...probesThatAnswer(late), command }, deadline)
}

test('first snapshots share an answer, and a second look gets a new one', async () => {
  const probes = answerInTurn(print('old'), print('new'))
  expect(await forFirstReading(probes).command('ip', ['address'], deadline)).toEqual(print('old'))
  expect(await forFirstReading(probes).command('ip', ['address'], deadline)).toEqual(print('old'))
  expect(await probes.command('ip', ['address'], deadline)).toEqual(print('new'))
})

test('checks share a program while it runs', async () => {
  const probes = answerInTurn(print('once'))
  const both = [probes.command('ss', [], deadline), probes.command('ss', [], deadline)]
  expect(await Promise.all(both)).toEqual([print('once'), print('once')])
})

test.each([
  ['ip', 'address'],
  ['iptables', '--version'],
])('the timeout of one check is not the answer for another: %s %s', async (program, word) => {
  const probes = forFirstReading(answerInTurn(late, print('in time')))
  expect(await probes.command(program, [word], deadline)).toEqual(late)
  expect(await probes.command(program, [word], deadline)).toEqual(print('in time'))
})
