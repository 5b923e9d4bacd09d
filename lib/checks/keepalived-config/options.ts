import { newestVersion } from '@lvs/host/keepalived-conf'
import { file, flag, type Given, inSection, many, type OptionValueType, single, text } from '@lvs/plugin'
import { backupAgeOption, backupPath } from '#shared/backup/options.ts'
import {
  configDefault,
  configFile,
  configId,
  configIdOption,
  keepalivedVersion,
  serviceOfOption,
} from '#shared/config-options.ts'

const peerFile: OptionValueType<string> = { ...file, example: '/var/backups/lvs2/keepalived.conf' }

/** The option table of check_keepalived_config. */
export const configOptions = {
  config: single(configFile, {
    short: 'f',
    help: `The file to check, with its included files. ${configDefault}`,
    section: 'Configuration',
    main: true,
  }),
  'config-id': configIdOption('Configuration', 'i'),
  ...inSection('Configuration', {
    'keepalived-version': single(keepalivedVersion, {
      help: `Version of keepalived that will read the file. Default: the running or installed one. Without keepalived or with --copy: ${newestVersion}.`,
      main: true,
    }),
    copy: flag({
      help: 'The file belongs to another host: do not look for its scripts, users, interfaces and addresses on this one.',
      main: true,
    }),
    'keepalived-test': flag({
      help: 'Run keepalived -t of this host too, and show what only keepalived reports.',
      main: true,
    }),
  }),
  ...inSection('The other director', {
    peer: single(peerFile, {
      help: "A copy of the other director's keepalived.conf. Reports settings that must be equal but differ, and settings that must differ but are equal.",
      main: true,
    }),
    'peer-id': single(configId, {
      help: 'Id of the other director, if its file has lines with @ID.',
    }),
    preference: many(text('NAME', 'chk_disk'), {
      help: 'The weight of this tracker is only a preference: its failure need not move a VIP.',
    }),
  }),
  ...inSection('Backup', {
    backup: single(backupPath, {
      help: 'A directory with identical copies of the file, its includes and its scripts. Or a copy of the file, with the others beside it.',
      main: true,
    }),
    'backup-age': { ...backupAgeOption, main: true },
  }),
  'service-of': serviceOfOption,
} as const

export type ConfigGiven = Given<typeof configOptions>

export function validateConfig(options: ConfigGiven): string | undefined {
  if (options['peer-id'] !== undefined && options.peer === undefined) {
    return '--peer-id requires --peer FILE'
  }
  if (options.preference.length > 0 && options.peer === undefined) return '--preference requires --peer FILE'
  if (options['backup-age'] !== undefined && options.backup === undefined) {
    return '--backup-age requires --backup FILE'
  }
  return undefined
}
