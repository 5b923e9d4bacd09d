/** The monitoring host, whose check_nrpe runs the real `check_ipvs_drift --agent` on doubles of the directors. */
import { check } from '../../../lib/checks/ipvs-drift/check.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import { type Host, makeHost } from '../../support/drift.ts'
import { makeStateDirectory } from '../../support/probes.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { kernel, onDirector, onHost, real, titles, vip, virtual } from './situations.ts'

export interface Cluster {
  /** The table of each director. Others do not answer. */
  tables: Readonly<Record<string, string>>
  readonly config?: string
  /** What the real servers answer to the directors, and to the monitoring host. */
  readonly toDirectors?: Host['answers']
  toMonitor?: Host['answers']
  /** The output of check_lvs_realserver. */
  readonly agent?: string
}

const health = 'HTTP_GET {\nurl {\npath /health\nstatus_code 200\n}\n}'
export const servers = [11, 12, 13, 14].map(end => `192.0.2.${end}:80`)
const blocks = servers.map(each => real(each.replace(':', ' '), health))
export const four = virtual('192.0.2.10 80', 'sorry_server 192.0.2.99 80', ...blocks)
export const having = (...up: string[]) => kernel(`-t ${vip} -s rr`, ...up)
export const onBoth = (table: string) => ({ lvs1: table, lvs2: table })
export const page = (status: number) => `HTTP/1.1 ${status} X\r\n\r\n`
export const [healthy, withoutFirst] = [having(...servers), having(...servers.slice(1))]
const silence = failure('timeout', 'no answer')

/** @param asked gets `HOST COMMAND` for each call of check_nrpe */
export function monitorOf(cluster: Cluster, asked: string[] = []): Probes {
  const print = (stdout: string) =>
    success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false })
  const command: Probes['command'] = async (_, words) => {
    const [host = '', name] = ['-H', '-c'].map(option => words[words.indexOf(option) + 1])
    asked.push(`${host} ${name}`)
    const table = cluster.tables[host]
    if (table === undefined)
      return print(
        (name !== 'lvs_pools' && cluster.agent) ||
          'CHECK_NRPE STATE CRITICAL: Socket timeout after 19 seconds.\n',
      )
    const { argv = [], probes } = onHost(
      {
        config: cluster.config ?? four,
        files: { '/proc/net/ip_vs': titles },
        commands: { 'ipvsadm -Sn': { stdout: table } },
        answers: cluster.toDirectors,
      },
      ...['--ipvsadm', '--agent', '-w', '50:'],
    )
    return print((await run(check, argv, new AbortController().signal, { probes, colour: false })).stdout)
  }
  const tcp: Probes['tcp'] = (...given) => makeHost({ answers: cluster.toMonitor }).probes.tcp(...given)
  return { ...makeHost({}).probes, command, tcp, store: makeStateDirectory() }
}

const directors = ['--remote', '--director', 'lvs1', '--director', 'lvs2']
export const ofPool = [...directors, '--pool', vip]
export const ofServer = (end: number) => [
  ...[...directors, '--realserver', `192.0.2.${end}`, '--nrpe', 'check_lvs_realserver'],
  ...['--health-check', `HTTP_GET 192.0.2.${end}:80 /health`],
]
const pool = (cluster: Cluster, ...more: string[]) => ({
  argv: [...ofPool, ...more],
  probes: monitorOf(cluster),
})
const server = (cluster: Cluster, answer?: NonNullable<Host['answers']>[string]) => ({
  argv: ofServer(11),
  probes: monitorOf({
    ...cluster,
    toMonitor: answer === undefined ? undefined : { '192.0.2.11:80': answer },
  }),
})
const answering = (answer: NonNullable<Host['answers']>[string]) =>
  Object.fromEntries(servers.map(each => [each, answer]))
const stopped =
  'LVS REALSERVER CRITICAL - nothing listens on port 80 of 192.0.2.10: nginx.service was stopped 1 s ago | load1=0\nhint: Start it: systemctl start nginx.service\nmore: lvs-checks explain service-down\n'

export const remote: Scenarios = {
  '--remote: a healthy pool': { ...pool({ tables: onBoth(healthy) }), state: 'OK', names: ['4 of 4'] },
  '--remote: a pool with half of its servers': {
    ...pool({ tables: onBoth(having(...servers.slice(2))) }),
    state: 'OK',
  },
  '--remote: a pool with less than half': {
    ...pool({ tables: onBoth(having(...servers.slice(3))) }),
    state: 'WARNING',
    rules: ['servers-up'],
    names: ['lvs1 and lvs2', '1 of 4'],
  },
  '--remote: a stricter threshold than that of the directors': {
    ...pool({ tables: onBoth(withoutFirst) }, '-w', '100:', '--up-critical', '4:'),
    state: 'CRITICAL',
    rules: ['servers-up'],
    names: ['3 of 4'],
  },
  '--remote: a looser threshold than that of the directors': {
    ...pool({ tables: onBoth(having(...servers.slice(3))) }, '-w', '25:'),
    state: 'OK',
  },
  '--remote: no threshold hides an outage': {
    ...pool({ tables: onBoth(having('192.0.2.99:80')) }, '-w', '25:'),
    state: 'CRITICAL',
    rules: ['sorry-server-active'],
  },
  '--remote: only the sorry server is left': {
    ...pool({ tables: onBoth(having('192.0.2.99:80')) }),
    state: 'CRITICAL',
    rules: ['sorry-server-active'],
  },
  '--remote: the standby has an empty table, which is its own fault': {
    ...pool({ tables: { lvs1: healthy, lvs2: '' } }),
    state: 'OK',
  },
  '--remote: no director answers': {
    ...pool({ tables: {} }),
    state: 'UNKNOWN',
    rules: ['pools-unknown'],
    names: ['Socket timeout'],
  },
  '--remote: a healthy real server': { ...server({ tables: onBoth(healthy) }, page(200)), state: 'OK' },
  '--remote: the server names the cause': {
    ...server({ tables: onBoth(withoutFirst), agent: stopped }),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['nginx.service was stopped'],
  },
  '--remote: a removed server loses its VIP too': {
    ...server(
      {
        tables: onBoth(withoutFirst),
        agent: 'LVS REALSERVER CRITICAL - the VIP is missing\nmore: lvs-checks explain vip-not-bound\n',
      },
      page(502),
    ),
    state: 'CRITICAL',
    rules: ['real-server-missing'],
    names: ['the VIP is missing'],
  },
  '--remote: the server answers 502': {
    ...server({ tables: onBoth(withoutFirst) }, page(502)),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['502'],
  },
  '--remote: one director has removed a server that answers': {
    ...server({ tables: { lvs1: healthy, lvs2: withoutFirst } }, page(200)),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['on lvs2'],
  },
  '--remote: a failing server is still in use': {
    ...server({ tables: onBoth(healthy) }, page(500)),
    state: 'CRITICAL',
    rules: ['health-check-fails'],
  },
  '--remote: only the directors reach the server': {
    ...server({ tables: onBoth(healthy) }, silence),
    state: 'OK',
  },
  '--remote: only the directors may ask for the page': {
    ...server({ tables: onBoth(healthy) }, page(403)),
    state: 'OK',
  },
  '--remote: a firewall refuses this host': {
    ...server({ tables: onBoth(healthy), agent: 'LVS REALSERVER OK - port 80 open\n' }),
    state: 'OK',
  },
  '--remote: neither the server nor a director answers': {
    ...server({ tables: {} }, silence),
    state: 'WARNING',
    rules: ['health-check-fails'],
  },
  '--remote: a director that reaches no server blames none': {
    ...server(
      { tables: { lvs1: healthy, lvs2: having('192.0.2.99:80') }, toDirectors: answering(silence) },
      page(200),
    ),
    state: 'OK',
  },
  '--remote: a lost quorum is no fault of a healthy server': {
    ...server(
      { config: four.replace('sorry', 'quorum 4\nsorry'), tables: onBoth(having('192.0.2.99:80')) },
      page(200),
    ),
    state: 'OK',
  },
  '--remote: the server has left the cluster': {
    ...server({ config: virtual('192.0.2.10 80', ...blocks.slice(1)), tables: onBoth(withoutFirst) }),
    state: 'WARNING',
    rules: ['not-in-cluster'],
  },
  '--only-differences: an empty pool has its own service': {
    ...onDirector(four, having('192.0.2.99:80'), '--only-differences'),
    state: 'OK',
  },
  '--only-differences: another scheduler': {
    ...onDirector(four, withoutFirst.replace('-s rr', '-s lc'), '--only-differences'),
    state: 'WARNING',
    rules: ['scheduler-differs'],
  },
  '--only-differences: an empty table': {
    ...onDirector(four, '', '--only-differences'),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
  },
  '--only-differences: a server on the loopback has no service': {
    ...onDirector(virtual('192.0.2.10 80', real('127.0.0.1 80'), ...blocks), healthy, '--only-differences'),
    state: 'WARNING',
    rules: ['real-server-missing'],
  },
}
