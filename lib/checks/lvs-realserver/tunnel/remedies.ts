import type { Remedies } from '../../../core/remedy.ts'
import type { tunnelRules } from './rules.ts'

export const tunnelRemedies = {
  'tunnel-down': {
    means:
      'This host cannot unpack the packets from the directors. All clients that they send here get no answer, and health checks do not notice it.',
    confirm: [
      {
        run: 'ip -d link show type ipip',
        text: 'tunl0 must exist and be UP. For IPv6: type ip6tnl, with the interface ip6tnl0.',
      },
      { run: 'ip address show to VIP', text: 'The VIP must be on this host.' },
    ],
    fix: [
      { run: 'modprobe ipip', text: 'If tunl0 is missing. For IPv6: ip6_tunnel.' },
      {
        run: 'ip link set tunl0 up',
        text: 'For IPv6: ip6tnl0. Make both commands permanent in the network configuration of this host.',
      },
    ],
  },
  mtu: {
    means:
      'The tunnel interface accepts packets that are too large for the tunnel. Small requests work, but large uploads hang.',
    confirm: [
      {
        run: 'ip link show',
        text: 'The mtu of tunl0 must be 20 less than that of the interface to the directors (ip6tnl0: 40 less).',
      },
      {
        run: 'ping -c 3 -M do -s 1472 RIP',
        text: 'Run this on the director. It shows whether packets of 1500 bytes reach this host without the tunnel.',
      },
    ],
    fix: [
      {
        run: 'ip link set tunl0 mtu 1480',
        text: 'For Ethernet with an MTU of 1500. Make it permanent in the network configuration of this host.',
      },
      {
        text: 'If clients still send packets that are too large, lower the MSS of the answers from the VIP (nft: tcp option maxseg size set).',
      },
    ],
  },
} as const satisfies Remedies<typeof tunnelRules>
