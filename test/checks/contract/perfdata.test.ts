import { readFileSync, rmSync } from 'node:fs'
import { afterAll, describe, expect, test } from 'vitest'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { failure, failureKinds } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { makeCertificates } from '../../support/certificates.ts'
import { checks, examples, variants } from '../../support/contract.ts'
import { makeHost } from '../../support/drift.ts'
import { startSite } from '../../support/http-server.ts'
import { parseOutput } from '../../support/output.ts'
import { parsePerfdata } from '../../support/perfdata.ts'
import { deafProbes, probesThatAnswer } from '../../support/probes.ts'
import { runScenario, savedFacts } from '../../support/scenario.ts'
import { takeSample } from '../../support/sweep.ts'
import { behaviours, findRefusingPort, startTcp } from '../../support/tcp-server.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { server, tableOf } from '../ipvs-drift/load.ts'
import { real, titles, virtual, web } from '../ipvs-drift/situations.ts'

// PNP4Nagios stores the values of a service by their position. stable-labels.ts tests the same promise with all scenarios.

const refusing: Probes = probesThatAnswer(failure('refused', 'connection refused'))

async function call(line: string, probes: Probes, signal = new AbortController().signal) {
  const { stdout } = await runCheck(line.trim().split(/ +/), signal, { probes, colour: false })
  return stdout
}

async function measure(line: string, probes: Probes, signal?: AbortSignal) {
  const { state, perfdata } = parseOutput(await call(line, probes, signal))
  const values = Object.fromEntries(perfdata.map(({ label, value }) => [label, value]))
  return { state, labels: perfdata.map(({ label }) => label), values }
}

test('each mode lists its labels, unless it passes on the output of another check', () => {
  const without = variants.filter(({ mode }) => mode.listLabels === undefined)
  expect(without.map(({ title }) => title)).toEqual(['check_lvs_cluster --relay'])
})

test.each(takeSample(examples, 6))(
  '$title: the same labels after each failure, and without a result',
  async example => {
    const line = [example.variant.check.name, ...example.argv].join(' ')
    const { labels } = await measure(line, deafProbes, AbortSignal.abort())
    for (const kind of failureKinds)
      expect((await measure(line, probesThatAnswer(failure(kind, 'it fails')))).labels, kind).toEqual(labels)
  },
)

/** Never change these lists: a new label goes to the end. Those after `+` are newer than 0.13.0. */
describe('the labels keep their released order', () => {
  const split = (labels: string): string[] => labels.split(/,\s*| \+ /)
  const load = 'load1, load5, load15, vips, vips_bound'
  const phases = 'time_connect, time_firstbyte, time_transfer'
  const counts = 'errors, warnings, advice, files, lines, vrrp_instances, virtual_servers, real_servers'
  const totals = 'virtual_servers, real_servers, real_servers_up, differences'
  const [service, realServer] = ['check_vip_service -H 192.0.2.10', 'check_lvs_realserver -p 80']

  test.each([
    ['check_vip_ping 192.0.2.10', 'rta, pl, rtmin, rtmax'],
    ['check_vip_ping b a', 'b_rta, b_pl, b_rtmin, b_rtmax, a_rta, a_pl, a_rtmin, a_rtmax'],
    ['check_vip_conflict 192.0.2.10', 'holders, replies, time'],
    ['check_vip_conflict 2001:db8::10', 'holders, replies'],
    [service, 'time, size'],
    [`${service} -E`, `time, size, ${phases}`],
    [
      `${service} -E -C 30 -u /a`,
      'time, certificate_days, size, time_connect, time_ssl, time_firstbyte, time_transfer',
    ],
    [`${service} -C 30`, 'certificate_days + time'],
    [`${service} -C 30 -w 1`, 'certificate_days, time'],
    [
      `${service} -E --connections 2 --realserver a`,
      `failed, time, time_max, connections, ${phases}, a:80_time`,
    ],
    [`${service} --tcp -p 993 -D 30 --realserver a:1`, 'time, certificate_days, a:1_time'],
    [`${service} --udp -p 7 -s a -e a`, 'time'],
    [`${service} --dns -l a --transport both --realserver a`, 'time, a:53_time, tcp_time, tcp_a:53_time'],
    ['check_lvs_director -H 192.0.2.11', 'rta, pl, connect'],
    [`${realServer} -H 192.0.2.11 -p 443 -u /`, 'rta, pl, rtmin, rtmax, port443_time, http_time, http_size'],
    [`${realServer} --vip 192.0.2.10`, `${load}, services, services_listening + vips_not_on_lo`],
    [`${realServer} --vip 192.0.2.10 --method TUN`, `${load}, vips_not_on_lo, services, services_listening`],
    [
      `${realServer} --method NAT --vip-script a --backup b`,
      `${load}, services, services_listening, gateway_is_vip, backup_age`,
    ],
    ['check_ipvs_drift', `${totals}, active_connections, inactive_connections`],
    ['check_keepalived_config --backup b', `${counts}, backup_age`],
    [
      'check_lvs_cluster --site a',
      'faults, alarms, request_rate, failed_requests, request_time, connection_rate',
    ],
    ['check_lvs_cluster --site a --about redundancy', 'faults, alarms'],
    ['check_lvs_failover --site a', 'weaknesses, failures, unsafe, unknown, longest_gap'],
  ])('%s', async (line, labels) => {
    expect((await measure(line, refusing)).labels).toEqual(split(labels))
  })

  const ofDirector = 'vips, vips_bound, conns, inpkts, outpkts, inbytes, outbytes'
  test.each([
    [[], `${ofDirector}, log_errors, conntrack, transitions`],
    [['--no-log'], `${ofDirector}, conntrack`],
    [['--no-keepalived'], `${ofDirector}, conntrack + log_errors, transitions`],
  ])('check_lvs_director %j', async (argv, labels) => {
    const [check] = checks.filter(({ name }) => name === 'check_lvs_director')
    const facts: unknown = JSON.parse(
      readFileSync(`${savedFacts}/check_lvs_director/well-master.json`, 'utf8'),
    )
    const { perfdata = [] } = check ? await runScenario(check, { argv, facts }) : {}
    expect(parsePerfdata(perfdata.join(' ')).map(({ label }) => label)).toEqual(split(labels))
  })
})

describe('check_ipvs_drift', () => {
  const all = '--per-service --per-real-server --counters --up-warning 1: --server-connections-warning 99'
  const withSorry = (more: string) =>
    virtual(
      '192.0.2.10 80',
      `sorry_server 192.0.2.99 80\n${more}`,
      real('192.0.2.11 80'),
      real('192.0.2.12 80'),
    )
  const measureOn = (config: string, table: string | undefined, options = all) => {
    const files = { '/proc/net/ip_vs': table ?? failure('denied', 'permission denied') }
    const { probes, argv } = makeHost({ config, files })
    return measure(`check_ipvs_drift ${argv.join(' ')} --no-health-checks ${options}`, probes)
  }
  const healthy: string = tableOf(server('0B', 1), server('0C', 2))

  test.each(['', all])(
    'an unreadable --table gives no labels, because its format decides them: %s',
    async options => {
      const measureSaved = (files: Record<string, string>) => {
        const { probes, argv } = makeHost({ config: web, files })
        return measure(
          `check_ipvs_drift ${argv.join(' ')} --table /t ${options.replace('--counters', '')}`,
          probes,
        )
      }
      const { labels } = await measureSaved({ '/t': healthy })
      expect(labels).toContain('real_servers_up')
      for (const files of [{ '/t': 'junk\n' }, { '/t': '' }, {}] as Record<string, string>[])
        expect(await measureSaved(files)).toMatchObject({ state: 'UNKNOWN', labels: [] })
    },
  )

  test.each([web, withSorry(''), withSorry('sorry_server_inhibit')])(
    'the file decides the labels, and the table does not (%#)',
    async config => {
      const { labels } = await measureOn(config, healthy)
      const tables = [
        tableOf(server('0C', 2), server('0B', 1)),
        tableOf(server('0C', 2)),
        tableOf(server('63', 5)),
        tableOf(server('0B', 1), server('0D', 1), server('0C', 2)),
        titles,
        undefined,
      ]
      for (const table of tables) expect((await measureOn(config, table)).labels, table).toEqual(labels)
    },
  )

  test('the order of the options is the released one, and the sorry server follows them', async () => {
    const { labels, values } = await measureOn(withSorry(''), healthy)
    const of = (prefix: string, names: readonly string[]) =>
      names.map(name => `192.0.2.10:80 TCP ${prefix}${name}`)
    const connections = ['active_connections', 'inactive_connections']
    const counters = ['packets_in', 'packets_out', 'bytes_in', 'bytes_out']
    const ofServer = ['weight', ...connections, ...counters]
    expect(labels.slice(6)).toEqual([
      '192.0.2.10:80 TCP',
      ...of('', connections),
      ...counters,
      ...of('', ['real_servers_up', '192.0.2.11:80 connections', '192.0.2.12:80 connections', ...counters]),
      ...of('192.0.2.11:80 ', ofServer),
      ...of('192.0.2.12:80 ', ofServer),
      ...of('192.0.2.99:80 ', ['connections', ...ofServer]),
    ])
    expect(values['192.0.2.10:80 TCP 192.0.2.99:80 weight']).toBe(0)
  })

  test('perfdata that is too long ends at the same label, whatever the values are', async () => {
    const ports = Array.from({ length: 400 }, (_, at) => at + 1)
    const config = ports.map(port => virtual(`192.0.2.10 ${port}`, real('192.0.2.11 80'))).join('')
    const entry = (port: number) =>
      `TCP  C000020A:${port.toString(16).toUpperCase().padStart(4, '0')} rr\n${server('0B', 999_999)}`
    const { labels } = await measureOn(config, titles + ports.map(entry).join(''), '--per-real-server')
    expect(labels.length).toBeGreaterThan(500)
    expect(labels.length).toBeLessThan(3 * ports.length)
    expect((await measureOn(config, undefined, '--per-real-server')).labels).toEqual(labels)
  })

  test('labels with :: come last, in the text and in JSON', async () => {
    using folder = makeDirectory()
    const services = ['[2001:db8::10]:80', '192.0.2.10:80', '[2001:db8::11]:80']
    const rules: string = folder.write('rules', services.map(each => `-A -t ${each} -s rr\n`).join(''))
    const line = `check_ipvs_drift --config ${rules} --table ${rules} --per-service`
    const { labels } = await measure(line, realProbes)
    expect(labels.slice(4)).toEqual(['192.0.2.10:80 TCP', '[2001:db8::10]:80 TCP', '[2001:db8::11]:80 TCP'])
    const { perfdata } = JSON.parse(await call(`${line} --output json`, realProbes))
    expect(parsePerfdata(perfdata.join(' ')).map(({ label }) => label)).toEqual(labels)
  })
})

test('check_keepalived_config: a missing backup and a missing file keep the labels', async () => {
  using folder = makeDirectory()
  const files: string[] = ['backup', 'keepalived.conf'].map(name => folder.write(name, web))
  const line = `check_keepalived_config --backup ${files[0]} --config ${files[1]}`
  const { labels, values } = await measure(line, realProbes)
  expect(Object.values(values)).not.toContain(undefined)
  for (const file of files) {
    rmSync(file)
    expect(await measure(line, realProbes)).toMatchObject({ labels, values: { backup_age: undefined } })
  }
})

describe('check_vip_service against real servers', () => {
  const certificates = makeCertificates()
  afterAll(() => certificates.remove())
  const tls = { identity: certificates.valid }

  test.concurrent.each([
    '-E -S',
    '-C 30',
    '-E -C 30 -u /chunked --realserver 127.0.0.1',
    '-E -S --connections 3',
    '--tcp -D 30',
  ])('%s: refused, silent, reset, without TLS, expired, and an unknown name', async options => {
    const ask = (port: number, seconds = 1, host = '127.0.0.1') =>
      measure(
        `check_vip_service -H ${host} -p ${port} -t ${seconds} --ca-cert ${certificates.authority.certFile} ${options}`,
        realProbes,
      )
    // Each server has its own port, which is a part of the labels of a real server.
    const general = (labels: readonly string[]) => labels.map(label => label.replace(/:\d+/, ''))
    await using healthy = await startSite({ tls })
    await using plain = await startSite()
    await using expired = await startSite({ tls: { identity: certificates.expired } })
    await using silent = await startTcp(behaviours.silent)
    await using resets = await startTcp(behaviours.resets)
    const usual = await ask(healthy.port, 60)
    expect(usual.state).toBe('OK')
    expect(Object.values(usual.values)).not.toContain(undefined)
    const ports = [await findRefusingPort(), ...[silent, resets, plain, expired].map(({ port }) => port)]
    const failed = await Promise.all([...ports.map(port => ask(port)), ask(healthy.port, 1, 'vip.invalid')])
    for (const { state, labels } of failed) {
      expect(state).not.toBe('OK')
      expect(general(labels)).toEqual(general(usual.labels))
    }
  })

  test('a missing value is U without a unit, and Prometheus gets no series for it', async () => {
    const line = `check_vip_service -H 127.0.0.1 -p ${await findRefusingPort()}`
    expect((await call(line, realProbes)).split('\n')[0]).toMatch(/ \| time=U;;;0;10 size=U$/)
    expect(JSON.parse(await call(`${line} --output json`, realProbes)).perfdata).toEqual([
      'time=U;;;0;10',
      'size=U',
    ])
    expect(await call(`${line} --output prometheus`, realProbes)).not.toMatch(/label=|NaN/)
  })

  test('real servers that the check had no time to ask keep their labels', async () => {
    const servers = Array.from({ length: 20 }, (_, at) => `192.0.2.${at + 101}`)
    const { probes } = makeHost({
      config: virtual('192.0.2.10 80', ...servers.map(each => real(`${each} 80`))),
    })
    const tcp: Probes['tcp'] = async () => {
      await new Promise(resolve => setTimeout(resolve, 1_100))
      return failure('timeout', 'no answer')
    }
    const line = 'check_vip_service --tcp -H 192.0.2.10 -p 80 -t 2 --connections 100 --config keepalived.conf'
    const output: string = await call(line, { ...refusing, configFiles: probes.configFiles, tcp })
    expect(output).toContain('no time to ask 12 more real servers')
    const labels = parseOutput(output).perfdata.map(({ label }) => label)
    expect(labels.slice(4)).toEqual(servers.map(each => `${each}:80_time`))
  })
})
