/** Directors with a real keepalived, in namespaces, on two networks. */
import { spawn, spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import type { InstanceState } from '../../../lib/host/simulation/cluster-state.ts'
import type { Host } from '../../support/hosts/host.ts'
import { namespaces } from '../../support/hosts/namespaces.ts'
import { Network } from '../../support/hosts/network.ts'
import { until } from '../../support/until.ts'
import { addressOf, locateVip, type Place } from './render.ts'

/** The kernel of a director has added or removed a VIP. Times are seconds since 1970. */
export interface Binding {
  readonly time: number
  readonly director: string
  readonly vip: string
  readonly isBound: boolean
}

export interface Testbed extends AsyncDisposable {
  readonly directors: readonly RealDirector[]
  /** Grows while the directors run. */
  readonly bindings: readonly Binding[]
}

/** Each action returns the moment at which it has begun. */
export interface RealDirector {
  readonly place: Place
  readonly addresses: readonly string[]
  readonly host: Host
  /** Runs lines of bash without waiting for a processor. */
  act(lines: readonly string[]): Promise<number>
  write(config: string): void
  start(): Promise<number>
  reload(): Promise<number>
  stop(): Promise<number>
  die(): Promise<number>
  /** Pulls or plugs the cable at the switch. */
  setLink(network: number, isUp: boolean): Promise<number>
  /** As keepalived itself reports them. */
  readStates(): Promise<Record<string, InstanceState>>
}

/** The words before a program that must not wait for the other tests. Not every container allows real-time priorities. */
export function urgently(priority: number): string[] {
  return allowsRealTime ? ['chrt', '--fifo', String(priority)] : ['nice', '-n', '-20']
}
const allowsRealTime = spawnSync('chrt', ['--fifo', '1', 'true']).status === 0

export async function makeTestbed(places: readonly Place[], keepalived: string): Promise<Testbed> {
  await using stack = new AsyncDisposableStack()
  const plan = places.map(place => {
    const links = networks.map(at => ({
      segment: `br${at}`,
      device: place.interfaces[at],
      mac: macOf(at, place),
    }))
    return [place.name, { links }] as const
  })
  const network = stack.use(new Network(namespaces, Object.fromEntries(plan)))
  const segment = await network.getSwitch()
  const bindings: Binding[] = []
  const directors: RealDirector[] = []
  for (const place of places) {
    const host = await network.boot(place.name)
    await setUp(host, place, places)
    copyFileSync(keepalived, host.path('/var/log/keepalived'))
    watchAddresses(host, bindings)
    directors.push(makeDirector(place, host, segment))
  }
  const owned = stack.move()
  return { directors, bindings, [Symbol.asyncDispose]: () => owned.disposeAsync() }
}

const networks = [0, 1] as const

function macOf(network: number, { number }: Place): string {
  return `00:00:5e:00:53:${network}${number}`
}

async function setUp(host: Host, place: Place, places: readonly Place[]): Promise<void> {
  const configure = networks.flatMap(at => {
    const device = `dev ${place.interfaces[at]}`
    // A lost ARP request would delay unicast adverts by a second.
    const neighbours = places
      .filter(each => each !== place)
      .flatMap(each =>
        ([4, 6] as const).map(
          family => `neighbour add ${addressOf(at, family, each.number)} lladdr ${macOf(at, each)} ${device}`,
        ),
      )
    return [
      `link set ${device} addrgenmode none`,
      `address add ${addressOf(at, 4, place.number)}/24 ${device}`,
      `address add ${addressOf(at, 6, place.number)}/64 ${device} nodad`,
      `address add fe80::${place.number}/64 ${device} nodad`,
      `link set ${device} up`,
      ...neighbours,
    ]
  })
  await act(host, [
    'mount -t tmpfs none /tmp',
    'mkdir /run/tracked',
    'sysctl -qw net.ipv6.conf.default.disable_ipv6=1',
    `ip -batch - <<END\n${configure.join('\n')}\nEND`,
  ])
}

/** `ip` stamps each message as soon as it gets it. It ends with its host. */
function watchAddresses(host: Host, bindings: Binding[]): void {
  const [program = '', ...words] = [
    ...host.enter,
    ...urgently(30),
    'ip',
    '-oneline',
    '-tshort',
    'monitor',
    'address',
  ]
  const { stdout } = spawn(program, words, {
    env: { ...process.env, TZ: 'UTC' },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  createInterface({ input: stdout }).on('line', line => {
    const [, stamp, deleted, vip = ''] = /^\[(\S+)\] (Deleted )?.*? inet6? ([\w.:]+)/.exec(line) ?? []
    if (locateVip(vip) !== undefined)
      bindings.push({
        time: Date.parse(`${stamp}Z`) / 1000,
        director: host.name,
        vip,
        isBound: deleted === undefined,
      })
  })
}

async function act(host: Host, lines: readonly string[]): Promise<number> {
  const script = ['echo $EPOCHREALTIME', ...lines].join('\n')
  const { exitCode, stdout, stderr } = await host.run([...urgently(5), 'bash', '--norc', '-ec', script])
  if (exitCode !== 0) throw new Error(`${host.name}: ${script}\n${stderr}`)
  return Number.parseFloat(stdout)
}

function makeDirector(place: Place, host: Host, segment: Host): RealDirector {
  const readPids = 'read -r parent </run/parent.pid; read -r child </run/child.pid'
  const own = networks.flatMap(at => [addressOf(at, 4, place.number), addressOf(at, 6, place.number)])
  return {
    place,
    addresses: [...own, `fe80::${place.number}`],
    host,
    act: lines => act(host, lines),
    write: config => writeFileSync(host.path('/etc/keepalived/keepalived.conf'), config),
    start: async () => {
      const command =
        '/var/log/keepalived -PnlG -f /etc/keepalived/keepalived.conf -p /run/parent.pid -r /run/child.pid'
      const time = await act(host, [
        `setsid ${urgently(20).join(' ')} ${command} </dev/null >>/var/log/keepalived.log 2>&1 &`,
      ])
      await until('keepalived to start', () => existsSync(host.path('/run/child.pid')) || undefined, 60)

      return time
    },
    reload: () => act(host, [readPids, 'kill -HUP $parent']),
    stop: () => act(host, [readPids, 'kill -TERM $parent']),
    die: () =>
      act(host, [
        readPids,
        // Otherwise one would notice the end of the other.
        'kill -STOP $parent $child; kill -KILL $child $parent; rm /run/parent.pid /run/child.pid',
        `ip -oneline address show | awk '$4 ~ /\\/(32|128)$/ && $2 != "lo" { print "address del", $4, "dev", $2 }' | ip -batch -`,
        `ip -oneline link show type macvlan | awk -F '[ @]' '{ print "link del", $2 }' | ip -batch -`,
      ]),
    setLink: (network, isUp) =>
      act(segment, [`ip link set br${network}-${place.name} ${isUp ? 'up' : 'down'}`]),
    readStates: () => readStates(host, readPids),
  }
}

async function readStates(host: Host, readPids: string): Promise<Record<string, InstanceState>> {
  const path = host.path('/tmp/keepalived.data')
  rmSync(path, { force: true })
  await act(host, [readPids, 'kill -USR1 $child']).catch(error => {
    throw new Error(
      `keepalived has ended:\n${readFileSync(host.path('/var/log/keepalived.log'), 'utf8').slice(-3_000)}`,
      { cause: error },
    )
  })
  const read = (): string | undefined => {
    const text = existsSync(path) ? readFileSync(path, 'utf8') : ''
    return text.includes('< Interfaces >') ? text : undefined
  }
  const dump = await until('the dump of keepalived', read, 60)
  const found = dump.matchAll(
    /^ VRRP Instance = (\S+)$.*?^ {3}State = (\w+)$.*?^ {3}Effective priority = (\d+)$/gms,
  )
  return Object.fromEntries(
    found.map(([, name, role, priority]) => [
      name,
      { role: role === 'INIT' ? 'FAULT' : role, priority: Number(priority) },
    ]),
  )
}
