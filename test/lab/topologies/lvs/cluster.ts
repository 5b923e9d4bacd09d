import { takeOutput } from '../../../support/hosts/host.ts'
import type { GuestHost } from '../../../support/hosts/kernel.ts'
import type { Expected } from '../../guest/director.ts'
import type { Guest } from '../../machine/guest.ts'
import { onEach, type Shell, type Work } from '../../runner/work.ts'
import { certificate, trusted } from './certificates.ts'
import { directorConfig, entries } from './config.ts'
import { makeLabHosts } from './hosts.ts'
import {
  configFile,
  type DirectorName,
  directors,
  type HostName,
  hostNames,
  markPort,
  type Role,
  roleOf,
  vips,
} from './network.ts'
import { watches } from './watches.ts'

/** Two directors with keepalived and IPVS, real servers, an unknown host, and a monitoring host. */
export interface Cluster extends Shell {
  readonly guest: Guest
  readonly hosts: Readonly<Record<HostName, GuestHost>>
  /** Watches that have been OK since the last fix. They need not run again before the next fault. */
  readonly quiet: Set<string>
  /** How many times slower than usual the guest is. All time limits are multiplied by it. */
  slowness: number
}

/** Its scripts are of dash. */
export type Step = Work<Cluster>

/** Makes the network, starts services and keepalived, and waits until the cluster works: about 12 seconds. */
export async function startCluster(guest: Guest): Promise<Cluster> {
  const cluster: Cluster = {
    guest,
    quiet: new Set(),
    slowness: 1,
    hosts: await makeLabHosts(guest),
    shell: (host, script) => shell(guest, host, script),
  }
  await shell(guest, 'm', `mkdir -p /run/lvs\n${write('/run/lvs/ca.pem', trusted)}`)
  const identity = certificate(90)
  const start: Readonly<Record<Role, (name: HostName) => string>> = {
    director: name =>
      `${write(configFile, directorConfig(name as DirectorName))}${copyConfigs()}${markTraffic}${agentPort}${startKeepalived}`,
    'real server': () => `${copyConfigs()}${write('/run/tls.pem', identity)}${startService()}`,
    monitor: () => copyConfigs(),
    stranger: () => '',
  }
  // The services first: after a failure the next health check takes seconds.
  const isDirector = (name: HostName) => roleOf(name) === 'director'
  const startAll = (names: readonly HostName[]) =>
    Promise.all(names.map(name => shell(guest, name, start[roleOf(name)](name))))
  await startAll(hostNames.filter(name => !isDirector(name)))
  // Then the active director. If both started at the same time on a busy processor, each could become MASTER for one half of
  // the sync group, and stay so.
  await startAll(['d1'])
  // Meanwhile keepalived waits before it becomes MASTER.
  for (const { on } of Object.values(watches)) guest.startAgent(on)
  await waitForDirector(guest, 'd1', isMaster)
  await startAll(['d2'])
  await settle(cluster, 120)
  return cluster
}

/** Waits until d1 holds all VIPs and d2 none, and both IPVS tables are complete. */
export async function settle({ guest }: Cluster, seconds = 30): Promise<void> {
  await Promise.all([
    waitForDirector(guest, 'd1', { ...isMaster, ...isComplete }, seconds),
    waitForDirector(guest, 'd2', { ...isStandby, ...isComplete }, seconds),
  ])
}

const addresses = Object.values(vips)
/** A director holds all VIPs. */
export const isMaster: Expected = { vips: { all: addresses, held: addresses.length } }
export const isStandby: Expected = { vips: { all: addresses, held: 0 } }
/** All configured real servers are in the IPVS table, with a weight above 0. */
export const isComplete: Expected = { realServers: entries }

/**
 * Waits until a director has what it must. Its agent looks: a script would need half of the processor for its processes.
 * @throws an error that names what is missing, if the time is over before
 */
export async function waitForDirector(
  guest: Guest,
  name: DirectorName,
  expected: Expected,
  seconds = 60,
): Promise<void> {
  const { exitCode, stdout } = await guest.ask(name, ['director', JSON.stringify(expected), `${seconds}`])
  if (exitCode !== 0) throw new Error(`${name} after ${seconds} s: ${stdout}`)
}

/** The same, as a step of a scenario. */
export function awaitDirector(name: DirectorName, expected: Expected): Step {
  return ({ guest }) => waitForDirector(guest, name, expected)
}

/** Clears the logs of the directors. Otherwise the checks would report old messages for 15 minutes. */
export const clearLogs: Step = onEach(
  directors,
  `: >/var/log/messages
  rm -f /var/log/messages.0 /var/cache/lvs-checks/*/states-of-keepalived-* /var/tmp/*/states-of-keepalived-*`,
)

/** A script that replaces a file at once, so that no reader finds an incomplete one. */
export function write(file: string, text: string): string {
  return `cat >${file}.new <<'END'\n${text}END\nmv ${file}.new ${file}\n`
}

/** Copies the files of both directors to /run/lvs/d1.conf and d2.conf, like a backup job. */
export function copyConfigs(change = (config: string) => config): string {
  const copies = directors.map(name => write(`/run/lvs.new/${name}.conf`, change(directorConfig(name))))
  return `mkdir -p /run/lvs /run/lvs.new\n${copies.join('')}mv -t /run/lvs /run/lvs.new/*.conf\n`
}

export const startKeepalived = 'keepalived --log-detail\n'
/** Tells keepalived to reload, and does not wait for it. */
export const reloadKeepalived = 'kill -HUP $(cat /run/keepalived.pid)\n'

/** The command of the service, see guest/server.c. */
export const server = `/share/server ${vips.web}`

/** Starts the service, and waits until it listens. */
export function startService(address = ''): string {
  return `echo well >/run/mode
rm -f /run/serves
${server} ${address} >/var/log/service.log 2>&1 &
echo $! >/run/service.pid
until [ -e /run/serves ]; do sleep 0.1; done
`
}

/** Stops the service, and waits until its ports are free. */
export const stopService = `kill $(cat /run/service.pid)
while [ -d /proc/$(cat /run/service.pid) ]; do sleep 0.1; done
`

/** Listens on the port of an NRPE agent. */
const agentPort = 'busybox nc -ll -p 5666 -e true &\n'

/** Sets the firewall marks. */
const markTraffic = (['iptables', 'ip6tables'] as const)
  .map((program, index) => {
    const vip = index === 0 ? vips.mark : vips.mark6
    return `${program} -t mangle -A PREROUTING -d ${vip} -p tcp --dport ${markPort} -j MARK --set-mark ${index + 1}\n`
  })
  .join('')

/**
 * Runs a script of dash as root on a host, or on the guest itself, `lab`, and returns its output.
 * @throws an error with the whole output, if it fails
 */
export async function shell(guest: Guest, host: string, script: string, seconds?: number): Promise<string> {
  return takeOutput(host, script, await guest.run(host, script, seconds))
}
