import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { need } from '../../../support/need.ts'
import { until } from '../../../support/until.ts'
import { startNagios } from '../../monitoring-systems/nagios.ts'
import { type Bench, host, openBench } from './compare.ts'
import { makeRecorders, readRecorded } from './recorder.ts'

/** A check_command, the states that the real plugin gives, and ours if they differ on purpose. */
type Use = readonly [checkCommand: string, theirs: string, ours?: string]

const web = 'OK CRITICAL CRITICAL'
const refused = 'UNKNOWN UNKNOWN UNKNOWN'
const alwaysDown = 'CRITICAL CRITICAL CRITICAL'

/** Each command has a twin with `_4`. The quotes in an argument make several words of it. */
const twins: readonly Use[] = [
  ['check_http', web],
  ['check_http!-u/missing', 'WARNING CRITICAL CRITICAL'],
  ['check_httpname', web],
  ["check_httpname!-u' '/health", web],
  ['check_http2', web],
  ['check_http2!www.example.com!5!8', web],
  ['check_http2!www.example.com!5!8!-sabsent', alwaysDown],
  ['check_squid!3128!http://www.example.com/', web],
  // check_http asks port 0, and blames the server.
  ['check_squid', alwaysDown, refused],
  ['check_https', web],
  ['check_https!-C 30', 'OK OK CRITICAL'],
  ['check_https_hostname', web],
  ['check_https_hostname!-p 8443', web],
  ['check_https_auth', web],
  ['check_https_auth!monitor:s3cret', web],
  ['check_https_auth!monitor:s3cret!-u/private', web],
  ['check_https_auth!!-u/private', 'WARNING CRITICAL CRITICAL'],
  ['check_cups', web],
  ['check_cups!-t 5', web],
  ['check_tcp', refused],
  ['check_tcp!25', 'OK OK CRITICAL'],
  ['check_tcp!25!-e220', 'OK WARNING CRITICAL'],
  ['check_udp!7000', refused],
  ["check_udp!7000!-sping' '-epong", 'OK WARNING CRITICAL'],
  ['check_ping', 'UNKNOWN UNKNOWN'],
  ['check_ping!2000.0,20%!3000.0,60%', 'OK CRITICAL'],
  ...['host', 'printer', 'switch', 'router'].map((kind): Use => [`check-${kind}-alive`, 'OK CRITICAL']),
]

const uses: readonly Use[] = [
  ...twins,
  ...twins.map(([command, ...states]): Use => [command.replace(/^[^!]+/, '$&_4'), ...states]),
  ['check_https_auth_hostname', web],
  ['check_https_auth_hostname!monitor:s3cret!-u/private', web],
  // Debian's command lacks a $, so Nagios expands none of its macros.
  ['check_https_auth_hostname_4!monitor:s3cret', alwaysDown, refused],
  ['check_http!-p 8080', web],
  ['check_http!-u /health', web],
  ['check_http!-e 503', 'CRITICAL OK CRITICAL'],
  ['check_http!-H www.example.com', web],
  ['check_http!-p 8080 -u /missing', refused],
  // This certificate only names the site, and check_http accepts any certificate.
  ['check_https!-p 8443', web, alwaysDown],
  ["check_https!-p8443' '-Hwww.example.com", web],
]

const readCommands = (): string =>
  ['http', 'tcp_udp', 'ping']
    .map(name => readFileSync(`/etc/nagios-plugins/config/${name}.cfg`, 'utf8'))
    .join('\n')

/** The words that a real Nagios makes of each use. */
async function expandUses(): Promise<Map<string, string[]>> {
  using recorders = makeRecorders()
  const define = (type: string, ...lines: string[]): string =>
    `define ${type} {\n${[...lines, `host_name ${host.name}`, 'max_check_attempts 1', 'check_period 24x7'].join('\n')}\n}\n`
  const services: string[] = uses.map(([command], at) =>
    define('service', `service_description ${at}`, `check_command ${command}`, 'check_interval 600'),
  )
  await using nagios = await startNagios({
    files: {
      'stock.cfg': readCommands().replaceAll('/usr/lib/nagios/plugins', recorders.path),
      'site.cfg': define('host', `address ${host.address}`) + services.join(''),
    },
  })
  const results = await until('a result of each service', () => {
    const found = nagios.status().services
    return found.every(({ hasBeenChecked }) => hasBeenChecked) ? found : undefined
  })
  return new Map(
    results.map(({ service, output }) => [uses[Number(service)]?.[0] ?? '', readRecorded(output)]),
  )
}

need(
  'peers',
  'nagios4',
  'binaries',
  'ping',
  'netns',
)("Debian's commands for Nagios", () => {
  let bench: Bench
  let expanded: Map<string, string[]>
  beforeAll(async () => {
    bench = await openBench()
    expanded = await expandUses()
  }, 60_000)
  afterAll(() => bench[Symbol.asyncDispose]())

  test('all 32 are used here', () => {
    const names = [...readCommands().matchAll(/^\s*command_name\s+(\S+)/gm)].map(([, name]) => name)
    expect(names).toHaveLength(32)
    expect(new Set(uses.map(([command]) => command.split('!')[0]))).toEqual(new Set(names))
  })

  test.concurrent.for(uses)('%s', async ([command, theirs, ours = theirs], { expect }) => {
    const { log, ...states } = await bench.compare(expanded.get(command) ?? [])
    expect(states, log).toEqual({ theirs, ours })
  })
})
