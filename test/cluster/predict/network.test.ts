import { describe, expect, test } from 'vitest'
import * as network from '../../../lib/cluster/agent/settings/parse/network.ts'
import { makeSection } from '../../../lib/cluster/agent/settings/section.ts'
import { findFailoverRisks } from '../../../lib/cluster/diagnose/failover-risks.ts'
import { makeCluster } from '../../../lib/cluster/model/cluster.ts'
import { predictFailure } from '../../../lib/cluster/predict/failures.ts'
import { predictStop } from '../../../lib/cluster/predict/planned-work.ts'
import { stateOf } from '../../../lib/cluster/predict/prediction.ts'
import { balancing, instance, pair, vip } from '../lvs-failover/cluster.ts'
import { lookAt } from '../saved-snapshots.ts'
import { readFilter, section } from '../settings/support.ts'

const usual = {
  mtu: 1500,
  otherMtu: 1500,
  prefix: 24,
  routes: 'default via 192.0.2.254 dev eth0',
  rules: '',
  neighbours: '',
  filter: '',
  forwards: '1',
  sysctls: {} as Record<string, string>,
}
type Host = Partial<typeof usual>

function describeHost(number: number, own: Host) {
  const { mtu, otherMtu, prefix, routes, rules, neighbours, filter, forwards, sysctls } = { ...usual, ...own }
  const links = [
    { ifname: 'eth0', mtu, addr_info: [{ local: `192.0.2.${number}`, prefixlen: 24 }] },
    { ifname: 'eth1', mtu: otherMtu, addr_info: [{ local: `198.51.100.${number}`, prefixlen: prefix }] },
  ]
  const chains = '*filter\n:INPUT ACCEPT [0:0]\n:FORWARD ACCEPT [0:0]\n'
  const values = { 'eth0.arp_ignore': '0', 'eth1.arp_ignore': '0', 'all.rp_filter': '0', ...sysctls }
  return [
    makeSection('links', 'link', network.listLinkSettings(links, undefined)),
    makeSection('addresses', 'address', network.listAddressSettings(links)),
    makeSection('routes', 'route', network.parseRouteSettings(routes, [])),
    makeSection('routing rules', 'route', network.parseRuleSettings(rules, 'routing rule')),
    makeSection('permanent neighbours', 'route', network.parseNeighbourSettings(neighbours)),
    makeSection('packet filter', 'filter', readFilter(chains + filter)),
    section('sysctl', {
      'net.ipv4.ip_forward': forwards,
      ...Object.fromEntries(Object.entries(values).map(([name, value]) => [`net.ipv4.conf.${name}`, value])),
    }),
  ]
}

async function build(config: (priority: number) => string, holder: Host, standby: Host, site = '') {
  const snapshot = await lookAt(pair(config), site)
  const settings = new Map([
    ['lvs1', describeHost(1, holder)],
    ['lvs2', describeHost(2, standby)],
  ])
  return makeCluster({
    ...snapshot,
    views: snapshot.views.map(each => ({ ...each, settings: settings.get(each.host) })),
  })
}

const vouching = `failover-tested: ["${vip}"]\n`
const death = [{ host: 'lvs1' }] as const

describe('the network of the standby differs', () => {
  const ban = '-A INPUT -s 203.0.113.0/24 -j DROP'
  const strict = { sysctls: { 'all.rp_filter': '1' } }

  test.each<[string, Host, Host, string]>([
    ['DR', {}, {}, 'OK'],
    ['DR', {}, { mtu: 1400 }, 'CRITICAL'],
    ['DR', { mtu: 1400 }, { mtu: 1400 }, 'OK'],
    ['DR', {}, { mtu: 9000 }, 'OK'],
    ['DR', { mtu: 9000 }, {}, 'UNKNOWN'],
    ['DR', {}, { otherMtu: 1400 }, 'OK'],
    ['DR', {}, { routes: '' }, 'OK'],
    ['DR', strict, { ...strict, routes: '' }, 'UNKNOWN'],
    ['NAT', {}, { routes: '' }, 'CRITICAL'],
    ['NAT', {}, { routes: 'default via 192.0.2.253 dev eth0' }, 'UNKNOWN'],
    ['NAT', {}, { routes: `${usual.routes} metric 100` }, 'OK'],
    ['NAT', { routes: `${usual.routes} metric 100` }, {}, 'OK'],
    ['NAT', {}, { rules: `100: from ${vip} unreachable` }, 'CRITICAL'],
    ['NAT', { rules: '100: from all to 203.0.113.0/24 unreachable' }, {}, 'OK'],
    ['NAT', {}, { neighbours: '192.0.2.254 dev eth0 lladdr 02:00:00:00:99:99' }, 'UNKNOWN'],
    ['DR', {}, { routes: `${usual.routes}\n192.0.2.22 dev lo scope link` }, 'UNKNOWN'],
    ['DR', {}, { sysctls: { 'eth0.arp_ignore': '8' } }, 'CRITICAL'],
    ['DR', {}, { sysctls: { 'eth0.arp_ignore': '1', 'eth1.arp_ignore': '8' } }, 'OK'],
    ['DR', {}, { filter: ban }, 'UNKNOWN'],
    ['DR', { filter: ban }, {}, 'OK'],
    ['DR', {}, { filter: '-A INPUT -p tcp --dport 22 -j DROP' }, 'OK'],
    ['DR', {}, { filter: '-A INPUT -p tcp -m tcp --sport 1024 --dport 80 -j DROP' }, 'UNKNOWN'],
    ['DR', {}, { filter: '-A FORWARD -d 203.0.113.0/24 -j DROP' }, 'OK'],
    ['NAT', {}, { filter: '-A FORWARD -d 203.0.113.0/24 -j DROP' }, 'UNKNOWN'],
  ])('%s with %j on the owner and %j on the standby is %s', async (method, holder, standby, state) => {
    const cluster = await build(balancing({ method }), holder, standby)
    expect(stateOf(predictFailure(cluster, death))).toBe(state)
    expect(stateOf(predictFailure(cluster, [{ host: 'lvs2' }]))).toBe('OK')
    // Only certain harm notifies.
    expect(findFailoverRisks(cluster)?.weaknesses).toHaveLength(state === 'CRITICAL' ? 1 : 0)
  })

  test.each([
    [4, 'default dev eth0 metric 1024 pref medium', '', 'UNKNOWN'],
    [4, 'default dev eth0 scope link metric 1024', '', 'CRITICAL'],
    [6, 'default dev eth0 metric 1024 pref medium', '', 'UNKNOWN'],
    [6, 'default dev eth0 scope link metric 1024', '', 'OK'],
    [6, 'default via fe80::1 dev eth0 metric 1024', 'default dev eth0 metric 1024 pref medium', 'UNKNOWN'],
  ])(
    'NAT for IPv%d with %j on the owner and %j on the standby is %s',
    async (family, routes, other, state) => {
      const config = (priority: number): string => {
        const text = balancing({ method: 'NAT' })(priority)
        return family === 4 ? text : text.replaceAll('192.0.2.', '2001:db8::').replace('/24', '/64')
      }
      const { concerns } = predictFailure(await build(config, { routes }, { routes: other }), death)
      expect(concerns.find(({ values }) => values?.reason === 'network differs')?.state ?? 'OK').toBe(state)
    },
  )

  test('a tested failover answers a doubt, but not a known problem', async () => {
    expect(stateOf(predictFailure(await build(balancing(), {}, { filter: ban }, vouching), death))).toBe('OK')
    const [concern] = predictStop(await build(balancing(), {}, { mtu: 1400 }, vouching), 'lvs1').concerns
    expect(concern).toMatchObject({
      state: 'CRITICAL',
      text: `lvs2 takes over, but cannot serve large requests to ${vip}:80`,
      because: 'MTU of eth0 is 1400 on lvs2, but 1500 on lvs1',
    })
  })

  test('a notify script does not hide a missing route, until a failover is tested', async () => {
    const config = (priority: number) =>
      balancing({ method: 'NAT' })(priority).replace('priority', 'notify_master /usr/bin/true\n$&')
    const untested = await build(config, {}, { routes: '' })
    expect(findFailoverRisks(untested)?.weaknesses).toMatchObject([
      {
        because: expect.stringMatching(/^route default .* A notify script may change that$/),
        actions: [{}, { text: expect.stringContaining('failover-tested') }],
      },
    ])
    expect(stateOf(predictFailure(await build(config, {}, { routes: '' }, vouching), death))).toBe('OK')
  })

  test('a notify script turns a gateway without forwarding into a doubt, until a failover is tested', async () => {
    const config = (priority: number) => instance(priority, 'notify_master /usr/bin/true')
    const gateway = {
      filter: 'COMMIT\n*nat\n:POSTROUTING ACCEPT [0:0]\n-A POSTROUTING -o eth1 -j MASQUERADE',
    }
    const listReasons = async (site?: string): Promise<unknown[]> =>
      predictFailure(
        await build(config, gateway, { ...gateway, forwards: '0' }, site),
        death,
      ).concerns.flatMap(({ state, values }) => (values?.reason === 'gateway differs' ? state : []))
    expect([await listReasons(), await listReasons(vouching)]).toEqual([['UNKNOWN'], []])
  })
})

test.each(['NAT', 'TUN'])(
  'no health check shows that the standby works with %s in place of DR',
  async method => {
    const config = (priority: number) => balancing(priority === 150 ? {} : { method })(priority)
    expect(predictFailure(await build(config, {}, {}), death).concerns).toMatchObject([
      { state: 'UNKNOWN', values: { reason: 'method differs' } },
    ])
  },
)

describe('the adverts have a link of their own', () => {
  const config = (priority: number) =>
    balancing()(priority).replace('interface eth0', 'interface eth1').replace('/24', '$& dev eth0')
  const down = (host: string, name: string) => [{ host, tracker: { kind: 'interface', name } }] as const
  const assumption = expect.objectContaining({ subject: 'whether eth1 leads to a switch' })

  test('a network of two addresses may be a direct cable, which fails at both ends', async () => {
    const cluster = await build(config, { prefix: 30 }, { prefix: 30 })
    for (const failure of [death, [{ host: 'lvs2' }] as const, down('lvs1', 'eth1'), down('lvs2', 'eth1')])
      expect(predictFailure(cluster, failure).concerns).toMatchObject([
        { state: 'UNKNOWN', values: { reason: 'direct cable' } },
      ])
    expect(stateOf(predictFailure(cluster, down('lvs1', 'eth0')))).toBe('OK')
    expect(predictStop(cluster, 'lvs1').concerns.filter(({ rule }) => rule === 'cannot-predict')).toEqual([])
  })

  test.each([
    [24, ''],
    [30, vouching],
  ])('with /%d and %j, the switch is an assumption', async (prefix, site) => {
    const prediction = predictFailure(await build(config, { prefix }, { prefix }, site), death)
    expect(stateOf(prediction)).toBe('OK')
    expect(prediction.unseen).toContainEqual(assumption)
  })

  test('a cable that keepalived does not track needs no assumption', async () => {
    const prediction = predictFailure(await build(balancing(), { prefix: 30 }, { prefix: 30 }), death)
    expect(stateOf(prediction)).toBe('OK')
    expect(prediction.unseen).not.toContainEqual(assumption)
  })
})
