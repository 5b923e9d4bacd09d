/** Two directors with keepalived and web servers, and a monitoring host that is their switch and their client too. */
import { spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { type Run, runProgram } from '../../../support/binary.ts'
import type { Host } from '../../../support/hosts/host.ts'
import { namespaces } from '../../../support/hosts/namespaces.ts'
import { makeHosts } from '../../../support/hosts/network.ts'
import { makeFolder } from '../../../support/temporary.ts'
import { until } from '../../../support/until.ts'
import { urgently } from '../testbed.ts'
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

const dist = process.env.LAB_PROGRAM
  ? dirname(process.env.LAB_PROGRAM)
  : fileURLToPath(new URL('../../../../dist', import.meta.url))
const file = '/etc/keepalived/keepalived.conf'

interface Answer {
  readonly isServed: boolean
  readonly time: number
}

export interface Pair extends AsyncDisposable {
  /** For each VIP with its port: the requests that have ended. */
  readonly answers: ReadonlyMap<string, readonly Answer[]>
  /** Asks the built program about the event. */
  predict(): Promise<Run>
  happen(): Promise<void>
  /** The VIPs that two directors have. */
  listShared(): Promise<string[]>
}

const start = `setsid ${urgently(20).join(' ')} keepalived -nP </dev/null >/dev/null 2>&1 &
until [ -s /run/vrrp.pid ]; do sleep 0.1; done`
const stop = 'kill $(cat /run/keepalived.pid); while [ -e /run/keepalived.pid ]; do sleep 0.1; done'
const killServer = 'kill $(cat /run/web0/pid) || :'

export async function makePair(design: Design): Promise<Pair> {
  await using stack = new AsyncDisposableStack()
  const folder = stack.use(makeFolder())
  const plan = {
    m: { links: [{ addresses: ['192.0.2.100/24', '198.51.100.100/24'] }] },
    d1: { links: [{}] },
    d2: { links: [{}] },
  }
  const { m, d1, d2 } = stack.use(await makeHosts(namespaces, plan))
  const hosts = { d1, d2 }
  // The stand-in for ssh needs pids of this machine.
  const inNetwork = ['nsenter', '--target', String(m.pid), '--net', '--']
  for (const name of directors) writeFileSync(hosts[name].path(file), renderConfig(design, name))
  await Promise.all(directors.map(name => act(hosts[name], prepare(design, name))))
  const answers = startClient(m, listTargets(design), stack)
  const listVips = (name: Name) =>
    act(hosts[name], 'ip -4 -oneline address show dev eth0 up').then(
      text => text.match(/(?<=inet )[\d.]+\.\d\d(?=\/)/g) ?? ([] as string[]),
    )
  const listAll = () => Promise.all(directors.map(listVips))
  await waitUntilCalm(async () => JSON.stringify(await listAll()))
  const { event, blindSpot, edit } = design
  const hidden =
    blindSpot &&
    { 'no login': ':', 'no log': 'rm /var/log/messages', 'no file': `rm ${file}` }[blindSpot.kind]
  if (hidden) await act(hosts[blindSpot.on], hidden)
  const next = renderConfig(design, event.on, edit)
  folder.write('shop.yaml', renderSite(design))
  folder.write('new.conf', next)
  folder.write('ssh', imitateSsh(design, hosts), 0o755)
  const write = (text: string) => `cat >${file} <<'END'\n${text}END`
  const [question, script] = {
    dies: [['--fail', event.on], 'ip link set eth0 down; ip -4 address flush dev eth0'],
    link: [['--fail', `${event.on}:eth0`], 'ip link set eth0 down'],
    tracker: [['--fail', `${event.on}:web0`], `${killServer}; rm -f /run/web0/up`],
    stop: [['--stop', event.on], stop],
    restart: [['--restart', event.on], `${write(renderConfig(design, event.on))}\n${stop}\n${start}`],
    reload: [['--reload', `${event.on}=new.conf`], `${write(next)}\nkill -HUP $(cat /run/keepalived.pid)`],
  }[event.kind] as [string[], string]
  const owned = stack.move()
  return {
    answers,
    predict: () => {
      const replace = '[ ! -e /usr/bin/ssh ] || mount --bind ssh /usr/bin/ssh; exec "$@"'
      const inside = [...inNetwork, 'unshare', '--mount', 'sh', '-ec', replace, 'sh']
      const env = { PATH: `${folder.path}:/usr/sbin:/usr/bin`, LVS_CHECKS_CACHE: '/dev/null' }
      const words = [`${dist}/lvs-checks`, 'what-if', '--site', 'shop.yaml', '-t', '200', ...question]
      return runProgram(words, { inside, env, cwd: folder.path, seconds: 220 })
    },
    happen: async () => void (await act(hosts[event.on], script)),
    listShared: async () => {
      const [own = [], other = []] = await listAll()
      return own.filter(vip => other.includes(vip))
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  }
}

async function act(host: Host, script: string): Promise<string> {
  const { exitCode, stdout, stderr } = await host.run([...urgently(5), 'sh', '-ec', script], { seconds: 120 })
  if (exitCode !== 0) throw new Error(`${host.name}: ${script}\n${stderr}`)
  return stdout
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

/** A failover needs less than 4 s, so the roles are final if the VIPs have not moved for longer. */
async function waitUntilCalm(read: () => Promise<string>): Promise<void> {
  await sleep(5_000)
  let last = await read()
  await until(
    'calm roles',
    async () => {
      const earlier = last
      await sleep(5_000)
      last = await read()
      return last === earlier || undefined
    },
    120,
  )
}

function startClient(m: Host, targets: readonly string[], stack: AsyncDisposableStack): Pair['answers'] {
  const answers = new Map(targets.map(each => [each, [] as Answer[]]))
  const [program = '', ...words] = [
    ...m.enter,
    ...urgently(4),
    process.execPath,
    `${import.meta.dirname}/client.ts`,
    ...targets,
  ]
  const client = spawn(program, words, { stdio: ['pipe', 'pipe', 'inherit'] })
  createInterface({ input: client.stdout }).on('line', line => {
    const [target = '', isServed, time] = line.split(' ')
    answers.get(target)?.push({ isServed: isServed === 'true', time: Number(time) })
  })
  stack.defer(() => void client.stdin.on('error', () => undefined).end())
  return answers
}

/** A real login would double the cost of an event. */
function imitateSsh({ blindSpot }: Design, hosts: Readonly<Record<Name, Host>>): string {
  const cases = directors.map(name => {
    const isRefused = blindSpot?.on === name && blindSpot.kind === 'no login'
    const enter = `shift; [ "$1" != -- ] || shift; PATH=${dist}:/usr/sbin:/usr/bin exec ${hosts[name].enter.join(' ')} sh -c "$*"`
    return `  ${addresses[name]} | *@${addresses[name]}) ${isRefused ? 'echo "Permission denied (publickey)." >&2; exit 255' : enter} ;;`
  })
  return `#!/bin/sh\nwhile [ $# -gt 0 ]; do\n  case $1 in\n${cases.join('\n')}\n  esac\n  shift\ndone\nexit 255\n`
}
