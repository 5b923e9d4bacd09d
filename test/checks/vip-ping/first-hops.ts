import type { FirstHop } from '../../../lib/host/network/probe/first-hop.ts'
import { vip } from './replies.ts'

const link = {
  type: 'unicast',
  device: 'eth0',
  gateway: undefined,
  source: '192.0.2.100',
  destination: '192.0.2.0/24',
}
const byRouter = { ...link, gateway: '192.0.2.66', destination: vip }

/** What `ip` shows on a monitoring host whose VIP does not answer. */
export const firstHops = {
  noRoute: { address: vip, lack: 'no route' },
  blackhole: { address: vip, lack: 'blackhole' },
  wrongRouter: { address: vip, route: byRouter, ownLink: 'eth0', answersDirectly: true },
  /** A route through a router, although the VIP is on a link. Nothing proves that it is wrong. */
  strangeRouter: { address: vip, route: byRouter, ownLink: 'eth0', answersDirectly: false },
  silentRouter: {
    address: vip,
    route: { ...link, gateway: '192.0.2.1', destination: 'default' },
    neighbour: { address: '192.0.2.1', device: 'eth0', mac: undefined, state: 'FAILED' },
  },
  wrongEntry: {
    address: vip,
    route: link,
    neighbour: { address: vip, device: 'eth0', mac: '00:00:5e:00:53:77', state: 'PERMANENT' },
    macs: ['00:00:5e:00:53:d1'],
  },
  permanentEntry: {
    address: vip,
    route: link,
    neighbour: { address: vip, device: 'eth0', mac: '00:00:5e:00:53:d1', state: 'PERMANENT' },
  },
  nobody: {
    address: vip,
    route: link,
    neighbour: { address: vip, device: 'eth0', mac: undefined, state: 'FAILED' },
  },
  held: { address: vip, route: link, isHeld: true },
  near: {
    address: vip,
    route: link,
    neighbour: { address: vip, device: 'eth0', mac: '00:00:5e:00:53:d1', state: 'REACHABLE' },
  },
  filtered: {
    address: vip,
    route: link,
    neighbour: { address: vip, device: 'eth0', mac: '00:00:5e:00:53:d1', state: 'REACHABLE' },
    answersArp: true,
  },
  stale: {
    address: vip,
    route: link,
    neighbour: { address: vip, device: 'eth0', mac: '00:00:5e:00:53:d2', state: 'DELAY' },
    movedTo: '00:00:5e:00:53:d1',
  },
} as const satisfies Readonly<Record<string, FirstHop>>
