import { file, flag, inSection, many, type OptionValues, single, text } from '@lvs/plugin'
import {
  commandTimeout,
  directorsOptions,
  familyOptions,
  helpOption,
} from '#load/options/directors-options.ts'

export const initOptions = {
  ...inSection('Cluster', {
    director: many(text('HOST', 'lvs1'), {
      help: 'A director as [USER@]HOST[:PORT]. The port is that of NRPE, or of ssh with --ssh. --director itself can be omitted.',
    }),
    cluster: single(text('NAME', 'shop'), {
      help: 'Name of the cluster. Default: that of the file in -o, or lvs.',
    }),
  }),
  'no-keepalived': {
    ...directorsOptions['no-keepalived'],
    help: 'The directors have no keepalived. init only needs this if the IPVS table of one is empty.',
  },
  ssh: directorsOptions.ssh,
  nrpe: flag({
    help: 'With --ssh: ask by ssh this time, but write a site file for NRPE.',
    section: 'Agents',
  }),
  'ssh-option': directorsOptions['ssh-option'],
  'check-nrpe': directorsOptions['check-nrpe'],
  ...inSection('Output', {
    out: single(file, {
      short: 'o',
      help: 'Write this file. Default: /etc/lvs-checks/NAME.yaml.',
    }),
    replace: flag({ help: 'Replace the file if it exists.' }),
  }),
  timeout: commandTimeout,
  ...familyOptions,
  help: helpOption,
} as const

export type InitOptions = OptionValues<typeof initOptions>
