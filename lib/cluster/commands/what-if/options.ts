/** The options of `lvs-checks what-if`. `config` has the arguments without an option, which name the directors. */

import { configOptions } from '@lvs/checks/options'
import {
  choice,
  flag,
  inSection,
  many,
  type OptionValues,
  type OptionValueType,
  single,
  text,
  withDefault,
} from '@lvs/plugin'
import { directorsOptions, familyOptions } from '#load/options/directors-options.ts'
import { clusterOptions } from '#load/options/options.ts'
import { statusOptions } from '#load/options/status-options.ts'

const isPath = (word: string): boolean => /\/|\.(?:conf|cfg)$/.test(word)

/** The value of --reload. A path alone is refused, because it would be taken for a host. */
const reloaded: OptionValueType<{ readonly host: string; readonly file?: string }> = {
  placeholder: 'HOST[=FILE]',
  expected: 'a director, with or without a file, such as lvs2=new.conf',
  example: 'lvs2=new.conf',
  parse(word) {
    const [, host, file] = /^([^=]+)(?:=(.+))?$/s.exec(word) ?? []
    return host === undefined || (file === undefined && isPath(host)) ? undefined : { host, file }
  },
  advise: word => (isPath(word) ? 'write the director and = before the file' : undefined),
}

const section = 'Questions'

export const whatIfOptions = {
  fail: many(text('HOST[:TRACKER]', 'lvs1:chk_haproxy'), {
    help: 'This host dies, or a script, file, process or interface that it tracks fails. Only directors can fail together.',
    section,
  }),
  stop: single(text('HOST', 'web2'), {
    help: 'May I take this director, real server or backend out now?',
    section,
  }),
  reboot: single(text('HOST', 'lvs2'), { help: 'The same, and will it come back as it is?', section }),
  reload: many(reloaded, {
    help: 'What does loading this file do? Without FILE: the edited files on the director. Repeatable.',
    section,
  }),
  restart: single(text('HOST', 'lvs2'), {
    help: 'May I restart keepalived on this director now? It loads the files that are there.',
    section,
  }),
  confirmed: many(text('HOST', '192.0.2.23'), {
    help: 'With --reload or --restart: you have checked this new real server yourself, because no agent shows its VIP or its return path. Repeatable.',
    section,
  }),
  preference: { ...clusterOptions.preference, section, since: undefined },
  'leader-script': { ...clusterOptions['leader-script'], section },
  planned: {
    ...clusterOptions.planned,
    help: 'This other host is in maintenance, so --stop, --reboot and --restart must not rely on it. Repeatable.',
    section,
    since: undefined,
  },
  ...directorsOptions,
  from: {
    ...statusOptions.from,
    help: 'Contact no host, but predict for a snapshot from lvs-checks status --save FILE.',
  },
  at: {
    ...statusOptions.at,
    help: 'Contact no host, but predict for this time from the history, such as 03:12.',
  },
  ...inSection('Cluster', {
    'files-only': flag({
      help: 'Contact no host, but assume that all are healthy. Each director needs a file.',
    }),
    'keepalived-version': {
      ...configOptions['keepalived-version'],
      help: 'With --files-only: the version of keepalived on the directors.',
    },
  }),
  'max-hosts': clusterOptions['max-hosts'],
  output: withDefault(choice('text', 'json'), 'text', {
    help: 'Text for people, or JSON with everything.',
    section: 'Output',
  }),
  verbose: { ...statusOptions.verbose, help: 'Shorten no list.' },
  timeout: clusterOptions.timeout,
  ...familyOptions,
  help: statusOptions.help,
} as const

export type WhatIfOptions = OptionValues<typeof whatIfOptions>

const questions = ['fail', 'stop', 'reboot', 'reload', 'restart'] as const

/** Returns the names of the given options that each select a scenario, such as --fail or --stop. */
export function listQuestions(options: WhatIfOptions): string[] {
  return questions.filter(name => [options[name] ?? []].flat().length > 0)
}

/** Returns an error message if the options do not fit together. */
export function validateWhatIf(options: WhatIfOptions): string | undefined {
  const [first, second] = listQuestions(options)
  // Catches `what-if stop lvs1`, in which `stop` would be taken for the name of a director.
  const verb =
    first === undefined ? questions.find(name => options.config.slice(0, -1).includes(name)) : undefined
  if (verb !== undefined) return `'${verb}' lacks its dashes: use --${verb}`
  if (second !== undefined) return `use only one of --${first} and --${second}`
  if (
    options.planned.length > 0 &&
    (options['files-only'] || !['stop', 'reboot', 'restart'].includes(first ?? ''))
  )
    return '--planned requires --stop, --reboot or --restart, without --files-only'
  if (options.confirmed.length > 0 && first !== 'reload' && first !== 'restart')
    return '--confirmed requires --reload or --restart'
  if (options.from !== undefined && options['files-only']) return 'use only one of --from and --files-only'
  if (options.at !== undefined && options['files-only']) return 'use only one of --at and --files-only'
  if (!options['files-only'])
    return options['keepalived-version'] === undefined
      ? undefined
      : '--keepalived-version requires --files-only'
  if (options.reboot !== undefined) return '--reboot must ask the host: with --files-only, use --stop'
  // The remaining tests are for --files-only, which contacts no host.
  const bare = options.reload.find(({ file }) => file === undefined)
  if (bare !== undefined) return `--reload needs a file with --files-only: use ${bare.host}=FILE`
  const isAsking = options.ssh || options['ssh-option'].length > 0 || options['check-nrpe'] !== undefined
  return isAsking ? '--files-only asks no host: remove the options for ssh and NRPE' : undefined
}
