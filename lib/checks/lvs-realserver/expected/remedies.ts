import type { Remedies } from '../../../core/remedy.ts'
import { grantAccess, whoMayRead } from '../../remedy-steps.ts'
import type { expectedRules } from './rules.ts'

const nameServices = {
  run: 'check_lvs_realserver --vip VIP -p PORT',
  text: 'Name the VIPs and ports on the command line.',
} as const

export const expectedRemedies = {
  'no-entry': {
    means: 'The given keepalived.conf does not contain this real server. Nothing was checked.',
    confirm: [
      { run: 'grep -rn real_server FILE', text: 'It shows the real servers of the file.' },
      {
        run: 'ip -br address',
        text: 'It shows the addresses of this host. One of them must be in the file.',
      },
    ],
    fix: [
      { text: 'If the file belongs to another cluster, use the right one.' },
      nameServices,
      { text: 'If this real server was removed permanently, remove its services from monitoring.' },
    ],
  },
  'mark-without-vip': {
    means:
      'The directors use a firewall mark, and keepalived.conf does not contain the VIPs behind it. These VIPs were not checked.',
    confirm: [
      {
        run: 'nft list ruleset',
        text: 'Run this on the director. It shows the rule that sets the mark, and its addresses.',
      },
      { run: 'iptables -t mangle -S PREROUTING', text: 'The same if the director uses iptables.' },
    ],
    fix: [
      { run: 'check_lvs_realserver --config FILE --vip VIP -p PORT', text: 'Name each VIP and each port.' },
    ],
  },
  'too-many': {
    means: 'There are more services than the check looks at. The others are not monitored.',
    confirm: [{ run: 'grep -c real_server FILE', text: 'It counts the entries.' }],
    fix: [nameServices, { text: 'Use several services in your monitoring system, with some VIPs each.' }],
  },
  'config-unreadable': {
    means: 'The check cannot read keepalived.conf. It does not know what to expect on this host.',
    confirm: [whoMayRead, { run: 'namei -l FILE', text: 'The same for a copy in another place.' }],
    fix: [grantAccess],
  },
} as const satisfies Remedies<typeof expectedRules>
