import { statusOptions } from '../../cluster/options.ts'
import { renderSections } from '../../runtime/cli/help.ts'
import { version } from '../../runtime/version.ts'

const examples = {
  'lvs-checks status': 'On a director or a real server: all checks of this host.',
  'lvs-checks status --site shop.yaml': 'On the monitoring host: the whole cluster, by NRPE.',
  'lvs-checks status lvs1.conf lvs2.conf --ssh': 'The same without a site file, by ssh.',
  'lvs-checks status --site shop.yaml --since 3h': 'Also show what has happened.',
  'lvs-checks status --site shop.yaml --html /var/www/html/lvs.html --every 30s':
    'Keep a page for a wall screen up to date.',
}

export function statusHelp(): string {
  return `${[
    `lvs-checks status ${version} - What is wrong with this cluster, and how to fix it`,
    '',
    'Usage',
    ...Object.entries(examples).flatMap(([command, about]) => [`  ${command}`, `      ${about}`]),
    ...renderSections(statusOptions, ''),
    '',
    'The exit code is that of a check. How to read the output: lvs-checks docs status',
  ].join('\n')}\n`
}
