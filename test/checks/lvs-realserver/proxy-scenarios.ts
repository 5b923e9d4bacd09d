import type { ProgramFacts } from '../../../lib/balancers/pools/program.ts'
import type { Server, Tree } from '../../../lib/balancers/pools/tree.ts'
import { dead, follower, leader, makePool, paused } from '../../balancers/trees.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { listenOn, replace, vip } from './edit-facts.ts'
import { director } from './on-director-scenarios.ts'

const services = [`TCP ${vip}:80`]
const refused = dead({ kind: 'refused' }, 240)

const pool = (name: string, ...servers: readonly Partial<Server>[]) => makePool(name, services, servers)

/** With several pools, each has a website of its own. */
function proxy(
  { pools = [], ...facts }: Partial<Omit<ProgramFacts, 'pools'> & Tree>,
  role: 'holder' | 'standby' = 'holder',
) {
  const websites = pools.map(({ name }) => ({
    names: pools.length > 1 ? [`${name}.example.com`] : [],
    services,
    routes: [{ pool: name }],
  }))
  const programs = [
    {
      name: 'HAProxy',
      unit: 'haproxy.service',
      reload: 'haproxy -c -f /etc/haproxy/haproxy.cfg && systemctl reload haproxy.service',
      services,
      websites,
      pools: pools,
      ...facts,
    },
  ]
  return director(role, listenOn('0.0.0.0'), replace({ programs }))
}

const test = 'haproxy -c -f /etc/haproxy/haproxy.cfg'

export const proxyScenarios: Scenarios = {
  'backends in maintenance, with another role, and a pool that is switched off': {
    ...proxy({
      pools: [pool('app', leader, paused('maintenance'), follower), pool('old', paused('draining'))],
      skippedPools: ['certbot'],
    }),
    state: 'OK',
  },
  'one port of a backend is silent, but another one passes its health check': {
    ...proxy({
      pools: [pool('app', dead({ kind: 'timeout' }), {}, { address: '192.0.2.21:81' })],
    }),
    state: 'WARNING',
    rules: ['back-end-down'],
    hints: ['is running: it passes'],
  },
  'the director forbids the connection to a backend': {
    ...proxy({ pools: [pool('app', dead({ kind: 'no connection', detail: 'permission denied' }), {})] }),
    state: 'WARNING',
    rules: ['back-end-down'],
    hints: ['SELinux'],
  },
  'one of two backends is down': {
    ...proxy({ pools: [pool('app', {}, refused)] }),
    state: 'WARNING',
    rules: ['back-end-down'],
    names: ['app2', '192.0.2.22:80', 'app1'],
  },
  'only the backup is left': {
    ...proxy({ pools: [pool('app', dead({ kind: 'timeout' }), { isBackup: true }, { isBackup: true })] }),
    state: 'WARNING',
    rules: ['back-end-down'],
    names: ['app1', 'app2'],
  },
  'a backend without a health check is down': {
    ...proxy({ pools: [pool('app', {}, { alive: 'no', defect: { kind: 'refused' }, isUnchecked: true })] }),
    state: 'WARNING',
    rules: ['back-end-down'],
    names: ['app2'],
  },
  'all backends are down': {
    ...proxy({ pools: [pool('app', refused, refused)] }),
    state: 'CRITICAL',
    rules: ['no-back-end'],
    names: [vip, 'app1', 'app2'],
  },
  'a standby has no backend': {
    ...proxy({ pools: [pool('app', paused('maintenance'))] }, 'standby'),
    state: 'WARNING',
    rules: ['no-back-end'],
    names: [vip, 'app1'],
  },
  'one of two websites has lost all its backends': {
    ...proxy({ pools: [pool('www', {}), { ...pool('shop', refused, paused('draining')), hadClient: true }] }),
    state: 'CRITICAL',
    rules: ['no-back-end'],
    names: ['shop.example.com', 'shop1', 'shop2'],
  },
  'an option calls an empty pool unused': {
    ...proxy({ pools: [pool('www', {}), pool('old', refused)] }),
    argv: ['--local-service', `${vip}:80`, '--unused-pool', 'old'],
    state: 'OK',
  },
  'two servers are the leader': {
    ...proxy({ pools: [pool('db', leader, leader, follower)] }),
    state: 'CRITICAL',
    rules: ['several-leaders'],
    names: ['db1', 'db2'],
  },
  'a standby sees two leaders': {
    ...proxy({ pools: [pool('db', leader, leader)] }, 'standby'),
    state: 'WARNING',
    rules: ['several-leaders'],
    names: ['db1', 'db2'],
  },
  'one of two pools has no primary, and has never had a client': {
    ...proxy({ pools: [pool('app', {}), pool('db', follower, follower)] }),
    state: 'WARNING',
    rules: ['no-back-end'],
    names: ['db1', 'db2'],
  },
  'requests wait in a queue': {
    ...proxy({ pools: [{ ...pool('app', { limit: 5 }, { limit: 5 }), queued: 12 }] }),
    state: 'WARNING',
    rules: ['proxy-full'],
    names: ['app1', 'app2'],
  },
  'a frontend is at its limit': {
    ...proxy({ full: [{ services, limit: 200 }] }),
    state: 'WARNING',
    rules: ['proxy-full'],
    names: [vip],
  },
  'the process and its frontend are near their limit': {
    ...proxy({
      nearlyFull: [
        { scope: 'process', name: '', services, used: 1_900, limit: 2_000 },
        { scope: 'frontend', name: 'shop', services, used: 1_899, limit: 2_000 },
      ],
    }),
    state: 'WARNING',
    rules: ['proxy-nearly-full'],
    names: ['1,900 of 2,000'],
  },
  'a frontend is near its limit': {
    ...proxy({ nearlyFull: [{ scope: 'frontend', name: 'shop', services, used: 194, limit: 200 }] }),
    state: 'WARNING',
    rules: ['proxy-nearly-full'],
    names: ['shop', '194 of 200'],
  },
  'the backends of a pool are near their limits': {
    ...proxy({
      pools: [pool('app', { limit: 50 }, { limit: 50 })],
      nearlyFull: [{ scope: 'pool', name: 'app', services, used: 95, limit: 100 }],
    }),
    state: 'WARNING',
    rules: ['proxy-nearly-full'],
    names: ['app', '95 of 100'],
  },
  'the file of the proxy has a mistake': {
    ...proxy({
      change: { test, error: "/etc/haproxy/haproxy.cfg:3: unknown keyword 'maxcon'", reload: undefined },
    }),
    state: 'WARNING',
    rules: ['proxy-would-not-start'],
    names: ['maxcon'],
  },
  'an old proxy still listens': {
    ...proxy({ rivals: [{ pids: [700, 812], services }] }),
    state: 'WARNING',
    rules: ['proxy-runs-twice'],
    names: ['700', '812'],
  },
  'a reload has not got its port': {
    ...proxy({ change: { test, error: undefined, reload: { seconds: 9, error: 'cannot bind socket' } } }),
    state: 'WARNING',
    rules: ['proxy-reload-failed'],
    names: ['HAProxy'],
  },
}
