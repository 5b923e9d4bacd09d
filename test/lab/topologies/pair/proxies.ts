/** Pairs whose proxies have the default files of a distribution, with app1 and app2 behind them. */
import { readFileSync } from 'node:fs'
import { hostRootOf } from '../../../support/host-root.ts'
import { certificateFile, type Design, type Director, directors, shopName } from './configs.ts'
import { type Pair, untilMatched } from './pair.ts'
import { type BackEnd, backEnds, startWebServer } from './servers.ts'

export const haproxyFile = '/etc/haproxy/haproxy.cfg'

interface Shop extends Omit<Design, 'proxy'> {
  /** More lines for the frontend shop, or for the server of nginx. */
  readonly frontend?: string
  /** The server lines of the pool web. Default: app1 and app2. */
  readonly servers?: readonly string[]
  /** More lines for the nginx of app1 and app2. */
  readonly webServer?: string
}

interface HaproxyShop extends Shop {
  readonly isRedHat?: true
  /** More sections. */
  readonly sections?: string
}

/** The sections global and defaults of Red Hat's package. Its lines for ciphers need Red Hat's OpenSSL. */
const redHatDefaults = `global
    log         127.0.0.1 local2
    chroot      /var/lib/haproxy
    pidfile     /var/run/haproxy.pid
    maxconn     4000
    user        haproxy
    group       haproxy
    daemon
    stats socket /var/lib/haproxy/stats

defaults
    mode                    http
    log                     global
    option                  httplog
    option                  dontlognull
    option http-server-close
    option forwardfor       except 127.0.0.0/8
    option                  redispatch
    retries                 3
    timeout http-request    10s
    timeout queue           1m
    timeout connect         10s
    timeout client          1m
    timeout server          1m
    timeout http-keep-alive 10s
    timeout check           10s
    maxconn                 3000
`

/** Without a limit, HAProxy reserves memory for as many connections as it may open files. */
function readDebianDefaults(): string {
  return readFileSync(`${hostRootOf()}${haproxyFile}`, 'utf8').replace('global\n', 'global\n\tmaxconn 500\n')
}

export function serverLine(name: BackEnd, port = 80, options = ''): string {
  return `server ${name} ${backEnds[name]}:${port} check inter 1s fall 2 rise 1 ${options}`.trim()
}

export function section(title: string, ...lines: readonly string[]): string {
  return `\n${title}\n${lines.map(line => `    ${line}\n`).join('')}`
}

export function httpPool(name: string, ...lines: readonly string[]): string {
  return section(
    `backend ${name}`,
    'balance roundrobin',
    'option httpchk GET /health',
    'timeout check 4s',
    ...lines,
  )
}

export function tcpService(name: string, port: number, ...lines: readonly string[]): string {
  const timeouts = ['timeout client 1h', 'timeout server 1h', 'timeout check 4s']
  return section(`listen ${name}`, `bind *:${port}`, 'mode tcp', 'option tcplog', ...timeouts, ...lines)
}

export function withHaproxy(shop: HaproxyShop = {}): Design {
  const { frontend = '', servers = [serverLine('app1'), serverLine('app2')], sections = '' } = shop
  const binds = ['bind *:80', `bind *:443 ssl crt ${certificateFile}`]
  const own =
    section('frontend shop', ...binds, frontend, 'default_backend web') + httpPool('web', ...servers)
  return {
    proxy: 'haproxy',
    proxyFiles: () => ({
      [haproxyFile]: (shop.isRedHat ? redHatDefaults : readDebianDefaults()) + own + sections,
    }),
    startBackEnds: pair => startApps(pair, shop),
    ...shop,
  }
}

/** Debian's nginx.conf includes both files. */
export function withNginx(shop: Shop = {}): Design {
  const { frontend = '', servers = [`server ${backEnds.app1};`, `server ${backEnds.app2};`] } = shop
  const site = `server {
    listen 80 default_server;
    listen 443 ssl default_server;
    server_name ${shopName};
    ssl_certificate ${certificateFile};
    ssl_certificate_key ${certificateFile};
    ${frontend}
    location / {
        include proxy_params;
        proxy_pass http://web;
    }
}
`
  return {
    proxy: 'nginx',
    proxyFiles: () => ({
      '/etc/nginx/conf.d/upstreams.conf': `${section('upstream web {', ...servers)}}\n`,
      '/etc/nginx/sites-available/default': site,
    }),
    startBackEnds: pair => startApps(pair, shop),
    ...shop,
  }
}

function startApps(pair: Pair, { webServer }: Shop): Promise<unknown> {
  return Promise.all((['app1', 'app2'] as const).map(name => startWebServer(pair, name, webServer)))
}

/** Sends one command to the socket of HAProxy, as root. */
export function askHaproxy(pair: Pair, director: Director, command: string): Promise<string> {
  const ask = String.raw`socket S, AF_UNIX, SOCK_STREAM, 0; connect S, pack_sockaddr_un shift or die $!; syswrite S, "@ARGV\n"; print <S>`
  return pair.hosts[director].shell(
    `perl -MSocket -e '${ask}' $(awk '/stats socket/ { print $3; exit }' ${haproxyFile}) ${command}`,
  )
}

/**
 * Waits until HAProxy itself reports this about a row of its statistics.
 * @example untilStat(pair, 'web,app1', /status=UP /)
 */
export async function untilStat(
  pair: Pair,
  row: string,
  fields: RegExp,
  asked: readonly Director[] = directors,
): Promise<void> {
  const readRow = async (director: Director): Promise<string> => {
    const [head = '', ...rows] = (await askHaproxy(pair, director, 'show stat')).split('\n')
    const values: string[] = rows.find(each => each.startsWith(`${row},`))?.split(',') ?? []
    const names: string[] = head.split(',')
    return values.map((value, index) => (value === '' ? '' : `${names[index]}=${value} `)).join('')
  }
  await Promise.all(asked.map(each => untilMatched(`${row} on ${each}`, fields, () => readRow(each))))
}

/** Waits until only the new worker of HAProxy runs. */
export async function reloadHaproxy(pair: Pair, director: Director): Promise<void> {
  const old: string = await pair.hosts[director].shell('pgrep -nx haproxy')
  await pair.service(director, 'reload')
  await pair.untilPrinted(director, `ls /proc/${old.trim()}/comm`, /No such/)
  await pair.untilPrinted(director, 'pgrep -cx haproxy', /^2$/m)
}
