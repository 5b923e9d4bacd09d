import type { Check } from '../../runtime/check.ts'
import { type Call, wordsOf } from './call.ts'
import { nrpeLine } from './escape.ts'

const config = '/etc/keepalived/keepalived.conf'

/** Calls that fit every host of a kind. */
const agents: Readonly<Record<string, readonly Call[]>> = {
  'On a director.': [
    { check: 'check_lvs_director', options: {} },
    { check: 'check_ipvs_drift', options: {} },
    { check: 'check_keepalived_config', options: {} },
    { check: 'check_vip_conflict', options: { config } },
  ],
  "On a real server. It needs a copy of a director's keepalived.conf, which names its VIPs and ports.": [
    { check: 'check_lvs_realserver', options: { config } },
  ],
}

const allChecks = `# On both: all checks of this host, for lvs-checks status and check_lvs_cluster on the monitoring host.

command[lvs_status]=/usr/lib/nagios/plugins/check_lvs_cluster --agent -t 24
command[lvs_history]=/usr/lib/nagios/plugins/check_lvs_cluster --agent -t 24 --since 7d
`

/** NRPE commands without arguments, because Debian's NRPE accepts none. */
export function renderNrpeCommands(checks: readonly Check[]): string {
  const renderCall = (call: Call) =>
    checks
      .filter(({ name }) => name === call.check)
      .map(check => {
        const words = [`/usr/lib/nagios/plugins/${check.name}`, ...wordsOf(call, check)]
        return `# ${check.summary}\ncommand[${check.name}]=${nrpeLine(words)}\n`
      })
  const single = Object.entries(agents).map(
    ([title, calls]) => `# ${title}\n\n${calls.flatMap(renderCall).join('')}`,
  )
  return [...single, allChecks].join('\n')
}
