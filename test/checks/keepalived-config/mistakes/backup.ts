import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import {
  configFiles,
  goodConfig,
  mainPath,
  peerConfig,
  probesOf,
} from '../../../support/keepalived-config.ts'
import type { Scenarios } from '../../../support/scenario.ts'

const day = 86_400_000
const configs = { [mainPath]: success(configFiles(goodConfig)) }
const backupPath = '/var/backups/keepalived.conf'
export const backup = (content: string, ...argv: readonly string[]) => ({
  argv: ['--backup', backupPath, ...argv],
  probes: probesOf({
    configs,
    files: { [backupPath]: { modified: Date.now() - 3 * day } },
    contents: { [backupPath]: success(content) },
  }),
})

export const backupMistakes: Scenarios = {
  'a backup with the same content': { ...backup(goodConfig), state: 'OK' },
  'a backup with another content': {
    ...backup(peerConfig),
    state: 'WARNING',
    rules: ['backup-differs'],
    names: [backupPath, 'line 2'],
    hints: [`diff ${backupPath} ${mainPath}`],
  },
  'a backup with CR LF': {
    ...backup(goodConfig.replaceAll('\n', '\r\n')),
    state: 'WARNING',
    rules: ['backup-line-ends'],
    names: [backupPath],
  },
  'a backup of 3 days, with --backup-age 7': { ...backup(goodConfig, '--backup-age', '7'), state: 'OK' },
  'a backup of 3 days, with --backup-age 26h': {
    ...backup(goodConfig, '--backup-age', '26h'),
    state: 'WARNING',
    rules: ['backup-age'],
    names: ['3 days', '26 hours'],
  },
  'no backup': {
    argv: ['--backup', backupPath],
    probes: probesOf({ configs }),
    state: 'WARNING',
    rules: ['backup-missing'],
    names: [backupPath],
  },
  'a backup that cannot be read': {
    argv: ['--backup', backupPath],
    probes: probesOf({
      configs,
      files: { [backupPath]: {} },
      contents: { [backupPath]: failure('denied', `cannot read '${backupPath}': permission denied`) },
    }),
    state: 'UNKNOWN',
    rules: ['backup-unreadable'],
    names: [backupPath],
  },
  'a directory of backups without that of an include': {
    argv: ['--backup', '/backup'],
    probes: probesOf({
      configs: {
        [mainPath]: success(
          configFiles(`${goodConfig}include web.conf\n`, { includes: { 'web.conf': '# web\n' } }),
        ),
      },
      files: { '/backup': { type: 'directory' }, '/backup/keepalived.conf': {} },
      contents: { '/backup/keepalived.conf': success(`${goodConfig}include web.conf\n`) },
    }),
    state: 'WARNING',
    rules: ['backup-missing'],
    names: ['/backup/web.conf'],
  },
}
