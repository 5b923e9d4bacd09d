import type { ProgramFacts } from '../../../lib/checks/lvs-realserver/proxy/facts.ts'
import type { BackEnd } from '../../../lib/parsers/proxy/proxy.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { listenOn, replace, vip } from './edit-facts.ts'
import { director } from './on-director-scenarios.ts'

const services = [`TCP ${vip}:80`]
const refused = { state: 'down', reason: 'connection refused', seconds: 240 } as const

const pool = (name: string, ...servers: readonly Partial<BackEnd>[]) => ({
  name,
  services,
  servers: servers.map(
    (each, at): BackEnd => ({
      name: `${name}${at + 1}`,
      address: `192.0.2.2${at + 1}:80`,
      state: 'up',
      ...each,
    }),
  ),
})

function proxy(facts: Partial<ProgramFacts>, role: 'holder' | 'standby' = 'holder') {
  const programs = [{ name: 'HAProxy', unit: 'haproxy.service', services, pools: [], ...facts }]
  return director(role, listenOn('0.0.0.0'), replace({ programs }))
}

const test = 'haproxy -c -f /etc/haproxy/haproxy.cfg'

export const proxyScenarios: Scenarios = {
  'back ends in maintenance, with another role, and a pool that is switched off': {
    ...proxy({
      pools: [
        pool('app', {}, { state: 'maintenance' }, { state: 'standby' }),
        pool('old', { state: 'draining' }),
      ],
    }),
    state: 'OK',
  },
  'one port of a back end is silent, but another one passes its health check': {
    ...proxy({
      pools: [
        pool('app', { state: 'down', reason: 'no connection within 2 s' }, {}, { address: '192.0.2.21:81' }),
      ],
    }),
    state: 'WARNING',
    rules: ['back-end-down'],
    hints: ['is running: it passes'],
  },
  'one of two back ends is down': {
    ...proxy({ pools: [pool('app', {}, refused)] }),
    state: 'WARNING',
    rules: ['back-end-down'],
    names: ['app2', '192.0.2.22:80', 'app1'],
  },
  'only the backup is left': {
    ...proxy({ pools: [pool('app', { state: 'down', reason: 'connection timed out' }, { isBackup: true })] }),
    state: 'WARNING',
    rules: ['back-end-down'],
    names: ['app1', 'app2'],
  },
  'a back end without a health check is down': {
    ...proxy({ pools: [pool('app', {}, { ...refused, seconds: undefined, isUnchecked: true })] }),
    state: 'WARNING',
    rules: ['back-end-down'],
    names: ['app2'],
  },
  'all back ends are down': {
    ...proxy({ pools: [pool('app', refused, refused)] }),
    state: 'CRITICAL',
    rules: ['no-back-end'],
    names: [vip, 'app1', 'app2'],
  },
  'a standby has no back end': {
    ...proxy({ pools: [pool('app', { state: 'maintenance' })] }, 'standby'),
    state: 'WARNING',
    rules: ['no-back-end'],
    names: [vip, 'app1'],
  },
  'one of two pools has no primary': {
    ...proxy({ pools: [pool('app', {}), pool('db', { state: 'standby' }, { state: 'standby' })] }),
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
  'the file of the proxy has a mistake': {
    ...proxy({
      change: { test, error: "/etc/haproxy/haproxy.cfg:3: unknown keyword 'maxcon'", reload: undefined },
    }),
    state: 'WARNING',
    rules: ['proxy-would-not-start'],
    names: ['maxcon'],
  },
  'a reload has not got its port': {
    ...proxy({ change: { test, error: undefined, reload: { seconds: 9, error: 'cannot bind socket' } } }),
    state: 'WARNING',
    rules: ['proxy-reload-failed'],
    names: ['HAProxy'],
  },
}
