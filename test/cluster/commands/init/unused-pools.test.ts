import { expect, test } from 'vitest'
import type { Pool, Server } from '../../../../lib/balancers/pools/tree.ts'
import {
  listBackendPorts,
  listPassedOn,
  selectUnusedPools,
} from '../../../../lib/cluster/commands/init/pools.ts'
import { renderSite } from '../../../../lib/cluster/commands/init/render.ts'
import { readSite } from '../../../../lib/cluster/load/file/read-site.ts'
import { dead, follower, makePool } from '../../../balancers/trees.ts'

const refused: Partial<Server> = dead({ kind: 'refused' })
const pool = (name: string, port: number, server: Partial<Server>, more: Partial<Pool> = {}): Pool => ({
  ...makePool(name, [`TCP 192.0.2.10:${port}`], [server]),
  hadClient: false,
  ...more,
})
const sync = (more?: Partial<Pool>): Pool => pool('sync', 5002, follower, { needs: 'follower', ...more })
const www: Pool = pool('www', 80, {})
const nothing = { certain: [], doubtful: [], idleServices: [] }

test.each([
  [
    'a kind of replica that never existed',
    [sync()],
    { certain: ['sync'], idleServices: ['192.0.2.10:5002'] },
  ],
  ['a pool that has had a client on one director', [sync(), sync({ hadClient: true })], {}],
  ['a database without a leader', [sync({ needs: 'leader' })], {}],
  ['a dead pool beside a working one', [www, pool('old', 80, refused)], { certain: ['old'] }],
  [
    'the same without counters',
    [www, pool('old', 80, refused, { hadClient: undefined })],
    { doubtful: ['old'] },
  ],
  ['a port whose servers are all dead', [pool('www', 80, refused)], {}],
])('the unused pools with %s', (_, pools, expected) => {
  expect(selectUnusedPools(pools)).toEqual({ ...nothing, ...expected })
})

test('the site file lists the certain ones, and only mentions the others', () => {
  const text: string = renderSite({
    ...{
      settings: {},
      directors: [{ name: 'lb1' }],
      vips: [],
      realServers: [],
      unreachable: [],
      services: [],
    },
    unusedPools: { ...nothing, certain: ['sync'], doubtful: ['old'] },
    isCut: false,
  })
  expect(readSite(text, 'shop.yaml')['unused-pools']).toEqual(['sync'])
  expect(text).toMatch(/^# .*: old$/m)
})

test.each([
  ['192.0.2.2:6443', [6443]],
  ['cp1:6443', [6443]],
  ['127.0.0.1:6443', [6443]],
  ['192.0.2.21:6443', []],
  ['192.0.2.2:8443', []],
])(
  'a proxy on port 8443 with the server %s makes these ports of a director backends: %j',
  (address, ports) => {
    const director = { name: 'cp1', addresses: ['192.0.2.2'], description: undefined }
    expect([...listBackendPorts([pool('api', 8443, { address })], [director])]).toEqual(ports)
  },
)

test('a proxy passes on the requests that it does not read, if their pools work', () => {
  const pools: Pool[] = [www, pool('ingress', 443, {}), pool('raw', 81, {}), pool('old', 82, refused)]
  const access = [
    { service: 'TCP 192.0.2.10:80', protocol: 'http', pages: [] },
    { service: 'TCP 192.0.2.10:443', protocol: 'tls', pages: [] },
  ] as const
  const websites = [{ names: [], services: [], routes: [], access }]
  expect([...listPassedOn([{ pools, websites }])]).toEqual(['192.0.2.10:443', '192.0.2.10:81'])
})
