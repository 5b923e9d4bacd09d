/** Texts that list each change of the setup, for its plan and for the header of the script. */

import {
  helperDirectory,
  helperSettings,
  helperWorkerStateDirectory,
  helperWorkerUser,
  missingProgramsFile,
} from '@lvs/host/system'
import { setupDirectory, setupUser } from '@lvs/objects/site'
import { unitFile } from '../door/unit.ts'
import { hostRecord } from './host-start.ts'
import { packages } from './host-steps.ts'

/** What the setup changes on the monitoring host. */
export const ownChanges: string = `This host keeps the keys, the host keys and a list of the hosts in ${setupDirectory}.`

const helperChanges: readonly string[] = [
  `- The privileged helper, through which this user sees what root sees, but can change nothing: lvs-checks-door@${setupUser}.service,`,
  `  ${unitFile}, ${helperSettings} and ${helperDirectory}.`,
  `- The user and group ${helperWorkerUser}, which runs the checks in the privileged helper, with ${helperWorkerStateDirectory}.`,
  '- If /proc has hidepid: the group procview for the privileged helper, gid=procview in /etc/fstab, and a remount of /proc.',
]

export function listHostChanges(opensHelper: boolean): string[] {
  return [
    `- The user and group ${setupUser}, with /home/${setupUser}. The key in its .ssh/authorized_keys can only run the checks.`,
    `- Linger for this user, which keeps the journal short: /var/lib/systemd/linger/${setupUser}.`,
    ...(opensHelper
      ? helperChanges
      : ['- No privileged helper: the agent only sees what every user sees, unless you have enabled one.']),
    `- Those of these packages that the checks miss: ${packages.join(', ')}.`,
    `  If one cannot be installed, ${missingProgramsFile} names its program.`,
    `- A record for the undo in ${hostRecord}. The checks may keep files in /var/cache/lvs-checks, /var/tmp/lvs-checks-UID and /var/tmp/lvs-checks-sudo-UID.`,
  ]
}

export function describeNewKey(hasBegun: boolean): string {
  return hasBegun
    ? `Continue with the new key in ${setupDirectory}, which an earlier run has made`
    : `Make a new key in ${setupDirectory}`
}

export const keyChanges: readonly string[] = [
  `On each host, ~${setupUser}/.ssh/authorized_keys gets the new key, with the options of the old one.`,
  'The old key is removed after a login with the new one. Until then, the checks use both.',
]

export const jumpAdvice: string = 'Remove the old key from your jump host yourself.'
