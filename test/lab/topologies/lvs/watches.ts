import { addressOf, type DirectorName, directors, type HostName, hosts, markPort, vips } from './network.ts'

/** A check that watches the cluster, as with NRPE or on the monitoring host. */
export interface Watch {
  readonly on: HostName
  readonly check: string
  readonly argv: readonly string[]
  /** It runs as root, for files and tables that other users may not read. */
  readonly root?: true
  /**
   * It should run only once: it waits long for missing answers, or its requests correct wrong neighbour entries. So the
   * built binary runs first, before the agent.
   */
  readonly isOnce?: true
  /** A director's check keeps its pings, also if the lab is in a hurry. */
  readonly needsPings?: true
}

/** These watches test no deadline. With the usual ten seconds, a busy machine could end a program that a check runs. */
const patient = ['-t', '30']

const onDirector = (check: string) => (on: DirectorName) => ({ on, check, argv: patient })
const director = onDirector('check_lvs_director')
const drift = onDirector('check_ipvs_drift')
const config = onDirector('check_keepalived_config')

/** The copy of keepalived.conf on the real servers does not contain the VIPs of firewall marks. */
const marked = ['--vip', vips.mark, '--vip', vips.mark6]
export const realServer = (on: HostName): Watch => ({
  on,
  check: 'check_lvs_realserver',
  argv: ['--config', '/run/lvs/d1.conf', ...(on === 'n1' ? [] : marked), ...patient],
})

const fromMonitor = (check: string, argv: readonly string[]): Watch => ({ on: 'm', check, argv })
const once = (check: string, argv: readonly string[]): Watch => ({
  ...fromMonitor(check, argv),
  isOnce: true,
})
const service = (vip: string, port: number, ...argv: readonly string[]) =>
  fromMonitor('check_vip_service', [
    '-H',
    vip,
    '-p',
    `${port}`,
    '-s',
    'Welcome',
    // A busy machine loses a packet or two at times. The third one is sent after three seconds.
    '-w',
    '3.5',
    '-c',
    '6',
    // With the usual ten seconds, most faults would take longer.
    '-t',
    '7',
    ...argv,
  ])

/** Only root may read the packet filter. */
export const filterOfR1: Watch = { ...realServer('r1'), root: true }
export const filterOfD1: Watch = { ...director('d1'), root: true }
/** For faults that only affect IPv6. */
export const watchWeb6 = service(vips.web6, 80, '--connections', '8', '--config', '/run/lvs/d1.conf')
export const byTunnel6 = service(vips.web6, 8082, '--connections', '4')
export const byNat6 = service(vips.web6, 8081)

/** The hosts of the outer network, for check_vip_conflict. */
const known = [
  ...directors.flatMap(name => ['--director', `${name}=${hosts[name].mac}`]),
  ...(['r1', 'r2', 'r3', 'r4'] as const).flatMap(name => ['--realserver', `${name}=${hosts[name].mac}`]),
]

const asHosts = (addresses: readonly string[]) => addresses.flatMap(address => ['-H', address])
export const pingOf = (...addresses: readonly string[]) => fromMonitor('check_vip_ping', asHosts(addresses))
export const conflictOf = (...addresses: readonly string[]) =>
  once('check_vip_conflict', [
    ...asHosts(addresses),
    ...known,
    // On a busy processor this takes longer than the usual ten seconds.
    ...['-t', '20'],
  ])

/** All watches. Some of them report a fault, and the others must stay OK. */
export const watches = {
  // First the ones that mostly wait.
  'host d1': once('check_lvs_director', ['-H', addressOf('d1'), '-p', '5666', '-t', '6']),
  'host r1': once('check_lvs_realserver', ['-H', addressOf('r1'), '-p', '80', '-t', '6']),
  // One VIP of each family: each VIP costs the guest more processes.
  ping: pingOf(vips.web, vips.web6),
  conflict: conflictOf(vips.web, vips.web6),
  'director d1': director('d1'),
  'director d2': director('d2'),
  'drift d1': drift('d1'),
  'drift d2': drift('d2'),
  'config d1': config('d1'),
  'config d2': config('d2'),
  pair: fromMonitor('check_keepalived_config', [
    ...['/run/lvs/d1.conf', '--copy', '--config-id', 'd1'],
    ...['--peer', '/run/lvs/d2.conf', '--peer-id', 'd2', ...patient],
  ]),
  'real server r1': realServer('r1'),
  'real server r2': realServer('r2'),
  'real server n1': realServer('n1'),
  'web IPv4': service(vips.web, 80, '--connections', '8', '--config', '/run/lvs/d1.conf'),
  'web IPv6': service(vips.web6, 80, '--connections', '8'),
  persistent: service(vips.web, 8080, '--connections', '4'),
  'with sorry server': service(vips.web, 8000, '--connections', '4'),
  'by mark': service(vips.mark, markPort),
  'by NAT': service(vips.web, 8081),
  'by tunnel': service(vips.web, 8082, '--connections', '4'),
  TLS: fromMonitor('check_vip_service', [
    ...['-I', vips.web, '-H', 'www.example.com', '-S', '--ca-cert', '/run/lvs/ca.pem'],
    ...['-C', '30,14', '--continue-after-certificate', '-s', 'Welcome'],
  ]),
} as const satisfies Record<string, Watch>

export type WatchName = keyof typeof watches
export const watchNames = Object.keys(watches) as WatchName[]

const lookOnDirectors = ['director d1', 'director d2', 'drift d1', 'drift d2'] as const
const services = ['web IPv4', 'web IPv6', 'by NAT', 'by tunnel'] as const

/**
 * The watches that must stay OK during the faults of each subject: those that such a fault can affect, and those that act like
 * clients. Each run costs up to a second of the only processor of the guest. Planned work and --thorough run all watches.
 */
export const near = {
  director: [...lookOnDirectors, ...services, 'host d1', 'ping', 'conflict', 'real server r1'],
  configuration: [...lookOnDirectors, 'config d1', 'config d2', 'pair', 'web IPv4'],
  realServer: [
    ...(['host r1', 'real server r1', 'real server n1', 'drift d1', 'director d1', 'TLS'] as const),
    ...services,
  ],
  table: [...lookOnDirectors, ...services, 'persistent', 'with sorry server', 'by mark', 'TLS'],
  address: ['conflict', 'ping', 'director d1', 'director d2', 'real server r1', ...services],
  service: [...services, 'persistent', 'TLS', 'ping', 'director d1', 'drift d1', 'real server r1'],
} as const satisfies Record<string, readonly WatchName[]>
