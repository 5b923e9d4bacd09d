import { families } from '../../lib/cluster/report/metrics/families.ts'
import { renderPrometheus } from '../../lib/plugin/output/prometheus.ts'
import { escapeCell } from './cell.ts'

interface Series {
  readonly name: string
  readonly type: string
  readonly help: string
  /** Empty if no recorded cluster has this series. */
  readonly labels: readonly string[]
}

/** The title of each section, by the start of its names. The last start that fits wins. */
const sections: Readonly<Record<string, string>> = {
  lvs_cluster_: 'The cluster',
  lvs_vrrp_: 'VRRP',
  lvs_service_: 'Services',
  lvs_certificate_: 'Certificates',
  lvs_virtual_server_: 'Virtual servers',
  lvs_real_server_: 'Real servers',
  lvs_website_: 'Websites',
  lvs_pool_: 'Pools',
  lvs_pool_server_: 'Servers of a pool',
  lvs_check_: 'Checks',
}

/**
 * docs/reference/metrics.md: each series of `--output prometheus`.
 * @param surface the text of public-surface.txt, which has the labels that real runs print
 */
export function renderMetricsPage(surface: string): string {
  const groups = Map.groupBy(listSeries(surface), ({ name }) => findSection(name))
  const lines = [
    '# Metrics',
    '',
    'This page lists the series of `lvs-checks status --output prometheus`. [Prometheus and Grafana](../prometheus.md) shows how to collect them.',
    'A single check prints only the series under [Checks](#checks), without the labels `cluster`, `host` and `protocol`.',
    '',
    'If a value is unknown, its series is absent. The label `service` is `TCP 192.0.2.10:53`, `UDP 192.0.2.10:53` or `FWM 1`.',
    'For IPVS, the labels `website` and `pool` are empty. For the certificate at a VIP, `host` is empty.',
    ...Object.values(sections).flatMap(title => renderSection(title, groups.get(title) ?? [])),
  ]
  return `${lines.join('\n')}\n`
}

/** Renders one sample of each family, so that the types and help texts are those that Prometheus gets. */
function listSeries(surface: string): Series[] {
  const samples = Object.keys(families).map(name => ({ name, labels: {}, value: 0 }))
  const text: string = renderPrometheus<string>(samples, families)
  const labels = Map.groupBy(
    surface.matchAll(/^metric status: (\w+) has the label (\w+)$/gm),
    ([, name]) => name,
  )
  return [...text.matchAll(/^# HELP (\w+) (.*)\n# TYPE \w+ (\w+)$/gm)].map(
    ([, name = '', help = '', type = '']) => ({
      name,
      type,
      help,
      labels: labels.get(name)?.map(([, , label = '']) => label) ?? [],
    }),
  )
}

/** @throws Error if the page would omit this series */
function findSection(name: string): string {
  const [, title] = Object.entries(sections).findLast(([start]) => name.startsWith(start)) ?? []
  if (title === undefined) throw new Error(`${name} has no section in metrics-page.ts`)
  return title
}

function renderSection(title: string, series: readonly Series[]): string[] {
  const [first = [], ...others] = series.map(({ labels }) => labels).filter(labels => labels.length > 0)
  const common: string[] = first.filter(label => others.every(labels => labels.includes(label)))
  const list = (labels: readonly string[]): string => labels.map(label => `\`${label}\``).join(', ')
  return [
    '',
    `## ${title}`,
    '',
    `Labels: ${list(common)}.`,
    '',
    '| series | type | more labels | value |',
    '|---|---|---|---|',
    ...series.map(({ name, type, help, labels }) => {
      const more: string = list(labels.filter(label => !common.includes(label)))
      return `| \`${name}\` | ${type} | ${more} | ${escapeCell(help)} |`
    }),
  ]
}
