import { afterAll, beforeAll, test } from 'vitest'
import { need } from '../../../support/need.ts'
import { startIcinga } from '../../monitoring-systems/icinga.ts'
import { type Bench, host, openBench } from './compare.ts'
import { makeRecorders, readRecorded } from './recorder.ts'

/** A CheckCommand, its variables, and the states that both the real plugin and our check give. */
type Use = readonly [command: string, variables: string, states: string]

const web = 'OK CRITICAL CRITICAL'
const connects = 'OK OK CRITICAL'
const converses = 'OK WARNING CRITICAL'

const uses: readonly Use[] = [
  ['http', '', web],
  ['http', 'http_vhost = "", http_string = "", http_auth_pair = ""', web],
  ['http', 'http_vhost = "www.example.com", http_uri = "/health", http_onredirect = "follow"', web],
  ['http', 'http_uri = "http://www.example.com/", http_port = 3128', web],
  ['http', 'http_ssl = true', web],
  ['http', 'http_ssl = true, http_sni = true, http_vhost = "www.example.com", http_port = 8443', web],
  ['http', 'http_ssl = true, http_ssl_force_tlsv1_2_or_higher = true', web],
  ['http', 'http_ssl_force_sslv3_or_higher = true', web],
  ['http', 'http_certificate = "30,14"', connects],
  ['tcp', 'tcp_port = 25', connects],
  ['tcp', 'tcp_port = 25, tcp_expect = [ "220", "ready" ], tcp_all = true', converses],
  ['ssl', '', connects],
  ['ssl', 'ssl_port = 8443, ssl_sni = "www.example.com", ssl_cert_valid_days_warn = 30', connects],
  ['udp', 'udp_port = 7000, udp_send = "ping", udp_expect = "pong"', converses],
  ['udp', 'udp_port = 7000, udp_send = "", udp_expect = ""', connects],
  ...['ping', 'ping4', 'ping6', 'hostalive', 'hostalive4', 'hostalive6'].map(
    (command): Use => [command, '', 'OK CRITICAL'],
  ),
]

/** The words that a real Icinga 2 makes of each use. */
async function expandUses(): Promise<Map<Use, string[]>> {
  using recorders = makeRecorders()
  const objects: string[] = [
    `object Host "vip" { check_command = "dummy", address = "${host.address}", address6 = "${host.address6}" }`,
    ...uses.map(
      ([command, variables], at) =>
        `object Service "${at}" { host_name = "vip", check_command = "${command}", vars = { ${variables} } }`,
    ),
  ]
  await using icinga = await startIcinga({
    files: { 'conf.d/site.conf': objects.join('\n') },
    plugins: recorders.path,
  })
  const expanded = new Map<Use, string[]>()
  for (const [at, use] of uses.entries())
    expanded.set(use, readRecorded((await icinga.force('vip', `${at}`)).output))
  return expanded
}

need(
  'peers',
  'icinga2',
  'binaries',
  'ping',
  'ipv6',
  'netns',
)('the commands of the Icinga Template Library', () => {
  let bench: Bench
  let expanded: Map<Use, string[]>
  beforeAll(async () => {
    bench = await openBench()
    expanded = await expandUses()
  }, 120_000)
  afterAll(() => bench[Symbol.asyncDispose]())

  test.concurrent.for(uses)('%s %s', async (use, { expect }) => {
    const { log, ...states } = await bench.compare(expanded.get(use) ?? [])
    expect(states, log).toEqual({ theirs: use[2], ours: use[2] })
  })
})
