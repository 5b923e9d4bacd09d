import { renderSections } from '@lvs/plugin/runner'
import { statusOptions } from '#site/options/options.ts'
import { renderUsage } from '../help/usage.ts'

const examples = {
  'lvs-checks status lvs1 lvs2 --ssh': 'A whole cluster, by the names of its directors.',
  'lvs-checks status jane@lvs1:2222 lvs2:2222 --ssh': 'The same with another user and port.',
  'lvs-checks status':
    'On a director or a real server: all checks of this host.\n      On a monitoring host: every cluster in /etc/lvs-checks, the worst first.',
  'lvs-checks status --cluster shop': 'Only one of these clusters.',
  'lvs-checks status shop.yaml': 'The cluster of a site file in any folder.',
  'lvs-checks status --since 3h': 'Also show what has happened.',
  'lvs-checks status --history': 'On the monitoring host: list the incidents of the last days.',
  'lvs-checks status --at 03:12': 'Show the cluster as it was then, with the cause.',
  'lvs-checks status --save look.json': 'Keep this moment, for a report of a bug.',
  'lvs-checks status --from look.json': 'Give the same answer again, on any host.',
  'lvs-checks status --html /var/www/html/lvs.html --every 30s': 'Keep a page for a wall screen up to date.',
}

export function statusHelp(): string {
  return renderUsage('status', 'What is wrong with this cluster, and how to fix it', examples, [
    ...renderSections(statusOptions, ''),
    '',
    'The exit code is that of a check. How to read the output: lvs-checks docs status',
  ])
}
