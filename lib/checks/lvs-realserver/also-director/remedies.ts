import type { Remedies } from '../../../core/remedy.ts'
import { showTable } from '../../remedy-steps.ts'
import type { alsoDirectorRules } from './rules.ts'

export const alsoDirectorRemedies = {
  'director-loop': {
    means:
      'This host is also a backup director. It may balance the requests from the active director again and send them back, until they expire.',
    confirm: [
      { run: 'sysctl net.ipv4.vs.backup_only', text: 'With 0, a backup director uses its IPVS table too.' },
      showTable,
    ],
    fix: [
      {
        run: 'sysctl -w net.ipv4.vs.backup_only=1',
        text: 'On both directors, and in a file in /etc/sysctl.d. It works only while the sync daemon runs as backup.',
      },
      { run: 'ipvsadm -Ln --daemon', text: 'It shows whether the sync daemon runs as backup on this host.' },
    ],
  },
} as const satisfies Remedies<typeof alsoDirectorRules>
