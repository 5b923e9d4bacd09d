import { targetsOfOptions } from '../../../lib/checks/lvs-realserver/expected/targets.ts'
import type { RealServerFacts } from '../../../lib/checks/lvs-realserver/facts.ts'
import type { Method } from '../../../lib/host/keepalived-conf/model.ts'
import type { Interface } from '../../../lib/host/network/parse/interface.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { CheckCall } from '../../../lib/objects/plan/call.ts'
import type { Application, Cluster } from './cluster.ts'
import { connectDirectly, findApplication } from './effects.ts'
import { dropPacketsFor } from './network.ts'

/** What a call of check_lvs_realserver gathers on the real server with this address. */
export function gatherRealServer(
  cluster: Cluster,
  address: string,
  options: CheckCall['options'],
): RealServerFacts {
  const { family, gateway, applications } = cluster
  const [vips, method] = [options.vip as string[], options.method as Method]
  const ports = (options.port as string[]).map(port => ({ protocol: 'TCP', port: Number(port) }) as const)
  const findServer = (application: Application | undefined) =>
    application?.servers.find(each => each.address === address)
  const fault = findServer(findApplication(cluster, vips[0] ?? ''))?.fault
  const prefix = family === 4 ? 32 : 128
  const bound = method === 'NAT' || fault === 'real servers lack VIPs' ? [] : vips
  const makeInterface = (name: string, addresses: readonly string[], more: Partial<Interface>) => ({
    ...{
      name,
      index: 1,
      flags: ['UP', 'LOWER_UP'],
      mtu: 1500,
      operstate: 'UP',
      mac: undefined,
      kind: undefined,
    },
    addresses: addresses.map(each => {
      const state = { scope: 'global', label: undefined, tentative: false, dadFailed: false }
      return { family, address: each, prefix: name === 'eth0' ? prefix / 2 : prefix, ...state }
    }),
    ...more,
  })
  const tunnel = {
    kind: family === 4 ? 'ipip' : 'ip6tnl',
    mtu: 1400,
    ...(fault === 'tunnels are down' && { flags: [] }),
  }
  const via = fault === 'real servers have a wrong gateway' ? `${gateway}0` : gateway
  const listening = ports.filter(({ port }) => {
    const server = findServer(applications.find(each => each.ports.includes(port)))
    return server !== undefined && connectDirectly(server) === undefined
  })
  const quiet = { ignore: { all: 1, own: 0 }, announce: { all: 2, own: 0 } }
  return {
    local: {
      from: 'the options',
      expected: success({
        targets: targetsOfOptions({ vips, ports, method }),
        gateways: [gateway],
        marks: [],
        excess: false,
      }),
      interfaces: success([
        makeInterface('lo', bound, { flags: ['LOOPBACK', 'UP', 'LOWER_UP'] }),
        makeInterface('eth0', [address], {}),
        makeInterface('tunl0', [], tunnel),
      ]),
      facing: Object.fromEntries(vips.map(vip => [vip, ['eth0']])),
      routes: { [family]: success(bound.map(vip => ({ address: vip, prefix, device: 'lo' }))) },
      sockets: success({
        from: '/proc/net',
        sockets: listening.map(each => ({ ...each, family, address: family === 4 ? '0.0.0.0' : '::' })),
        asked: {},
      }),
      arp: success([{ interface: 'eth0', ...quiet }]),
      defaultRoutes:
        method === 'NAT' ? { [family]: success([{ gateway: via, device: 'eth0', metric: 0 }]) } : {},
      waysBack: via === gateway ? undefined : { [family]: { usesSnat: false } },
      load: success({ averages: [0, 0, 0], cores: 1 }),
      firewall: dropPacketsFor(fault === 'real servers drop packets' ? vips : [], family),
    },
  }
}
