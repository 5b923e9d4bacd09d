import { describe, expect, test } from 'vitest'
import { check as drift } from '../../lib/checks/ipvs-drift/check.ts'
import { describeCluster } from '../../lib/cluster/load/plan/plan-layout.ts'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { summarizeConsequences } from '../../lib/cluster/report/sentences/consequences.ts'
import type { RuleId } from '../../lib/cluster/rules/findings.ts'
import type { Report, SentProblem } from '../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { summarize } from '../../lib/cluster/wire/summarize.ts'
import { shares } from '../checks/ipvs-drift/shares.ts'
import type { Change } from '../lab/topologies/lvs/changes.ts'
import { directorConfig } from '../lab/topologies/lvs/config.ts'
import { addressOf, directors } from '../lab/topologies/lvs/network.ts'
import { siteYaml } from '../lab/topologies/lvs/site.ts'
import { planOf, siteOf, sourceOf } from '../support/plan.ts'
import { judge } from '../support/scenario.ts'
import { describeWhole, diagnose, explainAll } from './diagnose.ts'
import { healthy, recorded, reportOf, withFacts, withReports } from './support.ts'

const same: Change = text => text

interface Changes {
  readonly config?: Change
  /** Default: that of `config`. */
  readonly standby?: Change
  readonly site?: Change
}

/** A scene of the lab, as if its directors had other health checks, or the monitoring host had asked for something else. */
function configure(
  facts: Snapshot,
  { config = same, standby = config, site = same }: Changes = {},
): Snapshot {
  const sources = directors.map(name =>
    sourceOf((name === 'd1' ? config : standby)(directorConfig(name)), { name, address: addressOf(name) }),
  )
  const yaml = site(siteYaml)
  return { ...facts, layout: describeCluster(planOf(sources, yaml), sources, siteOf(yaml)) }
}

function read(facts: Snapshot): string {
  const [cause] = explainAll(facts)
  return [cause && describeWhole(cause), ...(cause?.steps ?? []).map(({ text }) => text)].join('\n')
}

function changeProblems(
  facts: Snapshot,
  check: string,
  change: (problem: SentProblem) => SentProblem,
): Snapshot {
  const reports = facts.reports.map(each =>
    each.check === check ? { ...each, problems: each.problems.map(change) } : each,
  )
  return { ...facts, reports }
}

const setValues = (values: SentProblem['values']) => (each: SentProblem) => ({
  ...each,
  values: { ...each.values, ...values },
})
const replaceChecks =
  (text: string): Change =>
  config =>
    config.replaceAll(/^ {8}(?:HTTP_GET|TCP_CHECK) \{\n(?: {9,}.*\n)+ {8}\}\n/gm, text)
const askStartPage: Change = config => config.replaceAll('path /health', 'path /')
const nameClient: Change = site => site.replaceAll('url: /,', 'url: /, hostname: www.example.com,')

describe('clients fail, but the health check passes', () => {
  const errors = 'real-server-broken-behind-healthy-vip'

  test.each<[scene: string, expected: string[], changes?: Changes]>([
    [
      'service-answers-errors',
      ['does not detect this', 'only opens a connection', 'an HTTP_GET with path /'],
    ],
    ['service-hung-with-health', ['does not detect this', 'only opens a connection']],
    [errors, ['does not detect this', 'asks for /health instead of /']],
    [errors, ['does not detect this', 'r4 has no health check'], { config: replaceChecks('') }],
    [errors, ['port 81 instead of 80'], { config: replaceChecks('TCP_CHECK {\nconnect_port 81\n}\n') }],
    [errors, ['only uses ping'], { config: replaceChecks('PING_CHECK {\n}\n') }],
    [errors, ['not send the Host name www.example.com'], { config: askStartPage, site: nameClient }],
    ['wrong-page', ['only looks at the status', 'a digest or a regex'], { config: askStartPage }],
  ])('%s: %j', (scene, expected, changes) => {
    const text = read(configure(recorded(scene), changes))
    for (const each of expected) expect(text).toContain(each)
  })

  test.each<[title: string, scene: string, changes: Changes]>([
    ['it asks the same, and has not noticed yet', errors, { config: askStartPage }],
    [
      'it compares the same page',
      'wrong-page',
      { config: text => text.replaceAll('path /health', 'path /\nregex Welcome') },
    ],
    [
      'it asks for several pages',
      errors,
      { config: text => text.replaceAll(/^ +url \{/gm, 'url {\npath /a\n}\n$&') },
    ],
    ['it is a script', errors, { config: replaceChecks('MISC_CHECK {\nmisc_path /bin/true\n}\n') }],
    ['the directors have different ones', errors, { standby: askStartPage }],
    ['keepalived has removed the real server', 'service-stopped', {}],
    ['the director is at fault', 'port-filtered-on-director', {}],
  ])('it is not called blind if %s', (_, scene, changes) => {
    expect(read(configure(recorded(scene), changes))).not.toContain('does not detect this')
  })

  test('a TCP_CHECK is not called blind if the real server accepts no connection', () => {
    const silent = setValues({ isConnected: undefined })
    const facts = changeProblems(recorded('service-hung-with-health'), 'check_vip_service', silent)
    expect(read(configure(facts))).not.toContain('does not detect this')
  })
})

test('advice about shares is a remark, but not for a standby or during maintenance', async () => {
  const finding = await judge(drift, shares['a real server was drained a month ago'] ?? {})
  const on = (host: string): Report => ({ host, check: drift.name, target: '', ...summarize(finding) })
  const remarksOf = (facts: Snapshot) => diagnose(facts).remarks.filter(each => each.includes('weight 0'))
  expect(diagnose(withReports(healthy, on('d1'))).state).toBe('OK')
  expect(remarksOf(withReports(healthy, on('d1')))).toHaveLength(1)
  expect(remarksOf(withReports(healthy, on('d2')))).toEqual([])
  expect(remarksOf({ ...withReports(healthy, on('d1')), planned: ['192.0.2.12'] })).toEqual([])
})

describe('a UDP service', () => {
  const asked = { host: '192.0.2.10', check: 'check_vip_service', port: 53 }
  const overUdp = (report: Report): Report => ({ ...report, protocol: 'UDP' })
  const site: Change = text => text.replace('{ check: none }', '{ check: dns }')
  const nat: Change = text => text.replace(/DR(?=\s+protocol UDP)/, 'NAT')
  const about = { realServers: ['192.0.2.22'] }
  const failing = (rule: string, reason: RuleId): Report =>
    overUdp(reportOf(asked, rule, 'it fails', { about, clients: 'some fail', values: { reason } }))

  test('a TCP_CHECK is blind to its silence', () => {
    const config: Change = text => text.replaceAll(/UDP_CHECK \{[^}]*/g, 'TCP_CHECK {\n')
    const facts = configure(withReports(healthy, failing('vip-failed', 'no-answer')), { config, site })
    expect(read(facts)).toMatch(/53\/udp does not detect this: it uses TCP instead of UDP.*a DNS_CHECK/s)
  })

  test('a wrong source is a fault of its own, and its hint fits the forwarding method', () => {
    const other = reportOf({ host: 'r2', check: 'check_lvs_realserver' }, 'service-down', 'another fault')
    const actions = [{ kind: 'fix', text: 'Let the service listen on the VIP' }] as const
    const report = reportOf(asked, 'wrong-source', 'it fails', { about, clients: 'some fail', actions })
    const facts = withReports(healthy, overUdp(report), other)
    const [direct, translated] = [same, nat].map(config => {
      const { causes, explain } = diagnose(configure(facts, { config, site }))
      return explain(causes.find(({ cause }) => cause.rule === 'wrong-source') ?? expect.fail())
    })
    expect(direct && describeWhole(direct)).toBe('it fails')
    expect(direct?.steps).toMatchObject([{ text: expect.stringContaining('listen on') }])
    expect(translated?.steps).toMatchObject([
      { label: 'next step on r2', text: expect.stringContaining('gateway') },
      { kind: 'look' },
    ])
  })

  test.each<[string, string, Partial<SentProblem>]>([
    [
      'a direct request times out',
      'realserver-failed',
      { state: 'WARNING', about, values: { reason: 'no-answer' } },
    ],
    ['only the port of the response is wrong', 'wrong-source', {}],
  ])('with NAT, the return path is not blamed if %s', (_, rule, more) => {
    const actions = [{ kind: 'fix', text: 'Correct the service' }] as const
    const report = overUdp(reportOf(asked, rule, 'it fails', { ...more, actions }))
    const text = read(configure(withReports(healthy, report), { config: nat, site }))
    expect(text).not.toMatch(/gateway|SNAT/)
    expect(text).toContain('Correct the service')
  })

  test('silence after a datagram that needs no answer does not count as a running service', () => {
    const sentenceWith = (value: number | undefined): string => {
      const metrics = [{ label: 'time', value, unit: 's' } as const]
      const report = withFacts(overUdp({ ...asked, target: '', state: 'OK', problems: [], metrics }))
      return diagnose(withReports(healthy, report)).sentence
    }
    const [running] = /\d+ services run/.exec(diagnose(healthy).sentence) ?? []
    expect(sentenceWith(undefined)).toMatch(new RegExp(`${running}.*Nothing confirms 192.0.2.10:53/udp`))
    expect(sentenceWith(0.01)).not.toMatch(new RegExp(`${running}|53/udp`))
  })
})

test('a service that refuses only some clients is not said to lack usable real servers', () => {
  const refused = reportOf({ host: 'd1', check: 'check_ipvs_drift' }, 'clients-refused', 'some are refused', {
    about: { services: ['TCP 192.0.2.10:80'] },
  })
  const cluster = makeCluster(withReports(healthy, refused))
  expect(summarizeConsequences(cluster.problems, cluster).map(({ text }) => text)).toEqual([
    expect.stringContaining('some are refused'),
  ])
})
