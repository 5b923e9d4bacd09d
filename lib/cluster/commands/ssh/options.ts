import { file, flag, many, type OptionValueType, single, text } from '@lvs/plugin'
import { renderSections } from '@lvs/plugin/runner'
import { helpFlag, renderUsage } from '../help/usage.ts'

/** The option type for a user name. Directory servers have names such as `EXAMPLE\admin` and `admin@example.com`. */
function user(example: string): OptionValueType<string> {
  const parse = (name: string) => (/^\w[\w.@\\-]{0,255}$/.test(name) ? name : undefined)
  return { placeholder: 'USER', expected: 'the name of a user', example, parse }
}

/** The options of `lvs-checks ssh-setup`. */
export const sshSetupOptions = {
  site: single(file, { help: 'The site file of the cluster.' }),
  run: flag({ help: 'Run the script instead of printing it.' }),
  undo: flag({
    help: 'Undo the setup on all hosts of the cluster, and on this host. Keep what another cluster needs.',
  }),
  'replace-key': flag({
    help: 'Only replace the key, on all hosts that have it. That includes the other clusters of this host.',
  }),
  'no-door': flag({
    help: 'Do not enable the privileged helper. Without it, the agent only sees what every user sees.',
  }),
  login: single(user('root'), {
    help: 'Log in as this user for the setup: root, or a user with sudo. Default: ssh.user, otherwise as for ssh.',
  }),
  owner: single(user('nagios'), {
    help: 'User of the monitoring system, which gets the private key. Default: icinga, nagios or naemon.',
  }),
  help: helpFlag,
} as const

/** The options of `lvs-checks ssh-command`. */
export const sshCommandOptions = {
  allow: many(text('OPTION=VALUE', 'log=/var/log/vrrp.log'), {
    help: 'Also allow this option of a check, with exactly this value. For a flag, give only its name. Repeatable.',
  }),
  help: helpFlag,
} as const

export function sshSetupHelp(): string {
  return renderUsage(
    'ssh-setup',
    'Set up a key for ssh that can only run the agent',
    {
      'lvs-checks ssh-setup --site FILE':
        'Print a shell script for all directors and real servers. Change nothing.',
      'lvs-checks ssh-setup --site FILE --run':
        'Run it, as root on the monitoring host. It logs in with your own ssh.',
      'lvs-checks ssh-setup --site FILE --replace-key --run':
        'Replace the key. The checks keep working meanwhile.',
      'lvs-checks ssh-setup --site FILE --undo --run': 'Undo it. Without --run, print that script.',
    },
    renderSections(sshSetupOptions, ''),
  )
}

export function sshCommandHelp(): string {
  return renderUsage(
    'ssh-command',
    'Run only the agent for a key of ssh',
    {
      'restrict,command="lvs-checks ssh-command" ssh-ed25519 AAAA...':
        'A line of authorized_keys. lvs-checks ssh-setup writes it.',
    },
    renderSections(sshCommandOptions, ''),
  )
}
