/** A pair with the real HAProxy or nginx, and two more hosts for its servers. */
import { namespaces } from '../../../../support/hosts/namespaces.ts'
import { makeHosts } from '../../../../support/hosts/network.ts'
import { makeDirectory } from '../../../../support/temporary.ts'
import { directors, type Name } from '../design.ts'
import {
  act,
  die,
  file,
  imitateSsh,
  openDoors,
  type Pair,
  runOnMonitor,
  settle,
  start,
  startClient,
} from '../stage.ts'
import {
  findServer,
  type HostName,
  hostAddresses,
  listTargets,
  nameOf,
  type PoolsDesign,
  type Server,
} from './design.ts'
import { renderKeepalived, renderProxy, renderSite } from './files.ts'

const hide = {
  'no socket': 'rm /run/proxy/admin.sock',
  'no socket or log': 'rm -f /run/proxy/admin.sock /var/log/*',
  'no login': ':',
  'no proxy file': 'rm /run/proxy/config',
} as const

export async function makeProxyPair(design: PoolsDesign): Promise<Pair> {
  await using stack = new AsyncDisposableStack()
  const { servers, blindSpot, event } = design
  const folder = stack.use(makeDirectory())
  const hosts = stack.use(await makeHosts(namespaces, { m: '192.0.2.100', ...hostAddresses }))
  await openDoors(hosts)
  await Promise.all(servers.map(each => act(hosts[each.host], startServer(design, each))))
  await Promise.all(directors.map(name => act(hosts[name], startDirector(design, name))))
  const answers = startClient(hosts.m, listTargets(design), stack)
  await Promise.all(listDamage(design).map(([name, script]) => act(hosts[name], script)))
  const listShared = await settle(hosts)
  if (blindSpot) await Promise.all(blindSpot.on.map(name => act(hosts[name], hide[blindSpot.kind])))
  folder.write('shop.yaml', renderSite(design))
  folder.write('ssh', imitateSsh(hosts, blindSpot?.kind === 'no login' ? blindSpot.on : []), 0o755)
  const [subject, place, script] = planEvent(design, event)
  const owned = stack.move()
  return {
    answers,
    predict: () => runOnMonitor(hosts.m, folder.path, ['what-if', '--fail', subject]),
    listFalseClaims: async () => {
      const broken = findBroken(design)
      if (broken === undefined || blindSpot === undefined) return []
      const { stdout } = await runOnMonitor(hosts.m, folder.path, ['status', '--output', 'json'])
      const rows: { name: string; state: string }[] = JSON.parse(stdout).picture.services.flatMap(
        (each: { servers: unknown[] }) => each.servers,
      )
      return rows.flatMap(({ name, state }) =>
        name === broken && state === 'up' ? `${name} is called up` : [],
      )
    },
    happen: async () => void (await act(hosts[place], script)),
    listShared,
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  }
}

const kill = (name: string): string => `kill $(cat /run/${name}/pid) || :`

function planEvent(
  design: PoolsDesign,
  { kind, on }: PoolsDesign['event'],
): [subject: string, place: HostName, script: string] {
  if (kind === 'server dies') return [nameOf(design, on), findServer(design, on).host, kill(on)]
  if (kind === 'link') return [`${on}:eth0`, on, 'ip link set eth0 down']
  return [on.startsWith('d') ? on : hostAddresses[on], on, die]
}

/** The server that no director uses. */
function findBroken(design: PoolsDesign): string | undefined {
  const { fault } = design
  return fault && ['dead', 'unhealthy', 'maintenance'].includes(fault.kind)
    ? nameOf(design, fault.server)
    : undefined
}

function startServer({ writers }: PoolsDesign, { name, port }: Server): string {
  const pages = ['index.html', 'health', ...(writers?.[0] === name ? ['primary'] : [])]
  const isReplica: boolean = writers?.slice(1).includes(name) === true
  return `mkdir /run/${name}; cd /run/${name}; echo page | tee ${pages.join(' ')} >/dev/null
echo ${isReplica ? 'replica' : 'no such page'} >role; echo E404:role >../${name}.conf
busybox httpd -c /run/${name}.conf -f -p ${port} </dev/null >/dev/null 2>&1 & echo $! >pid`
}

function startDirector(design: PoolsDesign, name: Name): string {
  const option = design.proxy === 'haproxy' ? '-f' : '-e /var/log/error.log -c'
  return `mkdir /run/proxy
cat >/run/proxy/config <<'END'\n${renderProxy(design, name)}END
cat >${file} <<'END'\n${renderKeepalived(name)}END
${design.proxy} ${option} /run/proxy/config </dev/null >/dev/null
${start}`
}

/** The other faults are in the files. */
function listDamage(design: PoolsDesign): [HostName, string][] {
  const { fault, pools, writers } = design
  if (fault === undefined) return []
  const { name, host, port } = findServer(design, fault.server)
  const own = [...pools, { name: 'writers', servers: writers ?? [] }].filter(({ servers }) =>
    servers.includes(name),
  )
  const commands = own.map(pool => `set server ${pool.name}/${name} state drain`).join('; ')
  const drain = `echo '${commands}' | perl -MIO::Socket::UNIX -e '$s = IO::Socket::UNIX->new("/run/proxy/admin.sock"); print $s <STDIN>; <$s>'`
  const reject = `nft 'add table ip wall; add chain ip wall output { type filter hook output priority 0; }; add rule ip wall output tcp dport ${port} reject with tcp reset'`
  const damage: Partial<Record<typeof fault.kind, [HostName, string][]>> = {
    dead: [[host, kill(name)]],
    unhealthy: [[host, `cd /run/${name}; rm -f index.html health primary`]],
    drained: [[fault.on, drain]],
    unreachable: [[fault.on, reject]],
  }
  return damage[fault.kind] ?? []
}
