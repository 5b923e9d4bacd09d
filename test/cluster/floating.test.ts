import { describe, expect, test } from 'vitest'
import type { ServiceReadiness } from '../../lib/checks/lvs-realserver/on-director/readiness.ts'
import { describeCluster } from '../../lib/cluster/load/plan/plan-layout.ts'
import type { HostView, Instance } from '../../lib/cluster/wire/answer.ts'
import { isUnsettled } from '../../lib/cluster/wire/floating.ts'
import type { Report } from '../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import type { Values } from '../../lib/host/findings/values.ts'
import type { FloatingAddress } from '../../lib/objects/plan/directors.ts'
import { formatAction } from '../../lib/plugin/result/action.ts'
import { planOf, siteOf, sourceOf } from '../support/plan.ts'
import { diagnose } from './diagnose.ts'
import { reportOf } from './support.ts'

const address = '203.0.113.10'
const block = (name: string, id: number, more = ''): string =>
  `vrrp_instance ${name} {\ninterface eth0\nvirtual_router_id ${id}\n${more}\n}\n`
const pairOf = (config: string) =>
  ['d1', 'd2'].map(name => sourceOf(config, { name, config: `${name}.conf` }))
const siteWith = (settings: string): string =>
  `vips: { ${address}: { ${settings} } }\nservices: { "${address}:80": { check: http } }`

/** The role of a director, and `+` if it has the address. `old`: its agent does not list addresses. */
type Seen = `${Instance['role']}${'' | '+' | ' old'}`

function factsOf(bound: FloatingAddress['bound'], seen: readonly Seen[], ...reports: Report[]): Snapshot {
  const [sources, yaml] = [pairOf(block('WEB', 51)), siteWith(`floating: true, bound: ${bound}`)]
  const views = seen.map(
    (text, at): HostView => ({
      host: `d${at + 1}`,
      instances: [
        { name: 'WEB', role: text.replace(/\+| old/, '') as Instance['role'], held: [], notHeld: [] },
      ],
      addresses: text.endsWith('old') ? undefined : text.endsWith('+') ? [address] : [],
    }),
  )
  return {
    layout: describeCluster(planOf(sources, yaml), sources, siteOf(yaml)),
    began: 0,
    ended: 0,
    reports,
    views,
  }
}

const listCauses = (facts: Snapshot): string[] =>
  diagnose(facts).causes.map(({ state, cause }) =>
    [state, cause.host, cause.rule, cause.variant ?? []].flat().join(' '),
  )

const failing = (rule: 'no-answer' | 'refused'): Report =>
  reportOf({ host: address, check: 'check_vip_service', port: 80 }, rule, 'it fails', {
    values: { reason: rule },
  })
const failingWith = (values: Values): Report =>
  reportOf({ host: address, check: 'check_vip_service', port: 80 }, 'connections-failed', 'they fail', {
    values,
    clients: 'all fail',
  })
const silent = reportOf({ host: address, check: 'check_vip_ping' }, 'no-reply', 'no ping')

describe('a floating address', () => {
  test.each<[FloatingAddress['bound'], Seen, Seen, string | undefined]>([
    ['master', 'MASTER+', 'BACKUP', 'd1'],
    ['master', 'stopped', 'MASTER+', 'd2'],
    ['master', 'unknown+', 'unknown', 'd1'],
    ['master', 'MASTER old', 'BACKUP', undefined],
    ['all', 'BACKUP+', 'MASTER+', 'd2'],
    ['all', 'unknown+', 'unknown+', undefined],
    ['none', 'BACKUP', 'MASTER', 'd2'],
  ])('bound: %s is well with %s and %s', (bound, one, other, holder) => {
    const facts = factsOf(bound, [one, other])
    const { state, cluster } = diagnose(facts)
    expect([state, ...cluster.findVip(address).holders]).toEqual(['OK', holder ?? []].flat())
  })

  test.each<[FloatingAddress['bound'], Seen, Seen, string]>([
    ['master', 'MASTER', 'BACKUP', 'CRITICAL d1 floating-misplaced missing'],
    ['master', 'MASTER+', 'BACKUP+', 'CRITICAL d2 floating-misplaced doubled'],
    ['master', 'unknown+', 'unknown+', 'CRITICAL d1 floating-misplaced doubled'],
    ['master', 'BACKUP+', 'MASTER', 'WARNING d2 floating-misplaced'],
    ['master', 'FAULT+', 'FAULT', 'WARNING d1 floating-misplaced no-master'],
    ['none', 'MASTER', 'MASTER', 'CRITICAL d1 floating-misplaced two-masters'],
    ['all', 'MASTER+', 'BACKUP', 'WARNING d2 floating-misplaced'],
    ['all', 'MASTER', 'BACKUP+', 'CRITICAL d1 floating-misplaced missing'],
  ])('bound: %s is misplaced with %s and %s', (bound, one, other, cause) => {
    expect(listCauses(factsOf(bound, [one, other]))).toEqual([cause])
  })

  test('explains the outage if no director has it', () => {
    const facts = factsOf('master', ['MASTER', 'BACKUP'], failing('no-answer'), silent)
    expect(listCauses(facts)).toEqual(['CRITICAL d1 floating-misplaced missing'])
  })

  test('two MASTERs follow from a firewall', () => {
    const filter = reportOf({ host: 'd2', check: 'check_lvs_director' }, 'firewall', 'it drops', {
      variant: 'adverts',
      state: 'WARNING',
      about: { instances: ['WEB'] },
    })
    expect(listCauses(factsOf('master', ['MASTER+', 'MASTER+'], filter))).toEqual([
      'CRITICAL d2 firewall adverts',
    ])
  })

  test('needs a second look only if it is not on the MASTER alone', () => {
    const needsLook = (...seen: Seen[]) =>
      isUnsettled({ address, bound: 'master' }, factsOf('master', seen).views)
    expect([needsLook('MASTER+', 'BACKUP'), needsLook('MASTER old', 'BACKUP old')]).toEqual([false, false])
    expect([needsLook('MASTER', 'BACKUP+'), needsLook('MASTER+', 'BACKUP+')]).toEqual([true, true])
  })
})

describe('a dead service on an address that does not show the role', () => {
  const key = `TCP ${address}:80`
  const about = { vips: [address], services: [key] }
  const withSockets = (
    facts: Snapshot,
    isHeld: boolean,
    ...sockets: ServiceReadiness['socket'][]
  ): Snapshot => ({
    ...facts,
    views: facts.views.map((view, at) => ({
      ...view,
      services: [{ key, isHeld, socket: sockets[at] ?? 'open' }],
    })),
  })

  test('all have the address: a standby is only unready', () => {
    const down = reportOf({ host: 'd2', check: 'check_lvs_realserver' }, 'service-down', 'nothing listens', {
      about,
      values: { role: 'holder' },
    })
    const facts = withSockets(factsOf('all', ['MASTER+', 'BACKUP+'], down), true, 'open', 'closed')
    expect(listCauses(facts)).toEqual(['WARNING d2 standby-unready service-down'])
  })

  test('none has it: the MASTER is the cause of the outage', () => {
    const unready = reportOf({ host: 'd1', check: 'check_lvs_realserver' }, 'standby-unready', 'later', {
      state: 'WARNING',
      about,
      values: { role: 'standby', reason: 'service-down', symptom: 'nothing listens' },
    })
    const facts = withSockets(
      factsOf('none', ['MASTER', 'BACKUP'], unready, failing('refused')),
      false,
      'closed',
    )
    expect(listCauses(facts)).toEqual(['CRITICAL d1 service-down'])
  })

  test('none has it: a notify script only excuses the standby', () => {
    const facts = factsOf('none', ['MASTER', 'BACKUP'], failing('refused'))
    expect(listCauses(withSockets(facts, false, 'not started', 'not started'))).toEqual([
      'CRITICAL d1 service-down',
    ])
  })

  test('the route is suspect if the MASTER listens, but clients are refused', () => {
    const facts = withSockets(factsOf('all', ['MASTER+', 'BACKUP+'], failing('refused')), true)
    expect(listCauses(facts)).toEqual(['CRITICAL d1 vip-not-routed'])
  })
})

describe('the route to an address', () => {
  const well: Seen[] = ['MASTER+', 'BACKUP']

  test('is suspect if nothing arrives at a sound director', () => {
    expect(listCauses(factsOf('master', well, failing('no-answer'), silent))).toEqual([
      'CRITICAL d1 vip-not-routed',
    ])
  })

  test.each([
    ['only ping fails', [silent]],
    ['the connection is refused', [failing('refused'), silent]],
    ['the service answers with an error', [failingWith({ reason: 'status' }), silent]],
    ['the service accepts, but hangs', [failingWith({ reason: 'no-answer', isConnected: true }), silent]],
    [
      'its director has a problem',
      [
        failing('no-answer'),
        silent,
        reportOf({ host: 'd1', check: 'check_lvs_director' }, 'firewall', 'it drops'),
      ],
    ],
  ])('is not suspect if %s', (_, reports) => {
    expect(listCauses(factsOf('master', well, ...reports)).join()).not.toContain('vip-not-routed')
  })
})

test.each([
  ['it is not marked as floating', block('WEB', 51), '', 'is unknown', 'floating: true'],
  [
    'there are two instances',
    block('WEB', 51) + block('MAIL', 52),
    'floating: true',
    'several instances',
    'instance: WEB',
  ],
  ['its instance is unknown', block('WEB', 51), 'floating: true, instance: WEBB', 'did you mean WEB', ''],
  [
    'keepalived moves it',
    block('WEB', 51, `virtual_ipaddress {\n${address}\n}`),
    'floating: true',
    'a VIP of WEB',
    'Remove',
  ],
  ['bound stands alone', block('WEB', 51), 'bound: all', 'need floating: true', ''],
])('the site file is refused if %s', (_, config, settings, message, hint) => {
  const hints =
    hint === '' ? {} : { hint: [expect.objectContaining({ text: expect.stringContaining(hint) })] }
  expect(() => planOf(pairOf(config), siteWith(settings))).toThrow(
    expect.objectContaining({ message: expect.stringContaining(message), ...hints }),
  )
})

describe('a director in a container', () => {
  const ceph = { isContainer: true, unit: 'ceph.service' } as const
  const listHints = (facts: Snapshot, ...managers: HostView['manager'][]) => {
    const views = facts.views.map((view, at) => ({ ...view, manager: managers[at] }))
    return diagnose({ ...facts, views }).causes.flatMap(({ cause }) => cause.actions.map(formatAction))
  }

  test('has its own log', () => {
    expect(listHints(factsOf('master', ['BACKUP+', 'BACKUP']), ceph)).toEqual([
      'Find out on d1 why it is not MASTER: journalctl -u ceph -n 50',
    ])
  })

  test.each<[HostView['manager'], HostView['manager'], string[]]>([
    [undefined, undefined, ['On each director, run: systemctl status keepalived']],
    [ceph, ceph, ['On each director, run: systemctl status ceph']],
    [ceph, undefined, ['On d1, run: systemctl status ceph', 'On d2, run: systemctl status keepalived']],
  ])('has its own status (%#)', (one, other, expected) => {
    const sources = pairOf(block('WEB', 51, `virtual_ipaddress {\n${address}\n}`))
    const yaml = `services: { "${address}:80": { check: http } }`
    const instances = [{ name: 'WEB', role: 'BACKUP', held: [], notHeld: [address] }] as const
    const facts = {
      ...factsOf('master', [], silent),
      layout: describeCluster(planOf(sources, yaml), sources, siteOf(yaml)),
      views: ['d1', 'd2'].map(host => ({ host, instances })),
    }
    expect(listHints(facts, one, other)).toEqual(expected)
  })
})
