import { readFileSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { text } from 'node:stream/consumers'
import { type Host, hideLoad } from '../../support/hosts/host.ts'
import { hosts, type Lan, vips } from '../../support/lan.ts'
import { until } from '../../support/until.ts'
import { logOf, untilBound } from '../../support/vrrp.ts'
import { builtChecks } from '../monitoring-systems/nagios.ts'
import { type Nrpe, startNrpe } from '../monitoring-systems/nrpe.ts'
import { agentPort } from '../monitoring-systems/scene.ts'
import { backEnds, type Condition, type Director, directors, findMaster, ports } from './events.ts'
import {
  keepalivedConfig,
  monitoringAddresses,
  quickArping,
  siteFile,
  slowSeconds,
  writeOwnSite,
} from './site.ts'

/** Two directors with keepalived, HAProxy and NRPE, in front of a host with one web server for each port. */
export interface Cluster extends AsyncDisposable {
  /** Causes these faults, fixes all others, and waits until keepalived has reacted. */
  change(conditions: ReadonlySet<Condition>): Promise<void>
}

const lanNames = { lvs1: 'd1', lvs2: 'd2' } as const

export async function startCluster(lan: Lan): Promise<Cluster> {
  const agents = new Map<Director, Nrpe>()
  const hostOf = (director: Director) => lan[lanNames[director]]
  const switchAgent = async (director: Director, isOn: boolean) => {
    await agents.get(director)?.[Symbol.asyncDispose]()
    agents.delete(director)
    if (isOn) agents.set(director, await startAgent(director, hostOf(director)))
  }
  const stopAgents = async () => {
    await Promise.all(directors.map(each => switchAgent(each, false)))
  }
  /** Each function switches a part on or off. A part is off while its condition lasts. */
  const switches = new Map<Condition, (isOn: boolean) => Promise<unknown>>([
    ['port 8080 is slow', isOn => lan.r1.shell(`echo ${isOn ? 0 : slowSeconds} >/run/www/8080/delay`)],
  ])
  for (const director of directors) {
    const host = hostOf(director)
    switches.set(`HAProxy is stopped on ${director}`, isOn => switchHaproxy(host, isOn))
    switches.set(`keepalived is stopped on ${director}`, isOn => switchKeepalived(host, isOn))
    switches.set(`the agent is silent on ${director}`, isOn => switchAgent(director, isOn))
    switches.set(`the network is down on ${director}`, isOn =>
      host.shell(`ip link set eth0 ${isOn ? 'up' : 'down'}`),
    )
    switches.set(`keepalived.conf has a mistake on ${director}`, isOn => switchConfig(director, host, isOn))
  }
  let current: ReadonlySet<Condition> = new Set()
  const change: Cluster['change'] = async conditions => {
    const changed = [...current.symmetricDifference(conditions)]
    const running: Set<number> = listRunning(conditions)
    const servers: number[] = [...listRunning(current).symmetricDifference(running)]
    await Promise.all(servers.map(port => switchServer(lan.r1, port, running.has(port))))
    current = conditions
    await Promise.all(changed.map(each => switches.get(each)?.(!conditions.has(each))))
    for (const each of directors) await untilSettled(each, hostOf(each), conditions)
  }
  try {
    await Promise.all([...ports, ...Object.values(backEnds)].map(port => installServer(lan.r1, port)))
    await Promise.all([
      ...directors.map(async director => {
        await installDirector(director, hostOf(director))
        await switchAgent(director, true)
      }),
    ])
    await change(current)
    return { change, [Symbol.asyncDispose]: stopAgents }
  } catch (error) {
    await stopAgents()
    throw error
  }
}

const configFile = '/etc/keepalived/keepalived.conf'

async function installDirector(director: Director, host: Host): Promise<void> {
  await hideLoad(host)
  writeOwnSite(host, director)
  writeFileSync(host.path(quickArping.file), quickArping.text, { mode: 0o755 })
  writeFileSync(host.path('/run/haproxy.cfg'), haproxyConfig)
  writeFileSync(host.path(configFile), keepalivedConfig(director))
  await host.shell(`hostname ${director}
    mkdir /run/agents
    ${builtChecks}/lvs-checks objects nrpe --offline --site ${siteFile} -o /run/agents`)
  await switchHaproxy(host, true)
  await switchKeepalived(host, true)
}

function startAgent(director: Director, host: Host): Promise<Nrpe> {
  return startNrpe({
    files: { 'lvs.cfg': readFileSync(host.path(`/run/agents/${director}.cfg`), 'utf8') },
    host,
    address: hosts[lanNames[director]][4],
    port: agentPort,
    allowed: monitoringAddresses.join(),
  })
}

const haproxyConfig = `global
  nbthread 1
  maxconn 100
  stats socket /run/haproxy.sock mode 666 level user
defaults
  mode http
  retries 0
  default-server check inter 1s fall 1 rise 1
  timeout connect 10s
  timeout client 30s
  timeout server 30s
${ports
  .map(port => `listen port-${port}\n  bind :${port}\n  server web-${port} ${hosts.r1[4]}:${port}\n`)
  .toReversed()
  .join('')}${Object.entries(backEnds)
  .map(([name, port]) => `  server ${name} ${hosts.r1[4]}:${port}\n`)
  .join('')}`

/** A server of port 80 runs unless its own condition or that of the port lasts. */
function listRunning(conditions: ReadonlySet<string>): Set<number> {
  const apps = Object.entries(backEnds).flatMap(([name, port]) =>
    conditions.has(`${name} is stopped`) || conditions.has('port 80 fails') ? [] : port,
  )
  return new Set([...apps, ...ports.filter(port => !conditions.has(`port ${port} fails`))])
}

async function countUp(host: Host): Promise<number> {
  const table: string = await text(connect(host.path('/run/haproxy.sock')).end('show stat -1 4 -1\n'))
  return table.match(/,UP,.*L4OK/g)?.length ?? 0
}

async function switchHaproxy(host: Host, isOn: boolean): Promise<void> {
  if (isOn) await host.shell('haproxy -D -f /run/haproxy.cfg -p /run/haproxy.pid')
  else await stop(host, '/run/haproxy.pid')
}

/** Its higher priority prevents a failover that only the load of this machine would cause. */
async function switchKeepalived(host: Host, isOn: boolean): Promise<void> {
  if (!isOn) return await stop(host, '/run/keepalived.pid')
  await untilLogged(host, 'nice -n -20 keepalived --vrrp --log-detail', 'Startup complete')
}

async function switchConfig(director: Director, host: Host, isCorrect: boolean): Promise<void> {
  const config = keepalivedConfig(director)
  writeFileSync(host.path(configFile), isCorrect ? config : config.replace('advert_int', 'no_preempt\n  $&'))
  if (isCorrect) await untilLogged(host, 'kill -HUP $(cat /run/keepalived.pid)', 'Reload complete')
}

async function untilLogged(host: Host, command: string, text: string): Promise<void> {
  const before = logOf(host).length
  await host.shell(command)
  await until(`${text} on ${host.name}`, () => logOf(host).includes(text, before) || undefined, 30)
}

async function stop(host: Host, pidFile: string): Promise<void> {
  await host.shell(`pid=$(cat ${pidFile}); kill $pid; while [ -e /proc/$pid ]; do sleep 0.05; done`)
}

/** Waits until keepalived has seen the state of HAProxy, and has its role. */
async function untilSettled(
  director: Director,
  host: Host,
  conditions: ReadonlySet<Condition>,
): Promise<void> {
  if (!conditions.has(`keepalived is stopped on ${director}`)) {
    const expected = conditions.has(`HAProxy is stopped on ${director}`) ? 'failed' : 'succeeded'
    const readResult = () => [...logOf(host).matchAll(/\(haproxy\) (failed|succeeded)/g)].at(-1)?.[1]
    await until(`the script on ${director} to have ${expected}`, () => readResult() === expected || undefined)
  }
  if (
    !conditions.has(`HAProxy is stopped on ${director}`) &&
    !conditions.has(`the network is down on ${director}`)
  )
    await until(
      `the health checks on ${director}`,
      async () => (await countUp(host)) === listRunning(conditions).size || undefined,
      30,
    )
  await untilBound(findMaster(conditions) === director, [vips[4]], host)
}

async function installServer(host: Host, port: number): Promise<void> {
  await host.shell(`mkdir -p /run/www/${port}/cgi-bin; echo 0 >/run/www/${port}/delay`)
  const page = `#!/bin/sh
read -r delay </run/www/${port}/delay
[ "$delay" = 0 ] || sleep "$delay"
printf 'Content-Type: text/plain\\r\\n\\r\\nwell\\n'
`
  writeFileSync(host.path(`/run/www/${port}/cgi-bin/index.cgi`), page, { mode: 0o755 })
  await switchServer(host, port, true)
}

async function switchServer(host: Host, port: number, isOn: boolean): Promise<void> {
  const pidFile = `/run/www/${port}.pid`
  if (!isOn) return await stop(host, pidFile)
  await host.shell(`busybox httpd -f -p ${port} -h /run/www/${port} >/dev/null 2>&1 &
    echo $! >${pidFile}
    until ss -Hltn 'sport = ${port}' | grep -q .; do sleep 0.05; done`)
}
