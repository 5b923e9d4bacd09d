/** The text of `lvs-checks objects --help`. */

import { type DistributionFamily, formatForDistribution, systems } from '@lvs/host/system'
import { columns, renderSections } from '@lvs/plugin/runner'
import { renderUsage } from '../help/usage.ts'
import { formatSummaries, objectsOptions } from './options.ts'

/** Returns the examples for --help. The paths of the objects are for this host, but those of NRPE are for other hosts. */
function listExamples(family: DistributionFamily | undefined): Record<string, string> {
  const { folder } = systems[family ?? 'debian'].nagios
  return {
    'lvs-checks objects nagios --classic lvs1.conf lvs2.conf --monitoring 192.0.2.100 -o lvs':
      'Write the six checks and their NRPE files to lvs/, and print the remaining steps.',
    'lvs-checks objects nagios lvs1.conf lvs2.conf':
      'Print all objects, with the cluster checks. These ask the directors.',
    'lvs-checks objects icinga2 --site shop.yaml -o /etc/icinga2/conf.d':
      'Verify them together with your configuration, then write them.',
    [`lvs-checks objects nagios --site shop.yaml -o ${folder} --check`]:
      'Check that the files are up to date.',
    'lvs-checks objects nrpe --site shop.yaml -o agents': `Write a file for each host. Copy it there, to\n${formatForDistribution(undefined, ({ nrpe }) => nrpe.folder)}.`,
    'lvs-checks objects prometheus --site shop.yaml -o /etc/lvs-checks/prometheus':
      'Write alert rules, and a timer that collects the metrics.',
    'lvs-checks objects grafana >lvs.json': 'Print a dashboard to import.',
  }
}

export function objectsHelp(family: DistributionFamily | undefined): string {
  return renderUsage(
    'objects',
    'Monitor a whole cluster: make hosts and services from keepalived.conf',
    listExamples(family),
    [
      '',
      'Formats',
      ...Object.entries(formatSummaries).flatMap(([name, about]) => columns(`  ${name}`, about)),
      ...renderSections(objectsOptions, ''),
      '',
      'The six checks:            lvs-checks docs classic',
      'The cluster checks:        lvs-checks docs guide',
      'An example of a site file: lvs-checks docs site-file',
      'Metrics and alerts:        lvs-checks docs prometheus',
    ],
  )
}
