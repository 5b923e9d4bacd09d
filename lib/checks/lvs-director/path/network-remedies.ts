import type { Remedy } from '../../../core/remedy.ts'

export const networkRemedies = {
  'director-address-twice': {
    means:
      'Real servers send their answers to the wrong host. So health checks fail, and keepalived removes real servers that work.',
    confirm: [
      { run: 'arping -c 3 -I IFACE -D ADDRESS', text: 'It shows the MAC address of the other host.' },
    ],
    fix: [
      { text: 'Find this MAC address in the switch or the hypervisor. Give that host another address.' },
      {
        run: 'arping -U -c 3 -I IFACE ADDRESS',
        text: 'Real servers then learn the right MAC address at once.',
      },
    ],
  },
  'link-silent': {
    means:
      'The cable is plugged in, but no other host is at its end. keepalived only looks at the carrier, so it does not notice this.',
    confirm: [{ run: 'tcpdump -c 10 -eni IFACE', text: 'It shows only packets of this host.' }],
    fix: [
      {
        text: 'Compare the switch port with that of the other director: VLAN, spanning tree, port security.',
      },
      { run: 'systemctl stop keepalived', text: 'If the other director works, stop this one until then.' },
    ],
  },
  'nat-answers-lost': {
    means:
      'With NAT, the director must forward the answers of real servers to clients. Health checks pass, because their answers end at the director.',
    confirm: [
      {
        run: 'ip route get CLIENT from RIP iif IFACE',
        text: 'It shows where the answers go. An error means that the kernel drops them.',
      },
    ],
    fix: [
      {
        run: 'ip rule show',
        text: 'Compare this with the other director, and correct the rule or route that differs.',
      },
      { text: 'If clients are in the network of the real servers, use lb_kind DR.' },
    ],
  },
} as const satisfies Record<string, Remedy>
