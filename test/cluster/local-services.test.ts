import { describe, expect, test } from 'vitest'
import type { ServiceReadiness } from '../../lib/checks/lvs-realserver/on-director/readiness.ts'
import { matchInterrupted } from '../../lib/cluster/collect/failover.ts'
import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import { judgePresent } from '../../lib/cluster/predict/present-problems.ts'
import type { Report, SentProblem } from '../../lib/cluster/wire/report.ts'
import type { DirectAnswer, Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { fix } from '../../lib/host/findings/action.ts'
import { Views } from './agreement/views.ts'
import { Monitor } from './pager/monitor.ts'
import { ask } from './pager/support.ts'
import { reportOf, withFacts } from './support.ts'

const vip = '192.0.2.10'
const key = `TCP ${vip}:80`
const about = { vips: [vip], services: [key] }

interface Situation {
  /** Of d1, which holds the VIP, and of d2. */
  readonly sockets?: readonly [ServiceReadiness['socket'], ServiceReadiness['socket']]
  readonly answers?: readonly [Answer, Answer]
  readonly reports?: readonly Report[]
}

type Answer = 'well' | 'none' | NonNullable<DirectAnswer['problem']>

function factsOf({
  sockets = ['open', 'open'],
  answers = ['well', 'well'],
  reports = [],
}: Situation): Snapshot {
  const hosts = ['d1', 'd2']
  const asked: Report = withFacts({ ...onVip, target: '', state: 'OK', problems: [], metrics: [] })
  return {
    began: 0,
    ended: 0,
    layout: {
      name: 'shop',
      directors: hosts.map((name, at) => ({ name, addresses: [`192.0.2.${at + 1}`] })),
      realServers: [],
      vips: [vip],
      services: [{ key, vip, port: 80, servers: [] }],
    },
    reports: reports.some(({ host }) => host === vip) ? reports : [asked, ...reports],
    views: hosts.map((host, at) => ({
      host,
      instances: [
        at === 0
          ? { name: 'WEB', role: 'MASTER', held: [vip], notHeld: [] }
          : { name: 'WEB', role: 'BACKUP', held: [], notHeld: [vip] },
      ],
      services: [{ key, isHeld: at === 0, socket: sockets[at] ?? 'open' }],
    })),
    direct: hosts.flatMap((host, at): DirectAnswer[] => {
      const answer = answers[at] ?? 'none'
      if (answer === 'none') return []
      return [{ host, key, from: 'monitoring host', problem: answer === 'well' ? undefined : answer }]
    }),
  }
}

/** Each fault as `HOST RULE`. */
function diagnose(situation: Situation) {
  const { state, causes, sentence, remarks, explain } = makeStatus(factsOf(situation))
  return {
    state,
    sentence: [sentence, ...(causes.map(explain)[0]?.lines ?? [])].join('. '),
    remarks,
    faults: causes.map(({ cause }) => `${cause.host} ${cause.rule}`),
  }
}

const onVip = { host: vip, check: 'check_vip_service', port: 80 } as const
const refused = reportOf(onVip, 'refused', 'refused', { values: { reason: 'refused', symptom: 'refused' } })
const error = { rule: 'status', symptom: '503', doesHurt: true } as const
const failing = reportOf(onVip, 'status', 'it answers 503', { values: { reason: 'status', symptom: '503' } })
const dead = reportOf({ host: 'd1', check: 'check_lvs_realserver' }, 'service-down', 'nothing listens', {
  about,
  clients: 'all fail',
  values: { role: 'holder' },
})
const unready = reportOf(
  { host: 'd2', check: 'check_lvs_realserver' },
  'standby-unready',
  'nothing listens',
  {
    state: 'WARNING',
    about,
    values: { role: 'standby', reason: 'service-down' },
  },
)
const scriptFails = (values: SentProblem['values']): Report =>
  reportOf({ host: 'd2', check: 'check_lvs_director' }, 'script-failed', 'chk fails', {
    state: 'WARNING',
    about: { instances: ['WEB'], trackers: ['chk'] },
    values,
  })
const deadStandby: Situation = { sockets: ['open', 'closed'], answers: ['well', 'none'], reports: [unready] }

describe('a rule of the firewall, on both directors', () => {
  const actions = [fix('Remove the rule', 'iptables -D INPUT 2')]
  const check = 'check_lvs_realserver'
  const onHolder = reportOf({ host: 'd1', check }, 'firewall-refuses', 'the firewall blocks port 80', {
    about,
    actions,
    clients: 'all fail',
    values: { role: 'holder', filterRule: 'drop 80' },
  })
  const onStandby = (filterRule: string): Report =>
    reportOf({ host: 'd2', check }, 'standby-unready', 'the firewall blocks port 80', {
      about,
      actions,
      state: 'WARNING',
      values: { role: 'standby', reason: 'firewall-refuses', filterRule },
    })
  const view = (...reports: Report[]): Views => new Views(factsOf({ reports }))

  test('beside an answer, it is one WARNING with both facts, and without the command', () => {
    const views = view(onHolder, onStandby('drop 80'))
    expect([views.check('clients').state, views.check('redundancy').state]).toEqual(['WARNING', 'OK'])
    expect(views.status.sentence).toContain('the test request succeeds, although the firewall blocks')
    expect(views.text).toMatch(/^no alarm: on d2, .*blocks port 80/m)
    expect(views.text).not.toContain('iptables -D')
  })

  test('a failover only ends the doubt if the standby lacks the rule', () => {
    const moves = [{ vips: [vip], after: ['d2'] }] as never
    expect(judgePresent(moves, view(onHolder, onStandby('drop 80')).cluster)).toMatchObject([
      { state: 'WARNING' },
    ])
    expect(judgePresent(moves, view(onHolder).cluster)).toEqual([])
  })

  test('another rule on the standby is a fault of its own', () => {
    expect(view(onHolder, onStandby('drop all')).check('redundancy').state).toBe('WARNING')
  })

  test('beside a failed request, it is the cause, with its command', () => {
    const views = view(refused, onHolder, onStandby('drop 80'))
    expect([views.check('clients').state, views.check('redundancy').state]).toEqual(['CRITICAL', 'WARNING'])
    expect(views.text).toContain('fix it on d1: Remove the rule: iptables -D')
  })

  test('--state of its check has the last word', () => {
    const views = view({ ...onHolder, states: [{ rule: 'firewall-refuses', state: 'CRITICAL' }] })
    expect(views.check('clients').state).toBe('CRITICAL')
  })
})

describe('the director with the VIP', () => {
  test('its dead service is the cause of the outage, but that of the standby is not', () => {
    const both: Situation = { sockets: ['closed', 'closed'], answers: ['none', 'none'] }
    expect(diagnose({ ...both, reports: [refused, dead, unready] }).faults).toEqual([
      'd1 service-down',
      'd2 standby-unready',
    ])
    expect(diagnose({ ...deadStandby, reports: [refused, unready] }).faults).toEqual([
      `${vip} refused`,
      'd2 standby-unready',
    ])
  })

  test.each<[Situation['answers'], RegExp]>([
    [[error, 'well'], /d1 holds the VIP, but d2 answers well/],
    [[error, error], /d1 holds the VIP, and d2 fails in the same way/],
    [['well', 'well'], /d1 holds the VIP, and answers well at its own address/],
    [['none', 'none'], /d1 holds the VIP$/],
  ])('an error is one fault, and its sentence compares the directors: %j', (answers, words) => {
    const lacksText = reportOf(onVip, 'content', 'a text is missing', { values: { reason: 'content' } })
    const { faults, sentence } = diagnose({ answers, reports: [failing, lacksText] })
    expect(faults).toEqual([`${vip} status`])
    expect(sentence).toMatch(words)
  })

  test.each([
    ['iptables OUTPUT ! -s 192.0.2.1/32 -j DROP', ['d1 firewall-refuses']],
    ['iptables INPUT -p tcp --dport 80 -j DROP', ['d1 firewall-refuses', `${vip} no-reply`]],
  ])('whether its rule %s explains a lost ping too', (filterRule, faults) => {
    const blocked = reportOf({ host: 'd1', check: 'check_lvs_realserver' }, 'firewall-refuses', 'blocked', {
      about,
      values: { role: 'holder', filterRule },
    })
    const ping = reportOf({ host: vip, check: 'check_vip_ping' }, 'no-reply', 'no reply')
    expect(diagnose({ reports: [refused, ping, blocked] }).faults).toEqual(faults)
  })

  const onHolder = (rule: 'rp-filter' | 'no-route-back', values: SentProblem['values']): Report =>
    reportOf({ host: 'd1', check: 'check_lvs_realserver' }, rule, 'clients get lost', {
      about,
      values: { ...values, role: 'holder' },
    })

  test.each<[SentProblem['values'], string[]]>([
    [{ family: 4, dropped: 5 }, ['d1 no-route-back']],
    [{ cause: 'gateway 192.0.2.254' }, ['d1 no-route-back']],
    [{ cause: 'device eth1' }, []],
  ])(
    'an answer to the monitoring host does not show that other clients have a route: %j',
    (values, faults) => {
      expect(diagnose({ reports: [onHolder('no-route-back', values)] }).faults).toEqual(faults)
    },
  )

  test('clients may arrive on another interface, so rp_filter only counts if the VIP fails', () => {
    const strict = onHolder('rp-filter', { cause: 'device eth1' })
    const ping = reportOf({ host: vip, check: 'check_vip_ping' }, 'no-reply', 'no reply')
    expect(makeStatus({ ...factsOf({}), reports: [strict] }).state).toBe('OK')
    expect(diagnose({ reports: [strict] }).faults).toEqual([])
    expect(diagnose({ reports: [strict, ping] }).faults).toEqual(['d1 rp-filter'])
    expect(diagnose({ reports: [strict, refused] }).faults).toEqual(['d1 rp-filter'])
  })

  test('a port that answers needs no socket, on neither director', () => {
    const forwarded = diagnose({
      sockets: ['closed', 'closed'],
      answers: ['none', 'none'],
      reports: [dead, unready],
    })
    expect(forwarded.state).toBe('OK')
    expect(diagnose({ ...deadStandby, sockets: ['hidden', 'closed'] }).state).toBe('OK')
    expect(diagnose({ ...deadStandby, answers: ['well', 'well'] }).state).toBe('OK')
  })
})

describe('a standby', () => {
  test.each<[string, Situation]>([
    ['standby-unready', deadStandby],
    ['standby-failed', { answers: ['well', error] }],
  ])('%s costs only the redundancy, and planned work excuses it', (rule, situation) => {
    expect(diagnose(situation)).toMatchObject({ state: 'WARNING', faults: [`d2 ${rule}`] })
    const stateOf = (...words: string[]) => ask(factsOf(situation), ...words).state
    expect(stateOf('--about', 'clients')).toBe('OK')
    for (const question of [['--about', 'redundancy'], ['--standby']]) {
      expect(stateOf(...question)).toBe('WARNING')
      expect(stateOf(...question, '--planned', 'd1')).toBe('WARNING')
      expect(stateOf(...question, '--planned', 'd2')).toBe('OK')
    }
  })

  test('--standby ignores the outage, and names the standbys that answer', () => {
    const facts = factsOf({
      sockets: ['closed', 'open'],
      answers: ['none', 'well'],
      reports: [refused, dead],
    })
    expect(ask(facts, '--standby')).toMatchObject({ state: 'OK', line: 'd2 answers like the VIP' })
  })

  test('a certificate that expires soon does not keep it from serving', () => {
    const soon = { rule: 'certificate-expires', symptom: 'expires in 9 days', doesHurt: false } as const
    expect(diagnose({ answers: ['well', soon] }).sentence).toMatch(
      /^test requests succeed via d1\. The standby d2 still answers/,
    )
  })

  test.each<[string, Situation]>([
    ['the owner fails at its own address too', { answers: [error, error] }],
    ['no request reaches it', { answers: ['none', 'none'] }],
    ['it listens only on the VIP', { sockets: ['VIP only', 'VIP only'], answers: ['none', 'none'] }],
    ['another program answers at its own address', { sockets: ['VIP only', 'VIP only'] }],
    ['a script starts its service', { sockets: ['open', 'not started'], answers: ['well', error] }],
  ])('it stays quiet, but was not tested, if %s', (_, situation) => {
    expect(diagnose(situation)).toMatchObject({
      state: 'OK',
      sentence: expect.stringMatching(/d2 was not tested$/),
      remarks: [expect.stringMatching(/^d2 was not tested for 192.0.2.10:80: /)],
    })
    expect(ask(factsOf(situation), '--about', 'redundancy').line).toMatch(/d2 was not tested$/)
  })

  test('one that answers well needs no remark', () => {
    expect(diagnose({})).toMatchObject({ sentence: 'd1 holds 1 VIP, and 1 service runs', remarks: [] })
  })

  test.each([
    [{ program: 'haproxy' }, 'd2 script-failed'],
    [{}, 'd2 standby-unready'],
  ])('its dead service and the script that notices it are one fault: %j', (values, fault) => {
    expect(diagnose({ ...deadStandby, reports: [unready, scriptFails(values)] }).faults).toEqual([fault])
  })

  test.each([[[]], [[scriptFails({ program: 'haproxy' })]]])('a second dead service is news: %#', script => {
    const mail = { vips: [vip], services: [`TCP ${vip}:25`] }
    const second = { ...unready, problems: unready.problems.map(each => ({ ...each, about: mail })) }
    const withDead = (...reports: Report[]): Snapshot => {
      const { layout, ...facts } = factsOf({ ...deadStandby, reports })
      const services = [...layout.services, { key: `TCP ${vip}:25`, vip, port: 25, servers: [] }]
      return { ...facts, layout: { ...layout, services } }
    }
    const monitor = new Monitor('redundancy')
    expect(monitor.settle(withDead(unready))).toEqual([expect.stringMatching(/^PROBLEM 1 WARNING/)])
    expect(monitor.settle(withDead(unready, ...script))).toEqual([])
    expect(monitor.settle(withDead(unready, second, ...script))).toEqual([
      expect.stringMatching(/^PROBLEM 2 WARNING/),
    ])
  })
})

test('if the two calls of an agent disagree about a VIP, all directors are asked again', () => {
  const heard = factsOf({}).views.map(view => ({ reports: [], view }))
  expect(heard.map(matchInterrupted(heard))).toEqual([false, false])
  const services = [{ key, isHeld: true, socket: 'closed' }] as const
  const torn = heard.map(each => ({ ...each, view: { ...each.view, services } }))
  expect(torn.map(matchInterrupted(torn))).toEqual([true, true])
})

test.each<[string, Situation['sockets'], boolean[]]>([
  ['the owner listens', ['open', 'open'], [true, false, false]],
  ['a script may be starting the service', ['closed', 'not started'], [true, true, true]],
  ['nothing would start it', ['closed', 'open'], [false, false, false]],
])('after a refused connection, who is asked again if %s', (_, sockets, expected) => {
  const heard = [{ reports: [refused] }, ...factsOf({ sockets }).views.map(view => ({ reports: [], view }))]
  expect(heard.map(matchInterrupted(heard))).toEqual(expected)
})

test('without a service, the answer says so, and names a port that only the standby has', () => {
  const facts = factsOf({})
  const { sentence, remarks } = makeStatus({
    ...facts,
    layout: { ...facts.layout, services: [] },
    reports: [],
    views: facts.views.map(view => ({ ...view, services: undefined })),
    direct: undefined,
    origins: [
      { host: 'd1', from: 'director' },
      { host: 'd2', from: 'director', ports: [443] },
    ],
  })
  expect(sentence).toBe('d1 holds 1 VIP, but no service was checked')
  expect(remarks).toEqual([
    expect.stringMatching(/^d2 listens on port 443/),
    expect.stringContaining(`${vip}:443`),
  ])
})
