import type { Remedies } from '../../../core/remedy.ts'
import { backupRemedies } from '../../keepalived-config/backup/remedies.ts'
import { grantAccess } from '../../remedy-steps.ts'
import type { scriptRules } from './rules.ts'

const untilReboot =
  'The VIP stays until the next reboot. Afterwards the health checks pass, but clients get no answer.'
const neverStop =
  'Do not test the script with stop while the service runs: the clients of this real server would fail.'

export const scriptRemedies = {
  'vip-script-missing': {
    means: `Nothing may add the VIP at the next boot. ${untilReboot}`,
    confirm: [{ run: 'ls -l FILE', text: 'FILE is the file of --vip-script.' }],
    fix: [{ run: 'cp -p BACKUP FILE', text: 'Restore the script from its backup, or correct --vip-script.' }],
  },
  'vip-script-unreadable': {
    means: 'Nobody knows whether the script can run, and whether its backup is up to date.',
    confirm: [
      { run: 'namei -l FILE', text: 'Find the folder or file that the user of the check cannot open.' },
    ],
    fix: [grantAccess],
  },
  'vip-script-line-ends': {
    means: `An editor on Windows has changed the script, so it fails on Linux. ${untilReboot}`,
    confirm: [{ run: 'cat -A FILE', text: 'Lines end in ^M$, or the file starts with M-oM-;M-?.' }],
    fix: [
      {
        run: "sed -i --follow-symlinks '1s/^\\xef\\xbb\\xbf//; s/\\r$//' FILE",
        text: 'It removes both. Then make a new backup.',
      },
    ],
    never: neverStop,
  },
  'vip-script-cannot-run': {
    means: `systemd cannot run the script. ${untilReboot}`,
    confirm: [
      { run: 'ls -l FILE', text: 'The mode must contain x.' },
      { run: 'head -n 1 FILE', text: 'It must name an installed program, as in #!/bin/bash.' },
    ],
    fix: [{ run: 'chmod a+x FILE', text: 'Make it executable, and correct its first line.' }],
    never: neverStop,
  },
  ...backupRemedies,
} as const satisfies Remedies<typeof scriptRules>
