import type { Remedies } from '../../../core/remedy.ts'
import { announce, answers, flush } from '../remedy-steps.ts'
import type { neighbourEntryRules } from './rules.ts'

export const neighbourEntryRemedies = {
  'stale-neighbour': {
    means:
      'This host had a wrong MAC for the VIP. Its own entry is correct now, but routers and clients may still send packets to the wrong host.',
    confirm: [
      {
        run: 'ip neigh show to VIP',
        text: 'On routers and clients: should show the MAC of the director that holds the VIP.',
      },
      answers,
      { run: 'journalctl -u keepalived -g STATE -n 20', text: 'On the directors: shows when the VIP moved.' },
    ],
    fix: [
      flush,
      announce,
      {
        run: 'ip neigh del VIP dev IFACE',
        text: 'If the entry is PERMANENT: somebody added it by hand, and no failover changes it.',
      },
      {
        text: 'Add vrrp_garp_master_refresh 60 to global_defs on both directors, then reload keepalived. The MASTER then repeats its gratuitous ARP every minute.',
      },
      {
        text: 'If a switch filters gratuitous ARP (dynamic ARP inspection, port security), allow it for the directors.',
      },
    ],
  },
} as const satisfies Remedies<typeof neighbourEntryRules>
