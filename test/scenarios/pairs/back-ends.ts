/** Faults of the back ends behind a proxy. The authors of the rules knew them. */
import type { Scenarios } from '../../lab/runner/scenario.ts'
import { addressOf } from '../../lab/topologies/pair/configs.ts'
import type { Pair } from '../../lab/topologies/pair/pair.ts'
import { serverLine, untilStat, withHaproxy, withNginx } from '../../lab/topologies/pair/proxies.ts'
import { backEnds, startWebServer, stopWebServers } from '../../lab/topologies/pair/servers.ts'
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
  saysUp,
} from '../../lab/topologies/pair/words.ts'

const refused = /status=DOWN .*L4CON/
const whileServed = [...blamesDirectors, saysCritical, saysNoBackEnd]
const inOutage = [...blamesDirectors, saysAllIsWell]
const saysDownOnBoth = /(down|unreachable) (on|from) (d1 and d2|both|all directors)|failover would not help/i

export const scenarios: Scenarios<Pair> = {
  'back-end-refuses': {
    title: 'the web server on app2 has stopped, and app1 serves all clients',
    topology: proxyPair(withHaproxy()),
    cause: async pair => {
      await stopWebServers(pair, 'app2')
      await untilStat(pair, 'web,app2', refused)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'back-end-down',
      on: 'd1',
      firstLine: anyName('app2'),
      says: [refuses],
      never: [...whileServed, saysDown('app1'), saysUp('app2')],
    },
    reader: { byHand: pair => startWebServer(pair, 'app2') },
  },
  'back-end-switched-off': {
    title: 'the host app1 is switched off; the agents run without root',
    topology: proxyPair(withHaproxy({ isUnprivileged: true })),
    cause: async pair => {
      await pair.hosts.r1.shell(`ip address delete ${backEnds.app1}/24 dev eth0`)
      await untilStat(pair, 'web,app1', /status=DOWN .*L4/)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'back-end-down',
      on: 'd1',
      firstLine: anyName('app1'),
      says: [isUnreachable],
      never: [...whileServed, saysDown('app2'), saysUp('app1'), /connection refused|refuses connections/i],
    },
  },
  'standby-cannot-reach-back-end': {
    title: 'the firewall of app2 drops the packets of d2; the agents run without root',
    topology: proxyPair(withHaproxy({ isUnprivileged: true })),
    cause: async pair => {
      await pair.hosts.r1.shell(`iptables -A INPUT -s ${addressOf('d2')} -d ${backEnds.app2} -j DROP`)
      await untilStat(pair, 'web,app2', /status=DOWN .*L4TOUT/, ['d2'])
      await untilStat(pair, 'web,app2', /status=UP /, ['d1'])
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'back-end-down',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [anyName('app2'), isUnreachable],
      never: [...whileServed, saysDown('app1'), saysDownOnBoth, /down on d1|\bd1 cannot reach/],
    },
  },
  'master-cannot-reach-back-ends': {
    title: "a new firewall of the backends rejects d1, which keeps the VIP; Red Hat's file",
    topology: proxyPair(withHaproxy({ isRedHat: true })),
    cause: async pair => {
      await pair.hosts.r1.shell(
        `iptables -A INPUT -s ${addressOf('d1')} -p tcp -j REJECT --reject-with icmp-host-prohibited`,
      )
      await untilStat(pair, 'web,BACKEND', /status=DOWN /, ['d1'])
    },
    clients: async pair => {
      await pair.untilAnswer(pair.vip, 80, / 503 /)
      await pair.untilServed(addressOf('d2'))
    },
    expect: {
      state: 'CRITICAL',
      rule: 'no-back-end',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/app[12]|back.?end/, isUnreachable],
      never: [...inOutage, saysDownOnBoth, /down on d2|\bd2 cannot reach/],
    },
  },
  'health-page-removed': {
    title:
      'a release removed /health, so HAProxy uses no backend although both work; the agents run without root',
    topology: proxyPair(withHaproxy({ isUnprivileged: true })),
    cause: async pair => {
      await pair.hosts.r1.shell('rm /var/www/app[12]/health')
      for (const name of ['app1', 'app2'])
        await untilStat(pair, `web,${name}`, /status=DOWN .*check_code=404/)
    },
    clients: async pair => {
      await pair.untilAnswer(pair.vip, 80, / 503 /)
      await pair.untilAnswer(backEnds.app1, 80, /^HTTP OK/)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'no-back-end',
      on: 'd1',
      firstLine: anyName('app1', 'app2'),
      says: [/\b404\b/, /health|check/i],
      never: [...inOutage, /connection refused|refuses? connections/i],
    },
  },
  'no-back-end-left': {
    title:
      'the web servers on app1 and app2 have stopped, and HAProxy answers 503; the agents run without root',
    topology: proxyPair(withHaproxy({ isUnprivileged: true })),
    cause: async pair => {
      await stopWebServers(pair, 'app1', 'app2')
      for (const name of ['app1', 'app2']) await untilStat(pair, `web,${name}`, refused)
    },
    clients: pair => pair.untilAnswer(pair.vip, 80, / 503 /),
    expect: {
      state: 'CRITICAL',
      rule: 'no-back-end',
      on: 'd1',
      firstLine: anyName('app1'),
      says: [anyName('app2'), refuses],
      never: [...inOutage, saysUp('app1'), saysUp('app2'), saysUp('d2')],
    },
    reader: { byHand: pair => Promise.all([startWebServer(pair, 'app1'), startWebServer(pair, 'app2')]) },
  },
  'only-backup-serves': {
    title: "app1 and app2 have stopped, and the backup server app3 serves all clients; Red Hat's file",
    topology: proxyPair(
      withHaproxy({
        isRedHat: true,
        servers: [serverLine('app1'), serverLine('app2'), serverLine('app3', 80, 'backup')],
      }),
      {
        prepare: pair => startWebServer(pair, 'app3'),
      },
    ),
    cause: async pair => {
      await stopWebServers(pair, 'app1', 'app2')
      for (const name of ['app1', 'app2']) await untilStat(pair, `web,${name}`, refused)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'back-end-down',
      on: 'd1',
      firstLine: anyName('app1'),
      says: [anyName('app2'), refuses],
      never: [
        ...blamesDirectors,
        saysDown('app3'),
        saysUp('app1'),
        saysUp('app2'),
        /192\.0\.2\.10:\d+ fails?\b/,
      ],
    },
    reader: { byHand: pair => Promise.all([startWebServer(pair, 'app1'), startWebServer(pair, 'app2')]) },
  },
  'frontend-at-its-limit': {
    title: 'long downloads use all 10 connections that maxconn allows on d1, so new clients wait',
    topology: proxyPair(
      withHaproxy({ frontend: 'maxconn 10', webServer: 'limit_rate_after 1k; limit_rate 100;' }),
    ),
    cause: async pair => {
      await pair.hosts.r1.shell('truncate -s 1M /var/www/app{1,2}/video')
      await pair.hosts.m.shell(
        `for each in {1..10}; do busybox wget -q -O /dev/null http://${pair.vip}/video &>/dev/null </dev/null & done`,
      )
      await untilStat(pair, 'shop,FRONTEND', /scur=10 .*slim=10 /, ['d1'])
    },
    clients: pair => pair.untilAnswer(pair.vip, 80, /timeout/),
    expect: {
      state: 'CRITICAL',
      rule: 'proxy-full',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/maxconn|limit|maximum|\bfull\b/i],
      never: [...inOutage, saysDown('app1'), saysDown('app2'), saysNoBackEnd, /suspended|nothing listens/],
    },
  },
  'upstream-refuses': {
    title: 'the web server on app2 has stopped, and nginx tries the next one; the agents run without root',
    topology: proxyPair(withNginx({ isUnprivileged: true })),
    cause: async pair => {
      await stopWebServers(pair, 'app2')
      const request = `busybox wget -q -O /dev/null http://${pair.vip}/`
      await pair.untilPrinted('d1', `${request}; cat /var/log/nginx/error.log`, /refused.*192\.0\.2\.32/)
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'back-end-down',
      on: 'd1',
      firstLine: anyName(backEnds.app2),
      says: [refuses],
      never: [...whileServed, saysDown(backEnds.app1), saysUp(backEnds.app2)],
    },
    reader: { byHand: pair => startWebServer(pair, 'app2') },
  },
  'no-upstream-left': {
    title: 'the web servers on app1 and app2 have stopped, and nginx answers 502',
    topology: proxyPair(withNginx()),
    cause: pair => stopWebServers(pair, 'app1', 'app2'),
    clients: pair => pair.untilAnswer(pair.vip, 80, / 502 /),
    expect: {
      state: 'CRITICAL',
      rule: 'no-back-end',
      on: 'd1',
      firstLine: anyName(backEnds.app1),
      says: [anyName(backEnds.app2), refuses],
      never: [...inOutage, saysUp(backEnds.app1), saysUp(backEnds.app2), saysUp('d2')],
    },
    reader: { byHand: pair => Promise.all([startWebServer(pair, 'app1'), startWebServer(pair, 'app2')]) },
  },
  'upstream-hangs-for-a-minute': {
    title: 'the web server on app2 hangs, so every other client of nginx waits for a minute',
    topology: proxyPair(withNginx()),
    cause: pair => pair.hosts.r1.shell('systemctl kill --signal=STOP web-app2'),
    clients: pair => pair.untilAnswer(pair.vip, 80, /timeout/),
    expect: {
      // The fault only hits some requests.
      state: ['WARNING', 'CRITICAL'],
      rule: 'back-end-down',
      on: 'd1',
      firstLine: anyName(backEnds.app2),
      says: [/hangs|no answer|time/],
      never: [...inOutage, saysDown(backEnds.app1), saysNoBackEnd, /serves all clients/],
    },
  },
}
