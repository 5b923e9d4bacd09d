import type { Remedies } from '../../../core/remedy.ts'
import { pingRemedies } from '../../vip-ping/remedies.ts'
import { compareServers, onRealServer, table } from '../remedy-steps.ts'
import type { vipRules } from './rules.ts'

export const vipRemedies = {
  'connections-failed': {
    means:
      'Some of the connections through the VIP fail: the service is down for some users and works for others.',
    confirm: [compareServers, table],
    fix: [
      onRealServer,
      {
        run: 'ipvsadm -e -t VIP:PORT -r RIP -g -w 0',
        text: 'Run this on the director to help users at once: the broken real server gets no new clients. Use -g for DR, -m for NAT, -i for TUN. For UDP, use -u instead of -t.',
      },
      {
        text: 'Find out why its health check succeeds: use an HTTP_GET of a page that users open, or a DNS_CHECK of a name that they need.',
      },
    ],
    never: 'Do not raise the thresholds: one failure in ten connections is one user in ten.',
  },
  'asked-itself': pingRemedies['asked-itself'],
  'own-network': pingRemedies['own-network'],
} as const satisfies Remedies<typeof vipRules>
