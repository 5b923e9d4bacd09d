import type { Remedies } from '../../../core/remedy.ts'
import { packetFilterRemedies } from '../../packet-filter/remedies.ts'
import { showTable } from '../../remedy-steps.ts'
import type { filterRules } from './rules.ts'

const readSettings = {
  run: 'lvs-checks docs firewalls',
  text: 'It shows the settings for DR, TUN and NAT, if the packet filter drops invalid packets.',
}
const refuses = packetFilterRemedies['firewall-refuses']

export const filterRemedies = {
  ...packetFilterRemedies,
  'firewall-refuses': { ...refuses, fix: [...refuses.fix, readSettings] },
  'firewall-drops-fin': {
    means:
      'Connection tracking does not know the connections of IPVS, so it calls the FIN of each client invalid. Requests work, but IPVS counts closed connections as active, and the real servers keep their sockets. Schedulers such as wlc then use wrong numbers.',
    confirm: [
      {
        run: 'ipvsadm -Lnc',
        text: 'Connections stay ESTABLISHED for 15 minutes after the client has closed them.',
      },
      { run: 'ss -tn state fin-wait-1', text: 'On a real server: these sockets wait for the client.' },
    ],
    fix: [
      {
        text: 'Run the command from the hint, on each director. With firewalld and ufw, it also changes their files.',
      },
      readSettings,
    ],
    never:
      'Do not set net.ipv4.vs.conntrack=1 for DR or TUN: the same rule would drop all but the first packet of each connection.',
  },
  'adverts-only-as-answers': {
    means:
      'No rule allows VRRP, but connection tracking takes the adverts of a peer for answers. So this director hears the MASTER only after it has become MASTER itself. Both have the VIPs for a moment, and nopreempt has no effect.',
    confirm: [
      {
        run: 'journalctl -u keepalived -n 50',
        text: 'After a start, a standby shows MASTER and soon BACKUP.',
      },
    ],
    fix: [
      { text: 'Run the command from the hint, on each director.' },
      { text: 'Change the file of the packet filter too, unless firewalld or ufw manages it.' },
    ],
  },
  'mark-missing': {
    means:
      'The virtual server gets only packets with its firewall mark, and no rule sets it. Clients are refused, or get no answer.',
    confirm: [
      {
        run: 'iptables -t mangle -S PREROUTING',
        text: 'There should be a rule with -j MARK for each VIP and port.',
      },
      { run: 'nft list ruleset', text: 'The same with nftables: meta mark set.' },
      showTable,
    ],
    fix: [
      {
        run: 'iptables -t mangle -A PREROUTING -d VIP -p tcp --dport PORT -j MARK --set-mark 1',
        text: 'Use the VIP and port of the service, and the mark from the alarm instead of 1. For IPv6: ip6tables.',
      },
      {
        text: 'Add the rule to the file of the packet filter on both directors: a reload of the firewall removes it.',
      },
    ],
  },
  'real-server-filtered': {
    means:
      'The packet filter of this director drops the health checks of a real server, or the answers to them. keepalived removes the real server, although it is well.',
    confirm: [
      { run: 'iptables -S', text: 'It shows the rule in the alarm.' },
      { run: 'journalctl -u keepalived -n 50', text: 'The health checks of the real server time out.' },
    ],
    fix: [
      { text: 'Run the command from the hint of the alarm.' },
      { text: 'Change the file of the packet filter too, or the program that manages it.' },
    ],
  },
} as const satisfies Remedies<typeof filterRules>
