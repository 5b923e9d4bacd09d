import { describe, expect, test } from 'vitest'
import { makeStatus } from '../../../lib/cluster/commands/status/output/status.ts'
import { withoutSecrets } from '../../../lib/cluster/wire/description/without-secrets.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { modelOf } from '../description/support.ts'
import { Monitor } from '../pager/monitor.ts'
import { ask } from '../pager/support.ts'
import { reportOf, show, withReports } from '../support.ts'
import {
  balancing,
  type Director,
  deafTrio,
  instance,
  pair,
  script,
  siteFile,
  stopped,
  synced,
  tracking,
} from './cluster.ts'
import { gather } from './gather.ts'

const askAbout = async (...given: Parameters<typeof gather>) =>
  ask(await gather(...given), '--about', 'redundancy')
const problem = (rule: string, more = {}) =>
  reportOf({ host: '', check: 'check_lvs_director' }, rule, rule, { state: 'WARNING', ...more })

const [sound, weak] = [tracking(-60), tracking(-20)]
const web2 = '192.0.2.22'
const swapped = [{ role: 'BACKUP' }, { role: 'MASTER' }] as const

describe('a failover risk of a healthy cluster makes Redundancy WARNING', () => {
  test('its mail names the failure, the reason and the fix', async () => {
    expect(await askAbout(pair(weak))).toMatchObject({
      state: 'WARNING',
      mail: expect.stringMatching(
        /\. If chk_haproxy fails on lvs1, .*\n.* -20 .*\nfix it: Use weight -60.*keepalived\.conf:3\)$/m,
      ),
    })
  })

  test.each([
    ['nopreempt', pair(tracking(-60, 'nopreempt'))],
    ['not a unicast_peer on lvs3', deafTrio],
    ['no health check', pair(balancing({ each: '' }))],
    ['no copies', synced(20, 0)],
  ])('%s', async (words, directors) => {
    expect(await askAbout(directors)).toMatchObject({
      state: 'WARNING',
      mail: expect.stringContaining(words),
    })
  })

  test('no host is asked twice, and --about clients ignores it', async () => {
    const [forClients, forRedundancy]: string[][] = [[], []]
    await gather(pair(weak), { words: ['--about', 'clients'], asked: forClients })
    await gather(pair(weak), { words: ['--about', 'redundancy'], asked: forRedundancy })

    expect(forRedundancy?.sort()).toEqual(forClients?.sort())
    expect(ask(await gather(pair(weak)), '--about', 'clients').state).toBe('OK')
  })

  test('status shows it, but stays OK', async () => {
    const facts = await gather(pair(weak))
    expect(makeStatus(facts).state).toBe('OK')
    expect(show(facts)).toMatch(/^not safe: if chk_haproxy fails on lvs1, .*Use weight -60/m)
    expect(show(facts)).toContain(`lvs-checks what-if --site ${siteFile}`)
    expect(show(await gather(pair(sound)))).not.toMatch(/not safe|what-if/)
  })
})

describe('Redundancy stays OK', () => {
  const slowToReturn = (priority: number) =>
    tracking(-60, priority === 150 ? 'preempt_delay 300' : '')(priority)
  const drained = (priority: number) => balancing()(priority).replace(`${web2} 80 {`, '$&\nweight 0')
  test.each<[string, readonly Director[], string?]>([
    ['with a weight that is enough', pair(sound)],
    ['with a preference', pair(weak), 'preferences: chk_haproxy'],
    [
      'if the site file accepts the rule',
      pair(weak),
      'options: { check_lvs_failover: { state: vip-would-stay=ok } }',
    ],
    ['with one real server', pair(balancing({ servers: 1 }))],
    ['while a standby fills its table', pair(balancing(), {}, { view: { table: [] } })],
    ['while keepalived.conf drains a real server', pair(drained)],
  ])('%s', async (_, directors, site) => {
    const { outlook } = makeStatus(await gather(directors, { site }))
    expect(outlook?.weaknesses ?? []).toEqual([])
    expect(outlook?.unseen ?? []).toEqual([])
  })

  test.each<[string, readonly Director[]]>([
    ['while a director waits for its preempt_delay', pair(slowToReturn, ...swapped)],
    ['while no director has the VIP yet', pair(weak, { role: 'BACKUP' })],
    ['while the VIP arrives', pair(sound, { instance: { isJustTaken: true } })],
    [
      'before the reload of an edited file',
      pair(sound, { config: weak(150), description: { loaded: 'no' } }),
    ],
  ])('%s, but the failover is not checked', async (_, directors) => {
    const text: string = show(await gather(directors))
    expect(text).toContain('not checked: the next failover')
    expect(text).not.toContain('not safe')
  })

  test('with an older agent, but says what it has not checked', async () => {
    const { instances, ...model } = withoutSecrets(modelOf(weak(100)))
    const description = { model: { ...model, instances: instances.map(({ candidate: _, ...each }) => each) } }
    const facts = await gather(pair(weak, {}, { description }))
    expect(ask(facts, '--about', 'redundancy')).toMatchObject({
      state: 'OK',
      line: expect.stringContaining('(not checked: the next failover)'),
    })
    expect(show(facts)).toMatch(/^not checked: the next failover: .*Upgrade .* on lvs2$/m)
  })
})

test('a preference that no director tracks is reported like another mistake in the site file', async () => {
  const { state, mail } = await askAbout(pair(sound), { site: 'preferences: [chk_haprox]' })
  expect([state, mail]).toEqual([
    'WARNING',
    expect.stringMatching(/preferences: .*did you mean chk_haproxy\?/s),
  ])
  expect((await askAbout(pair(instance), { site: 'preferences: [chk]' })).mail).toContain(
    'no director tracks chk',
  )
})

test.each(['planned', 'call'])(
  'a wrong %s in the options of the site file is reported with this file',
  async name => {
    const { mail } = await askAbout(pair(sound), {
      site: `options: { check_lvs_cluster: { ${name}: other } }`,
    })
    expect(mail).toContain(`.yaml: options: check_lvs_cluster: ${name}: unknown`)
  },
)

describe('a fault does not hide an independent failover risk', () => {
  const other = (priority: number): string =>
    script('chk_mail') +
    instance(priority, 'track_script {\nchk_mail\n}', { name: 'MAIL', id: 52, address: '192.0.2.11' })
  const withMail = (priority: number): string => weak(priority) + other(priority)
  const failsForMail = {
    failing: ['chk_mail'],
    reports: [problem('script-failed', { about: { trackers: ['chk_mail'], instances: ['MAIL'] } })],
  }
  const quorum = balancing({ lines: 'quorum 3', servers: 3 })
  const missing = reportOf(
    { host: '', check: 'check_ipvs_drift' },
    'real-server-missing',
    'web2 is missing',
    {
      state: 'WARNING',
      about: { services: ['TCP 192.0.2.10:80'], realServers: [web2] },
    },
  )
  const lacksWeb2 = { weights: { [web2]: null }, reports: [missing] }
  const listUnsafe = (snapshot: Snapshot) => show(snapshot).match(/^not safe: .*/gm)

  test.each<[string, typeof weak, Partial<Director>, Partial<Director>]>([
    ['a failed tracker of another instance', withMail, {}, failsForMail],
    ['a dead real server', quorum, lacksWeb2, lacksWeb2],
    ['a stopped standby', balancing({ each: '' }), {}, stopped],
    ['a VIP that has just arrived', weak, { instance: { isJustTaken: true } }, {}],
    ['a failed door', weak, {}, { reports: [problem('door-failed', { state: 'UNKNOWN' })] }],
  ])('%s', async (_, config, first, second) => {
    const before = listUnsafe(await gather(pair(config)))
    expect(before).toHaveLength(1)
    expect(listUnsafe(await gather(pair(config, first, second)))).toEqual(before)
  })

  describe('with three directors', () => {
    const trio = (config: typeof weak, third: Partial<Director>): Director[] => [
      { config: config(150) },
      { config: config(100) },
      { config: config(50), ...third },
    ]
    const words = ['--planned', 'lvs3']

    test('the maintenance of one that takes no part does not delay the alarm', async () => {
      const snapshot = await gather(trio(weak, stopped), { words })
      expect(listUnsafe(snapshot)).toEqual([expect.stringContaining('chk_haproxy is too small')])
      expect(ask(snapshot, '--about', 'redundancy', ...words).state).toBe('WARNING')
    })

    test('a weight that is only too small without the stopped one is no second fault', async () => {
      const directors = [{ config: weak(150) }, { config: weak(50) }, { config: weak(140), ...stopped }]
      expect(listUnsafe(await gather(directors))).toBeNull()
    })
  })

  test('a single director without VRRP has the risks of its servers', async () => {
    const showWith = async (each?: string): Promise<string> =>
      show(await gather([{ config: balancing({ each })(150).replace(instance(150), '') }]))
    expect(await showWith('')).toMatch(/^not safe: .*no health check/m)
    expect(await showWith()).not.toMatch(/not safe|the next failover/)
  })

  test('beside a lasting typo, a failover risk has its own alarm and recovery', async () => {
    const typo = reportOf({ host: 'lvs1', check: 'check_keepalived_config' }, 'unknown-keyword', 'a typo', {
      state: 'WARNING',
    })
    const monitor = new Monitor('redundancy')
    const settle = async (config: typeof weak) =>
      monitor.settle(withReports(await gather(pair(config)), typo))
    expect(await settle(sound)).toEqual([expect.stringMatching(/^PROBLEM 1 .*a typo/)])
    expect(await settle(weak)).toEqual([expect.stringMatching(/^PROBLEM 2 .*If chk_haproxy/)])
    expect(await settle(sound)).toEqual([expect.stringMatching(/^RECOVERY 2/)])
  })
})

describe('mails', () => {
  const kindsOf = (mails: readonly string[]) => mails.map(each => each.split(':', 1)[0])
  const failed = {
    failing: ['chk_haproxy'],
    reports: [problem('script-failed', { about: { trackers: ['chk_haproxy'] } })],
  }
  const faults: [string, (configOf: typeof weak) => Director[]][] = [
    ['a stopped standby', each => pair(each, {}, stopped)],
    ['a failover', each => pair(each, stopped, { role: 'MASTER' })],
    ['a failed tracker on the standby', each => pair(each, {}, failed)],
    [
      'a difference of the pair',
      each => pair(each, {}, { config: each(100).replace('priority', 'advert_int 2\n$&') }),
    ],
  ]

  test.each(faults)('%s has one alarm and one recovery', async (_, spoil) => {
    const monitor = new Monitor('redundancy')
    const mails = monitor.settle(await gather(spoil(sound)))
    expect(kindsOf(mails)).toEqual(['PROBLEM 1 WARNING'])
    expect(mails.join()).not.toMatch(/If |more fault/)
    expect(kindsOf(monitor.settle(await gather(pair(sound))))).toEqual(['RECOVERY 1'])
  })

  test.each(faults)('so it has beside a known failover risk: %s', async (_, spoil) => {
    const monitor = new Monitor('redundancy')
    const atRest = await gather(pair(weak))
    expect(kindsOf(monitor.settle(atRest))).toEqual(['PROBLEM 1 WARNING'])
    expect(kindsOf(monitor.settle(await gather(spoil(weak))))).toEqual(['PROBLEM 2 WARNING'])
    expect(kindsOf(monitor.settle(atRest))).toEqual(['RECOVERY 2'])
    expect(kindsOf(monitor.settle(await gather(pair(sound))))).toEqual(['RECOVERY 1'])
  })

  test('planned work and a change of roles neither end nor repeat a failover risk', async () => {
    const patient = tracking(-60, 'nopreempt')
    const monitor = new Monitor('redundancy')
    expect(monitor.settle(await gather(pair(patient)))).toHaveLength(1)
    const words = ['--planned', 'lvs1']
    monitor.words = words
    expect(monitor.settle(await gather(pair(patient, stopped, { role: 'MASTER' }), { words }))).toEqual([])
    monitor.words = []
    expect(monitor.settle(await gather(pair(patient, ...swapped)))).toEqual([])
    expect(monitor.services[0]?.state).toBe('WARNING')
  })

  test('a failover risk that comes with planned work waits for its end', async () => {
    const words = ['--planned', 'lvs2']
    expect(ask(await gather(pair(weak), { words }), '--about', 'redundancy', ...words)).toMatchObject({
      state: 'OK',
      line: expect.stringContaining('A failover is not safe, but that only notifies after the work'),
    })
  })

  test('a run without time for predictions does not end the alarm', async () => {
    const monitor = new Monitor('redundancy')
    monitor.settle(await gather(pair(weak)))
    const facts = await gather(pair(weak))

    expect(monitor.settle({ ...facts, isLate: true })).toEqual([])
  })

  test('a second failover risk is news', async () => {
    const both = (priority: number) =>
      script('chk_disk', 'weight -5') + weak(priority).replace('track_script {', '$&\nchk_disk')
    const monitor = new Monitor('redundancy')
    monitor.settle(await gather(pair(weak)))
    expect(monitor.settle(await gather(pair(both)))).toEqual([
      expect.stringMatching(/^PROBLEM 2 WARNING: .*If chk_disk/),
    ])
  })

  test('a quiet hour does not end the alarm about copies of connections', async () => {
    const monitor = new Monitor('redundancy')
    expect(monitor.settle(await gather(synced(0, 0)))).toEqual([])
    expect(monitor.settle(await gather(synced(20, 0)))).toHaveLength(1)
    expect(monitor.settle(await gather(synced(0, 0)))).toEqual([])
    expect(kindsOf(monitor.settle(await gather(synced(20, 20))))).toEqual(['RECOVERY 1'])
  })
})
