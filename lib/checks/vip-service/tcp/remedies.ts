import type { Remedies } from '../../../core/remedy.ts'
import type { tcpRules } from './rules.ts'

export const tcpRemedies = {
  mismatch: {
    means:
      'The service sends another text than expected. Another service may use the port, or the service refuses clients.',
    confirm: [
      {
        run: 'check_vip_service --tcp -H VIP -p PORT -e 220',
        text: 'Replace 220 by the expected text. For UDP, use --udp and -s. It shows the answer.',
      },
      {
        run: 'ss -lntup sport = :PORT',
        text: 'Run this on each real server. It shows which process listens on the port.',
      },
    ],
    fix: [
      {
        text: 'If the service refuses clients (too many connections, maintenance), fix the reason it gives.',
      },
      { text: 'If a new version sends another text, change -e of the check.' },
    ],
  },
} as const satisfies Remedies<typeof tcpRules>
