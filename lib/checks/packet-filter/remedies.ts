import type { Remedies, Step } from '../../core/remedy.ts'
import { grantAccess } from '../remedy-steps.ts'
import type { packetFilterRules } from './rules.ts'

const showRules: readonly Step[] = [
  { run: 'iptables -S', text: 'The rules of iptables. For another table: iptables -t mangle -S.' },
  { run: 'nft list ruleset', text: 'The rules of nftables.' },
  { run: 'tc filter show dev IFACE ingress', text: 'The filters of traffic control.' },
  { run: 'ip xfrm policy list', text: 'The policies of IPsec.' },
]
const makeLasting: Step = {
  text: 'Change the saved rules too. If a program has written the rule, change it there: ufw, firewalld, fail2ban, Docker or keepalived.',
}
const removeRule: Step = { text: 'Run the command from the hint of the alarm.' }
const never =
  'Do not flush the whole packet filter: this host would be unprotected, or its policy would lock you out.'

export const packetFilterRemedies = {
  'firewall-refuses': {
    means:
      'The check has followed the packets of the service, or the VRRP adverts, through all rules of this host. They end at the rule in the alarm. Unless the alarm names clients, this is true for every client.',
    confirm: [
      ...showRules,
      {
        text: 'On a director, connection tracking sees each packet of a client as the first one (NEW), unless net.ipv4.vs.conntrack is 1. So a rule that drops new packets without SYN stops all clients.',
      },
    ],
    fix: [removeRule, makeLasting],
    never,
  },
  firewall: {
    means:
      'The packet filter drops everything that no rule allows. The check found no rule that may allow the packets in the alarm. By default, firewalld and ufw do not allow VRRP (IP protocol 112, or 51 with auth_type AH).',
    confirm: [
      ...showRules,
      {
        text: 'On a director with NAT, the answers of the real servers pass the chain FORWARD. Docker sets its policy to DROP.',
      },
    ],
    fix: [removeRule, makeLasting],
    never,
  },
  'firewall-limit': {
    means:
      'A rule drops a part of what ordinary clients send. It allows one new connection in a second, fewer than six for a browser, or only small packets. Or it drops packets by chance.',
    confirm: showRules,
    fix: [
      { text: 'Remove the limit, or raise it far above the number of connections in a busy second.' },
      makeLasting,
    ],
  },
  'firewall-unreadable': {
    means:
      'The check cannot read the rules of the packet filter. It does not know whether they allow the service.',
    confirm: [
      {
        run: 'sudo -n -l',
        text: 'Run this as the user of the check. It lists nft and iptables-save with the arguments that the check uses.',
      },
    ],
    fix: [grantAccess, { text: 'Or remove --firewall: the check then ignores the packet filter.' }],
  },
} as const satisfies Remedies<typeof packetFilterRules>
