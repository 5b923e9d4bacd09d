import type { Remedies } from '../../../core/remedy.ts'
import { adverts, announce, answers, firewall, flush, onDirectors } from '../remedy-steps.ts'
import type { conflictRules } from '../rules.ts'

/** The VIP has moved, or other hosts have not noticed that. */
export const moveRemedies = {
  'unexpected-owner': {
    means:
      'The VIP is not on the director that you expect. Users are served, but the expected director may be unable to take over.',
    confirm: [
      {
        run: 'journalctl -u keepalived -g STATE -n 20',
        text: 'On the expected director: shows when it lost the VIP, and what happened before.',
      },
      { run: 'check_lvs_director', text: 'On the expected director: shows why it is not MASTER.' },
      {
        run: 'grep -rn -E "priority|nopreempt" /etc/keepalived',
        text: 'With nopreempt, the VIP stays where it is until you move it.',
      },
    ],
    fix: [
      {
        text: 'Fix the cause of the move. If the expected director has the higher priority, it takes the VIP back.',
      },
      {
        run: 'systemctl restart keepalived',
        text: 'On the director that holds the VIP, if nopreempt keeps it there. This interrupts the service briefly: choose a quiet hour.',
      },
      { text: 'If the VIP should stay there, change --owner of the check.' },
    ],
  },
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
} as const satisfies Partial<Remedies<typeof conflictRules>>
