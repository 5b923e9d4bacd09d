/** Faults and harmless situations in the pools behind a proxy. */
import type { Scenarios } from '../../lab/runner/scenario.ts'
import { addressOf, directors } from '../../lab/topologies/pair/configs.ts'
import type { Pair } from '../../lab/topologies/pair/pair.ts'
import {
  askHaproxy,
  httpPool,
  section,
  serverLine,
  tcpService,
  untilStat,
  withHaproxy,
  withNginx,
} from '../../lab/topologies/pair/proxies.ts'
import {
  backEnds,
  password,
  postgresqlPrograms,
  startMariadb,
  startPostfix,
  startPostgresql,
  startRedis,
  startWebServer,
  stopWebServers,
} from '../../lab/topologies/pair/servers.ts'
import { proxyPair } from '../../lab/topologies/pair/topology.ts'
import {
  anyName,
  blamesDirectors,
  refuses,
  saysAllIsWell,
  saysCritical,
  saysDown,
  saysNoBackEnd,
  saysUp,
  wouldNotStart,
} from '../../lab/topologies/pair/words.ts'

const refused = /status=DOWN .*L4CON/
const hangs = /time[ds]?[ -]?out|no answer|not (answer|respond)|hang|too slow/i
const saysRefused = /connection refused|refuses? connections|nothing listens/i
const whileServed = [...blamesDirectors, saysCritical, saysNoBackEnd]
const whileAppsWork = [...blamesDirectors, saysDown('app1'), saysDown('app2')]
const whileAllWorks = [...whileAppsWork, saysNoBackEnd]

function untilInErrorLog(pair: Pair, line: RegExp): Promise<void> {
  const request = `busybox wget -q -O /dev/null http://${pair.vip}/`
  return pair.untilPrinted('d1', `${request}; cat /var/log/nginx/error.log`, line)
}

export const scenarios: Scenarios<Pair> = {
  'back-end-hangs': {
    title:
      "the web server on app1 hangs: its kernel accepts connections, but nothing answers; Red Hat's file",
    topology: proxyPair(withHaproxy({ isRedHat: true })),
    cause: async pair => {
      await pair.hosts.r1.shell('systemctl kill --signal=STOP web-app1')
      await untilStat(pair, 'web,app1', /status=DOWN .*L7TOUT/)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'back-end-down',
      on: 'd1',
      firstLine: anyName('app1'),
      says: [hangs],
      never: [...whileServed, saysDown('app2'), saysUp('app1'), saysRefused],
    },
  },
  'health-page-fails': {
    title: 'app2 has lost its database, and answers 503 for /health; the agents run without root',
    topology: proxyPair(
      withHaproxy({
        webServer: 'location = /health { if (-f $document_root/no-database) { return 503; } }',
        isUnprivileged: true,
      }),
    ),
    cause: async pair => {
      await pair.hosts.r1.shell('touch /var/www/app2/no-database')
      await untilStat(pair, 'web,app2', /status=DOWN .*check_code=503/)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'back-end-down',
      on: 'd1',
      firstLine: anyName('app2'),
      says: [/\b503\b/],
      never: [...whileServed, saysDown('app1'), saysUp('app2'), saysRefused],
    },
  },
  'no-tcp-back-end-left': {
    title: 'Redis has stopped on cache1 and cache2, but HAProxy still accepts each connection',
    topology: proxyPair(
      withHaproxy({
        sections: tcpService('redis', 6379, serverLine('cache1', 6379), serverLine('cache2', 6379, 'backup')),
      }),
      {
        prepare: async pair => {
          await startRedis(pair, 'cache1')
          await startRedis(pair, 'cache2')
        },
      },
    ),
    cause: async pair => {
      await pair.untilPrinted('r1', `redis-cli -h ${pair.vip} ping`, /PONG/)
      await pair.runInit()
      await pair.hosts.r1.shell('systemctl stop redis-cache1 redis-cache2')
      for (const name of ['cache1', 'cache2']) await untilStat(pair, `redis,${name}`, refused)
      await pair.untilPrinted('r1', `redis-cli -h ${pair.vip} ping`, /closed the connection|reset/)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'no-back-end',
      on: 'd1',
      firstLine: anyName('cache1'),
      says: [anyName('cache2'), refuses],
      never: [...whileAppsWork, saysAllIsWell, saysUp('cache1'), saysUp('cache2')],
    },
  },
  'requests-wait-in-queue': {
    title:
      'long exports use all connections that maxconn allows for app1 and app2, so requests wait in the queue',
    topology: proxyPair(
      withHaproxy({
        servers: [
          'timeout queue 5m',
          serverLine('app1', 80, 'maxconn 2'),
          serverLine('app2', 80, 'maxconn 2'),
        ],
        webServer: 'limit_rate_after 1k; limit_rate 100;',
      }),
    ),
    cause: async pair => {
      await pair.hosts.r1.shell('truncate -s 1M /var/www/app{1,2}/export')
      await pair.hosts.m.shell(
        `for each in {1..12}; do busybox wget -q -O /dev/null http://${pair.vip}/export &>/dev/null </dev/null & done`,
      )
      await untilStat(pair, 'web,BACKEND', /qcur=8 .*status=UP /, ['d1'])
    },
    clients: pair => pair.untilAnswer(pair.vip, 80, /timeout/),
    expect: {
      state: 'CRITICAL',
      rule: 'proxy-full',
      on: 'd1',
      firstLine: anyName('app1', 'app2', 'd1'),
      says: [/queue|maxconn|limit/i],
      never: [
        ...blamesDirectors,
        saysAllIsWell,
        saysRefused,
        /app[12]( \([^)]*\))? (is|are) down/,
        /suspended/,
      ],
    },
  },
  'upstream-hangs': {
    title:
      'the web server on app1 hangs, and nginx tries the next one after its time limit; the agents run without root',
    topology: proxyPair(withNginx({ frontend: 'proxy_read_timeout 2s;', isUnprivileged: true })),
    cause: async pair => {
      await pair.hosts.r1.shell('systemctl kill --signal=STOP web-app1')
      await untilInErrorLog(pair, /timed out.*192\.0\.2\.31/)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'back-end-down',
      on: 'd1',
      firstLine: anyName(backEnds.app1),
      says: [hangs],
      never: [...blamesDirectors, saysNoBackEnd, saysDown(backEnds.app2), saysUp(backEnds.app1), saysRefused],
    },
  },
  'mariadb-blocks-directors': {
    title: 'MariaDB on db1 counts each health check as a connection error, and has blocked both directors',
    topology: proxyPair(
      withHaproxy({
        sections: tcpService('mysql', 3306, 'option mysql-check', serverLine('db1', 3306)),
      }),
      {
        prepare: pair => startMariadb(pair, 'db1', '--max-connect-errors=10000'),
      },
    ),
    cause: async pair => {
      const query = `mariadb -h ${pair.vip} -u app -p${password} -e 'select 6 * 7'`
      await pair.untilPrinted('r1', query, /^42$/m)
      await pair.runInit()
      // With the default of 100, the scene would wait for 100 health checks.
      await pair.hosts.r1.shell("mariadb -e 'set global max_connect_errors = 2'")
      await untilStat(pair, 'mysql,db1', /status=DOWN .*is blocked/)
      await pair.untilPrinted('r1', query, /^ERROR/)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'no-back-end',
      on: 'd1',
      firstLine: anyName('db1'),
      says: [/block|connection errors|max_connect_errors/i],
      never: [...whileAppsWork, saysAllIsWell, saysUp('db1'), /connection refused|nothing listens/i],
    },
  },
  'vip-on-read-only-redis': {
    title: 'Redis runs on both directors and has changed its roles, but the VIP stays on the replica d1',
    topology: proxyPair(withHaproxy(), {
      prepare: async pair => {
        await startRedis(pair, 'd1')
        await startRedis(pair, 'd2', `--replicaof ${addressOf('d1')} 6379`)
      },
    }),
    cause: async pair => {
      const write = `redis-cli -h ${pair.vip} set cart 42`
      await pair.untilPrinted('d2', write, /^OK/)
      await pair.runInit()
      await pair.hosts.d2.shell('redis-cli replicaof no one')
      await pair.hosts.d1.shell(`redis-cli replicaof ${addressOf('d2')} 6379`)
      await pair.untilPrinted('d1', 'redis-cli info replication', /master_link_status:up/)
      await pair.untilPrinted('d2', write, /READONLY/)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'read-only',
      on: '192.0.2.10',
      firstLine: anyName('d1'),
      says: [/read.?only|replica|not writable|writes/i],
      never: [...whileAppsWork, saysAllIsWell, saysRefused, /\bd2 is (a |the )?(read.only|replica)/],
    },
  },
  'reload-failed': {
    title:
      'haproxy.cfg on d1 binds an address that d1 lacks: the reload has failed, and the old worker still serves',
    topology: proxyPair(withHaproxy()),
    cause: async pair => {
      pair.editProxy('d1', 'bind *:80', 'bind *:80\n    bind 192.0.2.11:8080')
      await pair.hosts.d1.shell('systemctl reload haproxy || true')
      await pair.untilPrinted('d1', 'journalctl -u haproxy -o cat', /cannot bind socket.*Loading failure/s)
    },
    clients: async pair => {
      await pair.untilServed()
      await pair.untilHeldBy(['d1'])
    },
    expect: {
      state: 'WARNING',
      rule: 'proxy-reload-failed',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/haproxy/i, new RegExp(`reload|cannot bind|${wouldNotStart.source}`, 'i')],
      never: [...whileAllWorks, /192\.0\.2\.10:\d+ fails?\b/, /failed on d2/],
    },
  },
  'unlisted-port-has-no-back-end': {
    title: 'both directors serve port 8080, which the site file lacks, and its only backend app3 has stopped',
    topology: proxyPair(
      withHaproxy({
        sections:
          section('frontend partners', 'bind *:8080', 'default_backend b2b') +
          httpPool('b2b', serverLine('app3')),
      }),
      {
        prepare: pair => startWebServer(pair, 'app3'),
      },
    ),
    cause: async pair => {
      await stopWebServers(pair, 'app3')
      await untilStat(pair, 'b2b,app3', refused)
    },
    clients: pair => pair.untilPrinted('m', `busybox wget -q -O - http://${pair.vip}:8080/`, / 503 /),
    expect: {
      state: 'WARNING',
      firstLine: anyName('app3'),
      says: [refuses],
      never: [
        ...whileAppsWork,
        saysAllIsWell,
        saysUp('app3'),
        /192\.0\.2\.10:(80|443) (has no back|fails?\b)/,
      ],
    },
    knownMiss: 'the first line is wrong; the first lines lack the cause',
  },
  'one-pool-of-two-is-dead': {
    title: 'the pool for /api has lost app3 and app4, but the start page works; the agents run without root',
    topology: proxyPair(
      withHaproxy({
        frontend: 'use_backend api if { path_beg /api }',
        sections: httpPool('api', serverLine('app3'), serverLine('app4')),
        isUnprivileged: true,
      }),
      {
        prepare: pair => Promise.all([startWebServer(pair, 'app3'), startWebServer(pair, 'app4')]),
      },
    ),
    cause: async pair => {
      await stopWebServers(pair, 'app3', 'app4')
      for (const name of ['app3', 'app4']) await untilStat(pair, `api,${name}`, refused)
    },
    clients: async pair => {
      await pair.untilAnswer(pair.vip, 80, / 503 /, '-u', '/api/orders')
      await pair.untilServed()
    },
    expect: {
      state: 'WARNING',
      rule: 'no-back-end',
      on: 'd1',
      firstLine: anyName('app3'),
      says: [anyName('app4'), refuses],
      never: [...whileAppsWork, saysAllIsWell, saysUp('app3'), saysUp('app4'), /serves? all clients/],
    },
  },
  'back-end-drained': {
    title: 'app1 is drained on both directors before a deployment',
    topology: proxyPair(withHaproxy()),
    cause: async pair => {
      for (const director of directors) await askHaproxy(pair, director, 'set server web/app1 state drain')
      await untilStat(pair, 'web,app1', /status=DRAIN /)
    },
    clients: pair => pair.untilServed(),
    expect: { state: 'OK', never: whileAllWorks },
  },
  'rolling-deployment-done': {
    title: 'a deployment has restarted app1 and then app2, and both are back; the agents run without root',
    topology: proxyPair(withHaproxy({ isUnprivileged: true })),
    cause: async pair => {
      for (const name of ['app1', 'app2'] as const) {
        await stopWebServers(pair, name)
        await untilStat(pair, `web,${name}`, refused)
        await startWebServer(pair, name)
        await untilStat(pair, `web,${name}`, /status=UP /)
      }
    },
    clients: pair => pair.untilServed(),
    expect: { state: 'OK', never: whileAllWorks },
  },
  'redis-port-for-reading': {
    title: "port 6379 leads to the master of Redis, and port 6380 to its replica on purpose; Red Hat's file",
    topology: proxyPair(
      withHaproxy({
        isRedHat: true,
        sections:
          tcpService('redis-write', 6379, serverLine('cache1', 6379)) +
          tcpService('redis-read', 6380, serverLine('cache2', 6379)),
      }),
      {
        prepare: async pair => {
          await startRedis(pair, 'cache1')
          await startRedis(pair, 'cache2', `--replicaof ${backEnds.cache1} 6379`)
        },
      },
    ),
    cause: async pair => {
      await pair.untilPrinted('r1', `redis-cli -h ${pair.vip} set cart 42`, /^OK/)
      await pair.untilPrinted('r1', `redis-cli -h ${pair.vip} -p 6380 get cart`, /^42/)
      await pair.untilPrinted('r1', `redis-cli -h ${pair.vip} -p 6380 set cart 0`, /READONLY/)
      await pair.runInit()
    },
    expect: { state: 'OK', never: [...whileAllWorks, saysDown('cache1'), saysDown('cache2')] },
  },
  'upstream-is-back': {
    title: 'app2 was restarted: the error log of nginx has its refusals, but it serves again',
    topology: proxyPair(
      withNginx({
        servers: [`server ${backEnds.app1};`, `server ${backEnds.app2} fail_timeout=2s;`],
        webServer: 'location = /address { return 200 $server_addr; }',
      }),
    ),
    cause: async pair => {
      await stopWebServers(pair, 'app2')
      await untilInErrorLog(pair, /refused.*192\.0\.2\.32/)
      await startWebServer(pair, 'app2', 'location = /address { return 200 $server_addr; }')
    },
    clients: pair =>
      pair.untilPrinted('m', `busybox wget -q -O - http://${pair.vip}/address`, /192\.0\.2\.32/),
    expect: {
      state: 'OK',
      never: [...blamesDirectors, saysNoBackEnd, saysDown(backEnds.app1), saysDown(backEnds.app2)],
    },
  },
  'services-demand-passwords': {
    title:
      'PostgreSQL, MariaDB and Redis demand passwords that the monitoring lacks, and Postfix relays for nobody; the agents run without root',
    topology: proxyPair(
      withHaproxy({
        sections:
          tcpService('postgres', 5432, serverLine('db1', 5432)) +
          tcpService('mysql', 3306, serverLine('db2', 3306)) +
          tcpService('redis', 6379, serverLine('cache1', 6379)) +
          tcpService('smtp', 25, serverLine('mail1', 25)),
        isUnprivileged: true,
      }),
      {
        prepare: async pair => {
          await startPostgresql(pair, 'db1')
          await startMariadb(pair, 'db2', '--skip-name-resolve')
          await startRedis(pair, 'cache1', `--requirepass ${password}`)
          await startPostfix(pair, 'mail1', 'mynetworks=127.0.0.0/8')
        },
      },
    ),
    cause: async pair => {
      await pair.hosts.r1.shell(`echo 'select 1' >/run/read.sql
        PGPASSWORD=${password} PGDATABASE=postgres ${postgresqlPrograms}/pgbench -n -t 1 -h ${pair.vip} -U postgres -f /run/read.sql
        mariadb -h ${pair.vip} -u app -p${password} -e 'select 1'`)
      await pair.untilPrinted('r1', `redis-cli -h ${pair.vip} ping`, /NOAUTH/)
      await pair.untilPrinted('r1', `redis-cli -h ${pair.vip} -a ${password} ping`, /PONG/)
      await pair.untilPrinted('m', `/usr/lib/nagios/plugins/check_tcp -H ${pair.vip} -p 25 -e 220`, /^TCP OK/)
      await pair.runInit()
    },
    expect: { state: 'OK', never: [...whileAllWorks, ...['db1', 'db2', 'cache1', 'mail1'].map(saysDown)] },
  },
}
