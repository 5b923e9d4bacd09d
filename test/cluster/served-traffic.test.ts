/** What the cluster reports about the logs of real servers. Each test gives some to the recorded cluster of the lab. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import type { Served } from '../../lib/cluster/wire/traffic.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { Views } from './agreement/views.ts'
import { healthy, show } from './support.ts'

function serve(keys: readonly string[], failed: number): Served[] {
  const failure = failed > 0 ? ({ kind: 'status', code: 502 } as const) : undefined
  const buckets = [{ age: 0, seconds: 60, requests: 200, failed, failure }]
  return [{ keys: [...keys], traffic: [{ source: 'log', buckets }] }]
}

function showWith(served: Readonly<Record<string, Served[]>>): string | undefined {
  const snapshot: Snapshot = {
    ...healthy,
    views: healthy.views.map(each => ({ ...each, served: served[each.host] })),
  }
  return show(snapshot).split('\n\n')[0]
}

const web: string[] = ['192.0.2.10:80']
const both: string[] = [...web, '192.0.2.10:443']

test('a real server is compared with its siblings', () => {
  expect(showWith({ r1: serve(web, 0), r2: serve(web, 198) })).toMatchInlineSnapshot(`
    "shop is CRITICAL: 50 % of the requests for 192.0.2.10:80 on r1 and r2 have failed in the last minute. r2 answers 502, although it passes its health check
      r2: 198 of 200 failed. r1: 0 of 200
      No check has found the cause
    workaround: r1 will get twice the load. Set the weight of r2 for 192.0.2.10:80 to 0 in keepalived.conf of d1 and d2, then run there: systemctl reload keepalived
    also: On r2, read the log of the application. Check again after the drain, because other pools may fail too
    more: lvs-checks explain server-outlier"
  `)
})

test('two virtual servers with one log have one fault, and their requests count once', () => {
  expect(showWith({ r1: serve(both, 0), r2: serve(both, 198) })).toMatchInlineSnapshot(`
    "shop is CRITICAL: 50 % of the requests for 192.0.2.10:80 and 192.0.2.10:443 on r1 and r2 have failed in the last minute
      r2 answers 502, although it passes its health check
      r2: 198 of 200 failed. r1: 0 of 200
      No check has found the cause
    workaround: r1 will get twice the load. Set the weight of r2 for 192.0.2.10:80 and 192.0.2.10:443 to 0 in keepalived.conf of d1 and d2, then run there: systemctl reload keepalived
    also: On r2, read the log of the application. Check again after the drain, because other pools may fail too
    more: lvs-checks explain server-outlier"
  `)
  expect(showWith({ r1: serve(both, 0), r2: serve(both, 0) })).toContain('400 requests in the last minute')
})

test('one real server does not stand for those without a log', () => {
  expect(showWith({ r2: serve(web, 60) })).toMatchInlineSnapshot(`
    "shop is WARNING: 30 % of the requests for 192.0.2.10:80 on r2 have failed in the last minute. r2 answers 502, although it passes its health check
      60 of 200 requests have failed
      No check has found the cause
    next step: On r2, read the log of the application
    more: lvs-checks explain requests-failing"
  `)
  expect(showWith({ r2: serve(web, 0) })).toContain(
    'none failed. No log or counter shows the responses of r1',
  )
})

test('behind NAT, the port of the real server counts', () => {
  expect(showWith({ n1: serve(['80'], 100) })).toMatchInlineSnapshot(`
    "shop is CRITICAL: 50 % of the requests for 192.0.2.10:8081 and [2001:db8::10]:8081 have failed in the last minute. n1 answers 502, although it passes...
      ... its health check
      100 of 200 requests have failed
      No check has found the cause
    next step: On n1, read the log of the application
    more: lvs-checks explain requests-failing"
  `)
})

describe('one log for two VIPs on different directors', () => {
  // The two real servers have logged 67 and 66 requests of clients in 30 s.
  const snapshot: Snapshot = openSnapshot(
    readFileSync(`${import.meta.dirname}/../fixtures/proxy/look-crosswise.json`, 'utf8'),
  )

  test('counts once in the sentence and the picture', () => {
    const { text } = new Views(snapshot)
    expect(text).toContain('133 requests in the last 30 s')
    expect(text.match(/rr DR.*/g)).toEqual(['rr DR  4 req/s for 2 services', 'rr DR'])
  })

  test.each(['cluster', 'website', 'pool', 'pool_server'])('counts once in the series of each %s', part => {
    const own = new Views(snapshot).metrics.filter(({ name }) => name === `lvs_${part}_requests_per_second`)
    expect(own.reduce((sum, { value }) => sum + value, 0)).toBeCloseTo(133 / 30, 1)
  })

  test('has one fault', () => {
    const views = snapshot.views.map(each => ({
      ...each,
      served: each.served?.flatMap(({ keys }) => serve(keys, 100)),
    }))
    const { json, text } = new Views({ ...snapshot, views })
    expect(JSON.parse(json).causes).toHaveLength(1)
    expect(text).toMatch(/for 192.0.2.10:80 and 192.0.2.11:80 have failed.*200 of 400 requests/s)
  })
})
