import { commonOptions, type Given } from '../runtime/cli/common.ts'
import { flag, many, single, type Values, withDefault } from '../runtime/cli/option.ts'
import { choice, duration, file, integer, seconds, text } from '../runtime/cli/option-types.ts'
import { directorsOptions } from './plan/options.ts'

/** The options of check_lvs_cluster. Without a site file and without keepalived.conf, it checks this host. */
export const clusterOptions = {
  ...directorsOptions,
  ssh: flag({
    help: 'Ask the directors and real servers by ssh instead of NRPE. It must work without a password.',
    section: 'Agents',
    main: true,
  }),
  'ssh-option': many(text('NAME=VALUE', 'User=monitor'), {
    help: 'An option for ssh, as after its -o. Repeatable.',
    section: 'Agents',
  }),
  'check-nrpe': single(
    { ...file, placeholder: 'PROGRAM' },
    { help: 'The check_nrpe to use. Default: that in the usual folders of plugins.', section: 'Agents' },
  ),
  'max-hosts': withDefault(integer(1, 100_000), '100', {
    help: 'If the cluster has more real servers or VIPs, ping and agents only check those that a director or a connection finds at fault.',
    section: 'Agents',
  }),
  call: many(text("'CHECK OPTIONS'", 'check_vip_ping 192.0.2.10'), {
    help: 'Run this check here too. Without a site file or keepalived.conf: run only these. Repeatable.',
    section: 'Agents',
  }),
  agent: flag({
    help: 'Print the results of this host as JSON, for the monitoring host. NRPE and ssh use this option.',
    section: 'Agents',
  }),
  since: single(duration, {
    help: 'Also list what has happened within this time, according to the logs of the directors.',
    section: 'Output',
    main: true,
  }),
  timeout: withDefault(seconds(0.1, 3600), '30', {
    short: 't',
    help: 'Time limit of all checks together, in seconds.',
    section: 'Common',
    main: true,
  }),
} as const

export type ClusterOptions = Given<typeof clusterOptions>

/** True if the options name a whole cluster, and not only this host. */
export function namesCluster({ site, config }: Pick<ClusterOptions, 'site' | 'config'>): boolean {
  return site !== undefined || config.length > 0
}

/** What is wrong with these options together, in one sentence. */
export function validateCluster(options: ClusterOptions): string | undefined {
  if (options.strict)
    return '--strict has no effect here: use it for single checks, in the options of the site file'
  if (options['ssh-option'].length > 0 && !options.ssh) return '--ssh-option requires --ssh'
  if (namesCluster(options))
    return options.agent ? '--agent only checks this host: remove the files' : undefined
  return options.ssh ? '--ssh requires --site FILE, or the keepalived.conf of each director' : undefined
}

const { agent: _, ...forPeople } = clusterOptions

/** The options of `lvs-checks status`. */
export const statusOptions = {
  ...forPeople,
  html: single(file, { help: 'Also write the answer to this file, as one web page.', section: 'Output' }),
  every: single(duration, {
    help: 'Repeat after this time, until you stop it. The page of --html reloads itself.',
    section: 'Output',
  }),
  output: withDefault(choice('text', 'json', 'prometheus'), 'text', {
    help: 'Text for people, JSON with everything, or metrics for the textfile collector of node_exporter.',
    section: 'Output',
  }),
  verbose: {
    ...commonOptions.verbose,
    help: 'List all causes, and the full text of each consequence.',
    section: 'Output',
  },
  'use-ipv4': commonOptions['use-ipv4'],
  'use-ipv6': commonOptions['use-ipv6'],
  help: flag({ short: 'h', help: 'Print this help.', section: 'Common' }),
} as const

export type StatusOptions = Values<typeof statusOptions>
