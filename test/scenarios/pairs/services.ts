/** Faults of databases, of mail, and of the directors' own services. The authors of the rules knew them. */

import { appendFileSync, writeFileSync } from 'node:fs'
import type { Scenarios } from '../../lab/runner/scenario.ts'
import {
  addressOf,
  certificateFile,
  directors,
  keepalivedFile,
  makeCertificate,
} from '../../lab/topologies/pair/configs.ts'
import type { Pair } from '../../lab/topologies/pair/pair.ts'
import {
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
  startMariadb,
  startPostfix,
  startPostgresql,
  startWebServer,
  stopWebServers,
} from '../../lab/topologies/pair/servers.ts'
import { proxyPair } from '../../lab/topologies/pair/topology.ts'
import {
  anyName,
  blamesDirectors,
  isNotEnabled,
  saysAllIsWell,
  saysCritical,
  saysDown,
  saysNoBackEnd,
  saysNotListening,
  saysProxyStopped,
  wouldNotStart,
} from '../../lab/topologies/pair/words.ts'

const whileShopWorks = [...blamesDirectors, saysDown('app1'), saysDown('app2')]
const whileServed = [...whileShopWorks, saysCritical, saysNoBackEnd]
/** The server accepts each connection. */
const whileTurnedAway = [...whileShopWorks, saysAllIsWell, /connection refused|nothing listens/i]
const tooManyClients =
  /too many|max_connections|(connection|client) limit|limit of .*(connections|clients)|no free/i

/** Stands in for a company's own program. It needs app3 for each answer, and logs its password. */
const ordersProgram = String.raw`#!/usr/bin/perl
use IO::Socket::INET;
$SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => 8000, Listen => 50, ReuseAddr => 1) or die $!;
while (my $client = $server->accept) {
  sysread $client, my $request, 4096;
  my $stock = $request =~ /^(GET|HEAD) / ? IO::Socket::INET->new('${backEnds.app3}:80') : next;
  warn "ERROR cannot reach http://orders:${password}\@${backEnds.app3}/stock: $!\n" unless $stock;
  print $client 'HTTP/1.0 ', $stock ? '200 OK' : '500 Internal Server Error', "\r\nContent-Length: 0\r\n\r\n";
}
`
const ordersUnit =
  '[Service]\nExecStart=/usr/local/bin/orders\nUser=www-data\n[Install]\nWantedBy=multi-user.target\n'

export const scenarios: Scenarios<Pair> = {
  'postgresql-is-full': {
    title:
      'an application uses all connections of PostgreSQL on db1, but the health check passes; the agents run without root',
    topology: proxyPair(
      withHaproxy({
        sections: tcpService('postgres', 5432, serverLine('db1', 5432)),
        isUnprivileged: true,
      }),
      {
        prepare: pair => startPostgresql(pair, 'db1', { options: '-c max_connections=5' }),
      },
    ),
    cause: async pair => {
      await pair.runInit()
      const client = `env PGPASSWORD=${password} PGDATABASE=postgres ${postgresqlPrograms}/pgbench -n -h ${pair.vip} -U postgres -f /run/slow.sql`
      await pair.hosts.r1.shell(`echo 'select pg_sleep(900)' >/run/slow.sql
        systemd-run -q -p Restart=always -p RestartSec=1 ${client} -c 5`)
      await pair.untilPrinted('r1', "pgrep -fc '^postgres: .* SELECT'", /^5$/m)
      await pair.untilPrinted('r1', client, /too many clients/)
      await untilStat(pair, 'postgres,db1', /status=UP /)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'clients-rejected',
      on: '192.0.2.10',
      firstLine: anyName('db1'),
      says: [tooManyClients],
      never: whileTurnedAway,
    },
  },
  'mariadb-is-full': {
    title: 'MariaDB runs on both directors, and an application uses all its connections on d1',
    topology: proxyPair(withHaproxy(), {
      prepare: pair =>
        Promise.all(
          directors.map(each => startMariadb(pair, each, '--max-connections=10 --skip-name-resolve')),
        ),
    }),
    cause: async pair => {
      await pair.runInit()
      const client = (address: string, query: string) =>
        `mariadb -h ${address} -u app -p${password} -e '${query}'`
      // MariaDB keeps one more connection for users with all privileges.
      await pair.hosts.d2.shell(
        `for each in {1..11}; do ${client(pair.vip, 'do sleep(900)')} &>/dev/null </dev/null & done`,
      )
      await pair.untilPrinted('d1', 'ss -Htn state established sport 3306 | wc -l', /^11$/m)
      await pair.untilPrinted('d2', client(pair.vip, 'select 1'), /Too many connections/)
      await pair.untilPrinted('d2', client(addressOf('d2'), 'select 6 * 7'), /^42$/m)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'clients-rejected',
      on: '192.0.2.10',
      firstLine: anyName('d1'),
      says: [tooManyClients],
      never: [...whileTurnedAway, /d2 fails in the same way|failover would not help/],
    },
  },
  'postfix-rejects-directors': {
    title:
      "mynetworks on mail1 has lost the directors, so Postfix greets each client with 554; Red Hat's file",
    topology: proxyPair(
      withHaproxy({ isRedHat: true, sections: tcpService('smtp', 25, serverLine('mail1', 25)) }),
      {
        prepare: pair =>
          startPostfix(
            pair,
            'mail1',
            'mynetworks=192.0.2.0/24 smtpd_client_restrictions=permit_mynetworks,reject smtpd_delay_reject=no',
          ),
      },
    ),
    cause: async pair => {
      const greet = `/usr/lib/nagios/plugins/check_tcp -H ${pair.vip} -p 25 -e 220 -v`
      await pair.untilPrinted('m', greet, /220 mail\.example\.com/)
      await pair.runInit()
      await pair.hosts.r1.shell('postconf mynetworks=127.0.0.0/8; systemctl restart postfix')
      await untilStat(pair, 'smtp,mail1', /status=UP /)
      await pair.untilPrinted('m', greet, /554 .*Access denied/)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'clients-rejected',
      on: '192.0.2.10',
      firstLine: anyName('mail1'),
      says: [/\b554\b|access denied|rejected/i],
      never: whileTurnedAway,
    },
  },
  'own-program-fails-on-both': {
    title:
      'a program on both directors answers 500, because app3 has stopped; its log has the reason and a password',
    topology: proxyPair(withHaproxy(), {
      prepare: async pair => {
        await startWebServer(pair, 'app3')
        for (const host of directors.map(each => pair.hosts[each])) {
          writeFileSync(host.path('/usr/local/bin/orders'), ordersProgram, { mode: 0o755 })
          writeFileSync(host.path('/etc/systemd/system/orders.service'), ordersUnit)
          await host.shell('systemctl enable -q --now orders')
        }
      },
    }),
    cause: async pair => {
      const request = (address: string) => `/usr/lib/nagios/plugins/check_http -I ${address} -p 8000`
      await pair.untilPrinted('m', request(pair.vip), /^HTTP OK/)
      await pair.runInit()
      await stopWebServers(pair, 'app3')
      for (const each of [pair.vip, addressOf('d2')]) await pair.untilPrinted('m', request(each), / 500 /)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'status',
      on: '192.0.2.10',
      firstLine: anyName('d1', backEnds.app3),
      says: [/behind|192\.0\.2\.33/],
      never: [
        ...whileShopWorks,
        saysAllIsWell,
        saysNotListening('d1'),
        /d2 answers well/,
        new RegExp(password),
      ],
    },
  },
  'port-only-on-master': {
    title: 'somebody added port 8080 to haproxy.cfg on d1, but not on d2 or to the site file',
    topology: proxyPair(withHaproxy()),
    cause: async pair => {
      appendFileSync(
        pair.hosts.d1.path(haproxyFile),
        section('frontend partners', 'bind *:8080', 'default_backend web'),
      )
      await reloadHaproxy(pair, 'd1')
    },
    clients: async pair => {
      await pair.untilPrinted('m', `busybox wget -q -O - http://${pair.vip}:8080/health`, /^ok/)
      await pair.untilPrinted('m', `busybox wget -q -O - http://${addressOf('d2')}:8080/health`, /refused/)
    },
    expect: {
      state: 'WARNING',
      rule: 'port-not-monitored',
      firstLine: anyName(...directors),
      says: [/\b8080\b/, /only|\bd2\b/],
      never: [...whileServed, saysNotListening('d1'), /only (on )?d2/],
    },
  },
  'nginx-would-not-start': {
    title: 'a cleanup on d2 removed the certificate file: nginx still serves, but would not start again',
    topology: proxyPair(withNginx()),
    cause: async pair => {
      await pair.hosts.d2.shell(`rm ${certificateFile}`)
      await pair.untilPrinted('d2', 'nginx -t', /cannot load certificate/)
    },
    clients: pair => pair.untilServed(addressOf('d2')),
    expect: {
      state: 'WARNING',
      rule: 'proxy-would-not-start',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [/nginx/, wouldNotStart],
      never: [...whileServed, /reload (has )?failed|expired/],
    },
    reader: { byHand: async pair => writeFileSync(pair.hosts.d2.path(certificateFile), makeCertificate(80)) },
  },
  'haproxy-not-enabled': {
    title: 'HAProxy on d2 was started by hand, and is not enabled; the agents run without root',
    topology: proxyPair(withHaproxy({ isUnprivileged: true })),
    cause: async pair => {
      await pair.hosts.d2.shell('systemctl disable -q haproxy')
      await pair.untilPrinted('d2', 'systemctl is-enabled haproxy', /^disabled/m)
    },
    clients: pair => pair.untilServed(addressOf('d2')),
    expect: {
      state: 'WARNING',
      rule: 'not-enabled',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [/haproxy/i, isNotEnabled],
      never: [...whileServed, /keepalived\S* (on d\d )?is not enabled|not enabled on d1/],
    },
  },
  'keepalived-not-enabled': {
    title: 'keepalived on d1 was disabled for maintenance, and later only started',
    topology: proxyPair(withNginx()),
    cause: async pair => {
      await pair.hosts.d1.shell('systemctl disable -q keepalived')
      await pair.untilPrinted('d1', 'systemctl is-enabled keepalived', /^disabled/m)
      await pair.untilHeldBy(['d1'])
    },
    expect: {
      state: 'WARNING',
      rule: 'not-enabled',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/keepalived/, isNotEnabled],
      never: [...whileServed, /nginx\S* (on d\d )?is not enabled|not enabled on d2/],
    },
  },
  'script-is-a-link': {
    title: 'the tracked script is pidof, a link: it works by hand, but always fails under keepalived',
    topology: proxyPair(
      withHaproxy({ script: 'script "/usr/bin/pidof haproxy"\n  interval 2\n  weight -60' }),
    ),
    cause: async pair => {
      for (const director of directors) {
        await pair.hosts[director].shell('/usr/bin/pidof haproxy')
        await pair.untilLogged(director, /VRRP_Script\(chk_haproxy\) failed/)
      }
      await pair.untilHeldBy(['d1'])
    },
    expect: {
      state: 'CRITICAL',
      rule: 'script-wrong-name',
      on: 'd1',
      firstLine: anyName(...directors),
      says: [/pidof|chk_haproxy/, /link\b|killall5/i],
      never: [...whileShopWorks, saysNoBackEnd, saysNotListening('d1'), saysNotListening('d2')],
    },
    reader: {
      byHand: async pair => {
        for (const director of directors) {
          await pair.hosts[director].shell(`sed -i 's/pidof/pgrep -x/' ${keepalivedFile}`)
          await pair.reloadKeepalived(director)
        }
      },
    },
  },
  'script-stops-keepalived': {
    title:
      'the tracked script stopped keepalived on d1 during an upgrade of HAProxy, and nothing starts it again',
    topology: proxyPair(withHaproxy({ script: 'script /etc/keepalived/check-proxy.sh\n  interval 2' }), {
      prepare: async pair => {
        for (const director of directors)
          pair.writeScript(
            director,
            'check-proxy.sh',
            'if ! pgrep -x haproxy >/dev/null; then\n  systemctl stop keepalived\nfi',
          )
      },
    }),
    cause: async pair => {
      await pair.service('d1', 'stop')
      await pair.untilPrinted('d1', 'systemctl is-active keepalived', /^(inactive|failed)/)
      await pair.service('d1', 'start')
      await pair.untilHeldBy(['d2'])
    },
    clients: async pair => {
      await pair.untilServed(addressOf('d1'))
      await pair.untilServed()
    },
    expect: {
      state: 'CRITICAL',
      rule: 'keepalived-not-running',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/script|check-proxy|chk_haproxy/, /keepalived/, /stop|kill/i],
      never: [
        saysProxyStopped,
        saysNoBackEnd,
        /keepalived (on d2 is not running|is not running on d2)|crashed/,
      ],
    },
  },
}
