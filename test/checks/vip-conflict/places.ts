import { choosePlace } from '../../../lib/checks/vip-conflict/requests/gather/place.ts'
import { parseAddress } from '../../../lib/host/addresses/address.ts'
import type { Interface, InterfaceAddress } from '../../../lib/host/network/parse/interface.ts'
import type { Route } from '../../../lib/host/network/parse/route.ts'
import { failure, type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import type { Scenario, Scenarios } from '../../support/scenario.ts'
import { factsOf, vip } from './lan.ts'

/** Interfaces and routes of the host that asks. */

export const bound = (text: string, about: Partial<InterfaceAddress> = {}): InterfaceAddress => {
  const [address = '', prefix = ''] = text.split('/')
  return {
    family: parseAddress(address)?.family ?? 4,
    address,
    prefix: Number(prefix),
    scope: 'global',
    label: undefined,
    tentative: false,
    dadFailed: false,
    ...about,
  }
}
export const link = (
  name: string,
  addresses: InterfaceAddress[],
  about: Partial<Interface> = {},
): Interface => ({
  name,
  index: 1,
  flags: ['BROADCAST', 'UP', 'LOWER_UP'],
  mtu: 1500,
  operstate: 'UP',
  mac: '00:00:5e:00:53:01',
  kind: undefined,
  addresses,
  ...about,
})
export const loopback = (...addresses: string[]) =>
  link(
    'lo',
    addresses.map(each => bound(each)),
    { flags: ['LOOPBACK', 'UP'], operstate: 'UNKNOWN', mac: '00:00:00:00:00:00' },
  )
export const lo = loopback('127.0.0.1/8')
export const eth0 = link('eth0', [bound('192.0.2.5/24'), bound('2001:db8::5/64')])
export const eth1 = link('eth1', [bound('198.51.100.5/24')])

export const route = (about: Partial<Route>): Outcome<Route> =>
  success({ type: 'unicast', device: 'eth0', gateway: undefined, source: undefined, ...about })
export const routed = route({ device: 'eth1', gateway: '198.51.100.1' })
export const own = route({ type: 'local', device: 'lo' })
export const noRoute = failure('unreachable', 'ip route get said Network is unreachable')

const offLink = (
  given: { readonly vip?: string; readonly interface?: string },
  interfaces: readonly Interface[],
  toVip: Outcome<Route>,
): Pick<Scenario, 'facts' | 'state' | 'rules'> => {
  const address = given.vip ?? vip
  return {
    facts: factsOf({
      vip: address,
      place: choosePlace(address, given.interface, undefined, interfaces, toVip),
    }),
    state: 'UNKNOWN',
    rules: ['off-link'],
  }
}

/** This host has no interface on the network of the VIP. */
export const placeScenarios: Scenarios = {
  'the VIP is behind a router': {
    ...offLink({}, [lo, eth1], routed),
    names: [vip, '198.51.100.1'],
    hints: ['on a director: check_vip_conflict'],
  },
  'there is no route to the VIP': {
    ...offLink({}, [lo, eth1], noRoute),
    names: [vip],
    hints: ['on a director: check_vip_conflict'],
  },
  'the route to the VIP is a blackhole': {
    ...offLink({}, [lo, eth1], route({ type: 'blackhole', device: undefined })),
    names: [vip, 'blackhole'],
    hints: ['-I'],
  },
  'the VIP is on lo, and no interface is in its network': {
    ...offLink({}, [loopback('192.0.2.10/32'), eth1], own),
    names: [vip],
    hints: ['-I'],
  },
  'a tunnel leads to the VIP': {
    ...offLink(
      {},
      [lo, link('tun0', [bound('192.0.2.5/24')], { flags: ['NOARP', 'UP'] })],
      route({ device: 'tun0' }),
    ),
    names: [vip, 'tun0'],
    hints: ['on a director: check_vip_conflict'],
  },
  '--interface names lo': {
    ...offLink({ interface: 'lo' }, [lo, eth0], route({})),
    names: [vip, 'lo'],
  },
  '--interface names a missing interface': {
    ...offLink({ interface: 'eth7' }, [lo, eth0], route({})),
    rules: ['cannot-ask'],
    names: [vip, 'eth7'],
    hints: ['ip -br link'],
  },
  'a link-local VIP without --interface': {
    ...offLink({ vip: 'fe80::10' }, [lo, eth0], noRoute),
    names: ['fe80::10'],
    hints: ['-I eth0'],
  },
}
