import { aboutClusterName, clusterName, mailAddress } from '@lvs/objects/site'
import {
  choice,
  file,
  flag,
  inSection,
  many,
  type OptionValues,
  type OptionValueType,
  single,
  text,
} from '@lvs/plugin'
import { renderSections } from '@lvs/plugin/runner'
import { helpOption } from '#load/options/directors-options.ts'
import { monitoringSystems } from '#load/options/generated-option.ts'
import { renderUsage } from '../help/usage.ts'
import { sshSetupOptions } from '../ssh/options.ts'

function matching(pattern: RegExp, about: Omit<OptionValueType<string>, 'parse'>): OptionValueType<string> {
  return { ...about, parse: value => (pattern.test(value) ? value : undefined) }
}

const name: OptionValueType<string> = matching(clusterName, {
  placeholder: 'NAME',
  expected: aboutClusterName,
  example: 'shop',
})
const address: OptionValueType<string> = matching(mailAddress, {
  placeholder: 'ADDRESS',
  expected: 'an e-mail address',
  example: 'you@example.com',
})

export const setupOptions = {
  ...inSection('Cluster', {
    director: many(text('HOST', 'lvs1'), {
      help: 'A director as [USER@]HOST[:PORT], or by its name in your ~/.ssh/config. --director itself can be omitted.',
    }),
    cluster: single(name, {
      help: 'Name of the cluster. Default: that of the site file with these directors, or lvs.',
    }),
    classic: flag({
      help: 'Set up the six checks with NRPE, also on the real servers. Later runs keep this choice.',
    }),
    'no-classic': flag({ help: 'Change from the six checks to the cluster tool.' }),
    'real-servers': flag({
      help: 'Also log in to the real servers of IPVS, and set up their agents. The plan lists each one.',
    }),
    package: many(file, {
      help: 'Install this .deb or .rpm where the package is missing or older. Name one for each system and processor.',
    }),
    'no-door': flag({
      help: sshSetupOptions['no-door'].help,
    }),
  }),
  ...inSection('Monitoring system', {
    mail: many(address, {
      help: 'For a new site file: send the alarms to this address. Default: the group admins or icingaadmins.',
    }),
    monitoring: single(choice(...monitoringSystems), {
      help: 'The monitoring system, if this host has both.',
    }),
    out: single(
      { ...file, placeholder: 'DIR' },
      {
        short: 'o',
        help: 'Write the objects to this directory. Default: its conf.d.',
      },
    ),
    replace: flag({
      help: 'With --classic: replace generated files that were changed by hand.',
    }),
    'no-serve': flag({ help: 'Do not switch lvs-checks serve on.' }),
  }),
  ...inSection('Common', {
    'dry-run': flag({ help: 'Show the plan, and change nothing.' }),
    yes: flag({ short: 'y', help: 'Do not ask before the changes.' }),
    'replace-key': sshSetupOptions['replace-key'],
    undo: flag({ help: 'Remove what the setup has made. Keep what another cluster needs.' }),
  }),
  help: helpOption,
} as const

export type SetupOptions = OptionValues<typeof setupOptions>

export function setupHelp(): string {
  return renderUsage(
    'setup',
    'Set up the monitoring of a cluster\n\nRun it under your own name. It uses your ssh, and sudo on all hosts.',
    {
      'lvs-checks setup lvs1 lvs2 --classic --package FILE':
        'Show the plan, and ask. Then set up the six checks in Nagios or Icinga 2. Repeat it after each change.',
      'lvs-checks setup lvs1 lvs2 --cluster shop --mail you@example.com': 'The same for the cluster tool.',
      'lvs-checks setup lvs1 lvs2 --real-servers --package FILE':
        'Include the real servers of IPVS, and install this package where needed.',
      'lvs-checks setup lvs1 lvs2 --replace-key': 'Replace the key. The checks keep working meanwhile.',
      'lvs-checks setup lvs1 lvs2 --undo': 'Remove what the setup has made.',
    },
    [
      ...renderSections(setupOptions, ''),
      '',
      'The six checks: lvs-checks docs classic',
      'Every step:     lvs-checks docs setup',
    ],
  )
}
