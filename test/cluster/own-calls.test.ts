import { expect, test } from 'vitest'
import { findOwnCalls } from '../../lib/cluster/agent/own-calls.ts'
import { makeManualDeadline } from '../support/deadline.ts'
import { makeFileHost } from './boot/file-host.ts'

const link = (ifname: string, flags: readonly string[], ...addresses: readonly string[]) => ({
  ifname,
  flags,
  addr_info: addresses.map(local => ({ family: 'inet', local, prefixlen: 32 })),
})
const lo = link('lo', ['LOOPBACK', 'UP'], '127.0.0.1', '192.0.2.10')

test.each([
  ['the VIP is on lo', [lo, link('tunl0', [])], 'DR'],
  ['a tunnel without an address is up', [lo, link('tunl0', ['UP'])], 'TUN'],
  ['the VIP is on gre0', [link('gre0', ['UP'], '192.0.2.10')], 'TUN'],
])('a real server without keepalived.conf: %s', async (_, links, method) => {
  using host = makeFileHost({
    files: { '/proc/1/stat': `1 (init) S 0 ${'1 '.repeat(17)}0\n` },
    programs: { 'ip -j -d address': JSON.stringify(links) },
  })
  const calls = await findOwnCalls({ checks: {}, probes: host.probes, deadline: makeManualDeadline() })
  expect(calls).toEqual([['check_lvs_realserver', '--method', method, '--vip', '192.0.2.10']])
})

test.each([
  ['sorry_server 127.0.0.1 80', false],
  ['sorry_server 192.0.2.2 80', true],
  ['real_server 127.0.0.1 80 {\n}', true],
])('a director with %j is checked as a real server: %s', async (line, isChecked) => {
  const local = (address: string) => `     |-- ${address}\n        /32 host LOCAL\n`
  using host = makeFileHost({
    files: {
      '/proc/1/stat': `1 (init) S 0 ${'1 '.repeat(17)}0\n`,
      '/proc/net/fib_trie': `Main:\n  +-- 0.0.0.0/0 3 0 5\n${local('127.0.0.1')}${local('192.0.2.2')}`,
      '/etc/keepalived/keepalived.conf': `virtual_server 192.0.2.10 80 {\nlb_kind DR\nprotocol TCP\n${line}\nreal_server 192.0.2.21 80 {\n}\n}\n`,
    },
  })
  const calls = await findOwnCalls({ checks: {}, probes: host.probes, deadline: makeManualDeadline() })
  expect(calls.some(([check]) => check === 'check_lvs_realserver')).toBe(isChecked)
})

test('the calls inside the command of the agent are not commands of their own', async () => {
  using host = makeFileHost({
    files: {
      '/etc/nagios/nrpe.cfg': `command[lvs_director]=/plugins/check_lvs_director --no-log
command[lvs_status]=/plugins/check_lvs_cluster --agent --call check_lvs_director --call check_ipvs_drift
`,
    },
  })
  const context = {
    checks: { check_lvs_director: true },
    probes: host.probes,
    deadline: makeManualDeadline(),
  }
  expect(await findOwnCalls(context)).toEqual([['check_lvs_director', '--no-log']])
})
