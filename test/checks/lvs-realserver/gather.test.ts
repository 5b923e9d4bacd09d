import { expect, test } from 'vitest'
import { listExpected } from '../../../lib/checks/lvs-realserver/expected/gather.ts'
import { isSharedCommand } from '../../../lib/checks/lvs-realserver/gather.ts'
import { realServerOptions } from '../../../lib/checks/lvs-realserver/options.ts'
import { gatherTunnels } from '../../../lib/checks/lvs-realserver/tunnel/gather.ts'
import { readClients } from '../../../lib/host/network/probe/clients.ts'
import { readShapers, readTcFilters } from '../../../lib/host/network/probe/traffic-control.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { shareCommands } from '../../../lib/host/probes/share.ts'
import { defaultsOf } from '../../../lib/plugin/options/assign.ts'
import { commonOptions } from '../../../lib/plugin/options/common.ts'
import { startDeadline } from '../../../lib/plugin/run/clock.ts'

test('shared commands run once, and all others each time', async () => {
  const started: string[] = []
  const command: Probes['command'] = async program => {
    started.push(program)
    return failure('missing', `${program} is not installed`)
  }
  const probes = shareCommands({ ...realProbes, command }, isSharedCommand)
  const deadline = startDeadline(5, new AbortController().signal)
  for (const _ of ['first', 'second']) {
    await readTcFilters(probes, deadline)
    await readShapers(['eth0'], probes, deadline)
    await readClients(probes, deadline)
    await probes.command('netstat', [], deadline)
  }
  deadline.stop()
  expect(started).toEqual(['tc', 'ip', 'ss', 'ip', 'netstat', 'netstat'])
})

test('without the addresses of this host, an unreadable file is not the reason', async () => {
  const noIp = failure('missing', 'ip is not installed')
  const options = { ...defaultsOf(commonOptions), ...defaultsOf(realServerOptions), config: '/nowhere.conf' }
  const deadline = startDeadline(5, new AbortController().signal)
  expect(await listExpected(options, noIp, realProbes, deadline)).toBe(noIp)
  deadline.stop()
})

test.each([
  [['NOARP'], ['the peers of the tunnels']],
  [['NOARP', 'UP'], []],
])('beside a tunnel for one peer, tunl0 with the flags %j leaves the gaps %j', async (flags, expected) => {
  const link = { index: 9, kind: 'ipip', mtu: 1480, operstate: 'UNKNOWN', mac: undefined, addresses: [] }
  const links = [
    { ...link, name: 'tunl0', flags },
    { ...link, name: 'vpn0', flags: ['UP'], limits: { remote: '203.0.113.1' } },
  ]
  const gaps: string[] = []
  const probes: Probes = { ...realProbes, noteGap: ({ subject }) => void gaps.push(subject) }
  const target = { method: 'TUN', vip: '192.0.2.10', rip: undefined, service: undefined } as const
  const deadline = startDeadline(5, new AbortController().signal)
  await gatherTunnels([target], links, probes, deadline)
  deadline.stop()
  expect(gaps).toEqual(expected)
})
