import { file, flag, integer, type OptionValues, port, single, withDefault } from '@lvs/plugin'
import { renderSections } from '@lvs/plugin/runner'
import { helpFlag, renderUsage } from '../help/usage.ts'

/** The CheckCommands for Icinga 2 rely on these four constants. */
export const runDirectory = '/run/lvs-checks'
export const offerDirectory = 'icinga'
export const certificateName = 'lvs-checks'
export const icingaUser = 'icinga'

const directory = { ...file, placeholder: 'DIR' }

export const serveOptions = {
  status: flag({ help: 'Show what the running process does. The output is that of a check.' }),
  'max-checks': withDefault(integer(1, 100_000), '1000', {
    help: 'Checks over the network that run at once. The others wait.',
  }),
  'max-threads': withDefault(integer(1, 256), '8', {
    help: 'Checks that read keepalived.conf or examine this host at once, each in a thread of about 40 MB. The others wait.',
  }),
  folder: withDefault(directory, runDirectory, { help: 'Directory for the files of the running process.' }),
  help: helpFlag,
  nagios: single(
    { ...file, placeholder: 'SOCKET' },
    {
      help: 'Socket of the query handler. Default: query_socket of nagios.cfg or naemon.cfg.',
      section: 'Nagios and Naemon',
    },
  ),
  icinga: withDefault(directory, '/var/lib/icinga2', {
    help: 'DataDir of Icinga. The CA in it signs a new key at each start.',
    section: 'Icinga 2',
  }),
  cert: withDefault(file, '/etc/lvs-checks/icinga.crt', {
    help: `For hosts without the CA: a certificate for the name ${certificateName}, signed with icinga2 pki sign-csr on the master.`,
    section: 'Icinga 2',
  }),
  key: withDefault(file, '/etc/lvs-checks/icinga.key', {
    help: 'The key of that certificate.',
    section: 'Icinga 2',
  }),
  port: withDefault(port, '5668', { help: 'Port on 127.0.0.1.', section: 'Icinga 2' }),
} as const

export type ServeOptions = OptionValues<typeof serveOptions>

export function serveHelp(): string {
  return renderUsage(
    'serve',
    'Runs the checks for Nagios, Naemon or Icinga 2 in one process',
    {
      'systemctl enable --now lvs-checks@nagios':
        'Start it as the user of the monitoring system, which needs no change.',
      'lvs-checks serve --status': 'See that it is used.',
    },
    renderSections(serveOptions, ''),
  )
}

/**
 * Matches the output of Icinga when it cannot send a check to `lvs-checks serve`.
 * Icinga's own function regex() reads this pattern too.
 */
export const unreachableOutput: RegExp =
  /^(Can't connect to|TLS handshake with|Certificate validation failed for) IfW API/
