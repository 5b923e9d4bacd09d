import { expect, test, vi } from 'vitest'
import { check } from '../../../lib/checks/ipvs-drift/check.ts'
import { readPools } from '../../../lib/checks/ipvs-drift/pools/answer.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import { judge } from '../../support/scenario.ts'
import { simulateClock } from '../../support/simulated-clock.ts'
import {
  type Cluster,
  healthy,
  monitorOf,
  ofPool,
  ofServer,
  onBoth,
  page,
  servers,
  withoutFirst,
} from './remote.ts'
import { kernel, onDirector, real, virtual } from './situations.ts'

simulateClock()

const allWell = Object.fromEntries(servers.map(each => [each, page(200)]))
const stateOf = async (probes: Probes, argv: readonly string[]) =>
  (await judge(check, { argv, probes })).state
const wait = (seconds: number) => vi.setSystemTime(Date.now() + seconds * 1000)

test('one call to each director serves all services of an interval, even if they start at once', async () => {
  const asked: string[] = []
  const probes = monitorOf({ tables: onBoth(healthy), toMonitor: allWell }, asked)
  const runAll = () =>
    Promise.all([ofPool, ...[11, 12, 13, 14].map(ofServer)].map(argv => stateOf(probes, argv)))
  expect(new Set(await runAll())).toEqual(new Set(['OK']))
  wait(50)
  await runAll()
  expect(asked).toEqual(['lvs1 lvs_pools', 'lvs2 lvs_pools'])
  wait(15)
  await runAll()
  expect(asked).toHaveLength(4)
})

test('an answer that contradicts the own request is renewed, and one that it confirms is not', async () => {
  const asked: string[] = []
  const cluster: Cluster = { tables: onBoth(healthy), toMonitor: allWell }
  const probes = monitorOf(cluster, asked)
  const countCalls = () => asked.filter(call => call === 'lvs1 lvs_pools').length
  await stateOf(probes, ofPool)
  Object.assign(cluster, { tables: onBoth(withoutFirst), toMonitor: {} })
  for (const [state, calls] of [
    ['WARNING', 2],
    ['WARNING', 2],
  ] as const) {
    wait(20)
    expect([await stateOf(probes, ofServer(11)), countCalls()]).toEqual([state, calls])
  }
  Object.assign(cluster, { tables: onBoth(healthy), toMonitor: allWell })
  expect([await stateOf(probes, ofServer(11)), countCalls()]).toEqual(['OK', 3])
})

test('a real server that has just returned gives the directors some seconds, but only once', async () => {
  const asked: string[] = []
  const cluster: Cluster = { tables: onBoth(withoutFirst), toMonitor: {} }
  const probes = monitorOf(cluster, asked)
  expect(await stateOf(probes, ofServer(11))).toBe('WARNING')
  cluster.toMonitor = allWell
  setTimeout(() => Object.assign(cluster, { tables: onBoth(healthy) }), 5_000)
  expect(await stateOf(probes, ofServer(11))).toBe('OK')

  Object.assign(cluster, { tables: onBoth(withoutFirst), toMonitor: {} })
  wait(70)
  await stateOf(probes, ofServer(11))
  cluster.toMonitor = allWell
  expect(await stateOf(probes, ofServer(11))).toBe('WARNING')
  wait(70)
  asked.length = 0
  expect(await stateOf(probes, ofServer(11))).toBe('WARNING')
  expect(asked.filter(call => call === 'lvs1 lvs_pools')).toHaveLength(1)
})

test('a refused connection to a director is named', async () => {
  const stderr = 'connect to address 192.0.2.2 port 5666: Connection refused\n'
  const value = { exitCode: 255, signal: undefined, stdout: '', stderr, cut: false }
  const probes: Probes = { ...monitorOf({ tables: {} }), command: async () => ({ ok: true, value }) }
  expect(JSON.stringify(await judge(check, { argv: ofPool, probes }))).toContain('Connection refused')
})

async function askAgent(config: string, table: string, ...words: string[]): Promise<string> {
  const { argv = [], probes } = onDirector(config, table, '--agent', ...words)
  return (await run(check, argv, new AbortController().signal, { probes, colour: false })).stdout
}

test('--ignore leaves a pool out of the answer', async () => {
  const config = [80, 443].map(port => virtual(`192.0.2.10 ${port}`, real(`192.0.2.11 ${port}`))).join('')
  const table = [80, 443].map(port => kernel(`-t 192.0.2.10:${port} -s rr`, `192.0.2.11:${port}`)).join('')
  expect(readPools(await askAgent(config, table, '--ignore', '192.0.2.10:443'))).toMatchObject({
    value: { pools: [{ name: '192.0.2.10:80' }] },
  })
})

test('a large group is one pool', async () => {
  const ports = Array.from({ length: 17 }, (_, at) => 8000 + at)
  const config = `virtual_server_group web {\n${ports.map(port => `192.0.2.10 ${port}\n`).join('')}}\n${virtual('group web', real('192.0.2.11', 'PING_CHECK {', '}'))}`
  const table = ports.map(port => kernel(`-t 192.0.2.10:${port} -s rr`, `192.0.2.11:${port}`)).join('')
  expect(readPools(await askAgent(config, table))).toMatchObject({
    value: { pools: [{ name: 'group web', virtualServers: 17, configured: 1, up: 1 }] },
  })
})

test('the answer fits into NRPE if 1,000 pools have lost all of their 4,000 servers', {
  timeout: 60_000,
}, async () => {
  const numbers = Array.from({ length: 1_000 }, (_, at) => at + 1)
  const listServers = (pool: number) => [1, 2, 3, 4].map(end => real(`2001:db8:${pool}::${end} 80`))
  const config = numbers.map(pool => virtual(`2001:db8::${pool} 80`, ...listServers(pool))).join('')
  const output = await askAgent(
    config,
    numbers.map(pool => kernel(`-t [2001:db8::${pool}]:80 -s rr`)).join(''),
  )
  const read = readPools(output)
  expect(
    read.ok && [...read.value.pools, ...read.value.servers].filter(({ problem }) => problem).length,
  ).toBe(5_000)
  expect(output.length).toBeLessThan(60_000)
})

test.each(['{"pools":"AAAA"}', '{"pools":', '{}', 'null', ''])('the output %j is no answer', output => {
  expect(readPools(output).ok).toBe(false)
})

test.each(["IPVS DRIFT UNKNOWN - unknown option '--agent'", "NRPE: Command 'lvs_pools' not defined"])(
  'a director that answers %j needs an upgrade',
  output =>
    expect(readPools(output)).toMatchObject({
      hint: [{ text: expect.stringMatching(/^Upgrade this host/) }],
    }),
)
