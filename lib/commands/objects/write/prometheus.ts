import { join, resolve } from 'node:path'
import { type Call, writeOption } from '../../../cluster/site/call.ts'
import { type StatusOptions, statusOptions } from '../../../cluster/site/options.ts'
import type { Site } from '../../../cluster/site/site.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { type GeneratedFile, usualTextfileFolder } from '../files.ts'
import { findPace } from './prometheus-pace.ts'
import { renderRules } from './prometheus-rules.ts'
import { nameUnit, renderService, renderTimer } from './prometheus-units.ts'

const nameRules = (cluster: string): string => `lvs-${cluster}.rules.yml`

/**
 * The rules come first, then the service and its timer.
 * @param options those with which `lvs-checks status` finds the cluster
 */
export function renderPrometheusFiles(
  site: Site,
  options: Call['options'],
  folder = usualTextfileFolder,
): GeneratedFile[] {
  const { cluster } = site
  const [pace, unit] = [findPace(site), nameUnit(cluster)]
  const status = ['lvs-checks', 'status', ...writeWords(options)].map(quoteWord).join(' ')
  // The metrics must keep their label if the site file becomes unreadable.
  const words = writeWords({ ...options, cluster, certificates: 'ignore' })
  return [
    { path: nameRules(cluster), text: renderRules(cluster, status, unit, pace) },
    { path: `${unit}.service`, text: renderService(cluster, words, folder, pace) },
    { path: `${unit}.timer`, text: renderTimer(cluster, pace) },
  ]
}

/** The files as one text that Prometheus accepts: the units are comments. */
export function joinPrometheusFiles([rules, ...units]: readonly GeneratedFile[]): string {
  const comments = units.map(({ path, text }) => `${path}:\n\n${text}`.replace(/^(?=.)/gm, '# '))
  return [rules?.text, ...comments].join('\n')
}

/** What the user has to do with the files in this folder. */
export function describePrometheusSetup(cluster: string, out: string): string {
  const [folder, unit] = [resolve(out), nameUnit(cluster)]
  const [service, timer] = ['service', 'timer'].map(ending => quoteWord(join(folder, `${unit}.${ending}`)))
  return `
Start the timer:
  systemctl link ${service} ${timer}
  systemctl enable --now ${unit}.timer
Add the rules to rule_files in prometheus.yml, and reload Prometheus:
  - ${JSON.stringify(join(folder, nameRules(cluster)))}
`
}

function writeWords(options: Call['options']): string[] {
  return Object.entries(options).flatMap(([name, value]) =>
    writeOption(name, statusOptions[name as keyof StatusOptions], value),
  )
}
