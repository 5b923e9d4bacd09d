import type { Metric } from '../../lib/plugin/result/metric.ts'

/** The lines of the public surface for these metrics. Capitals replace the parts of a label that depend on the cluster. */
export function describeLabels(program: string, metrics: readonly Pick<Metric, 'label' | 'unit'>[]): string {
  const lines = metrics.map(({ label, unit }) => {
    const general = label
      .replace(/^(?:\d+(?:\.\d+){3}|\[[\da-f:]+\]|[\da-f:]+::[\da-f]+|[\w.]+\.example)/, 'HOST')
      .replace(/(?<=^HOST:|^port)\d+/, 'PORT')
      .replace(/(?<= )(?:\d+(?:\.\d+){3}|\[[\da-f:]+\]):\d+(?= )/, 'SERVER')

    return `perfdata ${program} ${general}=${unit}\n`
  })
  return [...new Set(lines)].sort().join('')
}
