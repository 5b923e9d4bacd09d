/** The formats of generated files: how a comment begins, and the file extension that the monitoring system reads. */
export const formats = {
  nagios: { comment: '#', extension: '.cfg' },
  icinga2: { comment: '//', extension: '.conf' },
  nrpe: { comment: '#', extension: '.cfg' },
  sudoers: { comment: '#', extension: '' },
  prometheus: { comment: '#', extension: '.yml' },
  grafana: { comment: '//', extension: '.json' },
} as const

/** Debian's node_exporter reads this folder by default. */
export const usualTextfileDirectory = '/var/lib/prometheus/node-exporter'

/** The extension of the file with the secrets of a cluster, which the checks read with --extra-opts. */
export const secretsExtension = '.ini'

export type Format = keyof typeof formats

/** The formats whose files name no host and no service, so they stay valid when the cluster changes. */
export type MetricsFormat = Extract<Format, 'prometheus' | 'grafana'>

export function isForMetrics(format: Format): format is MetricsFormat {
  return format === 'prometheus' || format === 'grafana'
}

export interface GeneratedFile {
  /** Relative to the folder that the files are written to. */
  readonly path: string
  readonly text: string
  /** Default: that of its publication. */
  readonly format?: Format
  /** Default: that of the file it replaces, or 0644. */
  readonly mode?: number
  /** The id of the group that must be able to read it. Default: that of the file it replaces, or of its directory. */
  readonly group?: number
  /** True for a file that is the same for every cluster: any run may write it, and none removes it. */
  readonly isShared?: boolean
}
