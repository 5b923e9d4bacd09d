import { describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/lvs-director/check.ts'
import type { LocalDirectorFacts } from '../../../lib/checks/lvs-director/facts.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import { commonOptions } from '../../../lib/plugin/options/common.ts'
import { parseOptions } from '../../../lib/plugin/options/parse.ts'
import { formatPhrase } from '../../../lib/plugin/result/phrase.ts'
import { makeHost } from '../../support/drift.ts'
import { probesThatAnswer } from '../../support/probes.ts'

const now = Date.parse('2026-03-01T12:00:00Z')

const web = `virtual_server 192.0.2.10 80 {
    lb_algo rr
    lb_kind DR
    protocol TCP
    sorry_server 192.0.2.29 80
    real_server 192.0.2.21 80 {
        inhibit_on_failure
    }
    real_server 192.0.2.22 80 {
    }
}
`
const config = `${web}virtual_server 2001:db8::10 53 {
    lb_algo rr
    lb_kind DR
    protocol UDP
    real_server 2001:db8::21 53 {
    }
}
virtual_server fwmark 2 {
    ip_family inet6
    lb_algo sh
    lb_kind DR
    real_server 2001:db8::21 0 {
    }
}
`
const first = '  -> C0000215:0050      Route   1      0          0\n'
const second = '  -> C0000216:0050      Route   1      0          0\n'
const sorry = '  -> C000021D:0050      Route   1      0          0\n'
const table = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
TCP  C000020A:0050 rr
${first}${second}UDP  [2001:0db8:0000:0000:0000:0000:0000:0010]:0035 rr
  -> [2001:0db8:0000:0000:0000:0000:0000:0021]:0035      Route   1      0          0
FWM  00000002 sh
  -> [2001:0db8:0000:0000:0000:0000:0000:0021]:0000      Route   1      0          0
`

const service = 'IPVS cmd IP_VS_SO_SET_ADD(1154) error: Service already exists(17)'
const server = 'IPVS cmd IP_VS_SO_SET_ADDDEST(1159) error: Destination already exists(17)'
const start = 'Starting Keepalived v2.2.7 (01/16,2022)'
const existing = [
  `${service} (192.0.2.10:tcp:80)`,
  `${server} (192.0.2.10:tcp:80 -> 192.0.2.21:80)`,
  `${service} (2001:db8::10:udp:53)`,
  `${server} (2001:db8::10:udp:53 -> 2001:db8::21:53)`,
  `${service} (Fwm 2 inet6)`,
  `${server} (Fwm 2 inet6 -> 2001:db8::21:0)`,
]
const unnamed = [
  service,
  'IPVS (cmd 1159, errno 17): Destination already exists',
  'IPVS: Service already exists',
]

/** The errors that the check finds in a log with these messages. */
async function findErrors(messages: readonly string[], host: { config?: string; table?: string } = {}) {
  const log = messages.map(text => `2026-03-01T11:59:00+00:00 d1 Keepalived_healthcheckers[30]: ${text}\n`)
  const { probes } = makeHost({
    config: host.config ?? config,
    files: { '/proc/net/ip_vs': host.table ?? table },
  })
  const missing = failure('missing', 'this host has nothing else')
  const readFileEnd = async (path: string) =>
    path === 'messages' ? success({ bytes: Buffer.from(log.join('')), offset: 0, modified: now }) : missing
  const { configFiles, readFile, readFileStart } = probes
  const bare = probesThatAnswer(missing)
  const [mode] = check.modes
  const parsed = parseOptions({ ...commonOptions, ...mode.options }, ['--log', 'messages', '--no-ping'])
  if (!parsed.ok) throw new Error(parsed.problem)
  const values = parsed.values as Parameters<typeof mode.gather>[0]
  const deadline = { signal: new AbortController().signal, seconds: 10, elapsed: () => 0, today: () => now }
  const { local } = (await mode.gather(
    values,
    { ...bare, configFiles, readFile, readFileStart, readFileEnd },
    deadline,
  )) as { local: LocalDirectorFacts }
  if (local.log?.ok !== true) throw new Error('the check has not read the log')
  expect(local.log.value.lines).toBe(messages.length)
  return local.log.value.troubles.map(({ id, text }) => `${id}: ${formatPhrase(text).split(' when ')[0]}`)
}

describe('entries that exist already are not an error if they are as configured', () => {
  test.each([
    ['keepalived starts with the table of the one before it', [start, ...existing]],
    ['the log has been rotated during that start', existing.slice(1)],
    ['a reload adds a real server that was added by hand', ['Reloading ...', ...existing.slice(1, 2)]],
    ['an older keepalived does not name the virtual server', [start, ...unnamed]],
  ])('%s', async (_, messages) => {
    expect(await findErrors(messages)).toEqual([])
  })

  test.each([
    ['a real server has failed', table.replace(second, '')],
    ['the sorry server has replaced all real servers', table.replace(first + second, sorry)],
  ])('%s since then', async (_, changed) => {
    expect(await findErrors(existing, { table: changed })).toEqual([])
  })

  test('another virtual server differs, but keepalived has added that one itself', async () => {
    expect(await findErrors(existing.slice(2), { table: table.replace('0050 rr', '0050 lc') })).toEqual([])
  })

  test('the kill of the keepalived before is still reported', async () => {
    const errors = await findErrors([start, 'Remove a zombie pid file /run/keepalived.pid', ...existing])
    expect(errors).toEqual([expect.stringMatching(/^unclean-end: /)])
  })
})

describe('they are an error', () => {
  const error = (name: string) => [`already-there: the IPVS table already contained ${name}`]

  test.each([
    ['another scheduler', table.replace('0050 rr', '0050 lc')],
    ['another weight', table.replace(second, second.replace('Route   1', 'Route   7'))],
    ['weight 0 from an earlier health check', table.replace(first, first.replace('Route   1', 'Route   0'))],
    ['another forwarding method', table.replace(second, second.replace('Route', 'Masq '))],
    ['a real server that is not configured', table.replace(second, second + second.replace('16:', '17:'))],
    ['the sorry server beside its real servers', table.replace(second, second + sorry)],
  ])('if the virtual server has kept %s', async (_, changed) => {
    expect(await findErrors([start, ...existing], { table: changed })).toEqual(error('192.0.2.10:tcp:80'))
    expect(await findErrors([start, ...unnamed], { table: changed })).toEqual(error('a virtual server'))
  })

  test('if the virtual server is configured twice', async () => {
    const errors = await findErrors([start, ...existing.slice(0, 2)], { config: config + web })
    expect(errors).toEqual(error('192.0.2.10:tcp:80'))
  })

  test('if the check cannot read the table', async () => {
    expect(await findErrors(existing.slice(0, 2), { table: 'nonsense' })).toEqual(error('192.0.2.10:tcp:80'))
  })
})

test('an older keepalived starts and stops the sync daemon without an error', async () => {
  const messages = ['IPVS (cmd 1163, errno 17): Daemon has already run', 'IPVS: No daemon is running']
  expect(await findErrors(messages)).toEqual([])
})
