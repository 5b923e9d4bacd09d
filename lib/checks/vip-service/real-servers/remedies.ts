import type { Remedies } from '../../../core/remedy.ts'
import { compareServers, onDirector, onRealServer, table } from '../remedy-steps.ts'
import type { realServerRules } from './rules.ts'

export const realServerRemedies = {
  'realserver-failed': {
    means:
      'The VIP answers, but a real server does not. Either the director has removed it already, or some users get an error.',
    confirm: [
      table,
      {
        run: 'check_lvs_realserver -H RIP -p PORT',
        text: 'Run this on the monitoring host. It checks ping and the service.',
      },
    ],
    fix: [
      onRealServer,
      {
        text: 'If the director still uses the real server, its health check is too simple: let it ask for the page that users open.',
      },
    ],
  },
  'vip-failed': {
    means:
      'Some or all users are not served through the VIP. The direct answers of the real servers show whether the director or a real server is at fault.',
    confirm: [
      compareServers,
      table,
      {
        run: 'ip address show to VIP',
        text: 'The active director must have the VIP. With DR and TUN, each real server must have it on lo.',
      },
    ],
    fix: [
      onDirector,
      {
        text: 'If check_lvs_director finds nothing, find out who answers for the VIP: check_vip_conflict -H VIP.',
      },
      onRealServer,
      {
        text: 'If all real servers answer but the VIP does so only sometimes, one of them lacks the VIP, or its packet filter drops packets to the VIP.',
      },
    ],
    never: 'Do not restart keepalived on both directors at the same time.',
  },
} as const satisfies Remedies<typeof realServerRules>
