import type { Remedies } from '../../../core/remedy.ts'
import { kernelRemedies } from '../../kernel/remedies.ts'
import type { pathRules } from './rules.ts'

export const pathRemedies = {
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
  'short-ttl': {
    means:
      'Each router on the way reduces the TTL of a packet by one, and drops it at 0. Health checks pass, because the directors are in the network of this host. Clients behind more routers get no answer.',
    confirm: [{ run: 'sysctl net.ipv4.ip_default_ttl', text: 'The default of Linux is 64.' }],
    fix: [
      {
        run: 'sysctl -w net.ipv4.ip_default_ttl=64',
        text: 'Then remove the setting from /etc/sysctl.conf and /etc/sysctl.d.',
      },
    ],
  },
  'no-route-back': {
    means:
      'Packets of clients arrive here, but the answers do not reach them. Health checks pass, because the directors are in the network of this host.',
    confirm: [
      {
        run: 'ip route get CLIENT from VIP',
        text: 'It shows where the answers go. An error means that the kernel drops them.',
      },
      {
        run: 'ip rule',
        text: 'A rule may use another routing table for the VIP: ip route show table TABLE.',
      },
      {
        run: 'ss -tn state syn-recv',
        text: 'Connections that stay in this list belong to clients without an answer.',
      },
    ],
    fix: [
      {
        run: 'ip route del NETWORK',
        text: 'If a route leads to the wrong place. Use the command from the hint.',
      },
      { run: 'ip route add default via GATEWAY', text: 'If clients in other networks have no route.' },
      { text: 'If a program such as fail2ban has added the route, remove the ban there too.' },
      { text: 'Make the change permanent in the network configuration of this host.' },
    ],
  },
  vrf: {
    means:
      'An interface in a VRF uses a routing table of its own. The VIP is not in this table, so the kernel drops packets for it.',
    confirm: [
      {
        run: 'ip link show type vrf',
        text: 'It shows all VRFs. ip vrf identify PID shows that of a process.',
      },
      {
        run: 'ip route get VIP from CLIENT iif IFACE',
        text: 'The result must start with "local".',
      },
    ],
    fix: [
      { run: 'ip link set IFACE nomaster', text: 'If the interface does not belong in a VRF.' },
      {
        run: 'ip address add VIP/32 dev VRF',
        text: 'Otherwise add the VIP to the VRF, and start the service there: ip vrf exec VRF COMMAND.',
      },
    ],
  },
  'ipv6-off': {
    means:
      'IPv6 does not work on this host. The kernel has removed its IPv6 addresses, so clients with IPv6 get no answer from here.',
    confirm: [
      { run: 'ip -6 address', text: 'The VIPs are missing from lo, or the interface has no global address.' },
      { run: 'sysctl -a -r disable_ipv6', text: 'All values must be 0.' },
      { run: 'ip link show', text: 'The MTU of the interface must be at least 1280.' },
    ],
    fix: [
      {
        run: 'grep -rns disable_ipv6 /etc/sysctl.conf /etc/sysctl.d',
        text: 'Find the setting and remove it. Updates and hardening scripts add it.',
      },
      { run: 'sysctl -w net.ipv6.conf.all.disable_ipv6=0', text: 'Do the same for lo and the interface.' },
      {
        run: 'ip address add VIP/128 dev lo',
        text: 'Add all IPv6 addresses again: the kernel has forgotten them.',
      },
      { text: 'If this host must not use IPv6, remove it from the IPv6 services in keepalived.conf.' },
    ],
  },
  'no-files': {
    means:
      'Each connection needs a file descriptor. The process has none left: new clients are closed at once, or wait until they give up.',
    confirm: [
      { run: 'grep "open files" /proc/PID/limits', text: 'The first number is the limit.' },
      {
        run: 'ls -l /proc/PID/fd',
        text: 'Run this as root: it shows those in use. If most are the same file or the same peer, the program leaks them.',
      },
    ],
    fix: [
      { run: 'prlimit --pid PID --nofile=65536:65536', text: 'It works at once, without a restart.' },
      {
        run: 'systemctl edit SERVICE',
        text: 'Add LimitNOFILE=65536 to the section [Service]. nginx also needs worker_rlimit_nofile.',
      },
      { text: 'If the program leaks file descriptors, restart it and report the error to its authors.' },
    ],
  },
  ...kernelRemedies,
} as const satisfies Remedies<typeof pathRules>
