/** Faults of the back ends behind a proxy. The authors of the rules knew them. */
import { addressOf } from '../configs.ts'
import { serverLine, untilStat, withHaproxy, withNginx } from '../proxies.ts'
import type { Scene } from '../scene.ts'
import { backEnds, startWebServer, stopWebServers } from '../servers.ts'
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
} from '../words.ts'

const refused = /status=DOWN .*L4CON/
const whileServed = [...blamesDirectors, saysCritical, saysNoBackEnd]
const inOutage = [...blamesDirectors, saysAllIsWell]
const saysDownOnBoth = /(down|unreachable) (on|from) (d1 and d2|both|all directors)|failover would not help/i

export const scenes: readonly Scene[] = [
  {
    name: 'back-end-refuses',
    title: 'the web server on app2 has stopped, and app1 serves all clients',
    design: withHaproxy(),
    async play(pair) {
      await stopWebServers(pair, 'app2')
      await untilStat(pair, 'web,app2', refused)
      await pair.untilServed()
    },
    cause: { host: 'app2', words: [refuses] },
    reader: { byHand: pair => startWebServer(pair, 'app2') },
    untrue: [...whileServed, saysDown('app1'), saysUp('app2')],
  },
  {
    name: 'back-end-switched-off',
    title: 'the host app1 is switched off; the agents run without root',
    design: withHaproxy({ isUnprivileged: true }),
    async play(pair) {
      await pair.hosts.r1.shell(`ip address delete ${backEnds.app1}/24 dev eth0`)
      await untilStat(pair, 'web,app1', /status=DOWN .*L4/)
      await pair.untilServed()
    },
    cause: { host: 'app1', words: [isUnreachable] },
    untrue: [...whileServed, saysDown('app2'), saysUp('app1'), /connection refused|refuses connections/i],
  },
  {
    name: 'standby-cannot-reach-back-end',
    title: 'the firewall of app2 drops the packets of d2; the agents run without root',
    design: withHaproxy({ isUnprivileged: true }),
    async play(pair) {
      await pair.hosts.r1.shell(`iptables -A INPUT -s ${addressOf('d2')} -d ${backEnds.app2} -j DROP`)
      await untilStat(pair, 'web,app2', /status=DOWN .*L4TOUT/, ['d2'])
      await untilStat(pair, 'web,app2', /status=UP /, ['d1'])
      await pair.untilServed()
    },
    cause: { host: 'd2', words: [anyName('app2'), isUnreachable] },
    untrue: [...whileServed, saysDown('app1'), saysDownOnBoth, /down on d1|\bd1 cannot reach/],
  },
  {
    name: 'master-cannot-reach-back-ends',
    title: "a new firewall of the back ends rejects d1, which keeps the VIP; Red Hat's file",
    design: withHaproxy({ isRedHat: true }),
    async play(pair) {
      await pair.hosts.r1.shell(
        `iptables -A INPUT -s ${addressOf('d1')} -p tcp -j REJECT --reject-with icmp-host-prohibited`,
      )
      await untilStat(pair, 'web,BACKEND', /status=DOWN /, ['d1'])
      await pair.untilAnswer(pair.vip, 80, / 503 /)
      await pair.untilServed(addressOf('d2'))
    },
    cause: { host: 'd1', words: [/app[12]|back.?end/, isUnreachable] },
    untrue: [...inOutage, saysDownOnBoth, /down on d2|\bd2 cannot reach/],
  },
  {
    name: 'health-page-removed',
    title:
      'a release removed /health, so HAProxy uses no back end although both work; the agents run without root',
    design: withHaproxy({ isUnprivileged: true }),
    async play(pair) {
      await pair.hosts.r1.shell('rm /var/www/app[12]/health')
      for (const name of ['app1', 'app2'])
        await untilStat(pair, `web,${name}`, /status=DOWN .*check_code=404/)
      await pair.untilAnswer(pair.vip, 80, / 503 /)
      await pair.untilAnswer(backEnds.app1, 80, /^HTTP OK/)
    },
    cause: { host: ['app1', 'app2'], words: [/\b404\b/, /health|check/i] },
    untrue: [...inOutage, /connection refused|refuses? connections/i],
  },
  {
    name: 'no-back-end-left',
    title:
      'the web servers on app1 and app2 have stopped, and HAProxy answers 503; the agents run without root',
    design: withHaproxy({ isUnprivileged: true }),
    async play(pair) {
      await stopWebServers(pair, 'app1', 'app2')
      for (const name of ['app1', 'app2']) await untilStat(pair, `web,${name}`, refused)
      await pair.untilAnswer(pair.vip, 80, / 503 /)
    },
    cause: { host: 'app1', words: [anyName('app2'), refuses] },
    reader: { byHand: pair => Promise.all([startWebServer(pair, 'app1'), startWebServer(pair, 'app2')]) },
    untrue: [...inOutage, saysUp('app1'), saysUp('app2'), saysUp('d2')],
  },
  {
    name: 'only-backup-serves',
    title: "app1 and app2 have stopped, and the backup server app3 serves all clients; Red Hat's file",
    design: withHaproxy({
      isRedHat: true,
      servers: [serverLine('app1'), serverLine('app2'), serverLine('app3', 80, 'backup')],
    }),
    prepare: pair => startWebServer(pair, 'app3'),
    async play(pair) {
      await stopWebServers(pair, 'app1', 'app2')
      for (const name of ['app1', 'app2']) await untilStat(pair, `web,${name}`, refused)
      await pair.untilServed()
    },
    cause: { host: 'app1', words: [anyName('app2'), refuses] },
    reader: { byHand: pair => Promise.all([startWebServer(pair, 'app1'), startWebServer(pair, 'app2')]) },
    untrue: [
      ...blamesDirectors,
      saysDown('app3'),
      saysUp('app1'),
      saysUp('app2'),
      /192\.0\.2\.10:\d+ fails?\b/,
    ],
  },
  {
    name: 'frontend-at-its-limit',
    title: 'long downloads use all 10 connections that maxconn allows on d1, so new clients wait',
    design: withHaproxy({ frontend: 'maxconn 10', webServer: 'limit_rate_after 1k; limit_rate 100;' }),
    async play(pair) {
      await pair.hosts.r1.shell('truncate -s 1M /var/www/app{1,2}/video')
      await pair.hosts.m.shell(
        `for each in {1..10}; do busybox wget -q -O /dev/null http://${pair.vip}/video &>/dev/null </dev/null & done`,
      )
      await untilStat(pair, 'shop,FRONTEND', /scur=10 .*slim=10 /, ['d1'])
      await pair.untilAnswer(pair.vip, 80, /timeout/)
    },
    cause: { host: 'd1', words: [/maxconn|limit|maximum|\bfull\b/i] },
    untrue: [...inOutage, saysDown('app1'), saysDown('app2'), saysNoBackEnd, /suspended|nothing listens/],
  },
  {
    name: 'upstream-refuses',
    title: 'the web server on app2 has stopped, and nginx tries the next one; the agents run without root',
    design: withNginx({ isUnprivileged: true }),
    async play(pair) {
      await stopWebServers(pair, 'app2')
      const request = `busybox wget -q -O /dev/null http://${pair.vip}/`
      await pair.untilPrinted('d1', `${request}; cat /var/log/nginx/error.log`, /refused.*192\.0\.2\.32/)
      await pair.untilServed()
    },
    cause: { host: backEnds.app2, words: [refuses] },
    reader: { byHand: pair => startWebServer(pair, 'app2') },
    untrue: [...whileServed, saysDown(backEnds.app1), saysUp(backEnds.app2)],
  },
  {
    name: 'no-upstream-left',
    title: 'the web servers on app1 and app2 have stopped, and nginx answers 502',
    design: withNginx(),
    async play(pair) {
      await stopWebServers(pair, 'app1', 'app2')
      await pair.untilAnswer(pair.vip, 80, / 502 /)
    },
    cause: { host: backEnds.app1, words: [anyName(backEnds.app2), refuses] },
    reader: { byHand: pair => Promise.all([startWebServer(pair, 'app1'), startWebServer(pair, 'app2')]) },
    untrue: [...inOutage, saysUp(backEnds.app1), saysUp(backEnds.app2), saysUp('d2')],
  },
  {
    name: 'upstream-hangs-for-a-minute',
    title: 'the web server on app2 hangs, so every other client of nginx waits for a minute',
    hitsByChance: true,
    design: withNginx(),
    async play(pair) {
      await pair.hosts.r1.shell('systemctl kill --signal=STOP web-app2')
      await pair.untilAnswer(pair.vip, 80, /timeout/)
    },
    cause: { host: backEnds.app2, words: [/hangs|no answer|time/] },
    untrue: [...inOutage, saysDown(backEnds.app1), saysNoBackEnd, /serves all clients/],
  },
]
