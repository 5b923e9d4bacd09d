import { type Check, defineMode } from '#runtime/check.ts'
import { familyIdle } from '#runtime/families.ts'
import { defineCheck } from '#runtime/suite.ts'
import { judgeConfig, listConfigLabels } from './judge.ts'
import { configOptions, validateConfig } from './options.ts'
import { configRules } from './rules.ts'

/** check_keepalived_config: does keepalived.conf work as it looks, and does it fit that of the other director? */
export const check: Check = defineCheck({
  name: 'check_keepalived_config',
  service: 'KEEPALIVED CONFIG',
  summary: 'Mistakes in keepalived.conf, also those that keepalived does not report',
  rules: configRules,
  config: { isSubject: true },
  modes: [
    defineMode({
      options: configOptions,
      positional: 'config',
      declined: {
        '-H --hostname': 'the check reads files of its own host: run it on the director through NRPE or ssh',
        '-w -c': 'this check has no thresholds, use --state RULE=STATE',
      },
      examples: [
        {
          argv: [],
          about: 'Check the configuration of this director.',
        },
        {
          argv: ['--keepalived-test'],
          about: 'Also ask keepalived itself.',
        },
        {
          argv: ['--peer', '/var/backups/lvs2/keepalived.conf'],
          about: 'Compare it with the configuration of the other director, too.',
        },
        {
          argv: ['lvs1.conf', '--copy', '--config-id', 'lvs1', '-v'],
          about: 'Check the file of another host before you install it there.',
        },
        {
          argv: ['--backup', '/var/backups/keepalived.conf', '--backup-age', '7'],
          about: 'Compare it with a backup that is at most a week old.',
        },
      ],
      validate: validateConfig,
      idle: [familyIdle],
      isAboutItsHost: ({ copy }) => !copy,
      readsOnlyFiles: ({ config }) => config !== undefined,
      gather: async (...given) => (await import('./gather.ts')).gatherConfig(...given),
      listLabels: listConfigLabels,
      judge: judgeConfig,
    }),
  ],
})
