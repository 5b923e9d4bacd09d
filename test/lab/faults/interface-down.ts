import { roleOfSecond, takenOver } from '../failover.ts'
import type { Fault } from '../fault.ts'

/** keepalived gives up its VIPs, and its health checks cannot reach the real servers in that network. */
export const fault: Fault = {
  title: 'the outer interface of the active director is switched off',
  kind: 'director',
  watch: roleOfSecond,
  cause: [{ on: 'd1', run: 'ip link set eth0 down' }],
  // Nobody can ask its agent any more.
  named: { rule: 'host-down', on: 'd1' },
  seen: [
    {
      by: 'director d1',
      rule: 'interface-down',
      state: 'CRITICAL',
      names: ['eth0', 'VI_WEB', 'VI_WEB6'],
      within: 3,
      advice: 'ip link set eth0 up',
    },
    { by: 'host d1', rule: 'host-down', state: 'CRITICAL', names: ['192.0.2.2 is down'], within: 15 },
    {
      by: 'drift d1',
      rule: 'no-real-server',
      state: 'CRITICAL',
      names: [],
      within: 15,
      // The real servers fail one after the other.
      before: ['real-server-missing', 'real-server-inhibited', 'quorum-lost', 'sorry-server-active'],
    },
    takenOver,
  ],
  fix: [
    // An interface that goes down loses its IPv6 addresses.
    { on: 'd1', run: 'ip link set eth0 up\nip address add 2001:db8::2/64 dev eth0 nodad' },
  ],
}
