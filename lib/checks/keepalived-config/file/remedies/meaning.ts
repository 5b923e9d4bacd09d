import { meaningRules } from '../../../../parsers/keepalived/rules/meaning.ts'
import { addresses, completeRemedies, showVip, table } from './steps.ts'

const dropping = {
  confirm: [
    {
      run: 'nft list ruleset',
      text: 'On the MASTER, the table keepalived contains the line ip daddr @vips drop.',
    },
  ],
  fix: [
    'Remove vrrp_strict, strict_mode or no_accept on both directors. To keep vrrp_strict, use VRRP version 3 and write accept.',
    'Without vrrp_strict, an authentication block takes effect again: it must be the same on both directors.',
    'On the MASTER, use restart instead of reload in the last step. A reload may keep the rule, even through a later restart.',
    'If an earlier reload has kept the rule, remove it before the restart: nft delete table ip keepalived.',
  ],
  never:
    'Do not delete the rules before you have changed the file: keepalived adds them again when it becomes MASTER.',
}

/** How to fix a configuration that is valid, but cannot work. */
export const meaningRemedies = completeRemedies(meaningRules, {
  'empty-configuration': {
    means:
      'With this file, the director has no VIPs and no services. If keepalived has loaded it, the other director does all the work. If both directors have it, the cluster is down.',
    confirm: [
      { run: 'cat -A /etc/keepalived/keepalived.conf', text: 'It shows what the file contains.' },
      addresses('If keepalived has loaded the file, no VIP is here.'),
    ],
    fix: [
      {
        run: 'cp BACKUP /etc/keepalived/keepalived.conf',
        text: 'Restore the last backup. Or copy the file of the other director, and change priority and addresses.',
      },
    ],
    never:
      'Do not reload keepalived before the file is correct: its memory may contain the only copy of the configuration.',
  },
  'vip-in-no-instance': {
    means:
      'keepalived balances this address, but does not bind it. Nobody answers for it, or only a director on which somebody has bound it by hand. After a failover nobody does.',
    confirm: [
      showVip('It shows whether the address is here, and on which interface.'),
      table('It contains the virtual server.'),
    ],
    fix: [
      'Add the address to virtual_ipaddress of its vrrp_instance. Do so on both directors, and reload both within seconds.',
      'If adverts should not contain the address, add it to virtual_ipaddress_excluded on both. If the virtual server is no longer used, remove it.',
    ],
    never: 'Do not bind the address by hand: it does not move at the next failover.',
  },
  'vip-not-reachable': {
    means:
      'The director drops everything that is sent to the VIP itself. Packets through the VIP, as through a gateway, still work.',
    ...dropping,
  },
  'balanced-vip-dropped': {
    means:
      'The director drops everything that is sent to the VIP, before IPVS gets it. The service is down for all users, and pings fail too.',
    ...dropping,
  },
})
