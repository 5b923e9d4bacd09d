import { describeAge } from '../../../../core/days.ts'
import { type Finding, state } from '../../../../core/finding.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { count, joinWords } from '../../../../core/text.ts'
import type { DirectorView } from '../../director-view.ts'
import type { RestlessServer } from '../../facts.ts'
import { usual } from '../../options.ts'

/** A restart is one removal. During an upgrade, a service is often restarted twice or three times. */
const fromRemovals = 4

/** Hosts whose health checks fail and succeed in turn. A single look at the service usually finds it well. */
export function judgeRestless(view: DirectorView): Finding[] {
  const { facts, log, instances, keepalived, options } = view
  // A BACKUP has no connections, and the MASTER reports the same.
  if (keepalived === undefined || (instances.length > 0 && instances.every(({ role }) => role === 'BACKUP')))
    return []
  const window = describeAge(options.since ?? usual.since)
  const setting = facts.settings.expireNodest
  const isHanging = setting?.ok === true && setting.value === 0
  const restless = log?.restless ?? []
  const often = restless.filter(({ removals }) => removals >= fromRemovals)
  const [first] = often
  if (first === undefined) return isHanging ? restless.slice(0, 1).map(reportHanging) : []
  const names = joinWords(often.map(({ address }) => address))
  const [subject, most] =
    often.length === 1
      ? [`real server ${names} comes and goes`, '']
      : [`real servers ${names} come and go`, 'up to ']
  const text = `${subject}: keepalived removed ${often.length === 1 ? 'it' : 'them'} ${most}${first.removals} times within ${window}`
  const hint = `Look for a service that restarts on ${quoteWord(first.address)}: journalctl -n 50. Then look at its health checks here: journalctl -u keepalived -g ${quoteWord(first.address)} -n 20`
  const details = often.map(describe)
  const children = isHanging ? [reportHanging(first)] : []
  return [state('WARNING', text, { rule: 'real-server-restless', hint, details, children })]
}

/** If expire_nodest_conn is 0, clients of a removed real server wait until their connections time out. */
function reportHanging(server: RestlessServer): Finding {
  const text = `${describe(server)}: its clients hang, because net.ipv4.vs.expire_nodest_conn is 0`
  const hint =
    'Find out why it fails: journalctl -u keepalived -g Removing -n 20. To disconnect its clients at once: sysctl -w net.ipv4.vs.expire_nodest_conn=1'
  return state('WARNING', text, { rule: 'nodest-blackhole', hint })
}

/** `real server 192.0.2.21 was removed 3 times from [192.0.2.10]:tcp:80 and 2 other virtual servers` */
function describe({ address, removals, virtualServers: [first, ...others] }: RestlessServer): string {
  const more = others.length === 0 ? '' : ` and ${count(others.length, 'other virtual server')}`
  return `real server ${address} was removed ${removals} times from ${first}${more}`
}
