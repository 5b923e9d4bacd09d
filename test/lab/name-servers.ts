/** Turns the cluster into one for DNS: NSD on r1 and r2, over UDP and TCP, and the echo of the lab beside it. */
import { unfold } from '../support/lines.ts'
import { type Cluster, reloadKeepalived, waitForDirector, write } from './topologies/lvs/cluster.ts'
import { directorHead, vrrpInstance } from './topologies/lvs/config.ts'
import { addressOf, configFile, type DirectorName, directors, vips } from './topologies/lvs/network.ts'
import { type Extras, makeSite, setUp, showStatus } from './topologies/lvs/site.ts'

const nameServers = ['r1', 'r2'] as const
type NameServer = (typeof nameServers)[number]

/** The echo has port 53. */
const port = 5300
const dnsService = `${vips.web}:${port}`
const currentAddress = '203.0.113.80'

function virtualServer(protocol: string, number: number, check: string): string {
  const servers = nameServers.map(
    name =>
      `real_server ${addressOf(name)} ${number} {\n${check}\nconnect_timeout 2\nretry 1\ndelay_before_retry 1\n}\n}\n`,
  )
  return `virtual_server ${vips.web} ${number} {\ndelay_loop 1\nlb_algo rr\nlb_kind DR\nprotocol ${protocol}\n${servers.join('')}}\n`
}

const dnsCheck = 'DNS_CHECK {\nname example.com\ntype SOA'
const virtualServers = [
  virtualServer('UDP', port, dnsCheck),
  virtualServer('TCP', port, dnsCheck),
  virtualServer('UDP', 53, 'UDP_CHECK {\npayload 70 69 6e 67\nrequire_reply 70 xx 6e'),
]

function configOf(name: DirectorName): string {
  return `${directorHead(name)}${vrrpInstance(name, 'VI_WEB', 51, 'eth0', [vips.web, vips.mark])}${virtualServers.join('')}`
}

/** Only the question over TCP comes from the site file. The directors describe the other two. */
const services = `services:
  "${dnsService}": { options: { query: www.example.com, answer: [${currentAddress}] } }
`
const extras: Extras = { watches: [], privileged: [], site: makeSite(configOf, nameServers, services) }

export interface NameServerSettings {
  readonly zone?: string
  /** That of www. */
  readonly address?: string
  /** NSD then answers from the first address of its host, whichever a client has asked. */
  readonly isOnAllAddresses?: boolean
}

const stop = `[ -e /run/nsd.pid ] || exit 0
kill $(cat /run/nsd.pid)
rm /run/nsd.pid
while grep -qi ':${port.toString(16)} .* \\(07\\|0A\\) ' /proc/net/udp /proc/net/tcp; do sleep 0.1; done
`

/** Those that a scene has stopped or changed. A needless restart of the others can look like a server that comes and goes. */
const touched: Set<NameServer> = new Set()

export async function stopNameServer({ hosts }: Cluster, name: NameServer): Promise<void> {
  touched.add(name)
  await hosts[name].shell(stop)
}

/** The guest runs the NSD of this machine. */
export async function restartNameServer(
  cluster: Cluster,
  name: NameServer,
  { zone = 'example.com', address = currentAddress, isOnAllAddresses }: NameServerSettings = {},
): Promise<void> {
  const listened: string[] = isOnAllAddresses ? ['0.0.0.0'] : [addressOf(name), vips.web]
  const config = `server:
${listened.map(each => `  ip-address: ${each}\n`).join('')}  port: ${port}
  username: ""
  database: ""
  pidfile: ""
  zonesdir: /run
  zonelistfile: /run/zone.list
  xfrdfile: ""
remote-control:
  control-enable: no
zone:
  name: ${zone}
  zonefile: zone
`
  const records = `$TTL 60\n@ SOA ns hostmaster 1 60 60 60 60\n@ NS ns\nns A ${vips.web}\nwww A ${address}\n`
  await stopNameServer(cluster, name)
  await cluster.hosts[
    name
  ].shell(`${write('/run/nsd.conf', config)}${write('/run/zone', records)}: >/var/log/nsd.log
LD_LIBRARY_PATH=/host/usr/lib/x86_64-linux-gnu /host/usr/sbin/nsd -d -c /run/nsd.conf >/var/log/nsd.log 2>&1 &
echo $! >/run/nsd.pid
until grep -q 'nsd started' /var/log/nsd.log; do kill -0 $! || { cat /var/log/nsd.log; exit 1; }; sleep 0.1; done
`)
}

/** Waits until the health checks of both directors have removed so many real servers from their tables. */
async function waitForTables({ guest }: Cluster, removed = 0): Promise<void> {
  const entries: number = virtualServers.length * nameServers.length - removed
  await Promise.all(
    directors.map(name => waitForDirector(guest, name, { realServers: entries, mostRealServers: entries })),
  )
}

export async function restoreNameServers(cluster: Cluster): Promise<void> {
  await Promise.all([...touched].map(name => restartNameServer(cluster, name)))
  touched.clear()
  await waitForTables(cluster)
}

/** Other scenes cannot use this cluster afterwards. */
export async function serveNames(cluster: Cluster): Promise<void> {
  await Promise.all(nameServers.map(name => restartNameServer(cluster, name)))
  touched.clear()
  await Promise.all(
    directors.map(name => cluster.hosts[name].shell(write(configFile, configOf(name)) + reloadKeepalived)),
  )
  await setUp(cluster, extras, 'agent')
  await waitForTables(cluster)
}

/** Runs `lvs-checks status`, when the health checks have removed so many real servers. */
export async function askAboutNames(cluster: Cluster, removed = 0): Promise<string> {
  await waitForTables(cluster, removed)
  return unfold(await showStatus(cluster, extras))
}
