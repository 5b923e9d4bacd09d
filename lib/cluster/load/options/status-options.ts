/** The option table of `lvs-checks status`. */

import { choice, duration, file, flag, inSection, type OptionValues, single, withDefault } from '@lvs/plugin'
import { commonOptions } from '@lvs/plugin/runner'
import { directorsOptions, familyOptions, helpOption } from './directors-options.ts'
import { clusterOptions } from './options.ts'
import { moment } from './time-option.ts'

/** The options of `lvs-checks status`. */
export const statusOptions = {
  ...directorsOptions,
  planned: clusterOptions.planned,
  preference: clusterOptions.preference,
  'leader-script': clusterOptions['leader-script'],
  state: { ...commonOptions.state, section: 'Alarms' },
  certificates: single(choice('ignore'), {
    help: 'A certificate that is about to expire is not a fault. The generated timer uses this option: Prometheus has an alert for it.',
    section: 'Alarms',
  }),
  'max-hosts': clusterOptions['max-hosts'],
  call: clusterOptions.call,
  since: clusterOptions.since,
  timeout: clusterOptions.timeout,
  ...inSection('Output', {
    html: single(file, { help: 'Also write the status to this file, as one web page.' }),
    'html-details': flag({
      help: 'Let the page show all texts and fixes, with firewall rules, settings and log messages. Only for a page behind a login.',
    }),
    save: single(file, {
      help: 'Also save a snapshot of the cluster, without secrets, for --from.',
    }),
  }),
  ...inSection('Cluster', {
    from: single(file, {
      help: 'Contact no host, but show the status for the snapshot that --save has written to this file.',
    }),
    at: single(moment, {
      help: "Contact no host, but show the status for this time from the history: 03:12, 'yesterday 23:50' or '2026-12-28 23:50'.",
    }),
  }),
  history: flag({
    help: 'Contact no host, but list the incidents that the history has, with their start, end and cause.',
    section: 'Output',
  }),
  ...inSection('Alarms', {
    'confirm-repair': flag({
      help: 'End the alarms about real clients and replaced certificates. Use it after a repair, if too few visitors come to prove it.',
    }),
    'forget-sources': flag({
      help: 'Forget which logs and statistics the hosts have had. Use it after you have removed one on purpose.',
    }),
  }),
  ...inSection('Output', {
    every: single(duration, {
      help: 'Repeat after this time, until you stop it. The page of --html reloads itself.',
    }),
    output: withDefault(choice('text', 'json', 'prometheus'), 'text', {
      help: 'Text for people, JSON with everything, or metrics for the textfile collector of node_exporter.',
    }),
    verbose: {
      ...commonOptions.verbose,
      help: 'Show all causes, steps and remarks, and the full text of each consequence.',
    },
  }),
  ...familyOptions,
  help: helpOption,
} as const

export type StatusOptions = OptionValues<typeof statusOptions>
