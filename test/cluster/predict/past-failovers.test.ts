import { describe, expect, test } from 'vitest'
import { makeCluster } from '../../../lib/cluster/model/cluster.ts'
import { continueFailovers } from '../../../lib/cluster/model/occurrences/failovers.ts'
import { writeSavedSnapshot } from '../../../lib/cluster/wire/saved-snapshot.ts'
import { packSettings } from '../../../lib/cluster/wire/settings/pack.ts'
import type { SettingsSection } from '../../../lib/cluster/wire/settings/schema.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { askWhatIf } from '../../lab/runner/answers.ts'
import { stopped, vip } from '../lvs-failover/cluster.ts'
import {
  afterStop,
  config,
  healthy,
  kernel,
  links,
  makeSection,
  master,
  see,
  start,
  table,
} from './failover-snapshots.ts'

const day: number = 86_400

/** Seconds after the start, and what a run sees then. */
type Run = readonly [seconds: number, snapshot: Snapshot]

function change(snapshot: Snapshot, host: string, section: SettingsSection): Snapshot {
  const views = snapshot.views.map(view =>
    view.host === host
      ? { ...view, settings: [...(view.settings ?? []).filter(({ name }) => name !== section.name), section] }
      : view,
  )
  return { ...snapshot, views }
}

const unlogged: Snapshot = await see(stopped, { role: 'MASTER' })
const afterDeath: Snapshot = {
  ...afterStop,
  views: afterStop.views.filter(({ host }) => host !== 'lvs1'),
  reports: afterStop.reports.map(each =>
    each.host === 'lvs1' ? { ...each, state: 'OK', problems: [], observed: { isUp: false } } : each,
  ),
}

function withoutAnswer(snapshot: Snapshot): Snapshot {
  const observed = { requests: [{ answers: false, servers: [] }] }
  return {
    ...snapshot,
    reports: snapshot.reports.map(each =>
      each.check === 'check_vip_service' ? { ...each, observed } : each,
    ),
  }
}

/** Returns the last run, with all that the others have saved. */
function play(runs: readonly Run[]): Snapshot {
  return runs
    .map(
      ([seconds, snapshot]): Snapshot => ({
        ...snapshot,
        began: start + seconds * 1000,
        ended: start + seconds * 1000 + 500,
      }),
    )
    .reduce((last, next) => ({
      ...next,
      occurrences: { list: [], failovers: continueFailovers(last, makeCluster(last)) },
    }))
}

async function ask(runs: readonly Run[], question: string = '--stop lvs1'): Promise<string> {
  return (await askWhatIf(writeSavedSnapshot({ snapshot: play(runs) }), question.split(' ')))
    .split('\n', 2)
    .join('\n')
}

const before: Run = [0, healthy]
const later: Run = [day, healthy]
const tested: readonly Run[] = [before, [60, afterStop], [120, healthy]]
const proven: RegExp =
  /^safe: .*\nbecause: lvs2 served 192.0.2.10:80 on 14 March, and its settings have not changed since$/
const refused = (flaw: string): RegExp =>
  new RegExp(`^cannot tell.*\n.*The failover of 1\\d March does not count: ${RegExp.escape(flaw)}`)

test('without a failover, what-if cannot tell', async () => {
  expect(await ask([before, later])).toMatch(/^cannot tell(?!.*does not count)/s)
})

test.each<[string, readonly Run[]]>([
  ['the next day', [...tested, later]],
  ['after 89 days', [...tested, [45 * day, healthy], [89 * day, healthy]]],
  ['after a reboot', [...tested, [day, change(healthy, 'lvs2', kernel('@2'))]]],
  [
    'after a health check has removed a server',
    [...tested, [day, change(healthy, 'lvs2', table('NAT', 'b'))]],
  ],
  ['if a setting follows the role', [before, [60, change(afterStop, 'lvs2', links('1400'))], later]],
  ['without a log, after two runs', [before, [60, unlogged], [120, unlogged], later]],
  ['if a run has seen no holder', [before, [29, await see(stopped)], [60, afterStop], later]],
  ['if the next one was seen too late', [...tested, [600, unlogged], later]],
])('a failover counts %s', async (_, runs) => {
  expect(await ask(runs)).toMatch(proven)
})

test.each<[string, string, SettingsSection]>([
  ['lvs2', 'have changed (links)', links('1400')],
  ['lvs1', 'have changed (links)', links('9000')],
  ['web2', 'have changed', links('1400')],
  ['lvs2', 'have changed (IPVS table)', table('DR', 'a', 'b')],
  ['lvs2', 'have changed (scripts', { ...config, scripts: 2 }],
  ['lvs2', 'have changed (keepalived.conf)', { ...config, pending: packSettings([]) }],
  ['lvs2', 'are unreadable (scripts', { ...config, scripts: undefined }],
  ['web1', 'are unreadable (links)', { name: 'links', kind: 'link', gap: 'denied' }],
])('it ends if the settings of %s %s', async (host, flaw, section) => {
  expect(await ask([...tested, [day, change(healthy, host, section)]])).toMatch(
    refused(`the settings of ${host} ${flaw}`),
  )
})

const repair = (snapshot: Snapshot): Snapshot => change(snapshot, 'lvs2', links('1400'))
const elsewhere: SettingsSection = makeSection('config of HAProxy', 'proxy', {
  name: 'bind',
  value: ':80',
  file: '/opt/lb.cfg',
  line: 1,
})

test.each<[string, string, readonly Run[]]>([
  ['it is old', 'it is more than 90 days old', [...tested, [91 * day, healthy]]],
  ['the clock is set back', 'the clock', [...tested, [91 * day, healthy], later]],
  ['the clock was set back', 'the clock', [...tested, [91 * day, healthy], later, [2 * day, healthy]]],
  [
    'a request failed before a repair',
    'clients have had errors',
    [before, [40, withoutAnswer(afterStop)], [60, afterStop], later],
  ],
  [
    'a repair has changed a setting',
    'the settings of lvs2 have changed',
    [before, [60, repair(afterStop)], [day, repair(healthy)]],
  ],
  ['there was time for a repair', 'no check saw an answer', [before, [300, afterStop], later]],
  ['the former director may have answered', 'no check saw an answer', [before, [30, afterStop], later]],
  ['the settings before it are unknown', 'no check ran', [[-3_600, healthy], [60, afterStop], later]],
  ['a later one has failed', 'clients have had errors', [...tested, [180, withoutAnswer(afterDeath)], later]],
  [
    'only a MASTER shows a file',
    'the settings of lvs2 were unreadable',
    [before, [60, change(afterStop, 'lvs2', elsewhere)], later],
  ],
])('a failover does not count if %s', async (_, flaw, runs) => {
  expect(await ask(runs)).toMatch(refused(flaw))
})

describe('the kind of event', () => {
  const died: readonly Run[] = [before, [60, afterDeath]]

  test('a stop and a death only stand for themselves', async () => {
    expect(await ask([...tested, later], '--fail lvs1')).toMatch(refused('it followed a stop of keepalived'))
    expect(await ask([...died, later], '--fail lvs1')).toMatch(proven)
    expect(await ask([...died, later], '--fail lvs1:eth0')).toMatch(proven)
    expect(await ask([...died, later])).toMatch(refused('it followed the loss of the host'))
  })

  test.each([
    [{}, proven],
    [{ isUp: true }, refused('it followed an unknown event')],
  ])('a silent agent is a lost host, unless that answers: %j', async (observed, expected) => {
    const reports = afterDeath.reports.map(each => (each.host === 'lvs1' ? { ...each, observed } : each))
    expect(await ask([before, [60, { ...afterDeath, reports }], later], '--fail lvs1')).toMatch(expected)
  })

  test('the log shows later that the host was shut down', async () => {
    const back: Snapshot = await see({
      instance: { past: { upsets: [{ kind: 'stop', text: '', seconds: 90, ended: 90 }] } },
    })
    expect(await ask([...died, [120, back], later], '--fail lvs1')).toMatch(refused('it followed a stop'))
  })

  test('the loss of a host proves nothing about the death of a leader', () => {
    const { evidence, services } = makeCluster(play([...died, later]))
    const next = { from: 'lvs1', to: 'lvs2', event: 'death', vips: new Set([vip]) }
    const direct = [{ host: 'lvs1', key: '', from: 'agent', database: { protocol: 'redis' } }] as const
    expect(services.map(each => evidence.ofFailover({ ...each, direct }, next)?.flaw)).toEqual([
      'the database may have shut down cleanly',
    ])
  })
})

test('it proves nothing about the other direction', async () => {
  expect(await ask([...tested, [day, await see({ role: 'BACKUP' }, master)]], '--stop lvs2')).toMatch(
    /^cannot tell/,
  )
})

test('it never outranks a known problem', async () => {
  const empty: Snapshot = await see({}, { weights: { '192.0.2.21': null, '192.0.2.22': null } })
  expect(await ask([...tested, [day, empty]])).toMatch(/^not safe/)
})
