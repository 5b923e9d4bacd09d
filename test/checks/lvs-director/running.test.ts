import { describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/lvs-director/check.ts'
import type { DirectorFacts } from '../../../lib/checks/lvs-director/facts.ts'
import type { RunningFacts } from '../../../lib/checks/lvs-director/running/facts.ts'
import { countConnected } from '../../../lib/checks/lvs-director/running/gather.ts'
import type { ClientConnections } from '../../../lib/checks/shared/connected-clients.ts'
import { type IpvsConnection, selectNewConnections } from '../../../lib/host/ipvs/parse/connections.ts'
import { parseTable } from '../../../lib/host/ipvs/parse/parse-table.ts'
import { levelOf, statementsOf } from '../../../lib/plugin/result/finding.ts'
import { judge } from '../../support/scenario.ts'
import {
  backup,
  type Edit,
  known,
  loggedRole,
  master,
  vip,
  vip6,
  withInterface,
  withNat,
  withSetting,
} from './edits.ts'
import { filtered, tunnelled } from './filters.ts'

async function listProblems({ local }: DirectorFacts, running: RunningFacts = {}): Promise<string[]> {
  const finding = await judge(check, { facts: { local: { ...local, running } } })
  return statementsOf(finding).flatMap(each =>
    levelOf(each) === 'OK' ? [] : `${levelOf(each)} ${each.text}`,
  )
}

const connected = (about: Partial<ClientConnections> = {}): RunningFacts => ({
  connected: [
    {
      services: [`TCP ${vip}:8082`],
      endpoint: `${vip}:8082`,
      vip,
      realServer: '198.51.100.31',
      method: 'NAT',
      connections: 3,
      ...about,
    },
  ],
})

const dropped = filtered({ services: [tunnelled] }, 'filter -A INPUT -p tcp -j DROP')
const unforwarded = master(withNat(1, 0), withSetting('forward4', 0))
const unmarked = filtered({ services: [], marks: [{ family: 4, mark: 5, isSet: false }] })
const offLink = master(facts => {
  known(facts.network).offLink = [{ address: '198.51.100.31', of: vip, gateway: '192.0.2.254', seen: true }]
})
const misplaced = master(facts => {
  known(facts.network).misplaced = [{ address: vip6, interface: 'eth1', network: 'eth0' }]
})

describe('clients that connect during the check', () => {
  test.each<[string, DirectorFacts, Partial<ClientConnections>, string]>([
    ['a rule of the firewall', dropped, {}, 'WARNING'],
    ['a missing mark', unmarked, { services: ['FWM 5'] }, 'advice'],
    ['net.ipv4.ip_forward', unforwarded, {}, 'advice'],
    ['a route through a router', offLink, { method: 'DR' }, 'advice'],
    ['the interface of an IPv6 VIP', misplaced, { vip: vip6 }, 'WARNING'],
  ])('outrank %s', async (_, facts, about, level) => {
    expect(await listProblems(facts)).toEqual([expect.stringMatching(/^CRITICAL /)])
    expect(await listProblems(facts, connected(about))).toEqual([
      expect.stringMatching(`^${level} clients connect to ${vip}:8082, although `),
    ])
  })

  test.each<[string, DirectorFacts, Partial<ClientConnections>]>([
    ['they are too few', dropped, { connections: 2 }],
    ['they use another service', dropped, { services: [`TCP ${vip}:80`] }],
    ['they use another real server', unforwarded, { realServer: '198.51.100.32' }],
    ['they use another forwarding method', unforwarded, { method: 'DR' }],
    ['a second real server has none', master(withNat(2, 0), withSetting('forward4', 0)), {}],
  ])('change nothing if %s', async (_, facts, about) => {
    expect(await listProblems(facts, connected(about))).toEqual(await listProblems(facts))
  })
})

test.each([unforwarded, offLink])('a forwarding method that only the file has is a risk', async facts => {
  expect(await listProblems(facts, { withOtherMethod: ['198.51.100.31'] })).toEqual([
    expect.stringMatching(/^WARNING risk for the next start/),
  ])
})

describe('the role of an instance', () => {
  const withoutLinkLocal: Edit = facts => {
    known(facts.network).withoutIpv6 = [{ interface: 'eth0', cause: 'link-local', mtu: 1500 }]
  }

  test.each([
    ['MASTER', master(withoutLinkLocal)],
    ['BACKUP', backup(withoutLinkLocal, loggedRole('BACKUP', 60))],
  ])('a %s outranks its missing link-local address', async (_, facts) => {
    expect(await listProblems(facts)).toEqual([expect.stringMatching(/^WARNING .* risk for the next start/)])
  })

  test('without its VIPs and without a log, it cannot become MASTER', async () => {
    expect(await listProblems(backup(withoutLinkLocal))).toEqual([
      expect.stringMatching(/^CRITICAL .* cannot become/),
    ])
  })

  test('a BACKUP is not in FAULT state because its interface is down', async () => {
    const finding = await judge(check, { facts: backup(withInterface('down'), loggedRole('BACKUP', 60)) })
    expect(finding.state).toBe('CRITICAL')
    expect([finding, ...statementsOf(finding)].map(({ text }) => text).join()).not.toContain('FAULT')
  })
})

describe('new connections', () => {
  const of = (
    port: string,
    state: string = 'ESTABLISHED',
    virtual: string = 'C000020A 0050',
  ): IpvsConnection => ({
    client: 'CB007105',
    port,
    virtual,
    server: 'C0000215',
    serverPort: '0050',
    state,
    left: 50,
  })
  const count = (rules: string, ...states: string[]) =>
    countConnected(
      states.map((state, at) => of(`${at}`, state)),
      parseTable(rules).table ?? expect.unreachable(),
    ).map(({ services, connections }) => `${services} ${connections}`)
  const withServer = (service: string, method: string = '-g'): string =>
    `-A ${service} -s rr\n-a ${service} -r 192.0.2.21:80 ${method} -w 1\n`
  const web: string = '-t 192.0.2.10:80'

  test('those behind the last known one may be old', () => {
    expect(selectNewConnections([of('1'), of('3')], [of('1'), of('2'), of('3'), of('4')])).toEqual([of('2')])
  })

  test('only count if most of them get an answer', () => {
    expect(count(withServer(web), 'ESTABLISHED', 'FIN_WAIT', 'SYN_RECV')).toEqual(['TCP 192.0.2.10:80 2'])
    expect(count(withServer(web), 'ESTABLISHED', 'SYN_RECV')).toEqual([])
    expect(count(withServer(web), 'TIME_WAIT')).toEqual([])
    expect(count(withServer(web, '-m'), 'TIME_WAIT')).toEqual(['TCP 192.0.2.10:80 1'])
  })

  test('belong to a firewall mark if no other one has their real server', () => {
    expect(count(withServer('-f 5'), 'ESTABLISHED')).toEqual(['FWM 5,TCP 192.0.2.10:80 1'])
    expect(count(withServer('-f 5') + withServer('-f 6'), 'ESTABLISHED')).toEqual([])
  })
})
