import type { Remedies } from '../../core/remedy.ts'
import type { kernelRules } from './rules.ts'

export const kernelRemedies = {
  'slow-link': {
    means: 'This host loses or delays packets. Pages load slowly, and connections break under load.',
    confirm: [
      { run: 'ethtool IFACE', text: 'Speed and duplex. "Half" means that one side does not negotiate.' },
      { run: 'tc -s qdisc show dev IFACE', text: 'netem, tbf and htb are limits that somebody has set.' },
    ],
    fix: [
      { run: 'tc qdisc del dev IFACE root', text: 'It removes the limit. Find out who has set it.' },
      {
        run: 'ethtool -s IFACE autoneg on',
        text: 'Use autonegotiation on both sides, or the same fixed values. Otherwise replace the cable.',
      },
    ],
  },
  'conntrack-full': {
    means:
      'The kernel lists all connections for the packet filter. When this table is full, the kernel drops new connections: services are slow, and fail for some users.',
    confirm: [
      {
        run: 'sysctl net.netfilter.nf_conntrack_count net.netfilter.nf_conntrack_max',
        text: 'The number of entries, and the limit.',
      },
      { run: 'journalctl -k -g "table full"', text: 'The kernel already drops packets.' },
      {
        run: 'ipvsadm -Ln',
        text: 'On a director: compare ActiveConn and InActConn with the number of entries: they show whether the services cause them.',
      },
    ],
    fix: [
      {
        run: 'sysctl -w net.netfilter.nf_conntrack_max=NUMBER',
        text: 'Use twice the current limit. Each entry needs about 320 bytes.',
      },
      {
        run: 'iptables -t raw -A PREROUTING -d VIP -j CT --notrack',
        text: 'Packets for VIPs with DR or TUN need no tracking. Do not use this for NAT with net.ipv4.vs.conntrack=1.',
      },
      {
        text: 'Make both permanent: add the limit to a file in /etc/sysctl.d, and the rule to the configuration of the packet filter.',
      },
    ],
    never:
      'Do not empty the table (conntrack -F) during the day: this breaks every connection that the packet filter accepts because of its state.',
  },
} as const satisfies Remedies<typeof kernelRules>
