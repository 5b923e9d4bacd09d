/** Situations behind and inside a proxy in which `status` must be OK. */
import type { Scenarios } from '../../lab/runner/scenario.ts'
import { addressOf, directors } from '../../lab/topologies/pair/configs.ts'
import type { Pair } from '../../lab/topologies/pair/pair.ts'
import {
  askHaproxy,
  haproxyFile,
  reloadHaproxy,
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
  startPostgresql,
  startRedis,
  startWebServer,
  stopWebServers,
} from '../../lab/topologies/pair/servers.ts'
import { proxyPair } from '../../lab/topologies/pair/topology.ts'
import { blamesDirectors, saysDown, saysNoBackEnd, saysUp } from '../../lab/topologies/pair/words.ts'

const neverTrue = [...blamesDirectors, saysNoBackEnd, saysDown('app1'), saysDown(backEnds.app1)]
const withoutApp2 = [...neverTrue, saysUp('app2'), saysUp(backEnds.app2)]
const withBothApps = [...neverTrue, saysDown('app2')]

export const scenarios: Scenarios<Pair> = {
  'back-end-in-maintenance': {
    title:
      "app2 is stopped, and in HAProxy's maintenance mode on both directors; the agents run without root",
    topology: proxyPair(withHaproxy({ isUnprivileged: true })),
    cause: async pair => {
      for (const director of directors) await askHaproxy(pair, director, 'set server web/app2 state maint')
      await stopWebServers(pair, 'app2')
      await untilStat(pair, 'web,app2', /status=MAINT /)
    },
    clients: pair => pair.untilServed(),
    expect: { state: 'OK', never: withoutApp2 },
  },
  'back-end-disabled-in-file': {
    title: "app3 does not exist yet, and its line has the word disabled; Red Hat's file",
    topology: proxyPair(
      withHaproxy({
        isRedHat: true,
        servers: [serverLine('app1'), serverLine('app2'), serverLine('app3', 80, 'disabled')],
      }),
    ),
    cause: pair => untilStat(pair, 'web,app3', /status=MAINT /),
    expect: { state: 'OK', never: [...withBothApps, saysUp('app3')] },
  },
  'back-end-planned': {
    title: 'app2 is stopped, and has a downtime',
    topology: proxyPair(withHaproxy(), {
      argv: ['--planned', 'app2'],
    }),
    cause: async pair => {
      await stopWebServers(pair, 'app2')
      await untilStat(pair, 'web,app2', /status=DOWN /)
    },
    clients: pair => pair.untilServed(),
    expect: { state: 'OK', never: withoutApp2 },
  },
  'back-end-retired': {
    title:
      'app2 was switched off and then removed from haproxy.cfg, so its last log line is DOWN; the agents run without root',
    topology: proxyPair(
      withHaproxy({
        servers: [serverLine('app1'), serverLine('app2'), serverLine('app3')],
        isUnprivileged: true,
      }),
      {
        prepare: pair => startWebServer(pair, 'app3'),
      },
    ),
    cause: async pair => {
      await stopWebServers(pair, 'app2')
      for (const director of directors) {
        await pair.untilPrinted(director, 'journalctl -u haproxy -o cat', /web\/app2 is DOWN/)
        pair.editProxy(director, serverLine('app2'), '')
        await reloadHaproxy(pair, director)
      }
    },
    clients: pair => pair.untilServed(),
    expect: { state: 'OK', never: [...withoutApp2, saysDown('app2'), saysDown('app3')] },
  },
  'redis-replica-fails-role-check': {
    title: 'the health check asks Redis for role:master, so the replica cache2 is DOWN on purpose',
    topology: proxyPair(
      withHaproxy({
        sections: tcpService(
          'redis',
          6379,
          'option tcp-check',
          String.raw`tcp-check send PING\r\n`,
          'tcp-check expect string +PONG',
          String.raw`tcp-check send info\ replication\r\n`,
          'tcp-check expect string role:master',
          String.raw`tcp-check send QUIT\r\n`,
          'tcp-check expect string +OK',
          serverLine('cache1', 6379),
          serverLine('cache2', 6379),
        ),
      }),
      {
        prepare: async pair => {
          await startRedis(pair, 'cache1')
          await startRedis(pair, 'cache2', `--replicaof ${backEnds.cache1} 6379`)
        },
      },
    ),
    cause: async pair => {
      await untilStat(pair, 'redis,cache2', /status=DOWN .*L7/)
      await pair.untilPrinted('r1', `redis-cli -h ${pair.vip} set cart 42`, /^OK/)
      await pair.untilPrinted('r1', `redis-cli -h ${backEnds.cache2} get cart`, /^42/)
      await pair.runInit()
    },
    expect: { state: 'OK', never: [...withBothApps, saysDown('cache1')] },
  },
  'postgresql-standby-fails-role-check': {
    title:
      'as with Patroni, only the leader answers 200 for /primary, so db2 is DOWN on purpose; the agents run without root',
    topology: proxyPair(
      withHaproxy({
        sections: tcpService(
          'postgres',
          5432,
          'option httpchk GET /primary',
          'http-check expect status 200',
          'default-server on-marked-down shutdown-sessions',
          serverLine('db1', 5432, 'port 8008'),
          serverLine('db2', 5432, 'port 8008'),
        ),
        isUnprivileged: true,
      }),
      {
        prepare: async pair => {
          await startPostgresql(pair, 'db1')
          await startPostgresql(pair, 'db2', { isStandby: true })
          // nginx stands in for the REST API of Patroni.
          await startWebServer(pair, 'db1', `listen ${backEnds.db1}:8008; return 200 '{"role": "primary"}';`)
          await startWebServer(pair, 'db2', `listen ${backEnds.db2}:8008; return 503 '{"role": "replica"}';`)
        },
      },
    ),
    cause: async pair => {
      await untilStat(pair, 'postgres,db2', /status=DOWN .*check_code=503/)
      await pair.hosts.r1.shell(`echo 'create table orders ()' >/run/write.sql
        PGPASSWORD=${password} PGDATABASE=postgres ${postgresqlPrograms}/pgbench -n -t 1 -h ${pair.vip} -U postgres -f /run/write.sql`)
      await pair.runInit()
    },
    expect: { state: 'OK', never: [...withBothApps, saysDown('db1')] },
  },
  'upstream-marked-down': {
    title:
      'app2 is stopped and marked down in nginx, and the backup app3 is idle; the agents run without root',
    topology: proxyPair(
      withNginx({
        servers: [
          `server ${backEnds.app1};`,
          `server ${backEnds.app2} down;`,
          `server ${backEnds.app3} backup;`,
        ],
        isUnprivileged: true,
      }),
      {
        prepare: pair => startWebServer(pair, 'app3'),
      },
    ),
    cause: async pair => {
      await stopWebServers(pair, 'app2')
      await pair.untilServed()
      await pair.hosts.d1.shell('! grep upstream /var/log/nginx/error.log')
    },
    expect: { state: 'OK', never: [...withoutApp2, saysDown(backEnds.app3)] },
  },
  'failed-reload-fixed': {
    title: 'a reload of HAProxy on d1 failed because of a typo, and the next one succeeded',
    topology: proxyPair(withHaproxy()),
    cause: async pair => {
      pair.editProxy('d1', 'roundrobin', 'leastcon')
      await pair.untilPrinted('d1', 'systemctl reload haproxy', /failed/)
      pair.editProxy('d1', 'leastcon', 'roundrobin')
      await reloadHaproxy(pair, 'd1')
    },
    clients: pair => pair.untilServed(),
    expect: { state: 'OK', never: [...withBothApps, /would not start|last reload.*failed/] },
  },
  'private-ports': {
    title: 'each HAProxy shows statistics on its own address, and only d1 has a test port on the loopback',
    topology: proxyPair(withHaproxy(), {
      prepare: async pair => {
        const append = (text: string) => `cat >>${haproxyFile} <<'END'\n${text}END`
        for (const director of directors) {
          const statistics = section(
            'listen stats',
            `bind ${addressOf(director)}:8404`,
            'stats enable',
            'stats uri /',
          )
          await pair.hosts[director].shell(append(statistics))
        }
        await pair.hosts.d1.shell(
          append(section('frontend test', 'bind 127.0.0.1:9000', 'default_backend web')),
        )
      },
    }),
    cause: pair => pair.untilPrinted('d1', 'busybox wget -q -O - http://127.0.0.1:9000/health', /^ok/),
    clients: async pair => {
      for (const port of [8404, 9000])
        await pair.untilPrinted('m', `busybox wget -q -O - http://${pair.vip}:${port}/`, /refused/)
    },
    expect: { state: 'OK', never: [...withBothApps, /192\.0\.2\.10:(8404|9000)/] },
  },
  'unused-example-pools': {
    title: "the example pools of Red Hat's file are still there and DOWN, but no frontend uses them",
    topology: proxyPair(
      withHaproxy({
        isRedHat: true,
        sections:
          section('backend static', 'balance roundrobin', 'server static 127.0.0.1:4331 check') +
          section(
            'backend app',
            'balance roundrobin',
            ...[1, 2, 3, 4].map(each => `server app${each} 127.0.0.1:500${each} check`),
          ),
      }),
    ),
    cause: async pair => {
      for (const pool of ['static', 'app']) await untilStat(pair, `${pool},BACKEND`, /status=DOWN /)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'OK',
      never: [...blamesDirectors, /192\.0\.2\.10:\d+ has no back.?end/, /192\.0\.2\.3[12]:80\)? is down/],
    },
  },
}
