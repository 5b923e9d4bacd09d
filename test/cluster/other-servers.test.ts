/** From the IPVS table of a director to the services of its cluster. The lab plays the same with real IPVS. */

import { describe, expect, test } from 'vitest'
import { describeSelf } from '../../lib/cluster/agent/describe/describe-self.ts'
import { findOwnCalls } from '../../lib/cluster/agent/own-calls.ts'
import { readSite } from '../../lib/cluster/load/file/read-site.ts'
import { listServices } from '../../lib/cluster/load/plan/layout.ts'
import { makeClusterPlan } from '../../lib/cluster/load/plan/make-cluster-plan.ts'
import { selectOtherServers } from '../../lib/cluster/load/plan/other-servers.ts'
import { assessStart, changeDirector } from '../../lib/cluster/predict/assess.ts'
import { predictStop } from '../../lib/cluster/predict/planned-work.ts'
import { stateOf } from '../../lib/cluster/predict/prediction.ts'
import { judgeCutConnections } from '../../lib/cluster/predict/services/cut-connections.ts'
import type { Description } from '../../lib/cluster/wire/description/description.ts'
import { readDescription } from '../../lib/cluster/wire/description/read.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import type { Deadline } from '../../lib/plugin/run/deadline.ts'
import { titles } from '../checks/ipvs-drift/situations.ts'
import { readRecording } from '../lab/runner/recordings.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { makeManualDeadline } from '../support/deadline.ts'
import { makeStateDirectory } from '../support/probes.ts'
import { Views } from './agreement/views.ts'
import { makeFileHost } from './boot/file-host.ts'
import { instance } from './description/support.ts'
import { replaceKey } from './laws/support/snapshots.ts'

type Texts = Record<string, string>

const hour = 3_600_000
const conf = '/etc/keepalived/keepalived.conf'
const server = (host: number, active = 0, inactive = 0) =>
  `  -> C00002${host}:0050      Route   1      ${active}          ${inactive}\n`
const web = (...servers: string[]) => `TCP  C000020A:0050 rr\n${servers.join('')}`
const connections = (...lines: string[][]) =>
  `Pro FromIP   FPrt ToIP     TPrt DestIP   DPrt State       Origin Expires\n${lines
    .map(
      ([client, state]) => `TCP CB0071${client} 9000 C000020A 0050 C0000215 0050 ${state} LOCAL       50\n`,
    )
    .join('')}`

/** A director whose store lasts from one call to the next. */
function makeDirector(files: Texts = { [conf]: instance() }, programs: Texts = {}) {
  const store = new Map<string, string>()
  const gaps: string[] = []
  const visit = async <Result>(
    table: string,
    more: Texts,
    hours: number,
    work: (probes: Probes, deadline: Deadline) => Promise<Result>,
  ) => {
    using host = makeFileHost({
      files: {
        '/proc/1/stat': `1 (init) S 0 ${'1 '.repeat(17)}0\n`,
        '/proc/net/ip_vs': titles + table,
        ...files,
        ...more,
      },
      programs,
    })
    const probes: Probes = {
      ...host.probes,
      store: makeStateDirectory(store),
      noteGap: gap => gaps.push(gap.reason),
    }
    return await work(probes, { ...makeManualDeadline(), today: () => 1e12 + hours * hour })
  }
  return {
    store,
    gaps,
    describe: (table: string, { hours = 0, more = {}, call = '' } = {}) =>
      visit(table, more, hours, async (probes, deadline) => {
        const read = readDescription(await describeSelf(call, probes, deadline))
        if (!read?.ok) throw new Error(read?.text)
        return read.value
      }),
    listCalls: (table: string) =>
      visit(table, {}, 0, (probes, deadline) => findOwnCalls({ checks: {}, probes, deadline })),
  }
}

/** @param site the text of the site file */
function listOf(described: Description, site?: string) {
  const models = selectOtherServers(
    [described.model],
    readSite(site ?? '{}', 'shop.yaml'),
    site !== undefined,
  )
  return listServices(models).map(({ key, servers, isUnused }) =>
    [key, ...servers.map(({ address }) => address), ...(isUnused ? ['unused'] : [])].join(' '),
  )
}

const both = 'TCP 192.0.2.10:80 192.0.2.21 192.0.2.22'
const declared = 'services: { "192.0.2.10:80": {} }\nreal-servers: { web2: [192.0.2.22] }'

describe('an entry counts as used', () => {
  // The kernel counts these as ActiveConn.
  const halfOpen = (...clients: string[]) => clients.map(client => [client, 'SYN_RECV'])

  test.each([
    ['with an established connection', [server(15, 1)], [['01', 'ESTABLISHED']], true],
    ['after a connection has ended', [server(15, 0, 1)], [['01', 'FIN_WAIT']], true],
    ['if five clients get no answer', [server(15, 5)], halfOpen('01', '02', '03', '04', '05'), true],
    ['if one proxy tries very often', [server(15, 60)], halfOpen(...Array(60).fill('01')), true],
    ['not if only the monitoring host has tried', [server(15, 4)], halfOpen('01', '01', '01', '01'), false],
    ['not if a scanner has tried too', [server(15, 3)], halfOpen('01', '01', '02'), false],
    ['not if the sample of a busy director lacks these tries', [server(15, 3)], [], false],
    ['not without a connection', [server(15)], [], false],
  ])('%s', async (_, servers, lines, isUsed) => {
    const more = { '/proc/net/ip_vs_conn_sync': connections(...lines) }
    expect(listOf(await makeDirector().describe(web(...servers), { more }))).toEqual([
      `TCP 192.0.2.10:80 192.0.2.21${isUsed ? '' : ' unused'}`,
    ])
  })

  test('not if its real server only has clients of another entry', async () => {
    const more = { '/proc/net/ip_vs_conn_sync': connections(['01', 'ESTABLISHED']) }
    const table = `${web(server(15, 1))}FWM  00000007 rr\n${server(15)}`
    expect(listOf(await makeDirector().describe(table, { more }))).toContain('FWM 7 192.0.2.21 unused')
  })

  test('if its last real server has just left', async () => {
    const more = { '/proc/net/ip_vs_conn_sync': connections(['01', 'FIN_WAIT']) }
    expect(listOf(await makeDirector().describe(web(), { more }))).toEqual(['TCP 192.0.2.10:80'])
  })

  test('also when its clients have left, or if the site file declares it', async () => {
    const director = makeDirector()
    expect(listOf(await director.describe(web(server(15), server(16))), declared)).toEqual([both])
    await director.describe(web(server(15, 1), server(16)))
    expect(listOf(await director.describe(web(server(15), server(16)), { hours: 48 }))).toEqual([both])
  })
})

test('a real server that has left the table stays if the site file names it, and otherwise for an hour', async () => {
  const director = makeDirector()
  await director.describe(web(server(16, 1), server(15)))
  const soon = await director.describe(web(server(15)), { hours: 0.5 })
  expect(listOf(soon)).toEqual([both])
  expect(listOf(soon, 'cluster: shop')).toEqual(['TCP 192.0.2.10:80 192.0.2.21'])
  const later = await director.describe(web(server(15)), { hours: 2 })
  expect(listOf(later)).toEqual(['TCP 192.0.2.10:80 192.0.2.21'])
  expect(listOf(later, declared)).toEqual([both])
})

test('a service that has left the table stays if the site file names it', async () => {
  const director = makeDirector()
  await director.describe(web(server(16, 1)))
  const later = await director.describe('', { hours: 2 })
  expect(listOf(later, declared)).toEqual(['TCP 192.0.2.10:80 192.0.2.22'])
  expect(listOf(later, 'cluster: shop')).toEqual([])
})

test.each(['1 used -a -t nonsense\n', '\0\0\0', '1 used ipvsadm -A -t 192.0.2.10:8'])(
  'a damaged store is reported once, and does not hide the table: %j',
  async text => {
    const director = makeDirector()
    director.store.set('ipvs-entries', text)
    for (const hours of [0, 1])
      expect(listOf(await director.describe(web(server(15, 1), server(16)), { hours }))).toEqual([both])
    expect(director.gaps.filter(reason => reason.includes('damaged'))).toHaveLength(1)
  },
)

test('beside keepalived.conf, only an entry in use joins the cluster, unless the site file ignores it', async () => {
  const files = {
    [conf]: `${instance()}virtual_server 192.0.2.10 443 {\nlb_kind DR\nprotocol TCP\nreal_server 192.0.2.21 443 {\n}\n}\n`,
  }
  const own = 'TCP 192.0.2.10:443 192.0.2.21'
  expect(listOf(await makeDirector(files).describe(web(server(15), server(16))))).toEqual([own])
  const described = await makeDirector(files).describe(web(server(15, 9), server(16)))
  expect(listOf(described)).toEqual([own, both])
  expect(listOf(described, 'options: { check_ipvs_drift: { ignore: "192.0.2.10:80" } }')).toEqual([own])
})

test.each([
  ['left-over', 'WARNING', 'OK'],
  ['port-changed', 'CRITICAL', 'CRITICAL'],
])('with real IPVS, the scene %s is %s, and %s for clients', (scene, state, ofClients) => {
  for (const way of ['nrpe', 'ssh'] as const) {
    const views = new Views(
      openSnapshot(readRecording(`shapes/keepalived-for-vip/${scene}`).looks[way] ?? ''),
    )
    expect([views.check().state, views.check('clients').state]).toEqual([state, ofClients])
  }
})

test.each([
  ['vip-not-bound', 'WARNING'],
  ['arp-answers', 'CRITICAL'],
] as const)('%s on the real server of an unused entry is %s, if its VIP has other clients', (rule, state) => {
  const snapshot = openSnapshot(readRecording('shapes/keepalived-for-vip/left-over').looks.ssh ?? '')
  const problem = {
    rule,
    state: 'CRITICAL' as const,
    text: '',
    about: { vips: ['192.0.2.10'] },
  }
  const reports = [
    ...snapshot.reports,
    {
      host: snapshot.layout.realServers.at(-1)?.name ?? '',
      check: 'check_lvs_realserver',
      target: '',
      state: problem.state,
      problems: [problem],
      metrics: [],
    },
  ]
  expect(new Views({ ...snapshot, reports }).cluster.problems.find(each => each.rule === rule)?.state).toBe(
    state,
  )
})

describe('what-if, with a table that an unknown program fills', () => {
  const look = openSnapshot(readRecording('shapes/keepalived-for-vip/healthy').looks.ssh ?? '')
  const predict = (changed: Partial<Snapshot>, event: string) =>
    new Views({ ...look, ...changed }).failures.filter(({ condition }) => condition === event).map(stateOf)

  test('only doubts the table of a director that takes over', () => {
    const reports = look.reports.filter(({ check }) => check !== 'check_vip_service')
    expect(predict({ reports }, 'lvs2 dies')).toEqual(['OK'])
    expect(predict({ reports }, 'lvs1 dies')).toEqual(['UNKNOWN'])
  })

  test('doubts the table after a start of keepalived only if a notify script may fill it', () => {
    const start = (snapshot: typeof look) => {
      const { cluster } = new Views(snapshot)
      const situation = changeDirector(cluster.situation, 'lvs2', { keepalived: 'stopped', instances: {} })
      return assessStart({ ...cluster, situation }, { kind: 'restart', host: 'lvs1' }).concerns.map(
        ({ values }) => values?.reason,
      )
    }
    const notify = { keyword: 'notify_master', program: '/opt/fill-table' }
    expect(start(look)).not.toContain('other program')
    expect(start(replaceKey(look, 'candidate', (each: object) => ({ ...each, notify })))).toContain(
      'other program',
    )
  })

  test('only calls a tested failover safe if the table has no open connection', () => {
    const withConnections = (open: number) => {
      const services = [{ key: 'TCP 192.0.2.10:80', open: [open, 0] }]
      const views = look.views.map(view => ({ ...view, kernel: view.kernel && { ...view.kernel, services } }))
      return new Views({ ...look, views, failoverTested: ['192.0.2.10'] })
    }
    const [idle, busy] = [withConnections(0), withConnections(2)]
    expect(stateOf(predictStop(idle.cluster, 'lvs1'))).toBe('OK')
    expect(stateOf(predictStop(busy.cluster, 'lvs1'))).toBe('WARNING')
    expect(stateOf(predictStop(busy.cluster, 'lvs2'))).toBe('OK')
    const broken = Object.fromEntries(busy.failures.map(each => [each.condition, each.broken]))
    expect(broken).toMatchObject({ 'lvs1 dies': undefined, 'lvs2 dies': 0, '192.0.2.21 dies': undefined })

    // The checks may not know the VIP of a firewall mark.
    const marked = {
      ...busy.cluster,
      services: busy.cluster.services.map(each => ({ ...each, vip: undefined })),
    }
    const moves = predictStop(busy.cluster, 'lvs1').vips.map(each => ({ ...each, failed: [] }))
    expect(judgeCutConnections(moves, marked, true).concerns).toMatchObject([
      { rule: 'connections-would-break' },
    ])
  })

  test('cannot tell whether a standby without keepalived fills its empty table', () => {
    const views = look.views.map(each => (each.host === 'lvs2' ? { ...each, table: [] } : each))
    const sources = look.sources?.map(each => ({
      ...each,
      description: each.description && { ...each.description, withoutKeepalived: 'no trace' as const },
    }))
    expect(predict({ views }, 'lvs1 dies')).toEqual(['CRITICAL'])
    expect(predict({ views, sources }, 'lvs1 dies')).toEqual(['UNKNOWN'])
  })
})

test('a dead server of a rules file keeps its clients, but that is only advice', () => {
  const look = openSnapshot(readRecording('shapes/rules-file/healthy').looks.ssh ?? '')
  const predict = (snapshot: Snapshot) =>
    new Views(snapshot).failures.find(({ question }) => question.host === '198.51.100.21')
  expect(predict(look)).toMatchObject({
    concerns: [{ state: 'CRITICAL', isByDesign: true }],
    unseen: [{ reason: 'the prediction assumes that none does' }],
  })
  const views = look.views.map(each => ({ ...each, table: undefined }))
  expect(predict({ ...look, views })?.concerns.map(({ state }) => state)).not.toContain('CRITICAL')
})

test('the entries of kube-proxy stay out of the cluster', async () => {
  const link = {
    ifname: 'kube-ipvs0',
    flags: [],
    addr_info: [{ family: 'inet', local: '10.96.0.1', prefixlen: 32 }],
  }
  const files = {
    [conf]: instance(),
    '/proc/self/net/dev': 'Inter-| Receive\n face |bytes\nkube-ipvs0: 0 0\n',
  }
  const director = makeDirector(files, { 'ip -j -d address': JSON.stringify([link]) })
  const ofKube = ['0A600001:01BB', 'C000020A:7580', '0A600063:0050'].map(
    place => `TCP  ${place} rr\n  -> 0AF40105:1F90      Masq    1      5          0\n`,
  )
  expect(listOf(await director.describe(ofKube.join('')))).toEqual([])
  expect(await director.listCalls(ofKube.join(''))).not.toContainEqual(['check_ipvs_drift'])
})

describe('a host without keepalived.conf', () => {
  const table = web(server(15, 1), server(16))
  const enabled = {
    '/run/systemd/system/x': '',
    '/etc/systemd/system/multi-user.target.wants/keepalived.service': '',
  }

  test('describes its table if it has no trace of keepalived', async () => {
    const described = await makeDirector({}).describe(table)
    expect(described.withoutKeepalived).toBe('no trace')
    expect(listOf(described)).toEqual([both])
  })

  test('is not a director without keepalived if its unit is enabled, or if its table is empty', async () => {
    await expect(makeDirector(enabled).describe(table)).rejects.toThrow('keepalived.conf')
    await expect(makeDirector({}).describe('')).rejects.toThrow('keepalived.conf')
    const described = await makeDirector(enabled).describe(table, {
      call: 'check_lvs_director --no-keepalived',
    })
    expect(described.withoutKeepalived).toBe('as declared')
  })

  test.each([
    [undefined, ['check_lvs_director', 'check_ipvs_drift', 'check_keepalived_config', 'check_vip_conflict']],
    [false, ['check_lvs_director true', 'check_ipvs_drift true', 'check_vip_conflict true']],
  ])('only the site key excuses the missing keepalived: %s', async (keepalived, expected) => {
    const description = await makeDirector({}).describe(table)
    const source = { given: { name: 'lvs1', keepalived }, description, model: description.model }
    const { services } = makeClusterPlan([source], readSite('{}', 'shop.yaml'))
    const calls = services.flatMap(({ host, call }) => (host === 'lvs1' && call ? call : []))
    expect(calls.map(({ check, options }) => `${check} ${options['no-keepalived'] ?? ''}`.trim())).toEqual(
      expected,
    )
    expect(services.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['TCP 80', 'Real server DR 192.0.2.10']),
    )
  })
})

test('the step for the retired VIP of an unused entry is its removal', () => {
  const { status } = new Views(
    openSnapshot(readRecording('shapes/keepalived-for-vip/left-over').looks.ssh ?? ''),
  )
  const fault = status.causes.find(({ cause }) => cause.host === '192.0.2.99') ?? expect.fail()
  expect(status.explain(fault).steps[0]?.text).toContain('remove it from the IPVS table')
})
