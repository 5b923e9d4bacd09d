/** `npm run record -- shared-causes`: breaks the ways from a pair with HAProxy to its back ends, and saves a look of each scene. */

import { appendFileSync, writeFileSync } from 'node:fs'
import { readOptions } from '../../scripts/options.ts'
import { writeTexts } from '../lab/runner/snapshot-files.ts'
import {
  authority,
  certificateFile,
  directors,
  keepalivedFile,
  shopText,
  vip,
} from '../lab/topologies/pair/configs.ts'
import { Pair } from '../lab/topologies/pair/pair.ts'
import { askHaproxy, reloadHaproxy, section, untilStat, withHaproxy } from '../lab/topologies/pair/proxies.ts'
import { makeIdentity } from '../support/certificate.ts'

readOptions('npm run record -- shared-causes', {})

/** Each pool has the website NAME.example.com. r1 has all these addresses. */
const pools: Readonly<Record<string, readonly string[]>> = {
  www: ['192.0.2.31:80', '192.0.2.32:81'],
  shop: ['192.0.2.32:80'],
  api: ['198.51.100.33:8080', '198.51.100.34:8080'],
  wiki: ['198.51.100.35:80'],
  blog: ['203.0.113.36:8080'],
  docs: ['203.0.113.37:80'],
}
const names: string[] = Object.keys(pools)
const secondVip: string = '192.0.2.11'
const looks = new Map<string, string>()

function writePool([name, addresses]: [string, readonly string[]]): string {
  // The wiki falls and recovers one look after the others.
  const counts: string = name === 'wiki' ? 'fall 15 rise 30' : 'fall 2 rise 1'
  const servers = addresses.map((each, at) => `server ${name}${at + 1} ${each} check inter 1s ${counts}`)
  return section(`backend ${name}`, ...servers)
}

async function startBackEnds({ hosts: { r1 } }: Pair): Promise<void> {
  for (const each of Object.values(pools).flat())
    await r1.shell(`ip address replace ${each.split(':')[0]}/24 dev eth0`)
  const server: string = `server { listen 80; listen 81; listen 8080; return 200 "${shopText}"; }`
  writeFileSync(r1.path('/etc/nginx/sites-available/default'), server)
  await r1.shell('systemctl start nginx')
}

function installCertificate({ hosts }: Pair, days: number): void {
  const websites: string[] = names.map(each => `${each}.example.com`)
  const life = { from: days - 90, until: days }
  const { cert, key } = makeIdentity({ name: 'example.com', names: websites, issuer: authority, ...life })
  for (const each of directors) writeFileSync(hosts[each].path(certificateFile), `${cert}\n${key}`)
}

async function prepare(own: Pair): Promise<void> {
  installCertificate(own, 80)
  await own.hosts.m.shell(`sed -i '/:80"/d' /run/shop.yaml`)
  for (const [at, director] of directors.entries()) {
    own.editProxy(director, /default_backend web\n\nbackend web\n(?: .*\n)*/g, 'default_backend www\n')
    await own.hosts[director].shell(`ip address add 198.51.100.${at + 2}/24 dev eth0
      ip address add 203.0.113.${at + 2}/24 dev eth0
      iptables -A INPUT ${established}
      iptables -A INPUT -i eth0 -p tcp -m multiport ! --dports 22,80,443 -j DROP`)
  }
}

const established: string = '-m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT'
await using pair = await Pair.start(
  withHaproxy({
    frontend: names.map(each => `use_backend ${each} if { hdr(host) -i ${each}.example.com }`).join('\n'),
    sections: Object.entries(pools).map(writePool).join(''),
    startBackEnds,
  }),
  prepare,
)
const { m, r1, d2 } = pair.hosts

async function onDirectors(command: string): Promise<void> {
  for (const each of directors) await pair.hosts[each].shell(command)
}

/** Waits until exactly these pools are down. */
async function untilDown(down: readonly string[], asked = directors): Promise<void> {
  for (const each of names)
    await untilStat(pair, `${each},BACKEND`, down.includes(each) ? /status=DOWN/ : /status=UP/, asked)
}

async function save(name: string, down: readonly string[], asked = directors): Promise<void> {
  await untilDown(down, asked)
  const { stdout } = await pair.runStatus(['--save', '/run/look.json'])
  console.log(`=== ${name}\n${stdout}`)
  looks.set(name, await m.shell('cat /run/look.json'))
}

/** Repairs the back ends, and gives the next scene a good look as its past. */
async function recover(): Promise<void> {
  await r1.shell('iptables -F INPUT')
  for (const each of directors) await askHaproxy(pair, each, 'set server wiki/wiki1 health up')
  await untilDown([])
  await pair.runStatus([])
}

async function reload(): Promise<void> {
  for (const each of directors) await reloadHaproxy(pair, each)
}

for (const each of directors) pair.editProxy(each, 'bind *:80\n', '\n')
await reload()

// The directors do not change in these scenes.
for (const [name, packets, ...down] of [
  ['two-hosts', '-d 203.0.113.36,203.0.113.37', 'blog', 'docs'],
  ['host', '-d 192.0.2.32', 'shop'],
  ['port', '-p tcp --dport 8080', 'api', 'blog'],
  ['switch', '-d 198.51.100.0/24', 'api', 'wiki'],
] as const) {
  await recover()
  await r1.shell(`iptables -A INPUT ${packets} -j DROP`)
  await save(name, down)
}

await recover()
await onDirectors('ip route add blackhole 203.0.113.32/28')
await save('route', ['blog', 'docs'])
await onDirectors('ip route del blackhole 203.0.113.32/28')

await recover()
// The first rule spares the wiki for one look, as a long interval of its health check would.
await onDirectors('iptables -I INPUT -s 198.51.100.35 -j ACCEPT')
await onDirectors('iptables -I INPUT 2 -s 198.51.100.0/24 -j DROP')
await save('first-pool', ['api'])
await onDirectors('iptables -D INPUT 1')
await save('subnet', ['api', 'wiki'])
await r1.shell('iptables -A INPUT -d 203.0.113.36 -p tcp -j REJECT --reject-with tcp-reset')
await save('subnet-and-blog', ['api', 'wiki', 'blog'])
await onDirectors('iptables -D INPUT 1')
await save('last-pool-and-blog', ['wiki', 'blog'])
await save('blog', ['blog'])

await recover()
await onDirectors(`iptables -D INPUT ${established}`)
await save('filter', names)
await onDirectors(`iptables -I INPUT ${established}`)

await recover()
await d2.shell(`iptables -D INPUT ${established}`)
await save('standby', names, ['d2'])
await d2.shell(`iptables -I INPUT ${established}`)

await recover()
await onDirectors(`sed -i '/${vip}/a ${secondVip}/32' ${keepalivedFile}`)
for (const each of directors) await pair.reloadKeepalived(each)
await pair.untilHeldBy(['d1'], secondVip)
appendFileSync(m.path('/run/shop.yaml'), `  "${secondVip}:443": { check: https }\n`)
installCertificate(pair, -1)
await reload()
await save('certificate', [])

installCertificate(pair, 80)
for (const each of directors) {
  pair.editProxy(each, /(\w+) 198\.51\.100\.\d+(:\d+)/g, '$1 $1.internal$2 resolvers dead init-addr none')
  pair.editProxy(each, 'frontend shop', 'resolvers dead\n nameserver one 192.0.2.31:53\nfrontend shop')
}
await reload()
await save('resolver', ['api', 'wiki'])

writeTexts(new URL('../fixtures/saved-looks/shared-causes.txt.zst', import.meta.url), looks)
