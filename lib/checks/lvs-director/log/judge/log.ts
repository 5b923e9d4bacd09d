import { describeAge } from '../../../../core/days.ts'
import { type Finding, joinAlike, measure, state } from '../../../../core/finding.ts'
import { judgeMetric, type Metric } from '../../../../core/metric.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { worst } from '../../../../core/state.ts'
import { count } from '../../../../core/text.ts'
import type { Trouble, Unread } from '../../../../parsers/log/event.ts'
import type { DirectorView } from '../../director-view.ts'
import type { LogFacts } from '../../facts.ts'
import { limitsOf } from '../../options.ts'
import type { DirectorRule } from '../../rules.ts'
import { describeWindow, judgeReach } from './covered-time.ts'
import { allowForSilence } from './silent-log.ts'

/**
 * Errors and changes of role in the log.
 * @param reported problems that the check has found already: the log does not repeat them
 */
export function judgeLog(view: DirectorView, reported: readonly Finding[]): Finding[] {
  const { facts, log } = view
  if (facts.log === undefined) return []
  if (!facts.log.ok) return [reportUnread({ what: 'the log', ...facts.log })]
  if (log === undefined) return []
  const rules = new Set(reported.map(({ rule }) => rule))
  const down = new Set(view.instances.flatMap(({ downInterfaces }) => downInterfaces))
  const isReported = ({ id, state: deserved, subject }: Trouble) =>
    // A process that dies again and again is worse than its last restart.
    (id === 'child-died' && deserved !== 'critical' && rules.has('child-respawning')) ||
    (id === 'ipvs-missing' && rules.has('ip-vs-missing')) ||
    (rules.has('started-twice') && causedByRivals.includes(id)) ||
    // Its health checks fail for want of a route or of a port.
    (id === 'no-sockets' && (rules.has('real-server-unroutable') || rules.has('few-local-ports'))) ||
    (rules.has('interface-without-ipv6') && causedByIpv6.includes(id)) ||
    // The kernel removes the addresses of an interface that goes down or loses IPv6.
    (removals.includes(id) && lossOfAddresses.some(rule => rules.has(rule))) ||
    (id === 'link-down' && rules.has('interface-down') && down.has(subject ?? ''))
  const found = [
    ...judgeLasting(view, log, isReported),
    ...judgeTroubles(view, log, isReported),
    judgeFlapping(view, log),
  ]
  return [
    ...allowForSilence(joinInstances(view, found), log),
    ...log.unread.map(reportUnread),
    ...judgeOtherLog(view, log),
    ...judgeReach(view, log),
  ]
}

/** One cause, such as lost adverts, troubles all instances in the same way. */
function joinInstances({ instances }: DirectorView, findings: readonly Finding[]): Finding[] {
  const names = new Set(instances.map(({ expected }) => expected.name))
  const keyOf = ({ rule, text }: Finding) => {
    const [name = '', ...words] = text.split(' ')
    // Addresses and times differ.
    return rule === 'log-errors' && names.has(name)
      ? words.filter(word => !/\d/.test(word)).join(' ')
      : undefined
  }
  return joinAlike(findings, keyOf, number => `the same for ${count(number, 'more instance')}`)
}

function reportUnread({ what, text, hint = 'For another log, use --log FILE' }: Unread): Finding {
  return state('UNKNOWN', `${what} was not checked: ${text}`, {
    rule: 'log-unreadable',
    hint: `${hint}. To ignore the log, use --no-log`,
  })
}

/** keepalived then forgets what it has logged. */
const findOut =
  'To find out whether it lasts, run: systemctl reload keepalived. keepalived then logs it again'

const removals = ['vip-removed', 'netlink-error']
const lossOfAddresses: readonly DirectorRule[] = ['interface-down', 'interface-without-ipv6']

/** A second keepalived adds the same virtual servers again, and removes those of the first one. */
const causedByRivals = ['already-running', 'already-there', 'ipvs-refused', 'ipvs-error']

/** The kernel removes the VIPs, and keepalived cannot remove them again. */
const causedByIpv6 = ['vip-removed', 'netlink-error']

/** The number of errors. Its thresholds decide whether they matter; each trouble has its own state. */
export function errorsMetric({ log, options }: DirectorView): Metric[] {
  if (log === undefined) return []
  const value = log.troubles.reduce((sum, { count: lines }) => sum + lines, 0)
  return [{ label: 'log_errors', value, unit: '', ...limitsOf('errors', options), min: 0 }]
}

/** Other rules report these. */
const reportedElsewhere = ['script-failed', 'other-vips', 'fault-cause', 'tracking-lost']

/** Faults that have not ended. Neither --since nor the thresholds concern them. */
function judgeLasting(
  view: DirectorView,
  { lasting = [] }: LogFacts,
  isReported: (trouble: Trouble) => boolean,
): Finding[] {
  const { now, senders = [] } = view.facts
  return lasting.flatMap(trouble => {
    const { id, subject, sender, state: own, text, since = now, unsure } = trouble
    if (reportedElsewhere.includes(id) || isReported(trouble)) return []
    const report = (level: 'CRITICAL' | 'WARNING', more: string, hint?: string) =>
      state(level, `${text} (${more})`, { rule: 'log-errors', variant: id, hint })
    const age = describeAge((now - since) / 1000)
    const deserved = own === 'critical' ? 'CRITICAL' : 'WARNING'
    const isSame = (name: string) => name === subject?.split(' ')[0]
    const found = senders.find(({ instance, address }) => isSame(instance) && address === sender)
    // An instance that rejects the adverts of another cluster often loses those of its own.
    const isTroubled = lasting.some(other => other.id === 'two-masters' && isSame(other.subject ?? ''))
    if (unsure !== true || found?.hasVips === true || isTroubled) {
      return [report(deserved, `for ${age}`, nameInterface(view, trouble))]
    }
    // Other multicast packets may arrive too, so these prove nothing.
    if (found?.hasVips === false && found.sends !== true) return []
    return [report('WARNING', `logged ${age} ago, it may be over`, findOut)]
  })
}

function judgeTroubles(
  view: DirectorView,
  log: LogFacts,
  isReported: (trouble: Trouble) => boolean,
): Finding[] {
  const { facts, options } = view
  const window = describeWindow(view, log)
  const [metric] = errorsMetric(view)
  const verdict = metric === undefined ? 'OK' : judgeMetric(metric)
  const details = [`the check has read ${count(log.lines, 'line')} of ${log.from}`]
  if (verdict === 'OK') {
    const noun = (log.lasting ?? []).length > 0 ? 'other error' : 'error'
    const text = `${count(metric?.value ?? 0, noun)} in ${log.from} within ${window}`
    return [state('OK', text, { details: [...details, ...log.troubles.map(({ text }) => text)] })]
  }
  return log.troubles
    .filter(trouble => !isReported(trouble))
    .map(trouble => {
      const own = trouble.state === 'critical' ? 'CRITICAL' : 'WARNING'
      // --errors-critical applies to all of them. Without it, a trouble may be CRITICAL by itself.
      const deserved = options['errors-critical'] === undefined ? worst([own, verdict]) : verdict
      const text = `${trouble.text} (${describeTimes(trouble, facts.now, window)})`
      return state(deserved, text, {
        rule: 'log-errors',
        variant: trouble.id,
        hint: nameInterface(view, trouble),
        details,
      })
    })
}

/** The hint of a trouble, with the name of the interface if it is known. */
function nameInterface({ instances }: DirectorView, { subject, hint }: Trouble): string | undefined {
  const all = instances.flatMap(({ expected }) => expected.interface ?? [])
  const own = instances.find(({ expected }) => expected.name === subject?.split(' ')[0])?.expected.interface
  const device = own ?? (new Set(all).size === 1 ? all[0] : undefined)
  // The word may be inside quotes, which other quotes would end.
  return device === undefined || quoteWord(device) !== device ? hint : hint?.replaceAll('INTERFACE', device)
}

/** `logged 4 times within 15 min, last 60 s ago`, `logged 60 s ago`, or `logged` if the lines have no time. */
function describeTimes({ count: times, time }: Trouble, now: number, window: string): string {
  const ago = time === undefined ? '' : ` ${describeAge((now - time) / 1000)} ago`
  if (times === 1) return `logged${ago}`
  return `logged ${times} times within ${window}${ago === '' ? '' : `, last${ago}`}`
}

function judgeFlapping(view: DirectorView, log: LogFacts): Finding {
  const { options, instances } = view
  const window = describeWindow(view, log)
  const busiest = log.instances.toSorted((one, other) => other.changes - one.changes)[0]
  const changes = busiest?.changes ?? 0
  const metric: Metric = {
    label: 'transitions',
    value: changes,
    unit: '',
    ...limitsOf('transitions', options),
    min: 0,
  }
  const text =
    busiest === undefined || changes === 0
      ? `no instance changed its role within ${window}`
      : `${busiest.instance} changed its role ${changes === 1 ? 'once' : `${changes} times`} within ${window}`
  const device = instances.find(({ expected }) => expected.name === busiest?.instance)?.expected.interface
  const hint = `Find the cause in the log: journalctl -u keepalived -n 100. Check that adverts arrive: tcpdump -c 20 -ni ${quoteWord(device ?? 'INTERFACE')} vrrp`
  const details = log.instances
    .filter(each => each.changes > 0)
    .map(({ instance, changes }) => `${instance}: ${changes}`)
  return measure(text, metric, { rule: 'flapping', hint, details })
}

/** If the log goes back to the start of keepalived but does not contain it, keepalived writes to another log. */
function judgeOtherLog({ started, keepalived }: DirectorView, log: LogFacts): Finding[] {
  if (log.knowsKeepalived || keepalived === undefined || started === undefined) return []
  if (log.completeSince === undefined || log.completeSince > started) return []
  return [
    reportUnread({ what: 'the log of keepalived', text: `${log.from} contains no lines from keepalived` }),
  ]
}
