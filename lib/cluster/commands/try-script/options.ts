import { configDefault, configFile, configIdOption } from '@lvs/checks/options'
import { flag, single, text } from '@lvs/plugin'
import { renderSections } from '@lvs/plugin/runner'
import { helpFlag, renderUsage } from '../help/usage.ts'

export const tryScriptOptions = {
  script: single(text('NAME', 'chk_haproxy'), {
    help: 'Name of a vrrp_script, or the real server of a MISC_CHECK. --script itself can be omitted.',
  }),
  config: single(configFile, { short: 'f', help: `The file with the script. ${configDefault}` }),
  'config-id': configIdOption('Options', 'i'),
  'may-stop-keepalived': flag({
    help: 'Run the script although it may stop keepalived, which moves the VIPs.',
  }),
  help: helpFlag,
} as const

export function tryScriptHelp(): string {
  return renderUsage(
    'try-script',
    'Runs a tracked script once, as keepalived does',
    {
      'lvs-checks try-script': 'List each vrrp_script and MISC_CHECK of this director. It runs nothing.',
      'lvs-checks try-script chk_haproxy':
        'As root, run this script with the user, environment, directory and time limit\n' +
        'of keepalived. The script really runs: it may restart a service.',
    },
    [
      ...renderSections(tryScriptOptions, ''),
      '',
      'Exit codes: 0 keepalived counts a success, 2 a failure, 3 it did not run.',
    ],
  )
}
