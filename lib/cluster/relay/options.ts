import { endpoint } from '@lvs/checks/runtime'
import { type Given, type IneffectiveOptions, single, text } from '@lvs/plugin'
import { directorsOptions } from '#load/options/directors-options.ts'
import { clusterOptions } from '#load/options/options.ts'
import { sharedOption } from '#load/options/sharing.ts'

const section = 'One check on another host'

const agent: typeof endpoint = { ...endpoint, placeholder: 'HOST[:PORT]', example: '192.0.2.10' }

export const relayOptions = {
  on: single(agent, {
    help: 'Run the check on this director or real server. The port is that of ssh or NRPE.',
    section,
    main: true,
  }),
  call: single(text("'CHECK OPTIONS'", 'check_lvs_director --no-log'), {
    help: 'The check to run there. Default: only test whether ssh reaches the agent.',
    notInFile: 'the process list shows the arguments of ssh, so use --extra-opts inside the call',
    section,
    main: true,
  }),
  nrpe: single(text('COMMAND', 'lvs_director'), {
    help: 'Ask by NRPE instead of ssh. This command of NRPE runs the check of --call.',
    section,
  }),
  shared: { ...sharedOption, section },
  site: { ...directorsOptions.site, help: 'The site file with the settings of ssh and NRPE.', section },
  'check-nrpe': { ...directorsOptions['check-nrpe'], section },
  'ssh-option': { ...directorsOptions['ssh-option'], section },
  timeout: { ...clusterOptions.timeout, help: 'Time limit of the login and the check together, in seconds.' },
} as const

export type RelayOptions = Given<typeof relayOptions>

/** The options that have no effect in some calls, and when. */
export const relayIdle: readonly IneffectiveOptions<RelayOptions>[] = [
  { options: ['check-nrpe'], when: 'without --nrpe', applies: ({ nrpe }) => nrpe === undefined },
  { options: ['ssh-option'], when: 'with --nrpe', applies: ({ nrpe }) => nrpe !== undefined },
  {
    options: ['verbose'],
    when: 'on the other host: use it inside --call',
    applies: ({ call, output }) => call !== undefined && output === 'text',
  },
]

export function validateRelay({ on, nrpe, call }: RelayOptions): string | undefined {
  if (nrpe !== undefined && call === undefined) return '--nrpe requires --call'
  return on === undefined ? '--relay requires --on HOST' : undefined
}
