import type { Remedy } from '../../../core/remedy.ts'

export const twinRemedies = {
  'adverts-missing': {
    means:
      'This director has taken over, but another host still has the VIP. Clients reach one or the other, and lose connections. Either the adverts get lost, or that host sends none for this virtual_router_id.',
    confirm: [
      {
        run: 'tcpdump -c 5 -ni IFACE vrrp',
        text: 'Run this on both directors. If each sees only its own adverts, the network drops them.',
      },
      {
        run: 'check_lvs_director --firewall',
        text: 'Run this on both directors. It names a rule that drops adverts, or a keepalived that has died.',
      },
    ],
    fix: [
      {
        run: 'systemctl stop keepalived',
        text: 'If the other director works, stop this one until you have found the cause.',
      },
      {
        text: 'Allow protocol 112 and multicast to 224.0.0.18 on the switch, or use unicast_peer on both directors.',
      },
    ],
  },
  'director-address-twice': {
    means:
      'Real servers send their answers to the wrong host. So health checks fail, and keepalived removes real servers that work.',
    confirm: [{ run: 'arping -D -I IFACE ADDRESS', text: 'It shows the MAC address of the other host.' }],
    fix: [
      { text: 'Find this MAC address in the switch or the hypervisor. Give that host another address.' },
      {
        run: 'arping -U -c 3 -I IFACE ADDRESS',
        text: 'Real servers then learn the right MAC address at once.',
      },
    ],
  },
} as const satisfies Record<string, Remedy>
