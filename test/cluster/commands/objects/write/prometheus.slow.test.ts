import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { parse, stringify } from 'yaml'
import { renderGrafanaFiles } from '../../../../../lib/cluster/commands/objects/write/grafana.ts'
import { renderPrometheusFiles } from '../../../../../lib/cluster/commands/objects/write/prometheus.ts'
import { ignoreExpiring } from '../../../../../lib/cluster/model/certificates.ts'
import { families } from '../../../../../lib/cluster/report/metrics/families.ts'
import type { Snapshot } from '../../../../../lib/cluster/wire/snapshot.ts'
import { splitWords } from '../../../../../lib/plugin/text/shell-word.ts'
import { freePort, startDaemon } from '../../../../integration/monitoring-systems/daemon.ts'
import { readRecording } from '../../../../lab/runner/recordings.ts'
import { openSnapshot } from '../../../../lab/runner/snapshot-files.ts'
import { runBinary, runProgram } from '../../../../support/binary.ts'
import { need } from '../../../../support/need.ts'
import { siteOf } from '../../../../support/plan.ts'
import { makeDirectory } from '../../../../support/temporary.ts'
import { until } from '../../../../support/until.ts'
import { withCertificates } from '../../../certificates.ts'
import { measured, planned, renderMetrics, unreadable, weak } from '../../../metrics/scenes.ts'
import { snapshotWithTraffic } from '../../../metrics/traffic.ts'
import { healthy, recorded } from '../../../support.ts'

const renderRules = (site: string): string =>
  renderPrometheusFiles(siteOf(site), { site: '/etc/lvs-checks/shop.yaml' })[0]?.text ?? ''

/** Each scene is a cluster of its own, with the alerts that it must have. */
const scenes: Readonly<Record<string, readonly [Snapshot, ...alerts: string[]]>> = {
  healthy: [measured],
  'failed-over': [recorded('failover')],
  planned: [planned],
  database: [openSnapshot(readRecording('shapes/dr-primary-only/healthy').looks.nrpe ?? '')],
  outage: [recorded('no-master'), 'LvsClientsNotServed'],
  expired: [recorded('certificate-expired'), 'LvsCertificateExpires', 'LvsClientsNotServed'],
  expiring: [
    ignoreExpiring(withCertificates({ vip: 9.5, r1: 9.5, r2: 9.5 }, { ...healthy, ended: Date.now() })),
    'LvsCertificateExpires',
  ],
  errors: [snapshotWithTraffic({ share: 1 }), 'LvsClientsNotServed'],
  burst: [snapshotWithTraffic({ share: 1, harmed: 3 })],
  connections: [snapshotWithTraffic({}, {}, 'connections')],
  slow: [recorded('slow-page'), 'LvsClientsDegraded'],
  stopped: [recorded('keepalived-stopped'), 'LvsReserveReduced'],
  weak: [weak, 'LvsReserveReduced'],
  unchecked: [recorded('config-unreadable'), 'LvsReserveUnknown'],
  unreadable: [unreadable, 'LvsClientsUnknown', 'LvsReserveUnknown'],
  stale: [measured, 'LvsMetricsStale'],
}

interface Series {
  readonly metric: Readonly<Record<string, string>>
  readonly value: readonly [time: number, value: string]
}

interface Alert {
  readonly state: string
  readonly labels: Readonly<Record<string, string>>
  readonly annotations: Readonly<Record<string, string>>
}

interface Rule {
  readonly state: string
  readonly lastEvaluation: string
  readonly alerts: readonly Alert[]
}

interface DashboardPanel {
  readonly title: string
  readonly targets?: readonly { readonly expr: string; readonly legendFormat: string }[]
}

need('prometheus', 'exporter')('a Prometheus that scrapes node_exporter', () => {
  const stack = new AsyncDisposableStack()
  const texts = new Map<string, string>()
  let [api, moment] = ['', 0]
  let alerts: readonly Alert[] = []
  const get = async <Data>(path: string): Promise<Data> => {
    const answer = (await (await fetch(`${api}/${path}`)).json()) as { data: Data; error?: string }
    if (answer.error !== undefined) throw new Error(`${decodeURIComponent(path)}: ${answer.error}`)
    return answer.data
  }
  const query = async (expr: string): Promise<Series[]> =>
    (await get<{ result: Series[] }>(`query?time=${moment / 1000}&query=${encodeURIComponent(expr)}`)).result
  /** Only LvsMetricsMissing can be pending, after a scrape that has failed. */
  const readAlerts = async (): Promise<Alert[] | undefined> => {
    const { groups } = await get<{ groups: { rules: Rule[] }[] }>('rules')
    const rules = groups.flatMap(group => group.rules)
    const isSettled = ({ state, lastEvaluation }: Rule) =>
      state !== 'pending' && Date.parse(lastEvaluation) > moment
    return rules.every(isSettled) ? rules.flatMap(rule => rule.alerts) : undefined
  }
  const listFiring = (cluster: string): Alert[] =>
    alerts.filter(({ labels, state }) => labels.cluster === cluster && state === 'firing')

  beforeAll(async () => {
    const [files, server] = [stack.use(makeDirectory()), stack.use(makeDirectory())]
    for (const [name, [facts]] of Object.entries(scenes)) {
      texts.set(name, renderMetrics(facts, name, Date.now() - (name === 'stale' ? 3_600_000 : 0)))
      files.write(`lvs-${name}.prom`, texts.get(name) ?? '')
      server.write(`${name}.rules.yml`, renderRules(`{ cluster: ${name}, check: { attempts: 1 } }`))
    }
    const [exporter, own] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`]
    const collector = ['disable-defaults', 'textfile', `textfile.directory=${files.path}`]
    const words = [`--web.listen-address=${exporter}`, ...collector.map(each => `--collector.${each}`)]
    stack.use(
      await startDaemon(['prometheus-node-exporter', ...words], { folder: files.path, ready: () => true }),
    )
    const config = {
      global: { scrape_interval: '2s', evaluation_interval: '1s' },
      rule_files: ['*.rules.yml'],
      scrape_configs: [{ job_name: 'node', static_configs: [{ targets: [exporter] }] }],
    }
    api = `http://${own}/api/v1`
    const command = [
      'prometheus',
      `--config.file=${server.write('prometheus.yml', stringify(config))}`,
      `--storage.tsdb.path=${server.path}/data`,
      `--web.listen-address=${own}`,
    ]
    stack.use(await startDaemon(command, { folder: server.path, ready: () => true }))
    // A rate needs two scrapes. All queries ask about this moment, because a later scrape may fail on a busy machine.
    const isScraped = async (): Promise<true | undefined> => {
      moment = Date.now() - 2_000
      const series = await query('count_over_time(lvs_cluster_state[5m]) >= 2 and on () up == 1')
      return series.length > 0 || undefined
    }
    await until('two scrapes', () => isScraped().catch(() => undefined), 60)
    alerts = await until('all rules to see the metrics', readAlerts, 50)
  }, 120_000)
  afterAll(() => stack.disposeAsync())

  /** The panels with the queries that Grafana sends for a cluster. */
  function listQueries(cluster: string): { title: string; expr: string; legendFormat: string }[] {
    const { panels } = JSON.parse(renderGrafanaFiles(siteOf('cluster: shop'))[0]?.text ?? '')
    const fill = (expr: string): string =>
      expr.replaceAll('$cluster', cluster).replaceAll('$service', '.*').replaceAll('$__rate_interval', '5m')
    return (panels as DashboardPanel[]).flatMap(({ title, targets = [] }) =>
      targets.map(each => ({ ...each, title, expr: fill(each.expr) })),
    )
  }
  /** The labels and the value of each result of the first query of a panel. */
  async function show(title: string, cluster: string): Promise<string[]> {
    const series = await query(listQueries(cluster).find(each => each.title === title)?.expr ?? '')
    return series.map(({ metric, value }) => [...Object.values(metric), value[1]].join(' '))
  }

  test('the files of all clusters arrive whole, and promtool has no remark about them', async () => {
    const lines = [...texts.values()].join('').match(/^lvs_/gm)
    expect((await query('count({__name__=~"lvs_.*"})'))[0]?.value[1]).toBe(`${lines?.length}`)
    const names = await get<string[]>('label/__name__/values')
    expect(Object.keys(families).filter(name => !names.includes(name) && !name.includes('_check_'))).toEqual(
      [],
    )
    for (const name of ['weak', 'planned', 'unreadable', 'outage', 'errors', 'connections']) {
      const run = await runProgram(['promtool', 'check', 'metrics'], { stdin: texts.get(name) })
      expect(run).toMatchObject({ exitCode: 0, stdout: '', stderr: '' })
    }
  })

  test.each(Object.entries(scenes))('the alerts of the scene %s', (name, [, ...expected]) => {
    expect([...new Set(listFiring(name).map(({ labels }) => labels.alertname))].sort()).toEqual(expected)
  })

  test('an alert names the service, the cause and the next step', () => {
    const next = 'To see what to do: lvs-checks status --site /etc/lvs-checks/shop.yaml'
    expect(listFiring('expired').map(({ annotations }) => annotations.summary)).toContain(
      'expired: TCP 192.0.2.10:443 fails for all or many clients',
    )
    expect(listFiring('expiring').map(({ annotations }) => annotations.summary)).toEqual([
      'expiring: the certificate of TCP 192.0.2.10:443 expires in 9 days',
    ])
    expect(
      ['stopped', 'weak', 'unreadable'].map(name => listFiring(name)[0]?.annotations.description),
    ).toEqual([
      `No redundancy. Cause: keepalived-not-running on d1. ${next}`,
      `Failover is not safe. Not safe: vip-would-stay on d1. ${next}`,
      expect.stringContaining('Error: cannot read shop.yaml: no such file. '),
    ])
    expect(JSON.stringify(alerts)).not.toMatch(/error expanding|no value/)
  })

  test('an alert names our service and our host, although the target has labels with these names', async () => {
    const { rules } = parse(renderRules('cluster: expired')).groups[0]
    const rename = (label: string): string =>
      `label_replace(label_replace($&, "exported_${label}", "$$1", "${label}", "(.*)"), "${label}", "node", "", "")`
    const [, causes = ''] = /query `(.*?)`/.exec(renderRules('cluster: stopped')) ?? []
    const services = await query(rules[0].expr.replace(/lvs_service_state\{.*?\}/, rename('service')))
    expect(services.map(({ metric }) => metric)).toContainEqual({ service: 'TCP 192.0.2.10:443' })
    const [cause] = await query(
      causes.replaceAll('\\"', '"').replace(/lvs_cluster_cause\{.*?\}/, rename('host')),
    )
    expect(cause?.metric).toEqual({ rule: 'keepalived-not-running', host: 'd1' })
  })

  test('each query of the dashboard returns data, with the labels of its legend', async () => {
    const isOfTraffic = ({ expr }: { expr: string }): boolean => expr.includes('lvs_pool_')
    const queries = [
      ...listQueries('healthy').filter(each => !isOfTraffic(each)),
      ...listQueries('errors').filter(isOfTraffic),
    ]
    expect(queries.length).toBeGreaterThan(25)
    for (const { title, expr, legendFormat } of queries) {
      const [first] = await query(expr)
      const labels = legendFormat.match(/(?<=\{\{)\w+/g) ?? []
      expect.soft(Object.keys(first?.metric ?? {}), title).toEqual(expect.arrayContaining([...labels]))
      expect.soft(Number(first?.value[1]), `${title}: ${expr}`).not.toBeNaN()
    }
  })

  test.each([
    ['healthy', 'Test requests succeed 0', 'Standby is ready 0', 'nothing is broken 0'],
    ['stopped', 'Test requests succeed 0', 'No redundancy 1', 'd1 keepalived-not-running 2'],
    ['planned', 'Test requests succeed 0', 'In maintenance -1', 'd1 in maintenance -1'],
    ['outage', 'Clients are not served 2', 'No redundancy -1', expect.stringMatching(/ 2$/)],
    ['stale', 'No current data 3', 'No current data 3', undefined],
  ])('the top of the dashboard in the scene %s', async (name, clients, reserve, cause) => {
    expect(await show('Are clients served?', name)).toEqual([clients])
    expect(await show('Is there redundancy?', name)).toEqual([reserve])
    expect((await show('Causes', name))[0]).toEqual(cause)
  })

  test('its history is not green while the pager promises nothing', async () => {
    const reserve = listQueries('outage').find(({ legendFormat }) => legendFormat === 'Redundancy')
    expect((await query(reserve?.expr ?? ''))[0]?.value[1]).toBe('-1')
  })

  test('the dashboard does not count the copies of connections on the standby', async () => {
    expect(await show('Established connections', 'healthy')).toContain('TCP 192.0.2.10:80 12')
  })
})

/** The states of clients and of the reserve in each ten seconds, and the alerts that fire at some time, in their order. */
const courses: Readonly<Record<string, readonly [clients: string, reserve: string, ...alerts: string[]]>> = {
  'two slow runs in a row meet a failover': ['0x2 2x9 0x9', '0x2 1x9 0x9'],
  'three runs fail': ['0x2 2x12 0x6', '0x22', 'LvsClientsNotServed'],
  'the state changes in each run': [`0 ${'1 1 2 2 '.repeat(6)}`, '0x24', 'LvsClientsDegraded'],
  'failures alternate with doubts': [`0 ${'3 3 2 2 '.repeat(6)}`, '0x24', 'LvsClientsUnknown'],
}

need('prometheus')('the default rules over time', () => {
  /** promtool plays the series, and compares what fires at each of these seconds. */
  async function play(
    series: Readonly<Record<string, string>>,
    expr: string,
    expected: Readonly<Record<number, readonly string[]>>,
    labels = 'cluster="shop"',
  ) {
    using folder = makeDirectory()
    folder.write('rules.yml', renderRules('cluster: shop'))
    const tests = {
      interval: '10s',
      input_series: Object.entries(series).map(([name, values]) => ({
        series: `${name.startsWith('lvs_') ? '' : 'lvs_cluster_'}${name}{${labels}}`,
        values: values.trim(),
      })),
      promql_expr_test: Object.entries(expected).map(([second, names]) => ({
        expr: `group by (alertname) (${expr})`,
        eval_time: `${second}s`,
        exp_samples: names.map(name => ({ labels: `{alertname="${name}"}`, value: 1 })),
      })),
    }
    const file = { rule_files: ['rules.yml'], evaluation_interval: '10s', tests: [tests] }
    const run = await runProgram(['promtool', 'test', 'rules', folder.write('test.yml', stringify(file))])
    expect(run.exitCode, run.stdout + run.stderr).toBe(0)
  }
  const firing = 'ALERTS{alertstate="firing"}'
  const last_run_timestamp_seconds = '0+10x100'

  test.each(Object.entries(courses))('%s', (_, [clients_state, redundancy_state, ...names]) =>
    play({ clients_state, redundancy_state, last_run_timestamp_seconds }, `max_over_time(${firing}[1h])`, {
      220: names,
    }),
  )

  test('the alert about the reserve does not end while clients feel the fault', () =>
    play(
      { clients_state: '0x14 2x14 0x9', redundancy_state: '1x14 0x24', last_run_timestamp_seconds },
      firing,
      {
        140: ['LvsReserveReduced'],
        290: ['LvsClientsNotServed', 'LvsReserveReduced'],
        310: [],
      },
    ))

  test.each([
    ['cluster="production", exported_cluster="shop"', 'LvsClientsNotServed'],
    ['cluster="shop", exported_cluster="mail"', 'LvsMetricsMissing'],
  ])('a label of the target has renamed ours: %s', (labels, name) =>
    play({ clients_state: '2x50', last_run_timestamp_seconds }, firing, { 400: [name] }, labels),
  )

  test.each([
    ['an outage does not end', '1x15 stale', ['LvsCertificateExpires']],
    ['a renewal ends', '1x15 0x9', []],
  ])('%s the alert about a certificate', (_, lvs_certificate_state, names) =>
    play(
      {
        lvs_certificate_state,
        lvs_certificate_expiry_timestamp_seconds: '800000x15 stale',
        last_run_timestamp_seconds,
      },
      firing,
      { 140: ['LvsCertificateExpires'], 900: names },
    ),
  )

  test('the metrics disappear', () =>
    play({ last_run_timestamp_seconds: '0+10x5 stale' }, firing, { 340: [], 370: ['LvsMetricsMissing'] }))
})

need(
  'prometheus',
  'analyze',
  'binaries',
)('lvs-checks objects prometheus', () => {
  const folder = makeDirectory()
  afterAll(() => folder[Symbol.dispose]())
  const site = folder.write(
    `it's 100% "$a" {{ b }}.yaml`,
    'cluster: shop\ndirectors: [{ name: 127.0.0.1 }]\n',
  )
  const words = ['objects', 'prometheus', '--site', site, '--textfile-folder', folder.path]
  const [service, timer] = ['service', 'timer'].map(ending => join(folder.path, `lvs-metrics-shop.${ending}`))
  let written = ''
  beforeAll(async () => {
    written = (await runBinary('lvs-checks', [...words, '-o', folder.path, '--verify'])).stdout
  })

  test('promtool and systemd accept the files', async () => {
    expect(written).toMatch(/^LVS OBJECTS OK - 3 files written.*verified: promtool check rules/s)
    // The other units of this machine may have flaws of their own.
    const run = await runProgram([
      'systemd-analyze',
      'verify',
      '--man=no',
      '--recursive-errors=no',
      `${service}`,
      `${timer}`,
    ])
    expect(run).toMatchObject({ exitCode: 0, stdout: '', stderr: '' })
  })

  test('without -o, it prints the same rules', async () => {
    const rules = parse(readFileSync(join(folder.path, 'lvs-shop.rules.yml'), 'utf8'))
    expect(parse((await runBinary('lvs-checks', words)).stdout)).toEqual(rules)
  })

  describe('the command of the service', () => {
    const metrics = join(folder.path, 'lvs-shop.prom')
    /** Runs its script with another program. */
    function run(...program: readonly string[]) {
      const [, line = ''] = /^ExecStart=(.*) \\$/m.exec(readFileSync(`${service}`, 'utf8')) ?? []
      return runProgram([...splitWords(line.replaceAll('$$', '$')), metrics, ...program])
    }
    const status = [
      join(import.meta.dirname, '../../../../../dist/lvs-checks'),
      'status',
      '--output',
      'prometheus',
    ]

    test('replaces the metrics whatever their state is, but only with whole ones', async () => {
      expect(existsSync(metrics)).toBe(false)
      expect((await run(...status, '--cluster', 'shop', '--site', '/no/site.yaml')).exitCode).toBe(0)
      const text = readFileSync(metrics, 'utf8')
      expect(text).toContain('\nlvs_cluster_clients_state{cluster="shop"} 3\n')
      expect(await run(...status, '--typo')).toMatchObject({
        exitCode: 1,
        stdout: expect.stringContaining('--typo'),
      })
      expect((await run('sh', '-c', 'echo lvs_cluster_state 0; kill -9 $$')).exitCode).toBe(1)
      expect(readFileSync(metrics, 'utf8')).toBe(text)
      expect(readdirSync(folder.path).filter(name => name.endsWith('.new'))).toEqual([])
    })
  })
})
