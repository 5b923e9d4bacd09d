import { join, resolve } from 'node:path'
import { quote, quoteWord, quoteWords } from '@lvs/plugin/text'
import type { Site } from '#site/file/site.ts'
import { siteFolder } from '#site/file/site-folder.ts'
import { type Call, writeOption } from '#site/options/call.ts'
import { type StatusOptions, statusOptions } from '#site/options/options.ts'
import { type GeneratedFile, usualTextfileFolder } from '../files.ts'
import { findPace, type Pace } from './prometheus-pace.ts'
import { renderRules } from './prometheus-rules.ts'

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
  const status = quoteWords(['lvs-checks', 'status', ...writeWords(options)])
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

/** The name of the timer and the service, without their endings. */
function nameUnit(cluster: string): string {
  return `lvs-metrics-${cluster}`
}

/** Its first word is the file, and the others are the command. A refused option or a killed run must not replace the metrics. */
const script = [
  '"$@" >"$0.new";',
  'if [ $? -le 3 ] && grep -q ^lvs_cluster_state "$0.new"; then exec mv -f "$0.new" "$0"; fi;',
  'head -n 5 "$0.new"; rm -f "$0.new"; exit 1',
].join(' ')

/**
 * @param words the options of `lvs-checks status` that name the cluster
 * @param folder that of the textfile collector
 */
function renderService(cluster: string, words: readonly string[], folder: string, pace: Pace): string {
  const unit = nameUnit(cluster)
  const command = ['lvs-checks', 'status', ...words, '-t', `${pace.timeout}`, '--output', 'prometheus']
  return `[Unit]
Description=Metrics of the LVS cluster ${cluster}
Documentation=man:lvs-checks(1)
After=network-online.target
StartLimitIntervalSec=0

[Service]
Type=oneshot
# For planned work, write OPTIONS="--planned HOST" to this file.
EnvironmentFile=-${siteFolder}/${cluster}.env
# node_exporter ignores the new file until it has its final name.
ExecStart=/bin/sh -c ${quoteForUnit(script)} \\
  ${[join(folder, `lvs-${cluster}.prom`), ...command].map(quoteForUnit).join(' ')} $OPTIONS
TimeoutStartSec=${Math.ceil(pace.timeout) + 30}
UMask=0022
# The journal only gets the runs that have failed.
SyslogLevel=warning
LogLevelMax=notice

# It keeps the last description of each director there.
CacheDirectory=${unit}
Environment=LVS_CHECKS_CACHE=/var/cache/${unit}
ReadWritePaths=${folder}
ProtectSystem=strict
ProtectHome=read-only
ProtectControlGroups=yes
ProtectKernelTunables=yes
PrivateDevices=yes
NoNewPrivileges=yes
# For ping, and for the key of ssh and the folder of the collector, which may belong to other users.
CapabilityBoundingSet=CAP_NET_RAW CAP_DAC_OVERRIDE
AmbientCapabilities=CAP_NET_RAW
`
}

function renderTimer(cluster: string, { pause }: Pace): string {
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

/** @throws RangeError if a line of a unit cannot contain the word */
function quoteForUnit(word: string): string {
  if (/\p{Cc}/u.test(word)) throw new RangeError(`a unit of systemd cannot contain ${quote(word)}`)
  if (/^[\w@+=:,./-]+$/.test(word)) return word
  return `'${word.replace(/['\\]/g, '\\$&').replace(/[$%]/g, '$&$&')}'`
}
