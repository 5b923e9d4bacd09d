/** Faults and harmless situations behind a proxy, most of them after a change. */

import { writeFileSync } from 'node:fs'
import type { Scenarios } from '../../lab/runner/scenario.ts'
import {
  addressOf,
  certificateFile,
  type Director,
  directors,
  makeCertificate,
} from '../../lab/topologies/pair/configs.ts'
import type { Pair } from '../../lab/topologies/pair/pair.ts'
import {
  askHaproxy,
  haproxyFile,
  serverLine,
  tcpService,
  untilStat,
  withHaproxy,
  withNginx,
} from '../../lab/topologies/pair/proxies.ts'
import {
  type BackEnd,
  backEnds,
  password,
  postgresqlPrograms,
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
  isUnreachable,
  refuses,
  saysAllIsWell,
  saysCritical,
  saysDown,
  saysNoBackEnd,
  saysNotListening,
  saysUp,
  wouldNotStart,
} from '../../lab/topologies/pair/words.ts'
import { makeIdentity } from '../../support/certificate.ts'

const checkHttp = '/usr/lib/nagios/plugins/check_http'
const saysRefused = /connection refused|refuses? connections|nothing listens/i
const saysShopFails = /192\.0\.2\.10:(80|443) (has no back|fails?\b)/
const saysCauseIsBehind = /d2 fails in the same way|failover would not help/
const whileServed = [...blamesDirectors, saysCritical, saysNoBackEnd]
const whileAppsWork = [
  ...blamesDirectors,
  saysShopFails,
  ...['app1', 'app2', backEnds.app1, backEnds.app2].map(saysDown),
]
const whileAllWorks = [...whileAppsWork, saysCritical, saysNoBackEnd]

const verifiesTls = 'ssl verify required ca-file /etc/ssl/certs/ca-certificates.crt'
const routedNetwork = '198.51.100.0/24'
const routedBackEnd = '198.51.100.33'

function fetchPage(url: string): string {
  return `timeout 10 busybox wget -q -O - ${url}`
}

/** Its certificate expires after so many days. */
function startTlsServer(pair: Pair, name: BackEnd, days: number): Promise<void> {
  const file = `/run/${name}.pem`
  writeFileSync(pair.hosts.r1.path(file), makeCertificate(days))
  const lines = `listen ${backEnds[name]}:443 ssl; ssl_certificate ${file}; ssl_certificate_key ${file};`
  return startWebServer(pair, name, lines)
}

/** As in a real cluster, the certificate of the API is from an authority that no host trusts. */
function makeApiCertificate(): string {
  const issuer = makeIdentity({ name: 'kubernetes', isAuthority: true, from: -100, until: 3000 })
  const names = ['kubernetes', 'kubernetes.default']
  const { cert, key } = makeIdentity({ name: 'kube-apiserver', names, from: -100, until: 265, issuer })
  return `${cert}\n${key}`
}

const apiTls = 'ssl_certificate /run/api.pem; ssl_certificate_key /run/api.pem;'

function apiRefusal(code: number, reason: string): string {
  const body = { kind: 'Status', apiVersion: 'v1', status: 'Failure', message: reason, reason, code }
  return `default_type application/json; return ${code} '${JSON.stringify(body)}';`
}

/** A copy of nginx stands in for kube-apiserver. It has lost etcd while /run/no-etcd exists. */
async function startApiServer(pair: Pair, director: Director): Promise<void> {
  const host = pair.hosts[director]
  writeFileSync(host.path('/run/api.pem'), makeApiCertificate())
  writeFileSync(
    host.path('/run/api.conf'),
    String.raw`daemon off; master_process off; pid /run/api.pid; error_log stderr; events {}
    http { access_log off; server { listen 6443 ssl; ${apiTls}
      location ~ ^/(readyz|livez|healthz)$ {
        if (-f /run/no-etcd) { return 500 '[+]ping ok\n[+]log ok\n[-]etcd failed: reason withheld\n$1 check failed\n'; }
        return 200 ok;
      }
      location = /version { default_type application/json; return 200 '{"major":"1","minor":"30","gitVersion":"v1.30.4"}'; }
      location / { ${apiRefusal(403, 'Forbidden')} }
    } }`,
  )
  await host.shell('cp /usr/sbin/nginx /usr/local/bin/kube-apiserver')
  await enableProgram(pair, director, 'kube-apiserver', '-c /run/api.conf', 'root')
}

async function enableProgram(
  pair: Pair,
  director: Director,
  name: string,
  options: string,
  user: string,
): Promise<void> {
  const host = pair.hosts[director]
  writeFileSync(
    host.path(`/etc/systemd/system/${name}.service`),
    `[Service]\nExecStart=/usr/local/bin/${name} ${options}\nUser=${user}\n[Install]\nWantedBy=multi-user.target\n`,
  )
  await host.shell(`systemctl enable -q --now ${name}`)
}

/** Stands in for a company's own gateway. It writes a file for each request. */
const gatewayProgram = String.raw`#!/usr/bin/perl
use IO::Socket::INET;
$SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => 8080, Listen => 50, ReuseAddr => 1) or die $!;
while (my $client = $server->accept) {
  sysread $client, my $request, 4096;
  next unless $request =~ /^(GET|HEAD) /;
  my $isOpen = open my $file, '>', '/var/lib/gateway/session';
  warn "ERROR cannot write /var/lib/gateway/session: $! (user=gateway password=${password})\n" unless $isOpen;
  print $client 'HTTP/1.0 ', $isOpen ? '200 OK' : '500 Internal Server Error', "\r\nContent-Length: 0\r\n\r\n";
}
`

export const scenarios: Scenarios<Pair> = {
  'back-end-certificate-expired': {
    title: 'HAProxy verifies the certificates of its backends, and the one of app2 has expired',
    topology: proxyPair(
      withHaproxy({
        servers: [serverLine('app1', 443, verifiesTls), serverLine('app2', 443, verifiesTls)],
        startBackEnds: pair =>
          Promise.all([startTlsServer(pair, 'app1', 60), startTlsServer(pair, 'app2', 60)]),
      }),
    ),
    cause: async pair => {
      await stopWebServers(pair, 'app2')
      await untilStat(pair, 'web,app2', /status=DOWN /)
      await startTlsServer(pair, 'app2', -1)
      await untilStat(pair, 'web,app2', /status=DOWN .*L6RSP/)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'back-end-down',
      on: 'd1',
      firstLine: anyName('app2'),
      says: [/ssl|tls|certificate|handshake/i],
      never: [...whileServed, saysDown('app1'), saysUp('app2'), saysRefused],
    },
  },
  'health-page-redirects': {
    title:
      "a release on app1 redirects each request to HTTPS, but the health check expects 200; Red Hat's file; the agents run without root",
    topology: proxyPair(
      withHaproxy({
        isRedHat: true,
        isUnprivileged: true,
        servers: ['http-check expect status 200', serverLine('app1'), serverLine('app2')],
        webServer: 'if (-f $document_root/force-https) { return 301 https://shop.example.com$request_uri; }',
      }),
    ),
    cause: async pair => {
      await pair.hosts.r1.shell('touch /var/www/app1/force-https')
      await untilStat(pair, 'web,app1', /status=DOWN .*check_code=301/)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'back-end-down',
      on: 'd1',
      firstLine: anyName('app1'),
      says: [/\b301\b|redirect|moved permanently/i],
      never: [...whileServed, saysDown('app2'), saysUp('app1'), saysRefused],
    },
  },
  'unchecked-back-end-is-dead': {
    title:
      "the server lines lack the word check, so HAProxy still tries app2 although it has stopped; Red Hat's file",
    topology: proxyPair(
      withHaproxy({
        isRedHat: true,
        servers: [`server app1 ${backEnds.app1}:80`, `server app2 ${backEnds.app2}:80`],
      }),
    ),
    cause: async pair => {
      await stopWebServers(pair, 'app2')
      await pair.untilAnswer(backEnds.app2, 80, /refused/)
      await pair.hosts.m.shell(`for each in 1 2 3 4; do ${fetchPage(`http://${pair.vip}/`)} || true; done`)
      await untilStat(pair, 'web,app2', /(wretr|wredis)=[1-9].*status=no check/, ['d1'])
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'back-end-down',
      on: 'd1',
      firstLine: anyName('app2'),
      says: [new RegExp(`${refuses.source}|connect\\w* (errors?|fail)|retr(y|ies)`, 'i')],
      never: [...blamesDirectors, saysNoBackEnd, saysDown('app1'), saysUp('app2')],
    },
    reader: { byHand: pair => startWebServer(pair, 'app2') },
  },
  'last-back-end-dies-in-deployment': {
    title:
      'a deployment left app1 in maintenance mode, and then the web server on app2 crashed; the agents run without root',
    topology: proxyPair(withHaproxy({ isUnprivileged: true })),
    cause: async pair => {
      for (const director of directors) await askHaproxy(pair, director, 'disable server web/app1')
      await untilStat(pair, 'web,app1', /status=MAINT /)
      await pair.untilServed()
      await pair.hosts.r1.shell('systemctl kill --signal=KILL web-app2')
      await untilStat(pair, 'web,app2', /status=DOWN .*L4CON/)
    },
    clients: async pair => {
      await pair.untilAnswer(pair.vip, 80, / 503 /)
      await pair.untilAnswer(backEnds.app1, 80, /^HTTP OK/)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'no-back-end',
      on: 'd1',
      firstLine: anyName('app2'),
      says: [refuses],
      never: [
        ...blamesDirectors,
        saysAllIsWell,
        saysUp('app2'),
        /\bapp1( \([^)]*\))? (serves all|refuses)|app1 and app2 refuse/,
      ],
    },
  },
  'named-upstream-listens-on-loopback': {
    title:
      'nginx knows its upstreams by host name, and after an upgrade app1 listens only on its loopback; the agents run without root',
    topology: proxyPair(
      withNginx({
        isUnprivileged: true,
        servers: [
          'least_conn;',
          'server app1:8080 max_fails=3 fail_timeout=30s;',
          'server app2:8080 weight=2;',
        ],
        startBackEnds: pair =>
          Promise.all(
            (['app1', 'app2'] as const).map(name =>
              startWebServer(pair, name, `listen ${backEnds[name]}:8080;`),
            ),
          ),
      }),
      {
        prepare: async pair => {
          for (const director of directors)
            await pair.hosts[director].shell(
              `printf '%s\\n' '${backEnds.app1} app1' '${backEnds.app2} app2' >>/etc/hosts`,
            )
        },
      },
    ),
    cause: async pair => {
      await stopWebServers(pair, 'app1')
      await startWebServer(pair, 'app1', 'listen 127.0.0.1:8080;')
      await pair.untilPrinted('r1', fetchPage('http://127.0.0.1:8080/health'), /^ok/)
      const command = `${fetchPage(`http://${pair.vip}/`)}; cat /var/log/nginx/error.log`
      await pair.untilPrinted('d1', command, /refused.*192\.0\.2\.31:8080/)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'back-end-down',
      on: 'd1',
      firstLine: anyName('app1', backEnds.app1),
      says: [refuses],
      never: [
        ...whileServed,
        saysDown('app2'),
        saysDown(backEnds.app2),
        saysUp('app1'),
        saysUp(backEnds.app1),
      ],
    },
  },
  'own-program-cannot-write': {
    title:
      'a restore on d1 gave the files of a gateway to root, so it answers 500; its log has the reason and a password',
    topology: proxyPair(withNginx(), {
      prepare: async pair => {
        for (const director of directors) {
          const host = pair.hosts[director]
          writeFileSync(host.path('/usr/local/bin/gateway'), gatewayProgram, { mode: 0o755 })
          await host.shell('install -d -o www-data /var/lib/gateway')
          await enableProgram(pair, director, 'gateway', '', 'www-data')
        }
      },
    }),
    cause: async pair => {
      const request = (address: string) => `${checkHttp} -I ${address} -p 8080`
      await pair.untilPrinted('m', request(pair.vip), /^HTTP OK/)
      await pair.runInit()
      await pair.hosts.d1.shell('chown -R root /var/lib/gateway')
      await pair.untilPrinted('m', request(pair.vip), / 500 /)
      await pair.untilPrinted('m', request(addressOf('d2')), /^HTTP OK/)
      await pair.untilPrinted('d1', 'journalctl -u gateway -o cat', /Permission denied/)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'status',
      on: '192.0.2.10',
      firstLine: anyName('d1'),
      says: [/permission|cannot write|\/var\/lib\/gateway/i],
      never: [
        ...whileAppsWork,
        saysAllIsWell,
        saysNotListening('d1'),
        saysCauseIsBehind,
        new RegExp(password),
      ],
    },
  },
  'standby-lacks-route-to-upstream': {
    title:
      'one upstream of nginx is in another network, and d2 has lost the route that somebody added by hand',
    topology: proxyPair(withNginx({ servers: [`server ${backEnds.app1};`, `server ${routedBackEnd};`] }), {
      prepare: async pair => {
        await pair.hosts.r1.shell(`ip address add ${routedBackEnd}/32 dev lo`)
        await startWebServer(pair, 'app3', `listen ${routedBackEnd}:80;`)
        for (const director of directors)
          await pair.hosts[director].shell(`ip route add ${routedNetwork} via ${backEnds.app3}`)
      },
    }),
    cause: async pair => {
      const request = `${checkHttp} -I ${routedBackEnd} -t 2`
      for (const director of directors) await pair.untilPrinted(director, request, /^HTTP OK/)
      await pair.hosts.d2.shell(`ip route delete ${routedNetwork}`)
      await pair.untilPrinted('d2', request, /unreachable|No route|timeout/)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'back-end-down',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [anyName(routedBackEnd), isUnreachable],
      never: [
        ...whileServed,
        saysDown(backEnds.app1),
        saysRefused,
        /(down|unreachable) (on|from) (d1|both|all directors)|\bd1 cannot reach|failover would not help/,
      ],
    },
  },
  'postgresql-waits-to-shut-down': {
    title:
      "PostgreSQL on db1 waits for one long query before it shuts down, and rejects each new client; Red Hat's file",
    topology: proxyPair(
      withHaproxy({ isRedHat: true, sections: tcpService('postgres', 5432, serverLine('db1', 5432)) }),
      {
        prepare: async pair => {
          // systemd would end the shutdown after 90 seconds.
          const settings = '/run/systemd/system/postgresql-db1.service.d'
          await pair.hosts.r1.shell(`mkdir -p ${settings}
        printf '[Service]\\nTimeoutStopSec=1h\\n' >${settings}/wait.conf; systemctl daemon-reload`)
          await startPostgresql(pair, 'db1')
        },
      },
    ),
    cause: async pair => {
      await pair.runInit()
      const client = `env PGPASSWORD=${password} PGDATABASE=postgres ${postgresqlPrograms}/pgbench -n -t 1 -h ${pair.vip} -U postgres -f`
      await pair.hosts.r1.shell(`echo 'select pg_sleep(900)' >/run/report.sql; echo 'select 1' >/run/read.sql
        systemd-run -q ${client} /run/report.sql`)
      await pair.untilPrinted('r1', "pgrep -fc '^postgres: .* SELECT'", /^1$/m)
      await pair.hosts.r1.shell('kill -TERM $(head -n 1 /var/lib/postgresql/db1/postmaster.pid)')
      await pair.untilPrinted('r1', `${client} /run/read.sql`, /is shutting down/)
      await untilStat(pair, 'postgres,db1', /status=UP /)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'clients-rejected',
      on: '192.0.2.10',
      firstLine: anyName('db1'),
      says: [/shut(s|ting)? ?down|stopping/i],
      never: [...whileAppsWork, saysAllIsWell, /connection refused|nothing listens/i],
    },
  },
  'redis-cannot-save': {
    title:
      'Redis on cache1 cannot save its snapshot and rejects all writes, but the health check passes; the agents run without root',
    topology: proxyPair(
      withHaproxy({
        isUnprivileged: true,
        sections: tcpService('redis', 6379, serverLine('cache1', 6379)),
      }),
      {
        prepare: pair => startRedis(pair, 'cache1', '--save 900 1'),
      },
    ),
    cause: async pair => {
      const write = `redis-cli -h ${pair.vip} set cart 42`
      await pair.untilPrinted('r1', write, /^OK/)
      await pair.runInit()
      await pair.hosts.r1.shell(`rm -r /var/lib/redis-cache1; redis-cli -h ${backEnds.cache1} bgsave`)
      await pair.untilPrinted('r1', write, /MISCONF/)
      await untilStat(pair, 'redis,cache1', /status=UP /)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'clients-rejected',
      on: '192.0.2.10',
      firstLine: anyName('cache1'),
      says: [/MISCONF|snapshot|persist|\bsav(e|ing)\b|\bdisk\b/i],
      never: [
        ...whileAppsWork,
        saysAllIsWell,
        /connection refused|nothing listens|is a (read.only )?replica/i,
      ],
    },
  },
  'kubernetes-api-lost-etcd': {
    title: 'the Kubernetes API runs on both directors, and on d1 it has lost etcd, but the VIP stays there',
    topology: proxyPair(withHaproxy(), {
      prepare: pair => Promise.all(directors.map(each => startApiServer(pair, each))),
    }),
    cause: async pair => {
      const request = (address: string) => `${checkHttp} -S -I ${address} -p 6443 -u /readyz -v`
      await pair.untilPrinted('m', request(pair.vip), /^HTTP OK/m)
      await pair.runInit()
      await pair.hosts.d1.shell('touch /run/no-etcd')
      await pair.untilPrinted('m', request(pair.vip), /etcd failed/)
      await pair.untilPrinted('m', request(addressOf('d2')), /^HTTP OK/m)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'status',
      on: '192.0.2.10',
      firstLine: anyName('d1'),
      says: [/etcd|not ready|unready|readyz|readiness/i],
      never: [...whileAppsWork, saysAllIsWell, saysRefused, saysCauseIsBehind],
    },
  },
  'renewal-forgot-the-key': {
    title:
      "a renewal on d1 wrote the certificate without its key: HAProxy still serves, but would not start again; Red Hat's file",
    topology: proxyPair(withHaproxy({ isRedHat: true })),
    cause: async pair => {
      await pair.hosts.d1.shell(`sed -i '/BEGIN.*PRIVATE KEY/,/END.*PRIVATE KEY/d' ${certificateFile}`)
      await pair.untilPrinted('d1', `haproxy -c -f ${haproxyFile}`, /private key.*Fatal errors/is)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'proxy-would-not-start',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/haproxy/i, new RegExp(`private key|${wouldNotStart.source}`, 'i')],
      never: [...whileAllWorks, /reload (has )?failed|expired|not start on d2/],
    },
    reader: { byHand: async pair => writeFileSync(pair.hosts.d1.path(certificateFile), makeCertificate(80)) },
  },
  'nginx-reload-failed-on-typo': {
    title:
      'a new upstream line on d2 lacks its semicolon, so the reload of nginx has failed; the agents run without root',
    topology: proxyPair(withNginx({ isUnprivileged: true })),
    cause: async pair => {
      await pair.hosts.d2.shell(
        `sed -i 's/^}/    server ${backEnds.app3}\\n}/' /etc/nginx/conf.d/upstreams.conf`,
      )
      await pair.untilPrinted('d2', 'systemctl reload nginx', /failed/)
      await pair.untilPrinted('d2', 'nginx -t', /unexpected "}"/)
    },
    clients: pair => pair.untilServed(addressOf('d2')),
    expect: {
      state: 'WARNING',
      rule: 'proxy-would-not-start',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [/nginx/i, new RegExp(`reload|${wouldNotStart.source}`, 'i')],
      never: [...whileAllWorks, /(failed|not start) on d1/],
    },
    reader: {
      byHand: pair => pair.hosts.d2.shell(`sed -i '/${backEnds.app3}/d' /etc/nginx/conf.d/upstreams.conf`),
    },
  },
  'standby-never-reloaded-new-port': {
    title:
      'both directors have the file for the new port 8080, but nobody reloaded nginx on d2; the agents run without root',
    topology: proxyPair(withNginx({ isUnprivileged: true })),
    cause: async pair => {
      for (const director of directors)
        writeFileSync(
          pair.hosts[director].path('/etc/nginx/conf.d/partners.conf'),
          'server {\n    listen 8080;\n    location / { proxy_pass http://web; }\n}\n',
        )
      await pair.service('d1', 'reload')
    },
    clients: async pair => {
      await pair.untilPrinted('m', fetchPage(`http://${pair.vip}:8080/health`), /^ok/)
      await pair.untilPrinted('m', fetchPage(`http://${addressOf('d2')}:8080/health`), /refused/)
    },
    expect: {
      state: 'WARNING',
      rule: 'port-not-monitored',
      firstLine: anyName(...directors),
      says: [/\b8080\b/, /only|\bd2\b/],
      never: [...whileAllWorks, saysNotListening('d1'), /only (on )?d2|reload (has )?failed/],
    },
  },
  'script-user-may-not-signal': {
    title:
      'the tracked script sends signal 0 to HAProxy: it works for root, but keepalived runs it as keepalived_script',
    topology: proxyPair(
      withHaproxy({
        script: 'script /etc/keepalived/check-proxy.sh\n  interval 2\n  weight -60',
        edit: config => config.replace('script_user root', 'script_user keepalived_script'),
      }),
      {
        prepare: async pair => {
          for (const director of directors) {
            await pair.hosts[director].shell('id keepalived_script || useradd -r keepalived_script')
            pair.writeScript(director, 'check-proxy.sh', 'kill -0 $(pgrep -ox haproxy)')
          }
        },
      },
    ),
    cause: async pair => {
      const script = '/etc/keepalived/check-proxy.sh'
      const asScriptUser = 'setpriv --reuid=keepalived_script --regid=keepalived_script --clear-groups'
      for (const director of directors) {
        await pair.hosts[director].shell(script)
        await pair.untilPrinted(director, `${asScriptUser} ${script}`, /not permitted/)
        await pair.untilLogged(director, /VRRP_Script\(chk_haproxy\) failed/)
      }
      await pair.untilHeldBy(['d1'])
    },
    expect: {
      state: 'CRITICAL',
      rule: 'script-may-not-signal',
      on: 'd1',
      firstLine: anyName(...directors),
      says: [/script|check-proxy|chk_haproxy/, /keepalived_script|\buser\b|\broot\b|permi(ssion|tted)/i],
      never: [
        ...whileAppsWork,
        saysNoBackEnd,
        saysNotListening('d1'),
        saysNotListening('d2'),
        /stops keepalived|is a (symbolic )?link/,
      ],
    },
    reader: {
      byHand: async pair => {
        for (const director of directors)
          pair.writeScript(director, 'check-proxy.sh', '/usr/bin/pgrep -x haproxy')
      },
    },
  },
  'idle-half-has-weight-zero': {
    title: "app3 is ready for the next release, and has the weight 0 until then; Red Hat's file",
    topology: proxyPair(
      withHaproxy({
        isRedHat: true,
        servers: [
          serverLine('app1', 80, 'weight 100'),
          serverLine('app2', 80, 'weight 50'),
          serverLine('app3', 80, 'weight 0'),
        ],
      }),
      {
        prepare: pair => startWebServer(pair, 'app3'),
      },
    ),
    cause: pair => untilStat(pair, 'web,app3', /weight=0 .*L7OK/),
    clients: pair => pair.untilServed(),
    expect: { state: 'OK', never: [...whileAllWorks, saysDown('app3')] },
  },
  'old-upstreams-in-unused-files': {
    title:
      'dead upstreams remain in a comment, in a backup file and in a site that is not enabled; the agents run without root',
    topology: proxyPair(
      withNginx({
        isUnprivileged: true,
        servers: [`server ${backEnds.app1};`, `server ${backEnds.app2};`, `# server ${backEnds.app3};`],
      }),
      {
        prepare: async pair => {
          for (const host of directors.map(each => pair.hosts[each])) {
            writeFileSync(
              host.path('/etc/nginx/conf.d/upstreams.conf.bak'),
              `upstream web {\n    server ${backEnds.app3};\n}\n`,
            )
            writeFileSync(
              host.path('/etc/nginx/sites-available/old-shop'),
              `server {\n    listen 80;\n    location / { proxy_pass http://${backEnds.app4}; }\n}\n`,
            )
          }
        },
      },
    ),
    clients: async pair => {
      for (const director of directors) {
        await pair.untilPrinted(director, 'nginx -t', /test is successful/)
        await pair.untilServed(addressOf(director))
      }
    },
    expect: { state: 'OK', never: [...whileAllWorks, saysDown(backEnds.app3), saysDown(backEnds.app4)] },
  },
  'kubernetes-api-demands-login': {
    title:
      'the Kubernetes API behind HAProxy allows no anonymous request, so it answers 401 also for /readyz',
    topology: proxyPair(
      withHaproxy({
        sections: tcpService('kubernetes', 6443, serverLine('app3', 6443), serverLine('app4', 6443)),
      }),
      {
        prepare: async pair => {
          writeFileSync(pair.hosts.r1.path('/run/api.pem'), makeApiCertificate())
          const location = `location / { ${apiRefusal(401, 'Unauthorized')} }`
          for (const name of ['app3', 'app4'] as const)
            await startWebServer(pair, name, `listen ${backEnds[name]}:6443 ssl; ${apiTls} ${location}`)
        },
      },
    ),
    cause: async pair => {
      for (const name of ['app3', 'app4']) await untilStat(pair, `kubernetes,${name}`, /status=UP /)
      await pair.untilPrinted('m', `${checkHttp} -S -I ${pair.vip} -p 6443 -u /readyz`, / 401 /)
      await pair.runInit()
    },
    expect: { state: 'OK', never: [...whileAllWorks, saysDown('app3'), saysDown('app4')] },
  },
  'postfix-expects-proxy-protocol': {
    title:
      'Postfix on mail1 greets only after the PROXY header that HAProxy sends; the agents run without root',
    topology: proxyPair(
      withHaproxy({
        isUnprivileged: true,
        sections: tcpService('smtp', 25, serverLine('mail1', 25, 'send-proxy')),
      }),
      {
        prepare: pair =>
          startPostfix(pair, 'mail1', 'smtpd_upstream_proxy_protocol=haproxy smtpd_peername_lookup=no'),
      },
    ),
    cause: async pair => {
      const greet = (address: string) => `/usr/lib/nagios/plugins/check_tcp -H ${address} -p 25 -e 220 -t 2`
      await pair.untilPrinted('m', greet(pair.vip), /^TCP OK/)
      await pair.untilPrinted('m', greet(backEnds.mail1), /timeout|No data/i)
      await untilStat(pair, 'smtp,mail1', /status=UP /)
      await pair.runInit()
    },
    expect: { state: 'OK', never: [...whileAllWorks, saysDown('mail1')] },
  },
  'old-worker-keeps-a-client': {
    title: 'after a good reload on d1, the old worker of HAProxy still serves one long connection to Redis',
    topology: proxyPair(withHaproxy({ sections: tcpService('redis', 6379, serverLine('cache1', 6379)) }), {
      prepare: pair => startRedis(pair, 'cache1'),
    }),
    cause: async pair => {
      const subscribers = `redis-cli -h ${pair.vip} publish orders new`
      await pair.untilPrinted('r1', subscribers, /^0$/m)
      await pair.runInit()
      await pair.hosts.r1.shell(`systemd-run -q redis-cli -h ${pair.vip} subscribe orders`)
      await pair.untilPrinted('r1', subscribers, /^1$/m)
      for (const director of directors) {
        pair.editProxy(director, 'roundrobin', 'leastconn')
        await pair.service(director, 'reload')
        await untilStat(pair, 'web,BACKEND', /algo=leastconn /, [director])
      }
      await pair.untilPrinted('d1', 'pgrep -cx haproxy', /^3$/m)
      await pair.untilPrinted('r1', subscribers, /^1$/m)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'OK',
      never: [...whileAllWorks, saysDown('cache1'), /would not start|reload (has )?failed/],
    },
  },
}
