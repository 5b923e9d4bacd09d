/** test/oracle/predictions/ compares holders and times with the real keepalived. These tests add the reasons and the doubts. */
import { describe, expect, test } from 'vitest'
import type { Event, SimulatedCluster } from '../../../../lib/host/simulation/cluster-state.ts'
import { simulateHealthyStart } from '../../../../lib/host/simulation/vrrp/settle.ts'
import { simulateEvent } from '../../../../lib/host/simulation/vrrp/simulate-event.ts'
import { listTracked } from '../../../../lib/host/simulation/vrrp/trackers.ts'
import { alter, check, follow, instance, read, script, start, tracking } from './pairs.ts'

const dies: Event = { kind: 'dies', director: 'lvs1' }
const fails: Event = { kind: 'fails', director: 'lvs1', tracker: check }
const eth0 = { kind: 'interface', name: 'eth0' } as const
const plain = [instance(150), instance(100)]
const tracked = (lines: string, more = '', priorities = [150, 100]) =>
  priorities.map(each => script(lines) + instance(each, `${tracking} ${more}`))
const grouped = (group: string, first: string, lines = 'weight -60') =>
  [150, 100].map(
    each =>
      `${script(lines)} vrrp_sync_group G { group { VI_1; VI_2 } ${group} } ${instance(each, first)} ${instance(each, '', 2)}`,
  )
const withProcess = grouped('track_process { p }', '').map(
  each => `vrrp_track_process p { process p } ${each}`,
)
const endsProcess: Event = { ...fails, tracker: { kind: 'process', name: 'p' } }
const reload = (director: string, text: string, version?: string): Event => ({
  kind: 'reloads',
  director,
  model: read(text, version),
})

/** The line that the first obstacle blames, as `lvs1:3`. */
function blame(situation: SimulatedCluster, event: Event): string {
  const { director, mark } = follow(situation, event)?.obstacles[0]?.place ?? {}
  return `${director}:${mark?.line}`
}

describe('times', () => {
  test('2.1.5 has dropped the script of a sync group, so a reload without the group waits for it', () => {
    const pair = start(grouped('', tracking, ''), '2.1.5')
    // The standby proves the bug: its script fails, and it is not in FAULT state.
    const proved = alter(pair, 'lvs2', { failing: [check] })
    const event = reload('lvs1', `${script()} ${instance(150, tracking)} ${instance(150, '', 2)}`, '2.1.5')
    expect(follow(proved, event)?.vacant).toEqual({ least: 3.42, most: 3.45 })
    expect(follow(pair, event)?.vacant).toEqual({ least: 0, most: 3.45 })
  })

  test.each<[string, string[], Event, object]>([
    ['a death costs three adverts and the skew', plain, dies, { vacant: { least: 2.61, most: 3.64 } }],
    [
      'a clean stop only costs the skew',
      plain,
      { kind: 'stops', director: 'lvs1' },
      { vacant: { least: 0.61, most: 0.64 } },
    ],
    [
      'without link, a MASTER cannot resign',
      plain,
      { ...fails, tracker: eth0 },
      { vacant: { least: 2.61, most: 3.64 } },
    ],
    [
      'a script needs its runs',
      tracked('interval 5; fall 3'),
      fails,
      { settled: { least: 10.61, most: 15.64 }, vacant: { least: 0.61, most: 0.64 } },
    ],
    [
      'global_defs sets down_timer_adverts',
      plain.map(each => `global_defs { vrrp_down_timer_adverts 10 } ${each}`),
      dies,
      { vacant: { least: 9.61, most: 10.64 } },
    ],
    [
      'a process has the delay of its last line',
      plain.map(
        each =>
          `vrrp_track_process p { process nginx; terminate_delay 1; delay 2; terminate_delay 4 } ${each.replace('priority', 'track_process { p } priority')}`,
      ),
      { ...fails, tracker: { kind: 'process', name: 'p' } },
      { settled: { least: 4.61, most: 4.64 } },
    ],
  ])('%s', (_, texts, event, times) => {
    expect(follow(start(texts), event)).toMatchObject({
      before: ['lvs1'],
      after: ['lvs2'],
      obstacles: [],
      ...times,
    })
  })

  test('a long preempt_delay is an obstacle', () => {
    const course = follow(start(tracked('weight -60', 'preempt_delay 900')), fails)
    expect(course).toMatchObject({
      after: ['lvs2'],
      obstacles: [{ kind: 'preempt delay', director: 'lvs2', seconds: 900 }],
    })
    expect(course?.settled?.least).toBeGreaterThan(900)
    expect(course?.settled?.most).toBeLessThan(906)
  })
})

describe('a failure that does not move the VIP', () => {
  test.each<[string, string[], object, string]>([
    [
      'a small weight',
      tracked('weight -20'),
      { kind: 'weight', holderPriority: 130, priority: 100, weight: -20, neededWeight: -60 },
      'lvs1:3',
    ],
    [
      'a weight that only leads to a tie',
      tracked('weight -50'),
      { kind: 'weight', holderPriority: 100, neededWeight: -60 },
      'lvs1:3',
    ],
    ['nopreempt', tracked('weight -60', 'nopreempt'), { kind: 'nopreempt' }, 'lvs2:15'],
    [
      'priority 255',
      tracked('weight -200', '', [255, 100]),
      { kind: 'tracker ignored', reason: 'priority 255' },
      'lvs1:3',
    ],
    [
      'a weight in a sync group',
      grouped('', tracking),
      { kind: 'tracker ignored', reason: 'sync group' },
      'lvs1:3',
    ],
    [
      'a member that does not track it',
      grouped('sync_group_tracking_weight', tracking),
      { kind: 'weight', instance: 'VI_2', weight: 0 },
      'lvs1:3',
    ],
  ])('%s', (_, texts, obstacle, line) => {
    expect(follow(start(texts), fails)).toMatchObject({
      after: ['lvs1'],
      isTracked: true,
      obstacles: [{ director: 'lvs2', ...obstacle }],
    })
    expect(blame(start(texts), fails)).toBe(line)
  })

  test('the script fails on the standby too', () => {
    const { after } = simulateEvent(start(tracked('weight -60')), { ...fails, director: 'lvs2' })
    expect(follow(after, fails)?.obstacles).toMatchObject([
      { kind: 'weight', priority: 40, failing: [check] },
    ])
  })

  test('the priority in the log outranks the trackers', () => {
    const situation = alter(start(tracked('weight -60')), 'lvs2', {
      instances: { VI_1: { role: 'BACKUP', priority: 70 } },
    })
    expect(follow(situation, fails)?.obstacles).toMatchObject([
      { kind: 'weight', holderPriority: 90, priority: 70 },
    ])
  })
})

test('names why nobody takes over', () => {
  let situation = start([...tracked(''), instance(90), instance(80, '', 2)])
  for (const event of [{ ...fails, director: 'lvs2' }, { kind: 'stops', director: 'lvs3' } as const])
    situation = simulateEvent(situation, event).after
  expect(follow(situation, dies)).toMatchObject({
    after: [],
    obstacles: [
      { kind: 'FAULT', director: 'lvs2', failing: [check] },
      { kind: 'stopped', director: 'lvs3' },
      { kind: 'no such instance', director: 'lvs4' },
    ],
  })
})

test.each([
  ['a file without weight', 'weight 0', 'f', 'FAULT'],
  ['a file with the default weight', '', 'f', 'FAULT'],
  ['a file with a negative weight', 'weight -60', 'f', 'BACKUP'],
  ['a reversed file', '', 'f weight 0 reverse', 'FAULT'],
])('%s fails with the content that hurts', (_, lines, use, role) => {
  const situation = start(
    [150, 100].map(
      each => `track_file f { file /run/f; ${lines} } ${instance(each, `track_file { ${use} }`)}`,
    ),
  )
  const { after, vips } = simulateEvent(situation, { ...fails, tracker: { kind: 'file', name: 'f' } })
  expect(vips).toMatchObject([{ before: ['lvs1'], after: ['lvs2'] }])
  expect(after.directors[0]?.instances).toEqual({ VI_1: { role } })
})

test('lists all that can fail, but not the interface that keepalived creates', () => {
  const lines = `${tracking} use_vmac; track_interface { eth1 } virtual_routes { 198.51.100.0/24 dev eth2; 203.0.113.0/24 dev eth3 no_track }`
  expect(listTracked({ model: read(script() + instance(100, lines)) }).map(({ name }) => name)).toEqual([
    'check',
    'eth1',
    'eth0',
    'eth2',
  ])
})

describe('adverts', () => {
  test.each([
    ['virtual_router_id 2', { reason: 'virtual_router_id', own: '2', theirs: '1' }],
    ['version 3', { reason: 'version', own: '3', theirs: '2' }],
    ['advert_int 2', { reason: 'advert_int', own: '2', theirs: '1' }],
    ['authentication { auth_type PASS; auth_pass hunter2 }', { reason: 'authentication', own: undefined }],
    ['virtual_ipaddress { 192.0.2.99 }', { reason: 'VIPs' }],
    ['unicast_peer { 192.0.2.1 }', { reason: 'unicast' }],
    ['mcast_dst_ip 224.0.0.19', { reason: 'multicast group' }],
  ])('a reload with %s causes a split brain', (lines, obstacle) => {
    const course = follow(start(plain), reload('lvs2', instance(100, lines)))
    expect(course).toMatchObject({
      after: ['lvs1', 'lvs2'],
      obstacles: [{ kind: 'deaf', director: 'lvs2', sender: 'lvs1', ...obstacle }],
    })
    expect(course?.doubt).toBeUndefined()
  })

  test('with skip_check_adv_addr, the standby accepts a new VIP from the MASTER that it knows', () => {
    const situation = start(plain.map(each => `global_defs { vrrp_skip_check_adv_addr } ${each}`))
    expect(
      follow(situation, reload('lvs1', instance(150, 'virtual_ipaddress { 192.0.2.99 }')))?.after,
    ).toEqual(['lvs1'])
  })

  test('blames the file that is reloaded, also on the MASTER', () => {
    expect(blame(start(plain), reload('lvs1', instance(150, 'virtual_router_id 2')))).toBe('lvs1:8')
  })

  test('finds a missing peer between the second and the third director', () => {
    const texts = [[2, 3], [1], [1, 2]].map((peers, at) =>
      instance(
        150 - 20 * at,
        `unicast_src_ip 192.0.2.${at + 1}; unicast_peer { ${peers.map(each => `192.0.2.${each}`).join(';')} }`,
      ),
    )
    expect(follow(start(texts), dies)).toMatchObject({
      before: ['lvs1'],
      after: ['lvs2', 'lvs3'],
      obstacles: [{ director: 'lvs3', sender: 'lvs2', reason: 'unicast_peer' }],
    })
  })

  test('a firewall in one direction stays hidden until the roles change', () => {
    const situation = alter(start(tracked('weight -60')), 'lvs1', { deafTo: ['lvs2'] })
    expect(follow(situation, fails)).toMatchObject({
      before: ['lvs1'],
      after: ['lvs1', 'lvs2'],
      obstacles: [{ director: 'lvs1', reason: 'packet filter' }],
    })
  })

  test('matches networks by their VIPs, whatever the interfaces are called', () => {
    const texts = [
      [150, 'eth0', 'eth1'],
      [100, 'eth1', 'eth0'],
    ] as const
    const situation = start(
      texts.map(
        ([priority, one, other]) =>
          instance(priority, `interface ${one}`) +
          instance(250 - priority, `interface ${other}; virtual_router_id 1`, 2),
      ),
    )
    expect(simulateEvent(situation, dies).vips).toMatchObject([
      { before: ['lvs1'], after: ['lvs2'] },
      { before: ['lvs2'], after: ['lvs2'] },
    ])
  })
})

describe('doubts', () => {
  const unseen = (texts: string[]) => alter(start(texts), 'lvs2', { unseen: [check] })
  const silent = (texts: string[], name: string) =>
    alter(start(texts), name, { keepalived: 'unknown', instances: {} })
  const three = [...plain, instance(50)]
  const withoutCandidates = (situation: SimulatedCluster): SimulatedCluster => ({
    directors: situation.directors.map(each => ({
      ...each,
      model: { ...each.model, instances: each.model.instances.map(({ candidate, ...rest }) => rest) },
    })),
  })
  const newVip = (version: string) =>
    reload('lvs2', instance(100, 'virtual_ipaddress { 192.0.2.99 }'), version)
  const tie = [instance(150, 'advert_int 2'), instance(150)]
  const repair = reload('lvs1', instance(150))

  test.each<[string, SimulatedCluster, Event, string | undefined]>([
    ['an unseen weight that decides', unseen(tracked('weight -60')), fails, 'tracker unseen'],
    ['an unseen weight that does not', unseen(tracked('weight -60')), dies, undefined],
    [
      'an unseen weight that the priority shows',
      alter(unseen(tracked('weight -60')), 'lvs2', {
        instances: { VI_1: { role: 'BACKUP', priority: 100 } },
      }),
      fails,
      undefined,
    ],
    ['a silent heir', silent(three, 'lvs2'), dies, 'silent'],
    ['a silent third director', silent(three, 'lvs3'), dies, undefined],
    ['an unknown role', alter(start(plain), 'lvs2', { instances: {} }), dies, 'role unknown'],
    ['an unknown version with other VIPs', start(plain, 'unknown'), newVip('unknown'), 'version unknown'],
    ['an unknown version with a death', start(plain, 'unknown'), dies, undefined],
    ['a known version with other VIPs', start(plain, '2.4.3'), newVip('2.4.3'), undefined],
    ['a tie between a MASTER and a BACKUP', start([instance(100), instance(100)]), dies, undefined],
    ['a tie between two MASTERs', start(tie), repair, 'address unknown'],
    [
      'the same with addresses',
      alter(alter(start(tie), 'lvs1', { addresses: ['192.0.2.1'] }), 'lvs2', { addresses: ['192.0.2.2'] }),
      repair,
      undefined,
    ],
    ['two equal standbys', start([...plain, instance(100)]), dies, 'race'],
    ['two standbys that preempt each other', start([...plain, instance(99)]), dies, undefined],
    ['an old agent and a script', withoutCandidates(start(tracked('weight -60'))), fails, 'no candidate'],
    ['an old agent and a death', withoutCandidates(start(plain)), dies, undefined],
    [
      'BFD',
      start(
        plain.map(
          each =>
            `bfd_instance b { neighbor_ip 192.0.2.1 } ${each.replace('priority', 'track_bfd { b } priority')}`,
        ),
      ),
      dies,
      'not modelled',
    ],
    [
      'AH in one direction',
      alter(
        start(
          plain.map(each =>
            each.replace('priority', 'authentication { auth_type AH; auth_pass a } priority'),
          ),
        ),
        'lvs1',
        { deafTo: ['lvs2'] },
      ),
      dies,
      'not modelled',
    ],
    [
      'a start of 2.1.5 with unicast after multicast',
      start([instance(150) + instance(150, 'unicast_peer { 192.0.2.2 }', 2)], '2.1.5'),
      { kind: 'starts', director: 'lvs1' },
      'not modelled',
    ],
    [
      'a delayed start of 2.4.3 with priority 255',
      start(
        [`global_defs { vrrp_startup_delay 2 } ${instance(255, 'state MASTER')}`, instance(100)],
        '2.4.3',
      ),
      { kind: 'starts', director: 'lvs1' },
      'not modelled',
    ],
    [
      'an owner in strict mode whose sync group starts as BACKUP',
      start(grouped('', 'strict_mode; state BACKUP').map(each => each.replaceAll('150', '255'))),
      { kind: 'starts', director: 'lvs1' },
      'not modelled',
    ],
    [
      'the return of an interface to a MASTER of 2.4.3',
      alter(start([instance(150, 'track_interface { eth1 }'), instance(100)], '2.4.3'), 'lvs1', {
        failing: [{ kind: 'interface', name: 'eth1' }],
      }),
      { kind: 'recovers', director: 'lvs1', tracker: { kind: 'interface', name: 'eth1' } },
      'not modelled',
    ],
    ['a process of a sync group in 2.1.5', start(withProcess, '2.1.5'), endsProcess, 'not modelled'],
    ['the same with a death', start(withProcess, '2.1.5'), dies, undefined],
    ['the same in 2.2.7', start(withProcess, '2.2.7'), endsProcess, undefined],
    [
      'an unseen script on the heir, and one that explains the FAULT state of a third director',
      alter(
        alter(
          simulateEvent(start(tracked('', '', [150, 100, 50])), { ...fails, tracker: eth0 }).after,
          'lvs3',
          {
            unseen: [check],
            instances: { VI_1: { role: 'FAULT' } },
          },
        ),
        'lvs1',
        { unseen: [check] },
      ),
      { kind: 'recovers', director: 'lvs1', tracker: eth0 },
      'tracker unseen',
    ],
    [
      'a start with priority 255 and AH',
      start([255, 100].map(each => instance(each, 'authentication { auth_type AH; auth_pass a }'))),
      { kind: 'starts', director: 'lvs1' },
      'not modelled',
    ],
    [
      'a standby that skips the check of VIPs, and that its sync group may hold back',
      start(
        [150, 100].map(
          each =>
            `vrrp_sync_group G { group { VI_1; VI_2 } }
            ${instance(each, each === 150 ? 'virtual_ipaddress { 192.0.2.99 }' : 'skip_check_adv_addr')}
            ${instance(each, 'dont_track_primary', 2).replace('eth0', 'eth1')}`,
        ),
      ),
      { ...fails, tracker: { kind: 'interface', name: 'eth1' } },
      'not modelled',
    ],
    ['two owners', start([instance(255), instance(255)]), dies, 'not modelled'],
  ])('%s', (_, situation, event, kind) => {
    expect(follow(situation, event)?.doubt?.kind).toBe(kind)
  })

  test('a race lists its outcomes', () => {
    expect(follow(start([...plain, instance(100)]), dies)?.doubt?.outcomes).toEqual([['lvs2'], ['lvs3']])
  })

  test('files with other VIPs have no certain start without a version', () => {
    const hosts = [instance(150), instance(100, 'virtual_ipaddress { 192.0.2.99 }')].map((text, at) => ({
      name: `lvs${at}`,
      model: read(text, 'unknown'),
      addresses: [],
    }))
    expect(simulateHealthyStart(hosts).vips[0]?.doubt?.kind).toBe('version unknown')
  })
})

test('a renamed instance keeps its role, and the next event starts from the result', () => {
  const { after, vips } = simulateEvent(start(plain), reload('lvs1', instance(150).replace('VI_1', 'WEB')))
  expect(vips).toEqual([
    { vips: ['192.0.2.10'], instance: 'WEB', before: ['lvs1'], after: ['lvs1'], obstacles: [] },
  ])
  expect(after.directors[0]?.instances).toMatchObject({ WEB: { role: 'MASTER' } })
  expect(follow(simulateEvent(after, dies).after, { kind: 'starts', director: 'lvs1' })).toMatchObject({
    before: ['lvs2'],
    after: ['lvs1'],
  })
})

test('an event reuses the courses of the instances that it does not concern', () => {
  const situation = start(
    [150, 100].map(
      each =>
        script() +
        script('', 'other') +
        instance(each, `${tracking} track_script { other }`) +
        instance(each, '', 2),
    ),
  )
  const [one, other] = ['check', 'other'].map(
    name => simulateEvent(situation, { ...fails, tracker: { kind: 'script', name } }).vips,
  )
  expect(one?.[1]).toMatchObject({ before: ['lvs1'], after: ['lvs1'] })
  expect(other?.[1]).toBe(one?.[1])
})
