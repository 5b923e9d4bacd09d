/** Today's code asks for each stored file by its own name, and continues it. stored.test.ts has the other kinds. */

import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { followConnections } from '../../../lib/balancers/ipvs/traffic.ts'
import { nameProxyStateFile } from '../../../lib/balancers/proxy/proxy.ts'
import { followCounters, type RequestCounts } from '../../../lib/balancers/traffic/counters.ts'
import { followRequests } from '../../../lib/balancers/traffic/requests.ts'
import { sumBuckets, type Traffic } from '../../../lib/balancers/traffic/traffic.ts'
import { loadVisits } from '../../../lib/balancers/traffic/visitors/visits.ts'
import { findLatePackets } from '../../../lib/checks/lvs-director/path/gather/late-packets.ts'
import { parts } from '../../../lib/checks/registry.ts'
import { trackIpvsEntries } from '../../../lib/checks/shared/other-servers/history.ts'
import { version } from '../../../lib/checks/version.ts'
import { acceptKnownMissingProgram } from '../../../lib/checks/vip-conflict/requests/gather/missing-program.ts'
import { addLoaded, openOwnSettings } from '../../../lib/cluster/agent/settings/section.ts'
import { check } from '../../../lib/cluster/checks/lvs-cluster.ts'
import { loadOccurrences } from '../../../lib/cluster/collect/occurrences.ts'
import { findReplicas } from '../../../lib/cluster/collect/replicas.ts'
import { timeSlowServers } from '../../../lib/cluster/collect/slow-servers.ts'
import { Survey } from '../../../lib/cluster/collect/survey.ts'
import { callAgent } from '../../../lib/cluster/collect/transport.ts'
import { readCluster } from '../../../lib/cluster/load/file/read-cluster.ts'
import type { ClusterOptions } from '../../../lib/cluster/load/options/options.ts'
import { AddressIndex } from '../../../lib/cluster/load/plan/address-index.ts'
import { formatEndpoint } from '../../../lib/host/addresses/endpoint.ts'
import { parseConnections } from '../../../lib/host/ipvs/parse/connections.ts'
import { parseTable } from '../../../lib/host/ipvs/parse/parse-table.ts'
import { loadKeepalivedState } from '../../../lib/host/keepalived/probe/saved-state.ts'
import { addDeletedLines } from '../../../lib/host/log/probe/saved-log-lines.ts'
import { findRises } from '../../../lib/host/network/probe/counter-history.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { readCall } from '../../../lib/plugin/run/call.ts'
import { openSnapshot } from '../../lab/runner/snapshot-files.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { makeStateDirectory, probesThatAnswer } from '../../support/probes.ts'
import { fixtures, listReleasesSince, readFiles, releases } from '../fixtures.ts'
import { locateStored } from '../stored/scene.ts'
import { listGaps } from './kinds.ts'
import { type HostName, locateHosts, ownUnit, releasesWithHosts, undeclared } from './scene.ts'

vi.mock('../../../lib/host/probes/pause.ts', async original => ({
  ...(await original()),
  pause: async () => undefined,
}))

const monitors: Partial<Record<HostName, HostName>> = {
  director: 'monitor',
  standby: 'monitor',
  'ipvs-director': 'ipvs-monitor',
  'real-server': 'ipvs-monitor',
}

/** A host with the store of a release, ten seconds after the last look. */
function openHost(release: string, name: HostName) {
  const all = readFiles(locateHosts(release, name))
  const files = new Map(all.map(({ path, text }) => [`/${path}`, text])).set(
    '/proc/uptime',
    '900.00 900.00\n',
  )
  // root has taken the last look, so its file replaces that in the folder of a user.
  const stored = new Map(
    all
      .filter(({ path }) => path.startsWith('var/cache/'))
      .toSorted((one, other) => other.path.length - one.path.length)
      .map(({ path, text }) => [basename(path), text]),
  )
  const monitor: HostName = monitors[name] ?? name
  const snapshot = openSnapshot(readFileSync(locateHosts(release, monitor, 'look.json'), 'utf8'))
  const findName = (start: string): string =>
    stored.keys().find(each => each.startsWith(start)) ?? expect.fail(start)
  const missing = failure('missing', 'it does not exist')
  const store = makeStateDirectory(stored, snapshot.ended)
  const probes: Probes = {
    ...probesThatAnswer(missing),
    readFile: async path => (files.has(path) ? success(Buffer.from(files.get(path) ?? '')) : missing),
    describeFile: async path =>
      path === '/proc/self/ns/net'
        ? success({ inode: findName('traffic-').split('-').at(-1) } as never)
        : missing,
    store,
  }
  const call = readCall(check, ['--site', `/etc/lvs-checks/${snapshot.layout.name}.yaml`])
  const options = 'exitCode' in call ? expect.fail(call.stdout) : (call.values as unknown as ClusterOptions)
  const deadline = { ...makeManualDeadline(), today: () => snapshot.ended + 10_000 }
  const parse = (start: string) => JSON.parse(stored.get(findName(start)) ?? '')
  return { checks: parts, probes, deadline, options, look: snapshot, stored, findName, parse }
}

function nameTraffic(proxy: 'HAProxy' | 'nginx', part: string): string {
  const ports: number[] = proxy === 'nginx' ? [8000] : [80, 443, 8080, 8090]
  return nameProxyStateFile(
    { proxy: { name: proxy } as never, services: ports.map(port => `TCP 192.0.2.200:${port}`) },
    part,
  )
}

function countRequests(traffic: Traffic | undefined): number {
  return sumBuckets(traffic?.buckets ?? []).requests
}

test('the recorder knows each kind of 0.12.0, and notices a missing one', () => {
  const gaps: string[] = listGaps(locateHosts('0.12.0'), locateStored('0.12.0'))
  expect(gaps.filter(each => each.startsWith('unknown'))).toEqual([])
  expect(gaps).not.toContain('missing: version of NRPE')
  expect(listGaps(locateStored('0.12.0'))).toContain('missing: version of NRPE')
})

test.each(releases)('the files of %s contain no private key', release => {
  expect(readFiles(join(fixtures, release)).filter(({ text }) => text.includes('PRIVATE KEY'))).toEqual([])
})

describe.each(releasesWithHosts)('the store of an agent of %s', release => {
  test.each(['segments', nameTraffic('HAProxy', 'requests'), nameTraffic('HAProxy', 'connections')])(
    'shows the failures since the last reading: %s',
    async name => {
      const { probes, deadline, parse } = openHost(release, 'director')
      const { run, counts } = parse(`traffic-${name}`).own
      const [key, { requests, failures }]: [string, RequestCounts] = counts[0]
      const risen: RequestCounts = {
        requests: requests + 9,
        failures: { ...failures, timeout: (failures.timeout ?? 0) + 7 },
      }
      const first = { run, counts: new Map([[key, risen]]) }
      const traffic = await followCounters({ name, source: 'counters', first }, probes, deadline)
      expect(traffic.get(key)?.buckets[0]).toMatchObject({ requests: 9, failed: 7 })
    },
  )

  test.each([
    [nameTraffic('HAProxy', 'log'), 'web'],
    [nameTraffic('HAProxy', 'filtered-log'), 'web'],
    [nameTraffic('nginx', 'log'), 'app'],
  ])('shows that a missing page has worked before: %s', async (name, pool) => {
    const { probes, deadline } = openHost(release, 'director')
    const start: number = deadline.today() - 9_000
    const requests = Array.from({ length: 30 }, (_, at) => ({
      time: start + 300 * (at + 1),
      keys: [pool],
      // Unlike a scanner, each client also gets a page.
      ...(at < 5 ? { status: 200, path: '/' } : { status: 404, path: '/cart' }),
      client: `198.51.100.${at % 5}`,
    }))
    const traffic = await followRequests(
      {
        name,
        requests,
        earlier: await loadVisits({ name }, probes, deadline),
        since: new Map([[pool, start]]),
      },
      probes,
      deadline,
    )
    expect(sumBuckets(traffic.get(pool)?.buckets ?? []).failed).toBe(25)
  })

  /** The next look of the director with IPVS. The list has 60 new connections in this state. */
  async function followIpvs(state: string) {
    const { probes, deadline } = openHost(release, 'ipvs-director')
    const { table } = parseTable('-A -t 192.0.2.10:80 -s wrr\n-a -t 192.0.2.10:80 -r 192.0.2.22:80 -g -w 1\n')
    const lines = Array.from(
      { length: 60 },
      (_, at) => `TCP C63364${10 + at} 1000 C000020A 0050 C0000216 0050 ${state} LOCAL ${59 - at}\n`,
    )
    const connections = parseConnections(lines.join(''))
    const readAgain = vi.fn(async () => connections)
    const list = {
      services: [...(table?.services.values() ?? [])],
      connections,
      time: deadline.today(),
      oneIn: undefined,
      readAgain,
    }
    const [server] = await followConnections(list, probes, deadline)
    return { traffic: new Map(server?.traffic.map(each => [each.source, each])), readAgain }
  }

  test('continues the connections of IPVS, and watches the slow server again', async () => {
    const { traffic, readAgain } = await followIpvs('FIN_WAIT')
    expect.soft(traffic.get('connections')?.usual).toEqual({ share: 0 })
    expect.soft(readAgain).toHaveBeenCalled()
  })

  test('knows the usual rate of IPVS, so unanswered clients do not pass for a SYN flood', async () => {
    const { traffic } = await followIpvs('SYN_RECV')
    expect(countRequests(traffic.get('handshakes'))).toBeGreaterThan(0)
  })

  test.each([
    ['director', 'own'],
    ['real-server', 'served'],
  ] as const)('shows a later overflow on the %s', async (host, name) => {
    const { probes, deadline } = openHost(release, host)
    const rises = await findRises(async () => new Map([['ListenOverflows', 5]]), probes, deadline, {
      name,
      keptMs: 60_000,
    })
    expect(rises.get('ListenOverflows')?.by).toBe(5)
  })

  test.each([undefined, '/etc/keepalived/keepalived.conf'])(
    'knows the unit of keepalived, with the file %s',
    async config => {
      const known = await loadKeepalivedState({ config }, openHost(release, 'director').probes)
      expect(known?.manager).toEqual({ unit: ownUnit })
    },
  )

  test('has the lines of keepalived that the journal has deleted', async () => {
    const { probes, deadline, parse, findName } = openHost(release, 'director')
    const { run, until, started } = parse('states-of-')
    const [pid, uptime] = run.split(' ').map(Number)
    using _ = vi.spyOn(process, 'getuid').mockReturnValue(Number(findName('states-of-').split('-').at(-1)))
    const journal = { lines: [], completeSince: until } as never
    const running = { parent: { pid, started: uptime }, arguments: {} } as never
    const { lines } = await addDeletedLines(
      journal,
      { running, started, now: deadline.today(), instances: [] },
      probes,
    )
    expect(lines.map(({ text }) => text)).toContain('VRRP_Script(chk_haproxy) succeeded')
  })

  test('has the loaded settings, but only the same version takes them', async () => {
    const context = { ...openHost(release, 'director'), host: 'shop0-lvs1' }
    const edited = { name: 'keepalived.conf', kind: 'keepalived', used: 'edited' } as const
    const { used } = await addLoaded(edited, { time: 0, isEdited: true }, context)
    expect(used !== undefined).toBe(release === version)
    expect((await openOwnSettings('haproxy', context).load()) !== undefined).toBe(release === version)
  })
})

describe.each(listReleasesSince('0.13.0'))('an agent of %s', release => {
  test('knows the visitors of a log', async () => {
    const { probes, deadline } = openHost(release, 'director')
    const { visits } = await loadVisits({ name: nameTraffic('nginx', 'log') }, probes, deadline)
    expect(visits.flatMap(({ keys }) => keys)).toContain('app')
  })

  test('knows a real server that has left the IPVS table', async () => {
    const { probes, deadline } = openHost(release, 'ipvs-director')
    const [entry] = (await trackIpvsEntries([], { now: deadline.today() }, probes)).entries
    expect(entry?.servers.map(({ address, port }) => formatEndpoint(address, port))).toEqual([
      undeclared.server,
    ])
  })

  test('knows that the setup could not install arping', async () => {
    const { probes } = openHost(release, 'standby')
    const facts = { vip: '192.0.2.200', problem: failure('missing', 'arping is not installed') }
    const context = { options: { arping: 'arping' }, probes }
    expect(await acceptKnownMissingProgram(facts as never, context as never)).toMatchObject({
      isExcused: true,
    })
  })
})

test.each(listReleasesSince('0.14.0'))('an agent of %s knows the VIPs that it has had', async release => {
  const { probes, deadline, parse } = openHost(release, 'director')
  let { dropped } = parse('late-packets-')
  const readFile: Probes['readFile'] = async (path, ...limits) => {
    if (!path.endsWith('/snmp')) return probes.readFile(path, ...limits)
    dropped += 1_000
    return success(Buffer.from(`Ip: InAddrErrors\nIp: ${dropped}\n`))
  }
  // Without a log, only the stored file shows the failover.
  const request = {
    expected: { instances: [{ name: 'VI_SHOP', vips: [{ address: '192.0.2.200' }] }] },
    vips: [],
  }
  const late = await findLatePackets(request as never, [], { ...probes, readFile }, deadline)
  expect(late?.vips).toEqual(['192.0.2.200'])
})

describe.each(releasesWithHosts)('the store of a monitoring host of %s', release => {
  test('knows how long a replica has been waiting', async () => {
    const host = openHost(release, 'monitor')
    const { occurrences } = await loadOccurrences(
      host.look.layout,
      host.options,
      host.probes,
      host.look.began,
    )
    const [replica] = findReplicas(host.look, occurrences, host.deadline.today()) ?? []
    expect(replica?.seconds).toBeGreaterThanOrEqual(10)
  })

  test('knows the earlier times of a slow real server', async () => {
    const host = openHost(release, 'timing-monitor')
    const { layout, reports } = host.look
    const report =
      reports.find(({ observed }) => observed?.requests?.[0]?.servers.length === 2) ?? expect.fail()
    const task = { about: report, sample: async () => report } as never
    const timings = await timeSlowServers(
      [task],
      [{ reports: [report] }],
      layout,
      new AddressIndex(layout),
      host as never,
    )
    // One look asks three times.
    expect(countRequests(timings?.at(-1)?.traffic[0])).toBeGreaterThan(3)
  })

  test('knows that an agent has NRPE 3', async () => {
    const host = openHost(release, 'ipvs-monitor')
    const { site } = await readCluster(host.options, host.probes, host.deadline)
    const command = vi.fn(host.probes.command)
    const probes: Probes = { ...host.probes, findProgram: async path => success(path), command }
    await callAgent({ name: 'lvs1', address: 'lvs1' }, { command: 'lvs_status', words: () => [] }, String, {
      ...host,
      site,
      probes,
    })
    expect(command.mock.calls[0]?.[1]).toContain('-3')
  })

  test('knows that a director needs a second call for its description', async () => {
    const host = openHost(release, 'ipvs-monitor')
    const { site, options, named } = await readCluster(host.options, host.probes, host.deadline)
    const survey: Survey = await new Survey({ ...host, site, options }, 'never').start(named)
    expect(survey.find({ address: 'lvs1', description: [] })?.isAskedApart).toBe(true)
  })
})
