import type { Probes } from '../../../lib/host/probes/probes.ts'
import { makeHost } from '../../support/drift.ts'
import type { Scenarios } from '../../support/scenario.ts'

const argv = ['--config', '/etc/keepalived/keepalived.conf']

/** A director at 192.0.2.2 that balances a VIP, and has it on lo or eth0. arping is not installed. */
function directorWith(vip: string, device: 'lo' | 'eth0', before = ''): Probes {
  const describe = (ifname: string, flag: string, local: string, prefixlen: number) => ({
    ifname,
    flags: [flag, 'UP', 'LOWER_UP'],
    addr_info: [
      { family: 'inet', local, prefixlen },
      ...(ifname === device ? [{ family: 'inet', local: vip, prefixlen: 32 }] : []),
    ],
  })
  const interfaces = [
    describe('lo', 'LOOPBACK', '127.0.0.1', 8),
    describe('eth0', 'BROADCAST', '192.0.2.2', 24),
  ]
  return makeHost({
    config: `${before}virtual_server ${vip} 80 {\nlb_kind DR\nprotocol TCP\nreal_server 192.0.2.21 80 {\n}\n}\n`,
    commands: { 'ip -j -d address show': { stdout: JSON.stringify(interfaces) } },
  }).probes
}

export const withoutVrrpScenarios: Scenarios = {
  'without VRRP, the VIP is on lo': {
    argv,
    probes: directorWith('192.0.2.10', 'lo'),
    state: 'OK',
    names: ['no VRRP', '192.0.2.10', 'no request'],
  },
  'without VRRP, a routed VIP is on eth0': {
    argv,
    probes: directorWith('203.0.113.10', 'eth0'),
    state: 'OK',
    names: ['no VRRP', '203.0.113.10'],
  },
  'without VRRP, the check wants to ask for a VIP in the network of eth0': {
    argv,
    probes: directorWith('192.0.2.10', 'eth0'),
    state: 'UNKNOWN',
    rules: ['no-program'],
    names: ['192.0.2.10'],
  },
  'a mistake hides the instance': {
    argv,
    probes: directorWith('192.0.2.10', 'lo', 'vrrp_instanse VI_1 {\nvirtual_router_id 51\n}\n'),
    state: 'UNKNOWN',
    rules: ['nothing-to-ask'],
  },
  'a copy of a file without VRRP': {
    argv: ['--config', '/etc/lvs-checks/lvs1.conf'],
    probes: directorWith('192.0.2.10', 'lo'),
    state: 'UNKNOWN',
    rules: ['nothing-to-ask'],
    hints: ['-H VIP'],
  },
}
