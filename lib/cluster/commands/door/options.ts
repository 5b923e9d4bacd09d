import { flag, many, single, text } from '@lvs/plugin'
import { renderSections } from '@lvs/plugin/runner'
import { helpFlag, renderUsage } from '../help/usage.ts'

/** The options of `lvs-checks door`. */
export const doorOptions = {
  open: flag({ help: 'Start the privileged helper for this user, now and after each boot.' }),
  close: flag({
    help: 'Stop and disable it. For the last user, also remove its unit and the user lvs-checks-reader.',
  }),
  user: single(text('NAME', 'nagios'), { short: 'u', help: 'User of the monitoring agent.' }),
  allow: many(text('OPTION=VALUE', 'log=/var/log/vrrp.log'), {
    help: 'With --open: also allow this option of a check, with exactly this value. For a flag, give only its name. Repeatable.',
  }),
  revoke: many(text('OPTION=VALUE', 'log=/var/log/vrrp.log'), {
    help: 'With --open: remove an earlier --allow with exactly this value. Repeatable.',
  }),
  prune: flag({
    help: 'Remove each allowed option that no ssh key and no NRPE command of this user needs, unless it was allowed by hand: with --allow, but without --prune.',
  }),
  help: helpFlag,
} as const

export function doorHelp(): string {
  return renderUsage(
    'door',
    'A privileged helper that lets the agent read what root reads',
    {
      'lvs-checks door --open --user nagios':
        'Run it as root on a director or a real server. It prints each change.\n' +
        'lvs-checks permissions prints this command with the options that it needs.',
      'lvs-checks door --close --user nagios': 'Undo it. This also works after the user is deleted.',
    },
    [...renderSections(doorOptions, ''), '', 'Exit codes: 0 done, 3 failed.'],
  )
}
