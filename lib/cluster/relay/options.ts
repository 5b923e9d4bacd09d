import type { Given } from '../../runtime/cli/common.ts'
import type { Idle } from '../../runtime/cli/idle.ts'
import { single, withDefault } from '../../runtime/cli/option.ts'
import { host, seconds, text } from '../../runtime/cli/option-types.ts'
import { directorsOptions } from '../site/directors-options.ts'

const section = 'One check by ssh'

/** The options of check_lvs_cluster --relay. */
export const relayOptions = {
  on: single(host, { help: 'Run the check on this director or real server.', section, main: true }),
  call: single(text("'CHECK OPTIONS'", 'check_lvs_director --no-log'), {
    help: 'The check to run there. Default: only test whether ssh reaches the agent.',
    notInFile: 'the process list shows the arguments of ssh, so use --extra-opts inside the call',
    section,
    main: true,
  }),
  site: { ...directorsOptions.site, help: 'The site file with the settings of ssh.', section },
  'ssh-option': { ...directorsOptions['ssh-option'], section },
  timeout: withDefault(seconds(0.1, 3600), '30', {
    short: 't',
    help: 'Time limit of the login and the check together, in seconds.',
    lastWins: true,
    section: 'Common',
    main: true,
  }),
} as const

export type RelayOptions = Given<typeof relayOptions>

export const relayIdle: readonly Idle<RelayOptions>[] = [
  {
    options: ['verbose'],
    when: 'on the other host: use it inside --call',
    applies: ({ call, output }) => call !== undefined && output === 'text',
  },
]

export function validateRelay({ on }: RelayOptions): string | undefined {
  return on === undefined ? '--relay requires --on HOST' : undefined
}
