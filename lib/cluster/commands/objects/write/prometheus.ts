/**
 * Renders the files of `lvs-checks objects prometheus`: alert rules, and a systemd timer that writes the metrics.
 */

import { join, resolve } from 'node:path'
import { type CheckCall, writeOptions } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import { quote, quoteWord, quoteWords } from '@lvs/plugin/text'
import { siteDirectory } from '#load/file/site-directory.ts'
import { statusOptions } from '#load/options/status-options.ts'
import { type GeneratedFile, usualTextfileDirectory } from '../files.ts'
import { renderRules } from './prometheus-alerts.ts'
import { findMetricsTiming, type MetricsTiming } from './prometheus-timing.ts'

const nameRules = (cluster: string): string => `lvs-${cluster}.rules.yml`

/**
 * Returns the alert rules, then the systemd service and its timer.
 * @param options those with which `lvs-checks status` finds the cluster
 */
export function renderPrometheusFiles(
  site: Site,
  options: CheckCall['options'],
  directory = usualTextfileDirectory,
): GeneratedFile[] {
  const { cluster } = site
  const [timing, unit] = [findMetricsTiming(site), nameUnit(cluster)]
  const status = quoteWords(['lvs-checks', 'status', ...writeOptions(options, statusOptions)])
  // The metrics must keep their label if the site file becomes unreadable.
  const words = writeOptions({ ...options, cluster, certificates: 'ignore' }, statusOptions)
  return [
    { path: nameRules(cluster), text: renderRules(cluster, status, unit, timing) },
    { path: `${unit}.service`, text: renderService(cluster, words, directory, timing) },
    { path: `${unit}.timer`, text: renderTimer(cluster, timing) },
  ]
}

/** The files as one text that Prometheus accepts: the units are comments. */
export function joinPrometheusFiles([rules, ...units]: readonly GeneratedFile[]): string {
  const comments = units.map(({ path, text }) => `${path}:\n\n${text}`.replace(/^(?=.)/gm, '# '))
  return [rules?.text, ...comments].join('\n')
}

/** Returns the instructions for installing the files in this directory. */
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

/** The name of the timer and the service, without their endings. */
function nameUnit(cluster: string): string {
  return `lvs-metrics-${cluster}`
}

/**
 * The shell script that writes the metrics file. Its first argument is the file, and the others are the command.
 * A refused option or a killed run must not replace the metrics.
 * So the exit code must be that of a check, and the output must have the state of the cluster.
 */
const script = [
  '"$@" >"$0.new";',
  'if [ $? -le 3 ] && grep -q ^lvs_cluster_state "$0.new"; then exec mv -f "$0.new" "$0"; fi;',
  'head -n 5 "$0.new"; rm -f "$0.new"; exit 1',
].join(' ')

/**
 * Renders the systemd service that writes the metrics.
 * @param words the options of `lvs-checks status` that name the cluster
 * @param directory the directory of the textfile collector
 */
function renderService(
  cluster: string,
  words: readonly string[],
  directory: string,
  timing: MetricsTiming,
): string {
  const unit = nameUnit(cluster)
  const command = ['lvs-checks', 'status', ...words, '-t', `${timing.timeout}`, '--output', 'prometheus']
  return `[Unit]
Description=Metrics of the LVS cluster ${cluster}
Documentation=man:lvs-checks(1)
After=network-online.target
StartLimitIntervalSec=0

[Service]
Type=oneshot
# For planned work, write OPTIONS="--planned HOST" to this file.
EnvironmentFile=-${siteDirectory}/${cluster}.env
# node_exporter ignores the new file until it has its final name.
ExecStart=/bin/sh -c ${quoteForUnit(script)} \\
  ${[join(directory, `lvs-${cluster}.prom`), ...command].map(quoteForUnit).join(' ')} $OPTIONS
TimeoutStartSec=${Math.ceil(timing.timeout) + 30}
UMask=0022
# The journal only gets the runs that have failed.
SyslogLevel=warning
LogLevelMax=notice

# It keeps the last description of each director there.
CacheDirectory=${unit}
Environment=LVS_CHECKS_CACHE=/var/cache/${unit}
ReadWritePaths=${directory}
ProtectSystem=strict
ProtectHome=read-only
ProtectControlGroups=yes
ProtectKernelTunables=yes
PrivateDevices=yes
NoNewPrivileges=yes
# For ping, and for the key of ssh and the directory of the collector, which may belong to other users.
CapabilityBoundingSet=CAP_NET_RAW CAP_DAC_OVERRIDE
AmbientCapabilities=CAP_NET_RAW
`
}

function renderTimer(cluster: string, { pause }: MetricsTiming): string {
  return `[Unit]
Description=Update the metrics of the LVS cluster ${cluster}
Documentation=man:lvs-checks(1)

[Timer]
OnActiveSec=1
OnUnitInactiveSec=${pause}
AccuracySec=1

[Install]
WantedBy=timers.target
`
}

/** Quotes a word for ExecStart, in which `$` and `%` must be doubled. Throws a RangeError for a control character. */
function quoteForUnit(word: string): string {
  if (/\p{Cc}/u.test(word)) throw new RangeError(`a unit of systemd cannot contain ${quote(word)}`)
  if (/^[\w@+=:,./-]+$/.test(word)) return word
  return `'${word.replace(/['\\]/g, '\\$&').replace(/[$%]/g, '$&$&')}'`
}
