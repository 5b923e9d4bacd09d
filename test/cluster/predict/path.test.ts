import { describe, expect, test } from 'vitest'
import { makeCluster } from '../../../lib/cluster/model/cluster.ts'
import { predictFailure } from '../../../lib/cluster/predict/failures.ts'
import { findEnd, followClients } from '../../../lib/cluster/predict/path/follow.ts'
import { predictStop } from '../../../lib/cluster/predict/planned-work.ts'
import { stateOf } from '../../../lib/cluster/predict/prediction.ts'
import type { LocalService } from '../../../lib/cluster/wire/answer.ts'
import type { Report } from '../../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { formatPhrase } from '../../../lib/plugin/result/phrase.ts'
import { Views } from '../agreement/views.ts'
import * as files from '../commands/what-if/support.ts'
import { balancing, instance, pair, tracking, vip } from '../lvs-failover/cluster.ts'
import { lookAt } from '../saved-snapshots.ts'
import { reportOf } from '../support.ts'

const key = `TCP ${vip}:80`
const program = `services: { "${vip}:80": { check: tcp } }\n`
const vouching = `failover-tested: ["${vip}:80"]\n`
const strict = 'global_defs {\nvrrp_strict\n}\n'
const director = { host: 'lvs2', check: 'check_lvs_director' } as const
const well: Report = { ...director, target: '', state: 'OK', problems: [], metrics: [] }

/** The verdict on the death of the MASTER, with the hop that decides it. */
function failOver(snapshot: Snapshot): string {
  const prediction = predictFailure(makeCluster(snapshot), [{ host: 'lvs1' }])
  return [stateOf(prediction), prediction.concerns.find(({ state }) => state !== 'OK')?.values?.hop]
    .join(' ')
    .trim()
}

/** A pair with a proxy, whose standby has this socket and has got no request. */
async function lookAtProxy(socket: LocalService['socket'], site = ''): Promise<Snapshot> {
  const snapshot = await lookAt(pair(tracking(-60)), program + site)
  const views = snapshot.views.map(({ whyNoServices: _, ...view }) => {
    const isHeld = view.host === 'lvs1'
    return { ...view, services: [{ key, isHeld, socket: isHeld ? 'open' : socket, connections: 0 } as const] }
  })
  return { ...snapshot, views, direct: [] }
}

const withReport = (snapshot: Snapshot, report: Report): Snapshot => ({
  ...snapshot,
  reports: [...snapshot.reports, report],
})
const withoutRequests = (snapshot: Snapshot): Snapshot => ({
  ...snapshot,
  reports: snapshot.reports.filter(({ check }) => check !== 'check_vip_service'),
})

describe('a program on the directors', () => {
  test.each(['open', 'VIP only', 'hidden'] as const)('a socket that is %s is evidence', async socket => {
    expect(failOver(await lookAtProxy(socket))).toBe('OK')
  })

  test.each(['not started', 'name server', 'forwarded', 'closed', 'unknown'] as const)(
    'a socket that is %s needs the word of the user',
    async socket => {
      expect(failOver(await lookAtProxy(socket))).toBe('UNKNOWN service')
      expect(failOver(await lookAtProxy(socket, vouching))).toBe('OK')
    },
  )

  test('all views name the untested standby, and the line that they advise ends that', async () => {
    const views = new Views(await lookAtProxy('not started'))
    const { concerns, steps } = predictStop(views.cluster, 'lvs1')
    expect(steps?.[0]?.status).toBe('next')
    expect([views.failover?.state, views.board.verdicts.reserve.title]).toEqual([
      'UNKNOWN',
      'Redundancy is not tested',
    ])
    expect(views.check('clients').state).toBe('OK')
    const [line = ''] = /failover-tested: .*/.exec(concerns[0]?.actions[0]?.text ?? '') ?? []
    const vouched = new Views(await lookAtProxy('not started', line))
    expect([vouched.failover?.state, vouched.board.verdicts.reserve.title]).toEqual([
      'OK',
      'Standby is ready',
    ])
  })

  test.each([
    [vip, 'OK'],
    [`"${vip} 80"`, 'OK'],
    [`"${vip}:80/udp"`, 'UNKNOWN service'],
  ])('failover-tested: [%s]', async (entry, verdict) => {
    expect(failOver(await lookAtProxy('not started', `failover-tested: [${entry}]`))).toBe(verdict)
  })
})

describe('virtual servers', () => {
  const gap = {
    subject: 'a part of the firewall',
    kind: 'firewall',
    reason: 'a rule is unknown',
    actions: [],
  }
  const unread = reportOf(director, 'addresses-unreadable', 'ip has failed', { state: 'UNKNOWN' })

  test.each([
    ['nothing special', well, 'OK', 'OK'],
    ['a filter that it may not read', { ...well, filterGrant: 'grant' }, 'UNKNOWN filter', 'OK'],
    ['an unknown rule', { ...well, unchecked: [gap] }, 'UNKNOWN filter', 'OK'],
    [
      'a gap in its log',
      { ...well, unchecked: [{ ...gap, subject: 'the earlier log', kind: 'other' }] },
      'OK',
      'OK',
    ],
    ['unreadable addresses', unread, 'UNKNOWN address', 'UNKNOWN address'],
  ])('a standby with %s', async (_, report, verdict, vouched) => {
    expect(failOver(withReport(await lookAt(pair(balancing())), report))).toBe(verdict)
    expect(failOver(withReport(await lookAt(pair(balancing()), vouching), report))).toBe(vouched)
  })

  test.each([
    [['lvs2'], 'CRITICAL'],
    [['lvs2', 'lvs3'], 'CRITICAL'],
    [['lvs2', 'lvs1'], 'WARNING'],
  ])('if %j of three directors drop some clients, a failover to lvs2 is %s', async (hosts, state) => {
    const snapshot = await lookAt([150, 100, 50].map(priority => ({ config: balancing()(priority) })))
    const reports = hosts.map(host =>
      reportOf({ ...director, host }, 'firewall-limit', 'a low limit', { state: 'WARNING' }),
    )
    const { concerns } = predictFailure(makeCluster(reports.reduce(withReport, snapshot)), [{ host: 'lvs1' }])
    expect(concerns.find(({ values }) => values?.reason === 'firewall-limit')?.state).toBe(state)
  })

  test('a standby without a table', async () => {
    const snapshot = await lookAt(pair(balancing(), {}, { view: { table: undefined } }), vouching)
    expect(failOver(snapshot)).toBe('UNKNOWN service')
  })

  test('real servers need a health check or a request', async () => {
    const unchecked = await lookAt(pair(balancing({ each: '' })))
    expect([failOver(unchecked), failOver(withoutRequests(unchecked))]).toEqual(['OK', 'UNKNOWN server'])
    expect(failOver(withoutRequests(await lookAt(pair(balancing()))))).toBe('OK')
  })

  test('a service that fails before and after a failover is a no, although no check has reported it', async () => {
    const empty = { weights: { '192.0.2.21': null, '192.0.2.22': null } }
    expect(failOver(withoutRequests(await lookAt(pair(balancing(), empty, empty), vouching)))).toBe(
      'CRITICAL server',
    )
  })

  test('NAT needs a gateway that moves too', async () => {
    const near = balancing({ method: 'NAT' })
    const apart = (priority: number) => near(priority).replace(`${vip}/24`, `${vip}/28`)
    const withGateway = (priority: number) => apart(priority).replace(`${vip}/28`, '$&\n192.0.2.20')
    const verdicts = [near, apart, withGateway].map(async each => failOver(await lookAt(pair(each))))
    expect(await Promise.all(verdicts)).toEqual(['OK', 'UNKNOWN server', 'OK'])
  })

  test('an address that no instance moves', async () => {
    const config = (priority: number) => balancing()(priority).replace(`${vip}/24`, '192.0.2.11/24')
    expect(failOver(await lookAt(pair(config)))).toBe('UNKNOWN address')
  })
})

describe('keepalived.conf', () => {
  test.each([
    ['a copy', { description: undefined, copy: 'lvs2.conf' }],
    ['an earlier description', {}],
  ])('%s may be outdated, and nobody can vouch for it', async (_, change) => {
    const snapshot = await lookAt(pair(balancing()), vouching)
    const silence = { text: "unknown option '--describe'" }
    const sources = snapshot.sources?.map(each =>
      each.name === 'lvs2' ? { ...each, ...change, silence } : each,
    )
    expect(failOver({ ...snapshot, sources })).toBe('UNKNOWN holder')
  })

  test('a file that may not be loaded', async () => {
    expect(failOver(await lookAt(pair(balancing(), {}, { description: { loaded: 'unknown' } })))).toBe(
      'UNKNOWN holder',
    )
  })

  test('strict mode, if no service is known', async () => {
    const directors = pair(priority => strict + instance(priority))
    expect(failOver(await lookAt(directors))).toBe('UNKNOWN filter')
    expect(failOver(await lookAt(directors, `failover-tested: [${vip}]`))).toBe('OK')
    const { exitCode, stdout } = await files.fromFiles(
      files.pair(priority => strict + files.instance({ priority })),
    )
    expect([exitCode, stdout]).toEqual([3, expect.stringMatching(/^cannot tell: .*strict mode/)])
  })

  test('the word of the user does not hide strict mode on the standby', async () => {
    const directors = pair(balancing(), {}, { config: strict + balancing()(100) })
    expect(failOver(await lookAt(directors, vouching))).toBe('CRITICAL filter')
  })

  test('the first line says that files cover only the VIPs', async () => {
    const { stdout } = await files.fromFiles(files.pair(priority => files.instance({ priority })))
    expect(stdout).toMatch(/^safe: .*covers only the VIPs/)
  })
})

describe('the present', () => {
  const silent = { isSilent: true } as const

  test('Clients cannot tell while no director has reported its configuration, although a request succeeds', async () => {
    const { state, text } = new Views(await lookAt(pair(instance, silent, silent), program)).check('clients')
    expect([state, formatPhrase(text)]).toEqual(['UNKNOWN', expect.stringContaining('may be missing')])
    expect(new Views(await lookAt(pair(instance, {}, silent), program)).check('clients').state).toBe('OK')
  })

  test('an answer proves each hop, and a table stands in for it', async () => {
    const listEnds = (snapshot: Snapshot) => followClients(makeCluster(snapshot)).ways.map(findEnd)
    const blind = await lookAt(pair(balancing(), { view: { table: undefined } }))
    expect(listEnds(blind)).toEqual([undefined])
    expect(listEnds(withoutRequests(blind))).toEqual(['service'])
    expect(listEnds(withoutRequests(await lookAt(pair(balancing()))))).toEqual([undefined])
  })
})
