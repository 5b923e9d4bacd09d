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
  'conntrack-drops': {
    means:
      'The connection tracking table was full for a moment, so the kernel dropped new connections. It has room again, but the next peak will fill it. The warning ends after 15 minutes, or with a new limit.',
    confirm: [
      { run: 'conntrack -S', text: 'drop and early_drop count since the start of the host. Run it twice.' },
      { run: 'journalctl -k -g "table full"', text: 'The times of the peaks.' },
    ],
    fix: [
      {
        run: 'sysctl -w net.netfilter.nf_conntrack_max=NUMBER',
        text: 'Use twice the current limit, and add it to a file in /etc/sysctl.d.',
      },
    ],
  },
  'bond-link-lost': {
    means:
      'A bond joins several links, so that one of them may fail. This has happened. Clients notice nothing until the last link fails too. If the link is back, the warning ends after 15 minutes.',
    confirm: [
      { run: 'grep -r . /proc/net/bonding', text: 'The MII Status and the Link Failure Count of each link.' },
      { run: 'journalctl -k -g "link status"', text: 'When the link went down.' },
    ],
    fix: [
      { text: 'Check the cable, the transceiver and the switch port of this link.' },
      { text: 'If the link is unused on purpose, remove it from the bond.' },
    ],
  },
} as const satisfies Remedies<typeof kernelRules>
