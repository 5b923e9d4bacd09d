import type { Remedies } from '../../../core/remedy.ts'
import { showTable } from '../../remedy-steps.ts'
import type { realServerRules } from '../rules.ts'

/** For links, tunnels, routes and the load of the host. */
export const networkRemedies = {
  'link-down': {
    means:
      'The directors cannot reach this host. They remove it from their tables, and the other real servers do its work.',
    confirm: [
      { run: 'ip -br link', text: 'DOWN: disabled on this host. NO-CARRIER: the cable or the switch.' },
      {
        run: 'ethtool IFACE',
        text: 'If it shows "Link detected: no", the cable or the switch port does not work.',
      },
      { run: 'ip -s link show IFACE', text: 'If the error counters rise, replace the cable.' },
    ],
    fix: [
      { run: 'ip link set IFACE up', text: 'If the interface is disabled.' },
      { text: 'If there is no link, check the cable, the switch port, or the host of this virtual machine.' },
    ],
  },
  'address-twice': {
    means:
      'The kernel has found another host with the IPv6 address of this real server, and does not use the address. The directors send its clients to the other host.',
    confirm: [
      { run: 'ip -6 address show dadfailed', text: 'It shows the addresses that the kernel does not use.' },
      {
        run: 'ndisc6 -m RIP IFACE',
        text: 'Run this on a director. It shows the MAC address of the other host.',
      },
    ],
    fix: [
      { text: 'Give the other host its own address. It is often a copy of this machine.' },
      { run: 'ip address del RIP/64 dev IFACE', text: 'The kernel checks an address only when it is added.' },
      { run: 'ip address add RIP/64 dev IFACE', text: 'Now it finds no other host.' },
    ],
  },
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
  'rp-filter': {
    means:
      'The kernel drops packets from clients, because the route to them leads to another interface than the one on which they arrive. With TUN this concerns all clients. They get no answer.',
    confirm: [
      {
        run: 'sysctl net.ipv4.conf.all.rp_filter net.ipv4.conf.tunl0.rp_filter',
        text: 'The larger value counts. Expected: 0, or 2 if tunl0 has an address. Without TUN use the name of the interface.',
      },
      {
        run: 'ip route get CLIENT from VIP',
        text: 'It shows on which interface the kernel expects the client.',
      },
      { run: 'nstat -az TcpExtIPReversePathFilter', text: 'The counter rises with each dropped packet.' },
    ],
    fix: [
      {
        run: 'sysctl -w net.ipv4.conf.tunl0.rp_filter=2',
        text: 'Add the setting to a file in /etc/sysctl.d.',
      },
      { text: 'Without TUN: if the route to the clients is wrong, correct it instead.' },
      {
        run: 'ip address add VIP/32 dev tunl0',
        text: 'If tunl0 has no address: the value 2 needs one.',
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
  gateway: {
    means:
      'The answers of this host do not return through the director. Only the director can translate their addresses, so clients drop them: for users the service does not answer.',
    confirm: [
      {
        run: 'ip route show default',
        text: 'The route must lead to the address that moves with the active director. For IPv6: ip -6 route show default.',
      },
      { run: 'ip neigh show', text: 'The MAC address of the gateway must be that of the MASTER.' },
    ],
    fix: [
      {
        run: 'ip route replace default via GATEWAY',
        text: 'GATEWAY is a VIP of the directors in this network. For IPv6: ip -6 route.',
      },
      { text: 'Make the route permanent in the network configuration of this host.' },
    ],
    never: 'Do not use the own address of a director: after a failover it is the wrong one.',
  },
  'director-loop': {
    means:
      'This host is also a backup director. It may balance the requests from the active director again and send them back, until they expire.',
    confirm: [
      { run: 'sysctl net.ipv4.vs.backup_only', text: 'With 0, a backup director uses its IPVS table too.' },
      showTable,
    ],
    fix: [
      {
        run: 'sysctl -w net.ipv4.vs.backup_only=1',
        text: 'On both directors, and in a file in /etc/sysctl.d. It works only while the sync daemon runs as backup.',
      },
      { run: 'ipvsadm -Ln --daemon', text: 'It shows whether the sync daemon runs as backup on this host.' },
    ],
  },
  load: {
    means: 'This host has more work than its processors can do. Users of this real server wait.',
    confirm: [
      {
        run: 'ps -eo pcpu,stat,comm --sort=-pcpu',
        text: 'It shows which processes use the processor. If many have STAT D, they wait for a disk or a file server.',
      },
      { run: 'vmstat 1 5', text: 'si and so above 0: the memory is too small. High wa: the disk is slow.' },
      {
        run: 'ipvsadm -Ln',
        text: 'Run this on the director. It shows whether this real server gets more clients.',
      },
    ],
    fix: [
      { text: 'Stop what does not belong here: a backup, a cron job, a process that hangs.' },
      {
        text: 'If only this real server is overloaded, lower its weight on both directors and reload keepalived.',
      },
      { text: 'If all are overloaded, check whether one is down. Otherwise add real servers.' },
    ],
    never: 'Do not remove this real server while the others are overloaded too: they would fail next.',
  },
} as const satisfies Partial<Remedies<typeof realServerRules>>
