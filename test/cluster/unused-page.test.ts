import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { makePool } from '../balancers/trees.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { deafProbes, makeStateDirectory } from '../support/probes.ts'
import { Views } from './agreement/views.ts'
import { playRun } from './next-run.ts'

const pair: Snapshot = openSnapshot(
  readFileSync(`${import.meta.dirname}/../fixtures/proxy/look-both-up.json`, 'utf8'),
)
const service = 'TCP 192.0.2.10:80'
const name = 'api.example.com'

/** The start page of an API fails. Its log has so many requests in the last minute. */
function makeApi({
  requests = 200,
  failed = 0,
  status = 500,
  isListed = false,
  hasWorked = false,
  logged = name,
  isBrokenOff = false,
}): Snapshot {
  const traffic = [{ source: 'log', buckets: [{ age: 0, seconds: 60, requests, failed }] }] as const
  const websites = [
    { names: [logged, name], services: [service], routes: [{}] },
    { names: [logged], services: [service], routes: [{ pool: 'api' }] },
  ]
  const pools = [makePool('api', [service], [{}, {}], { traffic })]
  const answer = {
    time: pair.ended,
    isProven: true,
    hasWorked: hasWorked || undefined,
    ...(isBrokenOff ? { failure: 'redirect loop', status: 301 } : { status }),
  } as const
  const visit = { service, vip: '192.0.2.10', port: 80, name, path: '/', answer }
  return {
    ...pair,
    views: pair.views.map(view => ({
      ...view,
      programs: view.programs?.map(each => ({ ...each, websites, pools })),
    })),
    websites: {
      visits: [{ ...visit, kind: isListed ? 'listed' : 'discovered' }],
      skipped: [],
      unreached: [],
    },
  }
}

test.each([
  ['many clients are served', {}, 'WARNING'],
  ['a few of very many fail', { requests: 20_000, failed: 11 }, 'WARNING'],
  ['it has worked before', { hasWorked: true }, 'CRITICAL'],
  ['the proxy has answered', { status: 502 }, 'CRITICAL'],
  ['only another website has clients', { logged: 'shop.example.com' }, 'CRITICAL'],
  ['nobody has come', { requests: 0 }, 'CRITICAL'],
  ['clients fail too', { failed: 150 }, 'CRITICAL'],
  ['the site file lists the page', { isListed: true }, 'CRITICAL'],
  ['no log would show that failure', { isBrokenOff: true }, 'CRITICAL'],
])('a start page fails, and %s', (_, api, state) => {
  expect(new Views(makeApi(api)).check('clients').state).toBe(state)
})

test.each([
  ['another status', { requests: 0, status: 502 }],
  ['a few failing clients', { requests: 6, failed: 6 }],
])('a night without visitors keeps the WARNING, until %s', async (_, last) => {
  const probes = { ...deafProbes, store: makeStateDirectory() }
  const states = []
  for (const [at, api] of [{}, { requests: 0 }, { requests: 0 }, last].entries()) {
    const ended = pair.ended + at * 60_000
    states.push(
      new Views(await playRun({ ...makeApi(api), began: ended, ended }, probes)).check('clients').state,
    )
  }
  expect(states).toEqual(['WARNING', 'WARNING', 'WARNING', 'CRITICAL'])
})
