/** Several websites on one port. The site file only names the shop. */

import { writeFileSync } from 'node:fs'
import type { Scenarios } from '../../lab/runner/scenario.ts'
import {
  addressOf,
  certificateFile,
  type Design,
  type Director,
  directors,
  shopName,
} from '../../lab/topologies/pair/configs.ts'
import type { Pair } from '../../lab/topologies/pair/pair.ts'
import {
  haproxyFile,
  httpPool,
  section,
  serverLine,
  untilStat,
  withHaproxy,
  withNginx,
} from '../../lab/topologies/pair/proxies.ts'
import { backEnds, stopWebServers } from '../../lab/topologies/pair/servers.ts'
import { proxyPair } from '../../lab/topologies/pair/topology.ts'
import {
  anyName,
  blamesDirectors,
  saysAllIsWell,
  saysCritical,
  saysNoBackEnd,
} from '../../lab/topologies/pair/words.ts'
import { makeIdentity } from '../../support/certificate.ts'

const fileOf = (name: string): string => `/etc/ssl/private/${name}.pem`

/** No host trusts it. */
function signItself(name: string, from = -30, until = 60): string {
  const { cert, key } = makeIdentity({
    name: `${name}.example.com`,
    names: [`${name}.example.com`],
    from,
    until,
  })
  return `${cert}\n${key}`
}

const certificates: Readonly<Record<string, string>> = {
  [fileOf('blog')]: signItself('blog'),
  [fileOf('partner')]: signItself('partner'),
  // Its issuer renews it after four of its six days.
  [fileOf('wiki')]: signItself('wiki', -3, 3),
}

function addFiles(design: Design, edit: (files: Record<string, string>) => Record<string, string>): Design {
  return {
    ...design,
    proxyFiles: director => ({ ...certificates, ...edit({ ...design.proxyFiles?.(director) }) }),
  }
}

/** It answers 500 for the blog while the file `broken` exists, and 401 for the wiki. */
const webServer = `set $case $host$uri;
  if (-f /run/broken) { set $case broken-$case; }
  if ($case = broken-blog.example.com/) { return 500; }
  if ($host = wiki.example.com) { return 401; }`

const haproxy: Design = addFiles(
  withHaproxy({
    webServer,
    frontend: `use_backend %[req.hdr(host),lower,map(/etc/haproxy/hosts.map)]
    use_backend blog if { hdr_end(host) -i .blogs.example.com }
    http-request silent-drop if { hdr(host) -i old.example.com }`,
    sections: httpPool('blog', serverLine('app2')),
  }),
  files => ({
    [haproxyFile]: `${files[haproxyFile]?.replace(`crt ${certificateFile}`, 'crt-list /etc/haproxy/certificates')}`,
    '/etc/haproxy/hosts.map': 'blog.example.com blog\n',
    '/etc/haproxy/certificates': `${certificateFile}
${fileOf('blog')} blog.example.com
${fileOf('wiki')} wiki.example.com
${fileOf('partner')} [verify required ca-file ${fileOf('partner')}] partner.example.com
`,
  }),
)

function serverBlock(names: string, certificate: string, line: string): string {
  const files: string[] = ['ssl_certificate', 'ssl_certificate_key'].map(key => `${key} ${certificate};`)
  const lines: string[] = ['listen 80;', 'listen 443 ssl;', `server_name ${names};`, ...files, line]
  return `${section('server {', ...lines)}}\n`
}

const toApp2 = `location / { include proxy_params; proxy_pass http://${backEnds.app2}; }`

const nginx: Design = addFiles(withNginx({ webServer }), files => ({
  ...files,
  '/etc/nginx/conf.d/websites.conf': [
    serverBlock('blog.example.com *.blogs.example.com', fileOf('blog'), toApp2),
    serverBlock('wiki.example.com', fileOf('wiki'), toApp2),
    serverBlock('old.example.com', certificateFile, 'return 444;'),
    serverBlock('parked.example.com', certificateFile, 'return 503;'),
    serverBlock(
      'partner.example.com',
      fileOf('partner'),
      `ssl_verify_client on; ssl_client_certificate ${fileOf('partner')}; ${toApp2}`,
    ),
  ].join(''),
}))

function untilBlog(pair: Pair, address: string, answer: RegExp, option = ''): Promise<void> {
  const command = `/usr/lib/nagios/plugins/check_http -I ${address} -H blog.example.com --sni -S ${option}`
  return pair.untilPrinted('m', command, answer)
}

async function installCertificate(pair: Pair, hosts: readonly Director[], days: number): Promise<void> {
  const certificate: string = signItself('blog', days - 90, days)
  for (const director of hosts) {
    writeFileSync(pair.hosts[director].path(fileOf('blog')), certificate)
    await pair.service(director, 'reload')
    await untilBlog(pair, addressOf(director), days < 0 ? /expired/ : /will expire/, '-C 1')
  }
}

const blamesOthers: RegExp = new RegExp(`^shop is .*(?:${shopName}|wiki\\.|partner\\.|old\\.|parked\\.)`)
const neverTrue: readonly RegExp[] = [...blamesDirectors, blamesOthers]

function serveWebsites(design: Design): Scenarios<Pair> {
  return {
    [`websites-of-${design.proxy}`]: {
      title: `${design.proxy} has websites with a login, client certificates, a wildcard, and certificates that nobody trusts`,
      topology: proxyPair(design),
      clients: pair => untilBlog(pair, pair.vip, / 200 /),
      expect: { state: 'OK', never: [...neverTrue, saysNoBackEnd] },
    },
    [`website-of-${design.proxy}-fails`]: {
      title: `the blog behind ${design.proxy} answers 500, although app2 passes its health check`,
      topology: proxyPair(design),
      cause: pair => pair.hosts.r1.shell('touch /run/broken'),
      clients: pair => untilBlog(pair, pair.vip, / 500 /),
      expect: {
        state: 'CRITICAL',
        rule: 'website-failed',
        on: '192.0.2.10',
        firstLine: anyName('d1'),
        says: [/blog\.example\.com/, /500/],
        never: [...neverTrue, saysNoBackEnd, saysAllIsWell],
      },
    },
  }
}

export const scenarios: Scenarios<Pair> = {
  ...serveWebsites(haproxy),
  ...serveWebsites(nginx),
  'website-expired-on-standby': {
    title: 'nginx on d2 still has the expired certificate of the blog',
    topology: proxyPair(nginx),
    cause: pair => installCertificate(pair, ['d2'], -2),
    expect: {
      state: 'WARNING',
      rule: 'standby-failed',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [/blog\.example\.com/, /expired/],
      never: [blamesOthers, saysCritical, /on d1 expired/],
    },
    reader: { byHand: pair => installCertificate(pair, directors, 60) },
  },
  'website-without-back-end': {
    title: 'app2 has stopped, so HAProxy answers 503 for the blog',
    topology: proxyPair(haproxy),
    cause: async pair => {
      await stopWebServers(pair, 'app2')
      await untilStat(pair, 'blog,BACKEND', /status=DOWN /)
    },
    clients: pair => untilBlog(pair, pair.vip, / 503 /),
    expect: {
      state: 'CRITICAL',
      rule: 'no-back-end',
      on: 'd1',
      firstLine: anyName('app2'),
      says: [/blog\.example\.com/],
      never: [...neverTrue, /website-failed|status 503/],
    },
  },
}
