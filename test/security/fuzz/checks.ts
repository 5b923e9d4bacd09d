import assert from 'node:assert'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { writeAnswer } from '../../../lib/cluster/wire/write-answer.ts'
import { failure, type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { parsePingOutput } from '../../../lib/host/requests/ping/parse/output.ts'
import { describeReply } from '../../../lib/host/requests/ping/ping.ts'
import { recorded } from '../../cluster/support.ts'
import { sourcesOf } from '../../support/config-sources.ts'
import { harmful } from '../../support/output.ts'
import { probesThatAnswer } from '../../support/probes.ts'
import { startTcp } from '../../support/tcp-server.ts'
import { vrrpConfig } from '../../support/vrrp.ts'
import { host, readFixtures, type Target } from './target.ts'

/** The other checks get changed files. With them, a whole cluster would make thousands of connections in each case. */
const fixedFile = 'fixed.conf'
const fixedConfig = vrrpConfig({ state: 'MASTER', priority: 150 })

/** Answers of a director with several problems. */
const answers = ['keepalived-killed', 'no-master', 'quorum-lost'].map(name => {
  const { reports, views, ...facts } = recorded(name)
  const history = { events: [{ time: facts.began, kind: 'MASTER', subject: 'VI_WEB' }] } as const
  return writeAnswer({
    ...facts,
    reports: reports.filter(({ host }) => host === 'd1'),
    views: [{ ...views[0], host: 'd1', history }],
  })
})

const calls = [
  `check_lvs_cluster lvs1=${fixedFile} --ssh --since 7d -t 5`,
  `check_lvs_failover lvs1=${fixedFile} lvs2=${fixedFile} --ssh -t 5`,
  'check_keepalived_config --config keepalived.conf --peer peer.conf',
  'check_ipvs_drift --config keepalived.conf -t 1',
  'check_lvs_director --config keepalived.conf --firewall -t 1',
  'check_lvs_director --config keepalived.conf --log keepalived.log -t 1',
  'check_lvs_realserver --config keepalived.conf --firewall -t 1',
  'check_vip_conflict --config keepalived.conf',
  'check_vip_ping --config keepalived.conf',
  'check_vip_service -I 192.0.2.10 -a monitor:secret -f follow -r hello -B -t 1',
  'check_vip_service --tcp -H 192.0.2.10 -p 80 -s hello -e 200 -t 1',
]

const configs = [...readFixtures('drift/running/keepalived.conf'), ...readFixtures('keepalived/valid/*.conf')]

/** What each source can contain. The first text is the usual one. */
const sources: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(Object.entries(host).map(([name, text]) => [name, [text]])),
  'keepalived.conf': configs,
  'peer.conf': configs,
  'keepalived.log': readFixtures('{log,versions}/*/*.log'),
  '/proc/net/ip_vs': [...readFixtures('drift/running/proc.txt'), ...readFixtures('ipvs/*/proc.txt')],
  '/proc/net/ip_vs_conn_sync': readFixtures('connections/*.txt'),
  agent: answers,
  ping: readFixtures('ping/*/stdout.txt'),
  server: JSON.parse(readFixtures('fuzz/answers.json').join('')),
}

/** Each check, once for each source that it reads. */
export async function listChecks(): Promise<Target[]> {
  const targets: Target[] = []
  for (const call of calls) {
    const asked = new Set<string>()
    await play(call, name => {
      asked.add(name)
      return sources[name]?.[0]
    })
    for (const source of asked) {
      const seeds = sources[source]
      if (seeds === undefined) continue
      const run = (input: string) => play(call, name => (name === source ? input : sources[name]?.[0]))
      const kind = seeds.length > 1 ? source : 'host'
      targets.push({
        name: `${call} < ${source}`,
        group: `${call.split(' ')[0]} ${kind}`,
        seeds,
        expands: seeds === configs,
        run,
      })
    }
  }
  return targets
}

type Read = (source: string) => string | undefined

async function play(call: string, read: Read): Promise<void> {
  const words = [...call.split(' '), '-vvv']
  const { stdout } = await runCheck(words, new AbortController().signal, {
    probes: replay(read),
    colour: false,
  })
  assert(!stdout.includes('internal error'), stdout.slice(0, 300))
  assert(Buffer.byteLength(stdout) < 65_536, 'NRPE would cut the output')
  assert(!harmful.test(stdout.replaceAll('\n', '')), 'the output contains markup or control characters')
  assert(!/\n.*\||\|.*\|/.test(stdout), 'the output has a | that does not begin the performance data')
}

/** A world of texts. Only connections are real, and all of them lead to a server on the loopback. */
function replay(read: Read): Probes {
  const missing = failure('missing', 'it does not exist')
  const answer = async <T>(source: string, make: (bytes: Buffer) => T): Promise<Outcome<T>> => {
    const text = source === fixedFile ? fixedConfig : read(source)
    return text === undefined ? missing : success(make(Buffer.from(text, 'latin1')))
  }
  const connect = async <T>(ask: (target: { host: string; port: number }) => Promise<T>) => {
    const bytes = Buffer.from(read('server') ?? '', 'latin1')
    await using server = await startTcp(socket => socket.once('data', () => socket.end(bytes)))
    return await ask({ host: server.host, port: server.port })
  }
  return {
    ...probesThatAnswer(missing),
    readFile: path => answer(path, bytes => bytes),
    readFileStart: path => answer(path, bytes => bytes),
    readFileEnd: path => answer(path, bytes => ({ bytes, offset: 0, modified: Date.now() })),
    listDirectory: path => answer(path, bytes => bytes.toString().split('\n')),
    command: (program, argv) =>
      answer(program === 'ssh' ? 'agent' : [program, ...argv].join(' '), bytes => ({
        exitCode: 0,
        signal: undefined,
        stdout: bytes.toString(),
        stderr: '',
        cut: false,
      })),
    configFiles: path =>
      answer(path, bytes => ({
        sources: sourcesOf(bytes.toString('latin1')),
        configId: 'lvs1',
        version: '2.2.7',
        diagnostics: [],
      })),
    ping: request =>
      answer('ping', bytes => describeReply(request, parsePingOutput(bytes.toString(), request.packets))),
    match: realProbes.match,
    http: (request, deadline) => connect(target => realProbes.http({ ...request, target }, deadline)),
    tcp: (request, deadline) => connect(target => realProbes.tcp({ ...request, target }, deadline)),
  }
}
