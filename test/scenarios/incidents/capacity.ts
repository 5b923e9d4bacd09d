/** A limit is reached. Each follows a public report. */

import type { Scenarios } from '../../lab/runner/scenario.ts'
import {
  anyOf,
  change,
  changeApplication,
  changeTraffic,
  editFile,
  matchServer,
} from '../../lab/topologies/shop/changes.ts'
import {
  editHaproxy,
  plainShop,
  proxies,
  reloadNginx,
  shop,
  threeServers,
  twoServers,
} from '../../lab/topologies/shop/hosts.ts'
import { inShop, type MonitoredShop } from '../../lab/topologies/shop/topology.ts'

export const scenarios: Scenarios<MonitoredShop> = {
  'full-frontend': {
    title: 'Long connections fill the maxconn of the frontend',
    source: { modelled: 'https://github.com/docker-flow/docker-flow-proxy/issues/77' },
    topology: inShop('haproxy'),
    ...change(
      editHaproxy('s/^frontend https/&\\n    maxconn 15/'),
      changeApplication(threeServers, { when: '/events', delayMs: 12_000 }),
      changeTraffic({
        extra: [{ url: `${shop}/events`, perSecond: 5, patienceMs: 60_000, isUncounted: true }],
      }),
    ),
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'proxy-full',
      on: 'lb1',
      says: [/maxconn|connection limit|limit of \d+ connections/i],
    },
  },
  'full-disk': {
    title: 'The disk for uploads is full on web2',
    source: { modelled: 'https://github.com/nginx-proxy/nginx-proxy/issues/1208' },
    topology: inShop('dr'),
    ...change({
      on: ['web2'],
      cause: 'dd if=/dev/zero of=/var/lib/nginx/dump bs=1M || :',
      repair: 'rm /var/lib/nginx/dump',
    }),
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'disk-full',
      on: 'web2',
      says: [anyOf(matchServer(2), /no space|disk|file system/i)],
    },
  },
  'too-many-open-files': {
    title: 'Long connections use up the file descriptors of nginx on web1',
    source: { modelled: 'https://github.com/zodern/meteor-up/issues/1379' },
    topology: inShop('nat'),
    ...change(
      editFile(['web1'], '/etc/nginx/nginx.conf', '1i worker_rlimit_nofile 20;', reloadNginx),
      changeApplication(twoServers, { when: '/events', delayMs: 10_000 }),
      changeTraffic({
        extra: [{ url: `${plainShop}/events`, perSecond: 5, patienceMs: 60_000, isUncounted: true }],
      }),
    ),
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: ['no-files', 'server-outlier'],
      on: ['web1', 'lvs1'],
      says: [anyOf(matchServer(1), /open files|descriptors|nofile/i)],
    },
  },
  'full-queue': {
    title: 'The API becomes slow, and its requests expire in the queue',
    source: { reported: 'https://infrarunbook.com/article/haproxy-503-service-unavailable-error' },
    topology: inShop('haproxy'),
    ...change(
      editHaproxy('s/:8082 check/& maxconn 1/; s/^backend api/&\\n    timeout queue 1s/'),
      changeApplication(threeServers, { when: '/api/', delayMs: 3500 }),
    ),
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'proxy-full',
      on: 'lb1',
      says: [anyOf(/\bapi\b/, /queue|maxconn/i)],
    },
  },
  'truncated-downloads': {
    title: 'nginx may not write its temporary files, so large answers end early, with status 200',
    source: { reported: 'https://github.com/sous-chefs/nginx/issues/629' },
    topology: inShop('nginx'),
    ...change(
      changeApplication(twoServers, { when: '/files/', bytes: 1_500_000 }),
      changeTraffic({ extra: [{ url: `${shop}/files/*.pdf`, perSecond: 2, pauseMs: 200 }] }),
      {
        on: ['lb1'],
        cause: 'chown root /var/lib/nginx/proxy',
        repair: 'chown www-data /var/lib/nginx/proxy',
      },
    ),
    clients: 'fail',
    expect: {
      state: ['WARNING', 'CRITICAL'],
      says: [/permission|\/var\/lib\/nginx|temporary file|\/files/i],
    },
    knownMiss: 'the state is OK; the first lines lack the cause',
  },
  'too-few-worker-connections': {
    title: 'Long connections use up the worker_connections of nginx',
    source: { reported: 'https://github.com/hypothesis/deployment/issues/141' },
    topology: inShop('nginx'),
    ...change(
      editFile(
        proxies,
        '/etc/nginx/nginx.conf',
        's/worker_processes auto/worker_processes 1/; s/worker_connections 768/worker_connections 64/',
        'systemctl reload nginx',
      ),
      changeApplication(twoServers, { when: '/events', delayMs: 20_000 }),
      changeTraffic({
        extra: [{ url: `${shop}/events`, perSecond: 7, patienceMs: 60_000, isUncounted: true }],
      }),
    ),
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'no-connections',
      on: 'lb1',
      says: [/worker.connections|connection limit|limit of \d+ connections/i],
    },
  },
}
