import { flag, single, text } from '@lvs/plugin'
import { renderSections } from '@lvs/plugin/runner'
import { helpFlag, renderUsage } from '../help/usage.ts'

/** The options of `lvs-checks permissions`. */
export const permissionsOptions = {
  user: single(text('NAME', 'nagios'), {
    short: 'u',
    help: 'User of the monitoring agent. Default: the user of NRPE or Icinga 2 on this host.',
  }),
  ssh: flag({
    help: 'Test the checks that the monitoring host runs by ssh, with the firewall. Default of --user: lvs-checks.',
  }),
  'no-door': flag({
    help: 'Grant ACLs and fixed rules for sudo instead of the privileged helper. That is enough for the six checks.',
  }),
  help: helpFlag,
} as const

export function permissionsHelp(): string {
  return renderUsage(
    'permissions',
    'What the monitoring agent cannot read on this host, and how to grant it',
    {
      'lvs-checks permissions': 'Run it as root on each director and real server. It changes nothing.',
      'lvs-checks permissions | sh': 'Grant what is missing. The output contains commands and comments.',
      'lvs-checks permissions check_vip_ping -H 192.0.2.10':
        'Test such commands instead of those of the agent, for example on the monitoring host.',
    },
    [
      ...renderSections(permissionsOptions, ''),
      '',
      'Exit codes: 0 nothing is missing, 1 something is missing, 3 unknown.',
    ],
  )
}
