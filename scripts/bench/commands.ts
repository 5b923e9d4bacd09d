import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { registry } from '../../lib/cluster/registry.ts'
import { findProgram } from '../../lib/host/probes/programs/command.ts'
import type { BenchCommand } from './launch.ts'
import type { Ports } from './servers.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))
const peers = '/usr/lib/nagios/plugins'
const node = process.execPath

/** The commands to measure: ours, ours from source, other plugins, and two idle programs for comparison. */
export interface BenchPlan {
  /** Shows the cost of the launcher itself. */
  readonly launcher: BenchCommand
  /** An idle Node. */
  readonly floor: BenchCommand
  readonly starts: readonly BenchCommand[]
  readonly checks: readonly Comparison[]
  /** Plugins that are not installed here. */
  readonly missing: readonly string[]
}

export interface Comparison {
  readonly ours: BenchCommand
  readonly source: BenchCommand
  readonly peers: readonly BenchCommand[]
}

export function planBench(ports: Ports): BenchPlan {
  if (!existsSync(`${root}dist/lvs-checks`))
    throw new Error('dist/lvs-checks is missing, run npm run build first')
  const hasPing = findProgram('ping') !== undefined
  const lines = [...serviceLines(ports), ...hostLines(ports), ...(hasPing ? pingLines(ports) : [])]
  const called = lines.flatMap(({ peers }) => peers.map(nameOf)).filter(name => !isInstalled(name))
  return {
    launcher: { title: '/bin/true', words: ['/bin/true'], exits: [0] },
    floor: { title: 'node -e 0', words: [node, '-e', '0'], exits: [0] },
    starts: planStarts(Object.keys(registry)),
    checks: lines.map(compare),
    missing: [...new Set([...called, ...(hasPing ? [] : ['ping'])])],
  }
}

/** Calls without any work. */
export function planStarts(names: readonly string[]): BenchCommand[] {
  return names.flatMap(name =>
    [
      ['--help', '--help'],
      ['a bad call', '-w foo'],
    ].map(([what = '', words = '']) => ({
      title: `${name}, ${what}`,
      words: [`${root}dist/${name}`, ...words.split(' ')],
      exits: [3],
    })),
  )
}

interface Line {
  readonly title: string
  /** A call of our check, and those of other plugins for the same purpose. */
  readonly ours: string
  readonly peers: readonly string[]
  readonly exits: readonly number[]
}

function line(title: string, ours: string, ...peers: readonly string[]): Line {
  return { title, ours, peers, exits: [0] }
}

function serviceLines(ports: Ports): Line[] {
  const at = (port: number) => `-I 127.0.0.1 -p ${port}`
  const tcp = `-H 127.0.0.1 -p ${ports.tcp}`
  const secure = `${at(ports.https)} -S`
  const trust = `--ca-cert=${ports.authority}`
  return [
    line('TCP', `check_vip_service --tcp ${tcp}`, `check_tcp ${tcp}`),
    line('TCP with -e', `check_vip_service --tcp ${tcp} -e 220`, `check_tcp ${tcp} -e 220`),
    line(
      'HTTP',
      `check_vip_service ${at(ports.http)}`,
      `check_http ${at(ports.http)}`,
      `check_curl ${at(ports.http)}`,
    ),
    line(
      'HTTPS',
      `check_vip_service ${secure} ${trust}`,
      `check_http ${secure}`,
      `check_curl ${secure} -D ${trust}`,
    ),
    ...[40, 10_000].flatMap(size => clusterLines(`${ports.clusters}/${size}`, `${size} real servers`)),
  ]
}

/** Calls that no other plugin has. */
function clusterLines(path: string, size: string): Line[] {
  return [
    line(`keepalived.conf, ${size}`, `check_keepalived_config --copy ${path}.conf`),
    line(`drift, ${size}`, `check_ipvs_drift -f ${path}.conf --table ${path}.table`),
  ]
}

/** Calls that examine this host. They do the same work on a host without a cluster. */
function hostLines({ clusters, tcp }: Ports): Line[] {
  const found = [0, 1, 2]
  const director = `check_lvs_director --config ${clusters}/director.conf --no-log`
  const realServer = `check_lvs_realserver --vip 127.0.0.2 -p ${tcp} -w 100 -c 200`
  // The loopback does not use ARP: the check reads everything, but does not wait for answers.
  const conflict = 'check_vip_conflict -H 127.0.0.1 -I lo --director lvs1=127.0.0.2'
  return [
    { ...line('director, on it', director), exits: found },
    {
      ...line(
        'agent of a director',
        'check_lvs_cluster --agent --call check_lvs_director --call check_ipvs_drift',
      ),
      exits: [...found, 3],
    },
    {
      ...line('failover, no agent answers', 'check_lvs_failover 127.0.0.2 127.0.0.3 --check-nrpe /bin/false'),
      exits: [3],
    },
    { ...line('real server, on it', realServer), exits: found },
    { ...line('VIP conflict, nobody to ask', conflict), exits: [3] },
  ]
}

function pingLines({ tcp }: Ports): Line[] {
  const limits = '-H 127.0.0.1 -w 100,20% -c 500,60%'
  return [
    line(
      'ping, 1 packet',
      `check_vip_ping ${limits} -p 1`,
      `check_icmp ${limits} -n 1`,
      `check_ping ${limits} -p 1`,
    ),
    line('director, from outside', `check_lvs_director -H 127.0.0.1 -p ${tcp}`),
    line('real server, from outside', `check_lvs_realserver -H 127.0.0.1 -n 1 -p ${tcp}`),
  ]
}

function compare({ title, ours, peers: others, exits }: Line): Comparison {
  const [, ...argv] = ours.split(' ')
  const name = nameOf(ours)
  return {
    ours: { title, words: [`${root}dist/${name}`, ...argv], exits },
    source: { title, words: [node, `${root}plugins/${name}.ts`, ...argv], exits },
    peers: others
      .filter(call => isInstalled(nameOf(call)))
      .map(call => ({ title: nameOf(call), words: `${peers}/${call}`.split(' '), exits: [0] })),
  }
}

function nameOf(line: string): string {
  return line.split(' ', 1)[0] ?? ''
}

function isInstalled(peer: string): boolean {
  return existsSync(`${peers}/${peer}`)
}

/** All commands, in the order of a round. */
export function commandsOf(plan: BenchPlan): BenchCommand[] {
  const checks = plan.checks.flatMap(check => [check.ours, ...check.peers, check.source])
  return [plan.launcher, plan.floor, ...plan.starts, ...checks]
}
