/** A pair whose directors serve their VIPs themselves. */
import { writeFileSync } from 'node:fs'
import { namespaces } from '../../../support/hosts/namespaces.ts'
import { makeHosts } from '../../../support/hosts/network.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import {
  addresses,
  type Design,
  directors,
  listTargets,
  type Name,
  portOf,
  renderConfig,
  renderSite,
} from './design.ts'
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
} from './stage.ts'

const stop = 'kill $(cat /run/keepalived.pid); while [ -e /run/keepalived.pid ]; do sleep 0.1; done'
const killServer = 'kill $(cat /run/web0/pid) || :'

export async function makePair(design: Design): Promise<Pair> {
  await using stack = new AsyncDisposableStack()
  const folder = stack.use(makeDirectory())
  const plan = {
    m: { links: [{ addresses: ['192.0.2.100/24', '198.51.100.100/24'] }] },
    d1: { links: [{}] },
    d2: { links: [{}] },
  }
  const { m, d1, d2 } = stack.use(await makeHosts(namespaces, plan))
  const hosts = { d1, d2 }
  await openDoors(hosts)
  for (const name of directors) writeFileSync(hosts[name].path(file), renderConfig(design, name))
  await Promise.all(directors.map(name => act(hosts[name], prepare(design, name))))
  const answers = startClient(m, listTargets(design), stack)
  const listShared = await settle(hosts)
  const { event, blindSpot, edit } = design
  const hidden =
    blindSpot &&
    { 'no login': ':', 'no log': 'rm /var/log/messages', 'no file': `rm ${file}` }[blindSpot.kind]
  if (hidden) await act(hosts[blindSpot.on], hidden)
  const next = renderConfig(design, event.on, edit)
  folder.write('shop.yaml', renderSite(design))
  folder.write('new.conf', next)
  folder.write('ssh', imitateSsh(hosts, blindSpot?.kind === 'no login' ? [blindSpot.on] : []), 0o755)
  const write = (text: string) => `cat >${file} <<'END'\n${text}END`
  const [question, script] = {
    dies: [['--fail', event.on], die],
    link: [['--fail', `${event.on}:eth0`], 'ip link set eth0 down'],
    tracker: [['--fail', `${event.on}:web0`], `${killServer}; rm -f /run/web0/up`],
    stop: [['--stop', event.on], stop],
    restart: [['--restart', event.on], `${write(renderConfig(design, event.on))}\n${stop}\n${start}`],
    reload: [['--reload', `${event.on}=new.conf`], `${write(next)}\nkill -HUP $(cat /run/keepalived.pid)`],
  }[event.kind] as [string[], string]
  const owned = stack.move()
  return {
    answers,
    predict: () => runOnMonitor(m, folder.path, ['what-if', ...question]),
    happen: async () => void (await act(hosts[event.on], script)),
    listShared,
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  }
}

function prepare({ instances, promoting, fault }: Design, name: Name): string {
  const own = fault?.on === name ? fault.kind : ''
  const promotes = Number(promoting.includes(name))
  const servers = instances.map(each => {
    const folder = `/run/web${each.number}`
    const bound = own === 'server on own address' && each.number === 0 ? `${addresses[name]}:` : ''
    return `mkdir ${folder}; echo page >${folder}/index.html; : >${folder}/up
busybox httpd -f -p ${bound}${portOf(each)} -h ${folder} </dev/null >/dev/null 2>&1 & echo $! >${folder}/pid`
  })
  const drop = (match: string) =>
    `nft 'add table ip wall; add chain ip wall input { type filter hook input priority 0; }; add rule ip wall input ${match} drop'`
  const scripts: Readonly<Record<string, string>> = {
    'tracker fails': `${killServer}; rm /run/web0/up`,
    'server dead': killServer,
    'port filtered': drop(`tcp dport ${portOf({ number: 0 })}`),
    'adverts filtered': drop('ip protocol 112'),
  }
  return `sysctl -qw net.ipv4.conf.all.promote_secondaries=${promotes} net.ipv4.conf.eth0.promote_secondaries=${promotes}
ip address add ${addresses[name]}/24 dev eth0; ip link set eth0 up; ip route add default via 192.0.2.100
${servers.join('\n')}
${scripts[own] ?? ''}
${own === 'stopped' ? '' : start}`
}
