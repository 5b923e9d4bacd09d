import type { Remedies } from '../../../core/remedy.ts'
import { keepalivedLog } from '../../remedy-steps.ts'
import { adverts, firewall, onDirectors } from '../remedy-steps.ts'
import type { advertRules } from './rules.ts'

export const advertRemedies = {
  'vrid-twice': {
    means:
      'Two clusters use the same virtual_router_id in one network. They silence each other: one of them may have no MASTER, or two.',
    confirm: [
      adverts,
      { run: 'grep -rn virtual_router_id /etc/keepalived', text: 'On the directors of both clusters.' },
      keepalivedLog,
    ],
    fix: [
      {
        text: 'Choose a new number from 1 to 255 for the newer cluster. tcpdump must not show this number in this network.',
      },
      { text: 'Write it into keepalived.conf on both directors of that cluster.' },
      {
        run: 'systemctl reload keepalived',
        text: 'On the BACKUP first, then on the MASTER. In between, both hold the VIPs: choose a quiet hour.',
      },
      {
        run: 'check_vip_conflict -H VIP --listen 4',
        text: 'On a third host: each cluster should have one MASTER.',
      },
    ],
    never:
      'Do not separate the clusters with different passwords (auth_pass): each still receives and rejects the adverts of the other, and the logs fill up.',
  },
  'no-adverts': {
    means:
      'The VIP answers, but no MASTER sends adverts into this network. The directors may not hear each other: then the next fault leads to two MASTERs.',
    confirm: [
      adverts,
      onDirectors,
      {
        run: 'grep -rn -A 3 unicast_peer /etc/keepalived',
        text: 'With unicast_peer, only the directors receive adverts. Then remove --listen from the check.',
      },
    ],
    fix: [
      {
        run: 'check_lvs_director',
        text: 'On both directors: shows whether keepalived is running or suspended.',
      },
      firewall,
      { text: 'Check the switch: IGMP snooping without a querier drops multicast after some minutes.' },
    ],
  },
} as const satisfies Remedies<typeof advertRules>
