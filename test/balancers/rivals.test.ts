import { expect, test } from 'vitest'
import { findDuplicateProxies } from '../../lib/balancers/proxy/duplicate-proxies.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { within } from '../support/deadline.ts'

const key = 'TCP 192.0.2.10:80'
const line = (address: string, ...pids: number[]): string =>
  `LISTEN 0 4096 ${address}:80 0.0.0.0:* users:(${pids.map(pid => `("haproxy",pid=${pid},fd=7)`)})`

test.each([
  ['on each address', [line('0.0.0.0', 11), line('0.0.0.0', 21)], 60, true],
  ['on the VIP', [line('192.0.2.10', 11), line('192.0.2.10', 21)], 60, true],
  ['during a reload', [line('0.0.0.0', 11), line('0.0.0.0', 21)], 0, false],
  ['each on its own VIP', [line('192.0.2.11', 11), line('192.0.2.10', 21)], 60, false],
  ['both on another VIP', [line('192.0.2.11', 11), line('192.0.2.11', 21)], 60, false],
  ['of which the old one only finishes its connections', [line('0.0.0.0', 21)], 60, false],
  ['with one socket that the old one hands over', [line('0.0.0.0', 11, 21)], 60, false],
])('two proxies %s', async (_, lines, age, isFault) => {
  const own = { pid: 20, members: [20, 21], started: Date.now() - age * 1000 + 1_500 }
  const old = { pid: 10, members: [10, 11], started: 0 }
  const found = await within(30, deadline => {
    const command = () => realProbes.command('printf', ['%s\n', ...lines], deadline)
    return findDuplicateProxies(own, [old], [{ key, vip: '192.0.2.10', port: 80 }], { command }, deadline)
  })
  expect(found).toEqual(isFault ? [{ pids: [10, 20], services: [key] }] : [])
})

test.each([
  [2, ['whether a proxy runs twice']],
  [1, []],
])('a user who sees %i sockets without their processes has the gaps %j', async (sockets, expected) => {
  const lines: string[] = Array(sockets).fill('LISTEN 0 4096 0.0.0.0:80 0.0.0.0:*')
  const family = (pid: number) => ({ pid, members: [pid], started: 0 })
  const gaps: string[] = []
  await within(30, deadline => {
    const command = () => realProbes.command('printf', ['%s\n', ...lines], deadline)
    const noteGap = ({ subject }: { subject: string }) => void gaps.push(subject)
    return findDuplicateProxies(
      family(20),
      [family(10)],
      [{ key, vip: '192.0.2.10', port: 80 }],
      { command, noteGap },
      deadline,
    )
  })
  expect(gaps).toEqual(expected)
})
