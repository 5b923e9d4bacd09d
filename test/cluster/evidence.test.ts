import { describe, expect, test } from 'vitest'
import type { AgentContext } from '../../lib/cluster/collect/agents.ts'
import { watchNeighbours } from '../../lib/cluster/collect/neighbours.ts'
import { describeCluster } from '../../lib/cluster/load/plan/plan-layout.ts'
import type { HostView, InstanceHistory } from '../../lib/cluster/wire/answer.ts'
import type { Report } from '../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import type { Values } from '../../lib/host/findings/values.ts'
import { success } from '../../lib/host/probes/outcome.ts'
import { pairRecordings } from '../lab/runner/recorded.ts'
import { makeManualDeadline } from '../support/deadline.ts'
import { planOf, siteOf, sourceOf } from '../support/plan.ts'
import { diagnose, explainAll } from './diagnose.ts'
import { snapshotOf } from './model.ts'
import { ask } from './pager/support.ts'
import { healthy, recorded, reportOf, withReports, withSilentAgent } from './support.ts'

const listRules = (snapshot: Snapshot): string[] => diagnose(snapshot).causes.map(({ cause }) => cause.rule)
const readSteps = (snapshot: Snapshot): string =>
  explainAll(snapshot)
    .flatMap(({ steps }) => steps.map(({ text }) => text))
    .join('\n')

const [vip, second, vip6] = ['192.0.2.10', '192.0.2.11', '2001:db8::10']
const macs = { d1: '00:00:5e:00:53:01', d2: '00:00:5e:00:53:02' } as const
type Name = keyof typeof macs
const names: readonly Name[] = ['d1', 'd2']

/** A pair in which one director has all VIPs. The first VIP is silent. */
function silentPair(
  holder: Name,
  vips = [vip, second],
  pasts: Partial<Record<Name, InstanceHistory>> = {},
): Snapshot {
  const config = `vrrp_instance WEB {\ninterface eth0\nvirtual_router_id 51\nvirtual_ipaddress {\n${vips.join('\n')}\n}\n}\n`
  const sources = names.map((name, at) =>
    sourceOf(config, { name, address: `192.0.2.${at + 1}`, config: `${name}.conf` }),
  )
  const views = names.map((host): HostView => {
    const [role, held, notHeld] =
      host === holder ? (['MASTER', vips, []] as const) : (['BACKUP', [], vips] as const)
    return { host, macs: [macs[host]], instances: [{ name: 'WEB', role, held, notHeld, past: pasts[host] }] }
  })
  const reports = vips.map((host, at): Report => {
    const silent = reportOf({ host, check: 'check_vip_ping' }, 'no-reply', 'no ping')
    return at === 0 ? silent : { ...silent, state: 'OK', problems: [] }
  })
  const yaml = 'cluster: shop'
  return snapshotOf(sources, {
    layout: describeCluster(planOf(sources, yaml), sources, siteOf(yaml)),
    views,
    reports,
  })
}

describe('the neighbour entry of the monitoring host', () => {
  interface Situation {
    readonly mac?: string
    readonly state?: string
    readonly before?: Snapshot
    readonly after?: Snapshot
    readonly isWell?: boolean
  }

  async function watch({
    mac = macs.d2,
    state = 'DELAY',
    before = silentPair('d1'),
    after = before,
    isWell = false,
  }: Situation) {
    const asked: string[] = []
    const table = [
      { dst: before.layout.vips[0], lladdr: mac },
      { dst: '192.0.2.2', lladdr: macs.d2 },
    ]
    const stdout: string = JSON.stringify(table.map(each => ({ ...each, dev: 'eth0', state: [state] })))
    const command = async (program: string) =>
      asked.push(program) && success({ exitCode: 0, stdout, stderr: '' })
    const directors = before.views.map((view, at) => ({
      heard: Promise.resolve({ reports: [], view }),
      askAgain: async () =>
        asked.push(view.host) ? { reports: [], view: after.views[at] } : { reports: [] },
    }))
    const asking = { probes: { command }, deadline: makeManualDeadline() } as unknown as AgentContext
    const running = { areVipsWell: Promise.resolve(isWell), directors }
    return {
      look: { ...after, neighbours: await watchNeighbours(before.layout, running, () => undefined, asking) },
      asked,
    }
  }

  test('is the cause if it points to the other director, and the owner announces each VIP', async () => {
    const { look } = await watch({})
    expect(listRules(look)).toEqual(['vip-not-announced'])
    expect(readSteps(look)).toMatch(
      /on d1\b.*arping -U .*eth0 192.0.2.10; arping -U .*eth0 192.0.2.11\n.*garp_master_refresh/,
    )
  })

  test('is named in the mail', async () => {
    expect(ask((await watch({})).look, '--about', 'clients').line).toMatch(/d1 has .*ARP entry.* d2/)
  })

  test('is the cause with IPv6, where arping does not help', async () => {
    const { look } = await watch({ before: silentPair('d1', [vip6]) })
    expect(listRules(look)).toEqual(['vip-not-announced'])
    expect(readSteps(look)).toMatch(/on d1\b.*systemctl restart keepalived/)
  })

  test('is the cause with older agents, which send no MAC addresses', async () => {
    const before: Snapshot = silentPair('d1')
    const { look } = await watch({
      before: { ...before, views: before.views.map(({ macs: _, ...view }) => view) },
    })
    expect(listRules(look)).toEqual(['vip-not-announced'])
  })

  test.each<[string, Situation]>([
    ['it points to the owner', { mac: macs.d1 }],
    ['it has a virtual MAC', { mac: '00:00:5e:00:01:33' }],
    ['it is permanent, so that no announcement changes it', { state: 'PERMANENT' }],
    ['the VIP has moved there meanwhile', { after: silentPair('d2') }],
  ])('is not the cause if %s', async (_, situation) => {
    expect(listRules((await watch(situation)).look)).toEqual(['no-reply'])
  })

  test('costs no program while the VIPs answer, and no login unless it seems wrong', async () => {
    expect((await watch({ isWell: true })).asked).toEqual([])
    expect((await watch({ mac: macs.d1 })).asked).toEqual(['ip'])
  })
})

describe('a short split brain, with a router between the monitoring host and the VIP', () => {
  /** d1 has been MASTER for so many seconds, and d2 has left this role so many seconds ago. */
  function afterRoles(master: number, idle: number): Snapshot {
    const d1: InstanceHistory = { upsets: [], master: { since: 100_000_000 - master * 1000, kind: 'start' } }
    const d2: InstanceHistory = { upsets: [], idle: { seconds: idle, isExact: true } }
    return { ...silentPair('d1', [vip], { d1, d2 }), began: 100_000_000, ended: 100_000_000, neighbours: [] }
  }
  const split: Snapshot = afterRoles(86_400, 300)

  test('is a possible cause of a silent VIP', () => {
    const [fault] = diagnose(split).causes
    expect([fault?.cause.rule, fault?.uncertain.size]).toEqual(['short-split-brain', 1])
    expect(readSteps(split)).toContain('arping -U')
  })

  test.each<[string, Snapshot, string[]]>([
    ['it was an ordinary failover', afterRoles(301, 300), ['no-reply']],
    ['it is older than any ARP entry', afterRoles(86_400, 20_000), ['no-reply']],
    ['the VIP answers', { ...split, reports: [] }, []],
    [
      'the monitoring host has the right entry itself',
      { ...split, neighbours: [{ vip, mac: macs.d1, director: 'd1' }] },
      ['no-reply'],
    ],
    [
      'another cause is proven',
      withReports(
        split,
        reportOf({ host: 'd2', check: 'check_vip_conflict' }, 'realserver-answers', 'r1 answers', {
          about: { vips: [vip] },
        }),
      ),
      ['realserver-answers'],
    ],
  ])('is not mentioned if %s', (_, snapshot, rules) => {
    expect(listRules(snapshot)).toEqual(rules)
  })
})

describe('a sign of life rules out the question whether a host is running', () => {
  const asksWhether = /whether|switched on|its power/
  /** The monitoring host reaches this host neither by ping nor by its agent. */
  const without = (name: string, snapshot: Snapshot): Snapshot => ({
    ...snapshot,
    views: snapshot.views.filter(({ host }) => host !== name),
    reports: snapshot.reports
      .filter(({ host }) => host !== name)
      .map(each => ({
        ...each,
        observed: {
          ...each.observed,
          requests: each.observed?.requests?.map(own => ({ ...own, servers: [] })),
        },
      })),
  })
  const silentFor = (values: Values): Report =>
    reportOf({ host: 'd1', check: 'check_ipvs_drift' }, 'real-server-missing', 'it is silent', {
      about: { realServers: ['192.0.2.21'] },
      values,
      actions: [{ kind: 'look', text: 'Check whether it is running' }],
    })
  const directorDown: Report = reportOf(
    { host: 'd1', check: 'check_lvs_director' },
    'host-down',
    'it is silent',
    {
      actions: [{ kind: 'look', text: 'Check its console and its power' }],
    },
  )

  test.each<[string, Snapshot, RegExp]>([
    [
      'its agent answers',
      withReports(healthy, silentFor({ failure: 'silent' })),
      /between d1 and r1.*its agent answers/,
    ],
    [
      'its VIP answers',
      withReports(without('d1', healthy), directorDown),
      /d1 is running: its VIP 192.0.2.10 answers/,
    ],
  ])('if %s', (_, snapshot, expected) => {
    expect(readSteps(snapshot)).toMatch(expected)
    expect(readSteps(snapshot)).not.toMatch(asksWhether)
  })

  test('but a host that is gone has none', () => {
    expect(readSteps(recorded('real-server-gone'))).not.toContain('is running:')
  })
})

test('no step leads to real servers that have answered, or to packets that no client misses', () => {
  expect(readSteps(recorded('port-filtered-on-director'))).not.toContain('ss -lntp')
  expect(readSteps(recorded('keyword-mistyped'))).not.toContain('tcpdump')
})

describe('the standby is the witness if the agent of the MASTER is silent', () => {
  test.each([
    ['IPVS', recorded('health-page-moved'), 'no-real-server'],
    ['HAProxy', pairRecordings.open('no-back-end-left'), 'no-back-end'],
    ['HAProxy in TCP mode', pairRecordings.open('no-tcp-back-end-left'), 'no-back-end'],
    ['nginx', pairRecordings.open('no-upstream-left'), 'no-back-end'],
  ])('an empty pool of %s is the cause, and no second fault', (_, whole, rule) => {
    const snapshot = withSilentAgent(whole, 'd1')
    expect(listRules(snapshot)).toEqual([rule, 'agent-silent'])
    expect(ask(snapshot, '--about', 'clients').state).toBe('CRITICAL')
    expect(ask(snapshot, '--about', 'redundancy').line).toMatch(/Another fault: on d1, NRPE gets no results$/)
  })

  test('its empty pool alone is no outage', () => {
    const snapshot = withSilentAgent(pairRecordings.open('standby-not-allowed-by-back-ends'), 'd1')
    expect(ask(snapshot, '--about', 'clients').state).toBe('OK')
    expect(ask(snapshot, '--about', 'redundancy').line).toContain('d2 cannot use backends')
  })
})
