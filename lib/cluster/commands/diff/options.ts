import {
  choice,
  duration,
  file,
  flag,
  inSection,
  many,
  type OptionValues,
  type OptionValueType,
  single,
  withDefault,
} from '@lvs/plugin'
import { renderSections } from '@lvs/plugin/runner'
import { directorsOptions, familyOptions } from '#load/options/directors-options.ts'
import { statusOptions } from '#load/options/status-options.ts'
import { moment } from '#load/options/time-option.ts'
import { renderUsage } from '../help/usage.ts'

/** The value of --since: a time or an age. It parses to a function of the snapshot's time, to which the value is relative. */
const start: OptionValueType<(now: number) => number> = {
  placeholder: 'TIME',
  expected: "a time such as 03:12, 'yesterday 23:50' or '2026-12-28 23:50', or an age such as 3h, at most 7d",
  example: '3h',
  advise: text => moment.advise?.(text),
  parse(text) {
    const seconds: number | undefined = duration.parse(text)
    if (seconds !== undefined) return now => now - seconds * 1000
    const findSpan = moment.parse(text)
    return findSpan && (now => findSpan(now).from)
  },
}

export const diffOptions = {
  ...directorsOptions,
  config: {
    ...directorsOptions.config,
    help: 'A director or a real server of a site file, or of a saved snapshot. Otherwise a director, as for status. --config itself can be omitted.',
  },
  ...inSection('Cluster', {
    since: single(start, {
      help: "Compare each host with itself at this time: 3h, 03:12, 'yesterday 23:50' or '2026-12-28 23:50'.",
    }),
    from: many(file, {
      help: 'Contact no host, but use this saved snapshot. With two files, compare each host of the first with itself in the second.',
    }),
  }),
  all: flag({
    help: 'Also show derived values, and what each host has for itself, such as its addresses. With --since, also changes that were undone.',
    section: 'Output',
  }),
  at: { ...statusOptions.at, since: undefined },
  'max-hosts': statusOptions['max-hosts'],
  timeout: statusOptions.timeout,
  output: withDefault(choice('text', 'json'), 'text', {
    help: 'Text for people, or JSON.',
    section: 'Output',
  }),
  ...familyOptions,
  help: statusOptions.help,
} as const

export type DiffOptions = OptionValues<typeof diffOptions>

const examples: Readonly<Record<string, string>> = {
  'lvs-checks diff': 'On the monitoring host: how the directors of each cluster differ.',
  'lvs-checks diff web1 web2': 'How two of its hosts differ.',
  'lvs-checks diff lvs1 lvs2 --ssh': 'Two directors, without a site file.',
  'lvs-checks diff --since 03:00': 'What has changed on all hosts.',
  'lvs-checks diff --from before.json --from after.json': 'What has changed between two saved snapshots.',
}

export function diffHelp(): string {
  return renderUsage('diff', 'How the settings of hosts differ, and what has changed', examples, [
    ...renderSections(diffOptions, ''),
    '',
    'The exit code is 1 for a difference. Otherwise it is 3 if something was not compared, or else 0.',
    'What it compares: lvs-checks docs changes',
  ])
}
