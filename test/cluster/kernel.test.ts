import { expect, test } from 'vitest'
import type { DriftFacts } from '../../lib/checks/ipvs-drift/facts.ts'
import { describeKernel, readKernel } from '../../lib/cluster/agent/kernel.ts'
import { emptyLayout } from '../../lib/cluster/load/plan/layout.ts'
import { readAnswer } from '../../lib/cluster/wire/read-answer.ts'
import { writeAnswer } from '../../lib/cluster/wire/write-answer.ts'
import { parseTable } from '../../lib/host/ipvs/parse/parse-table.ts'
import { failure, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { probesThat } from '../support/probes.ts'

const table = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
TCP  C000020A:0050 rr 
  -> C0000216:0050      Route   1      0          4         
  -> C0000215:0050      Route   1      1          0         
TCP  C000020A:01BB rr 
  -> C0000215:01BB      Route   1      0          0         
FWM  00000001 rr 
  -> C0000215:0000      Route   1      1          0         
`
const title = 'Pro FromIP   FPrt ToIP     TPrt DestIP   DPrt State       Origin Expires\n'
const entry = (port: string, left: number) =>
  `TCP C0000264 C872 C000020A ${port} C0000215 ${port} ESTABLISHED LOCAL      ${left}\n`

/** What the monitoring host gets from a director with this list of connections. */
async function send(list: string, ipvsNamespace?: string) {
  const probes: Probes = {
    ...probesThat(async () => failure('missing', 'no such file')),
    readFileStart: async (_, bytes) => success(Buffer.from(list.slice(0, bytes))),
    readFile: async path =>
      path.endsWith('/sloppy_tcp') ? success(Buffer.from('1\n')) : failure('missing', ''),
  }
  const global = { nftablesIpvsStart: undefined, netNamespace: undefined, ipvsNamespace }
  const services = [...(parseTable(table).table?.services.values() ?? [])]
  const drift: DriftFacts = {
    config: '',
    expected: success({
      configId: '',
      conditional: false,
      files: [],
      global,
      virtualServers: [],
      errors: [],
    }),
    table: success({ from: '', source: 'proc', services }),
  }
  const kernel = await describeKernel(drift, undefined, await readKernel(undefined, probes), probes)
  const text = writeAnswer({
    layout: emptyLayout(''),
    began: 0,
    ended: 0,
    reports: [],
    views: [{ host: 'd1', kernel }],
  })
  return { text, kernel: readAnswer(text)?.view?.kernel }
}

const fingerprint = expect.stringMatching(/^[\da-f]{4}$/)

test('each connection belongs to its virtual server, or else to a firewall mark of its real server', async () => {
  const { text, kernel } = await send(title + entry('0050', 880) + entry('1F98', 899))
  expect(kernel).toMatchObject({
    settings: { sloppy_tcp: 1 },
    sample: { isWhole: true, hasFingerprints: true },
  })
  expect(kernel?.services).toEqual([
    { key: 'TCP 192.0.2.10:80', open: [0, 1], idle: fingerprint },
    { key: 'FWM 1', open: [1], busy: fingerprint },
  ])
  expect(text).not.toMatch(/C0000264|192\.0\.2\.100/i)
})
test('of a long list, only the counters and a sample are sent', async () => {
  const { text, kernel } = await send(title + entry('0050', 880).repeat(100_000))
  expect(kernel?.sample).toMatchObject({ isWhole: false, hasFingerprints: false, idleShare: 1 })
  expect(text.length).toBeLessThan(1_000)
})
test('the agent sends no sample of a list that it does not understand', async () => {
  expect((await send('something else\n')).kernel?.sample).toBeUndefined()
})
test('the list and the settings of the agent do not stand for another network namespace', async () => {
  const { kernel } = await send(title + entry('0050', 880), 'lvs')
  expect(kernel).toEqual({ settings: {}, services: expect.any(Array) })
})
