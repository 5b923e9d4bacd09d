/** Clients of IPVS that vanish. test/integration/traffic-replay/vanished.slow.test.ts has the proxies and the notifications. */
import { expect, test } from 'vitest'
import type { HostView } from '../../lib/cluster/wire/answer.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { deafProbes, makeStateDirectory } from '../support/probes.ts'
import { playRun } from './next-run.ts'
import { healthy, show } from './support.ts'

const tcp = 'TCP 192.0.2.10:8000'
const udp = 'UDP 192.0.2.10:53'

interface Run extends Partial<HostView> {
  /** d1 has become MASTER so many seconds before this run. */
  readonly takeover?: number
}

/** Plays one run a minute, in which d1 sends these parts of its view. Returns the first line of the last one. */
async function play(...runs: readonly Run[]): Promise<string | undefined> {
  const probes = { ...deafProbes, store: makeStateDirectory() }
  let last: Snapshot = healthy
  for (const [at, { takeover = 3_600, ...parts }] of runs.entries()) {
    const ended = healthy.ended + 60_000 * at
    const master = { kind: 'failover', since: ended - 1000 * takeover } as const
    const views = healthy.views.map(view => {
      const instances = view.instances?.map(each => ({ ...each, past: { ...each.past, master } }))
      return view.host === 'd1'
        ? ({
            ...view,
            instances,
            hasAllTraffic: true,
            counters: undefined,
            forwarded: undefined,
            ...parts,
          } as HostView)
        : view
    })
    last = await playRun({ ...healthy, views, began: ended - 500, ended }, probes)
  }
  return show(last).split('\n')[0]
}

function list(requests: number): Run {
  const buckets = [{ age: 0, seconds: 60, requests, failed: 0 }]
  return {
    forwarded: [{ service: tcp, server: '192.0.2.21:8000', traffic: [{ source: 'connections', buckets }] }],
  }
}

function counter(connections: number): Run {
  const traffic = { connections, packetsIn: 0, packetsOut: 0, bytesIn: 0, bytesOut: 0 }
  return { counters: [{ key: udp, traffic }] }
}

const isQuiet = /^shop is OK(?!.*stopped)/

test('an idle list of connections after a failover is an alarm', async () => {
  expect(await play(list(300), { takeover: 20 })).toMatch(
    /is CRITICAL: .*of 192\.0\.2\.10:8000 stopped coming \d+ s ago\. That began with the failover to d1/,
  )
})

test('without an event, the first line only mentions it', async () => {
  expect(await play(list(300), {}, {})).toMatch(
    /is OK: .*\. But .*of 192\.0\.2\.10:8000 stopped coming 2 min ago/,
  )
})

test('a new MASTER needs no connections from before its takeover', async () => {
  expect(await play(list(300), { ...list(50), takeover: 10 })).toMatch(isQuiet)
  expect(await play(list(300), { takeover: 2 })).toMatch(isQuiet)
})

test('a failover that was too recent for one run is the suspect of the next', async () => {
  expect(await play(list(300), { takeover: 2 }, { takeover: 62 })).toContain('That began with the failover')
})

test('one busy minute is not steady', async () => {
  expect(await play({}, {}, list(15_000), { takeover: 50 })).toMatch(isQuiet)
})

test('a list that the agent has not sent is not idle', async () => {
  expect(await play(list(300), { takeover: 20, hasAllTraffic: undefined })).toMatch(isQuiet)
})

test('the counter shows the clients of UDP', async () => {
  const before = [counter(1_000), counter(2_000)]
  expect(await play(...before, { ...counter(2_003), takeover: 50 })).toMatch(
    /is CRITICAL: .*53\/udp stopped coming/,
  )
  expect(await play(...before, { ...counter(2_800), takeover: 50 })).toMatch(isQuiet)
  // A counter that was reset shows nothing.
  expect(await play(...before, { ...counter(3), takeover: 50 })).toMatch(isQuiet)
})

test('the end of a load test does not hide a later outage', async () => {
  const runs: Run[] = [list(12_000), list(120), list(120)]
  expect(await play(...runs)).toMatch(/is OK: .*most clients of \S+ stopped coming/)
  expect(await play(...runs, { takeover: 50 })).toContain('That began with the failover')
})

test('open connections are no steady clients, because the list of a new MASTER lacks them', async () => {
  const services = [{ key: tcp, open: [100, 100] }]
  const kernel = {
    ...healthy.views.find(({ host }) => host === 'd1')?.kernel,
    services,
  } as HostView['kernel']
  expect(await play({ ...list(220), kernel }, { takeover: 50 })).toMatch(isQuiet)
})

test('the first line names a service without a test request, whose clients no source shows', async () => {
  expect(await play({})).toMatch(/^shop is OK: .*but no request was sent to 192\.0\.2\.10:53\/udp/)
})
