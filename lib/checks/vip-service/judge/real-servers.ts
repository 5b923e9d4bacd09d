import { parseEndpoint } from '../../../core/endpoint.ts'
import { type Finding, group, state, statementsOf, worstFirst } from '../../../core/finding.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { count, joinWords } from '../../../core/text.ts'
import { describeFailures } from './connections.ts'
import { judgeCertificates } from './old-certificates.ts'
import { formatSeconds, measureTime, type TimeLimits, type Verdict, withoutMetrics } from './verdict.ts'
import { adviseWalk, type Way } from './way.ts'

/** The verdict on all connections through the VIP, and on each of them. */
interface VipVerdict extends Way {
  /** `192.0.2.10:80` */
  readonly name: string
  readonly finding: Finding
  readonly verdicts: readonly Verdict[]
}

interface RealServerVerdict extends Verdict {
  /** `192.0.2.11:80` */
  readonly name: string
}

/** Compares the VIP with its real servers, asked directly: is the director at fault, or a real server? */
export function judgeRealServers(
  vip: VipVerdict,
  realServers: readonly RealServerVerdict[],
  limits: TimeLimits,
  skipped = 0,
): Finding {
  const unasked = realServers.filter(({ finding }) => finding.state === 'UNKNOWN')
  const failing = realServers.filter(({ finding }) => !['OK', 'UNKNOWN'].includes(finding.state))
  // A slow real server does not explain why connections are refused.
  const explains =
    vip.finding.state !== 'CRITICAL' || failing.some(({ finding }) => finding.state === 'CRITICAL')
  const verdict = {
    ...(judgeCertificates(vip.verdicts, realServers) ??
      compare(vip, explains ? failing : [], realServers.length - unasked.length, skipped)),
    children: [
      vip.finding,
      ...realServers.map(({ name, finding, seconds }) => ({
        ...withoutMetrics(finding),
        metrics: [measureTime(limits, seconds, `${name}_time`)],
      })),
    ],
  }
  const others = [
    ...reportUnasked(unasked),
    ...reportSkipped(skipped),
    // Nothing else names them if the VIP is unknown.
    ...(vip.finding.state === 'UNKNOWN' ? reportFailing(failing) : []),
  ]
  return others.length === 0 ? verdict : group(verdict.text, [verdict, ...others])
}

function reportUnasked(unasked: readonly RealServerVerdict[]): Finding[] {
  const [first] = unasked
  if (first === undefined) return []
  const text = `${joinWords(unasked.map(({ name }) => name))} could not be asked: ${first.reason}`
  return [state('UNKNOWN', text, { rule: 'cannot-ask', hint: first.finding.hint })]
}

function reportSkipped(skipped: number): Finding[] {
  if (skipped === 0) return []
  const text = `the check had no time to ask ${count(skipped, 'more real server')}`
  return [
    state('UNKNOWN', text, {
      rule: 'cannot-ask',
      hint: 'Use a larger -t, or name fewer real servers with --realserver',
    }),
  ]
}

function reportFailing(failing: readonly RealServerVerdict[]): Finding[] {
  if (failing.length === 0) return []
  const names = joinWords(failing.map(({ name }) => name))
  const text = `${count(failing.length, 'real server')} ${failing.length === 1 ? 'fails' : 'fail'}: ${joinWords(failing.map(describe))}`
  return [state('WARNING', text, { rule: 'realserver-failed', hint: `Check the service on ${names}` })]
}

/** One sentence about both, and where to look. */
function compare(
  vip: VipVerdict,
  failing: readonly RealServerVerdict[],
  asked: number,
  skipped: number,
): Finding {
  const verdict = vip.finding.state
  const { text, hint, rule: cause = 'cannot-ask' } = worstFirst(statementsOf(vip.finding))[0] ?? vip.finding
  if (verdict === 'UNKNOWN') return state(verdict, text, { rule: cause, hint })
  const every =
    asked === 1
      ? 'the real server'
      : asked === 2
        ? 'both real servers'
        : `${skipped > 0 ? 'the first' : 'all'} ${asked} real servers`
  const answers = `${every} ${asked === 1 ? 'answers' : 'answer'} directly`
  const some = failing.length === asked ? every : `${failing.length} of ${count(asked, 'real server')}`
  const fails = `${some} ${failing.length === 1 ? 'fails' : 'fail'}: ${joinWords(failing.map(describe))}`
  const checkThem = `Check the service on ${joinWords(failing.map(({ name }) => name))}`
  if (verdict === 'OK') {
    if (asked === 0) return state(verdict, vip.finding.text)
    if (failing.length === 0) return state(verdict, `${vip.finding.text}, and ${answers}`)
    return state('WARNING', `${vip.name} answers, but ${fails}`, {
      rule: 'realserver-failed',
      hint: `${checkThem}. Check whether the director still uses it: ipvsadm -Ln`,
    })
  }
  const rule = 'vip-failed'
  if (asked === 0) return state(verdict, text, { rule })
  const { name, verdicts } = vip
  const problem = verdicts.length === 1 ? text : describeFailures(name, verdicts)
  const isPartly = verdicts.some(each => each.finding.state === 'OK')
  if (failing.length === 0) {
    const advice = isPartly ? adviseEachServer(name) : adviseWalk(name, vip)
    return state(verdict, `${problem}, but ${answers}`, { rule, hint: advice })
  }
  const advice =
    failing.length === asked || verdicts.length === 1
      ? `${checkThem} first`
      : isPartly
        ? `${checkThem} and its health check: the director still sends clients there`
        : adviseWalk(name, vip)
  return state(verdict, `${problem}, and ${fails}`, { rule, variant: 'real-servers', hint: advice })
}

/** `192.0.2.11:80 (connection refused)` */
function describe({ name, finding, reason, seconds }: RealServerVerdict): string {
  return `${name} (${finding.rule === 'slow' ? `${reason}, ${formatSeconds(seconds)}` : reason})`
}

/** One of them answers at its own address, where health checks ask, but not at the VIP. */
function adviseEachServer(vip: string): string {
  const { host, port } = parseEndpoint(vip) ?? { host: vip }
  return `Run on each real server: check_lvs_realserver --firewall --vip ${quoteWord(host)} -p ${port}. Run on the director: check_ipvs_drift`
}
