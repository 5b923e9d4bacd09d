import { parseAddress } from '@lvs/host/addresses'
import { families } from '@lvs/host/system'
import { doubtText, name as hostName, network } from '@lvs/objects/site'
import {
  choice,
  file,
  flag,
  inSection,
  many,
  type OptionValues,
  type OptionValueType,
  single,
} from '@lvs/plugin'
import { commandTimeout, directorsOptions, helpOption } from '#load/options/directors-options.ts'
import { type Format, usualTextfileDirectory } from './files.ts'

/**
 * A directory path without special characters.
 * A systemd unit contains it in several places, each with its own rules for quotes.
 */
const plainDirectory: OptionValueType<string> = {
  placeholder: 'DIR',
  expected: 'a full path of letters, digits and _ . + -',
  example: '/var/lib/node_exporter/textfile_collector',
  parse: value => (/^\/[\w./+-]+$/.test(value) ? value : undefined),
}

const allowedHost: OptionValueType<string> = {
  placeholder: 'ADDRESS',
  expected: 'an address, a network or a host name',
  example: '192.0.2.100',
  parse: value => (network.safeParse(value).success && !doubtText('network', value) ? value : undefined),
}

const namedHost: OptionValueType<{ readonly name: string; readonly address: string }> = {
  placeholder: 'NAME=ADDRESS',
  expected: 'a host name and an IP address',
  example: 'web1=192.0.2.21',
  parse(value) {
    const [, name = '', text = ''] = /^(.*?)=(.*)$/.exec(value) ?? []
    const address: string | undefined = parseAddress(text)?.text
    return address !== undefined && hostName.safeParse(name).success ? { name, address } : undefined
  },
}

export const objectsOptions = {
  ...directorsOptions,
  ssh: directorsOptions.ssh,
  'ssh-option': directorsOptions['ssh-option'],
  'check-nrpe': directorsOptions['check-nrpe'],
  ...inSection('Cluster', {
    offline: flag({
      help: 'Ask no director. Use the copies of the site file, or else the last known descriptions.',
    }),
    anyway: flag({
      help: 'Continue if check_keepalived_config is CRITICAL for a copy. Whatever keepalived ignores is then not monitored.',
    }),
  }),
  classic: flag({
    help: 'Write only the six checks, as services that notify by themselves, and the NRPE file of each host. The first run also writes DIR/site.yaml, for your settings.',
    section: 'Output',
  }),
  'all-steps': flag({
    help: 'With --classic: also print the steps for the files that have not changed.',
    section: 'Output',
  }),
  host: many(namedHost, {
    help: 'With --classic: the address of a director, or the name of a real server or a VIP. Repeat a name for each address of its host.',
    section: 'Cluster',
  }),
  ...inSection('Agents', {
    monitoring: many(allowedHost, {
      help: 'Address of the monitoring host, which NRPE must allow. Default: monitoring in the site file.',
    }),
    system: single(choice(...families), {
      help: 'Distribution family of the directors and real servers. Default: system in the site file. With --classic: that of this host.',
    }),
  }),
  ...inSection('Output', {
    out: single(
      { ...file, placeholder: 'DIR' },
      {
        short: 'o',
        help: 'Write the files to this directory. Default: print them.',
      },
    ),
    check: flag({
      help: 'Write nothing, but return WARNING if the files in the directory are out of date.',
    }),
    remove: flag({
      help: 'Remove the generated files of the cluster from the directory. Ask no director.',
    }),
    main: single(file, {
      help: 'Main configuration file of Nagios or Icinga 2, which verifies the new files together with all others. Default: that of the distribution.',
    }),
    verify: flag({ help: 'Write nothing if the new files cannot be verified.' }),
    replace: flag({ help: 'Replace generated files that were changed by hand.' }),
    'textfile-folder': single(plainDirectory, {
      help: `For prometheus: the directory that the textfile collector of node_exporter reads. Default: ${usualTextfileDirectory}.`,
    }),
  }),
  timeout: commandTimeout,
  help: helpOption,
} as const

export type ObjectsOptions = OptionValues<typeof objectsOptions>

/** For the help, the man page and shell completion. */
export const formatSummaries: Readonly<Record<Format, string>> = {
  nagios: 'hosts, services, groups, dependencies and commands for Nagios Core; naemon is another name',
  icinga2: 'the same for Icinga 2, with a zone for satellites if the site file names some',
  nrpe: 'commands for the NRPE agents, one file for each director and real server',
  sudoers: 'a file for /etc/sudoers.d with the commands that the agents run as root',
  prometheus: 'alert rules, and a timer of systemd that writes the metrics for node_exporter',
  grafana: 'a dashboard for these metrics',
}
