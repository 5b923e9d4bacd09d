import type { Remedies } from '../../../core/remedy.ts'
import type { settingsRules } from './rules.ts'

export const settingsRemedies = {
  'settings-unreadable': {
    means:
      'The check cannot read a kernel setting or the default route, or --interface names a missing interface. Only the part that depends on it was not checked.',
    confirm: [
      { run: 'ip -br link', text: 'It shows the names of the interfaces.' },
      {
        run: "sysctl -a --pattern 'net.ipv4.conf.*arp_'",
        text: 'Run this as the user of the check. It prints numbers.',
      },
    ],
    fix: [
      { text: 'Correct the name in --interface.' },
      {
        text: 'If /proc/sys is hidden, remove ProtectKernelTunables or ProcSubset from the systemd unit of the agent.',
      },
    ],
  },
} as const satisfies Remedies<typeof settingsRules>
