import { expect, test } from 'vitest'
import { explainIncomplete, readRules } from '../../../../lib/host/ipvs/probe/rules-file.ts'
import { failure, type Outcome, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { raceDeadline } from '../../../../lib/plugin/run/deadline.ts'
import { within } from '../../../support/deadline.ts'
import { probesThatAnswer } from '../../../support/probes.ts'
import { simulateClock } from '../../../support/simulated-clock.ts'

simulateClock()

const readFile: Probes['readFile'] = async () => success(Buffer.from('http 80/tcp\n'))
const read = (text: string, probes: Partial<Probes> = {}, path = 'rules') =>
  within(10, async deadline => ({
    ...(await readRules(
      { path, text },
      [],
      { ...probesThatAnswer(failure('missing', 'absent')), readFile, ...probes },
      deadline,
    )),
    isLate: deadline.signal.aborted,
  }))

test('a silent name server leaves time for the table', async () => {
  const resolve: Probes['resolve'] = (_host, _family, deadline) =>
    raceDeadline<Outcome<string[]>>(
      deadline,
      () => failure('unresolved', 'no answer'),
      () => undefined,
    )
  const file = await read('-A -f 1\n-a -f 1 -r web1\n-a -f 1 -r web2\n', { resolve })
  expect(file).toMatchObject({ isLate: false, isComplete: false, problems: [{ effect: 'unknown', line: 2 }] })
  expect(explainIncomplete(file)?.text).toBe("rules:2: cannot resolve 'web1': no answer")
})

test('a port name is unknown, and not wrong, without /etc/services', async () => {
  const text = '-A -t 192.0.2.10:https\n'
  expect((await read(text)).problems).toMatchObject([{ effect: 'stops' }])
  const denied = await read(text, { readFile: async () => failure('denied', 'permission denied') })
  expect(denied.problems).toMatchObject([{ effect: 'unknown' }])
})

test.each([
  '  # web',
  '/sbin/ipvsadm -a -f 1 -r 192.0.2.21',
  '\ufeff-A -f 2',
  '-a -f 1 -r [2001:db8::21] -i',
  '-A -6 -f 2',
  '-A -f -2',
  '-A -t 192.0.2.10:0',
  '-A -t 192.0.2.10:80 -o',
  '-A -u 192.0.2.10:53 ops',
  '-A -f 2 -s mh -b sh-port',
  '-a -f 1 -r 192.0.2.21 -i --tun-type gue',
])('ipvsadm stops at %j, but other checks still get the addresses', async line => {
  const file = await read(`-A -f 1\n${line}\n-a -f 1 -r 192.0.2.22\n`)
  expect(file).toMatchObject({
    problems: [{ effect: 'stops', line: 2 }],
    isComplete: true,
    losesService: true,
  })
  expect(file.virtualServers[0]?.realServers.at(-1)?.address).toBe('192.0.2.22')
})

test.each(['-g=', '-g=m', '--ops=1', '--wieght 1', '-w'])(
  'ipvsadm only skips a line with %s',
  async option => {
    const { problems } = await read(`-A -f 1\n-a -f 1 -r 192.0.2.21 -i ${option}\n`)
    expect(problems).toMatchObject([{ effect: 'skips', line: 2 }])
  },
)

test('a message does not show the value of a variable', async () => {
  const { problems } = await read('#!/bin/sh\nexport PASSWORD=s3cret\nipvsadm -A -f 1\n')
  expect(problems).toMatchObject([{ line: 2 }])
  expect(JSON.stringify(problems)).not.toContain('s3cret')
})

test.each([
  ['/root/lvs.sh', []],
  ['/root/lvs.rules', [{ effect: 'stops', line: 1 }]],
])('without #!, only the name %s tells whether a shell runs the file', async (path, problems) => {
  expect((await read('/sbin/ipvsadm -A -f 1\n', {}, path)).problems).toMatchObject(problems)
})

test.each([
  ['', ['skips', 'stops']],
  ['-A -f 1 -s rr\n', ['skips']],
])('ipvsadm stops at -L if the kernel has refused its virtual server: %j', async (between, effects) => {
  const { problems } = await read(`-A -f 1 -s nosuch\n${between}-L -f 1\n`)
  expect(problems.map(({ effect }) => effect)).toEqual(effects)
})
