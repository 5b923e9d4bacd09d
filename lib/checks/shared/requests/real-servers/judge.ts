import { addressesOf, parseEndpoint } from '@lvs/host/addresses'
import { type Action, elsewhere, fix, hostAt, inspect, type ProblemSubjects } from '@lvs/host/findings'
import { group, state, statementsOf, worstFirst } from '@lvs/plugin'
import { count, joinWords, type Phrase, plural, quoteWord, say } from '@lvs/plugin/text'
import { withoutMetrics } from '#core/finding.ts'
import { listPhrases } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import {
  type AttemptVerdict,
  formatSeconds,
  hasFailed,
  measureTime,
  type RealServerVerdict,
} from '../connection/judge.ts'
import type { ServiceOptions } from '../options.ts'
import { report } from '../rules.ts'
import { judgeCertificates } from '../tls/judge/old-certificates.ts'
import { describeFailures, summarizeAttempts, type TestedService } from '../vip/judge/connections.ts'
import { adviseTracingPath, type PathToVip } from '../vip/judge/path.ts'
import { ifFailuresAreMinor } from './rules.ts'

/** The result of all connections through the VIP together, and of each one. */
interface VipVerdict extends PathToVip, TestedService {
  readonly finding: Finding
  readonly verdicts: readonly AttemptVerdict[]
}

/** These findings about the VIP need no comparison with real servers that work. Nor do those with the value `namesCause`. */
const selfExplaining: readonly (string | undefined)[] = ['wrong-source', 'datagrams-lost', 'unconfirmed']

/** Compares the VIP with its directly probed real servers, to find out whether the director or a real server is at fault. */
export function judgeRealServers(
  vip: VipVerdict,
  realServers: readonly RealServerVerdict[],
  limits: ServiceOptions,
  skipped = 0,
): Finding {
  const unasked = realServers.filter(({ finding }) => finding.state === 'UNKNOWN')
  const failing = realServers.filter(({ finding }) => hasFailed(finding))
  // Failing real servers only explain a CRITICAL VIP if one is CRITICAL too: a slow one does not explain refused connections.
  const serversExplainVip =
    vip.finding.state !== 'CRITICAL' || failing.some(({ finding }) => finding.state === 'CRITICAL')
  const isSilent = [...vip.verdicts, ...realServers].some(verdict => verdict.isSilent)
  const isExplained =
    failing.length === 0 &&
    (selfExplaining.includes(vip.finding.rule) || vip.finding.values?.namesCause === true)
  const compared =
    (isExplained ? vip.finding : undefined) ??
    judgeCertificates(vip.verdicts, realServers, vip.about) ??
    compare(vip, serversExplainVip ? failing : [], realServers.length - unasked.length, skipped, isSilent)
  const verdict = {
    ...compared,
    ...(!serversExplainVip &&
      failing.length > 0 && { values: { ...compared.values, doubtful: failing.length } }),
    children: [
      ...(isExplained ? vip.finding.children : [vip.finding]),
      ...realServers.map(({ name, finding, seconds }) => ({
        ...withoutMetrics(finding),
        metrics: [measureTime(limits, seconds, `${name}_time`)],
      })),
    ],
  }
  const others = [
    ...reportUnasked(unasked, vip.about),
    ...reportSkipped(skipped, vip.about),
    // If the result for the VIP is UNKNOWN, no other finding names the failing real servers.
    ...(vip.finding.state === 'UNKNOWN' && failing.length > 0
      ? [reportFailing(count(failing.length, 'real server'), failing, vip.about)]
      : []),
  ]
  return others.length === 0 ? verdict : group(verdict.text, [verdict, ...others])
}

function reportUnasked(unasked: readonly RealServerVerdict[], about: ProblemSubjects): Finding[] {
  const [first] = unasked
  if (first === undefined) return []
  const text = say`${listPhrases(unasked.map(({ address, name }) => hostAt(address, name)))} could not be asked: ${first.reason}`
  return [
    report('cannot-ask', text, { about: addRealServers(about, unasked), actions: first.finding.actions }),
  ]
}

function reportSkipped(skipped: number, about: ProblemSubjects): Finding[] {
  if (skipped === 0) return []
  const text = `the check had no time to ask ${count(skipped, 'more real server')}`
  const actions = [fix('Use a larger -t, or name fewer real servers with --realserver')]
  return [report('cannot-ask', text, { about, values: { skipped }, actions })]
}

function reportFailing(
  subject: string,
  failing: readonly RealServerVerdict[],
  about: ProblemSubjects,
  ...more: Action[]
): Finding {
  const { reason, isConnected } = summarizeAttempts(failing).values ?? {}
  return report('realserver-failed', say`${subject} ${describeFailing(failing)}`, {
    about: addRealServers(about, failing),
    values: { reason, isConnected },
    actions: [checkService(failing), ...more],
  })
}

/**
 * Builds one finding about the VIP and its real servers, with the next steps. `asked` counts the real servers with a result,
 * and `skipped` those for which there was no time. `isSilent` means that the service need not respond, and some server has not.
 */
function compare(
  vip: VipVerdict,
  failing: readonly RealServerVerdict[],
  asked: number,
  skipped: number,
  isSilent: boolean,
): Finding {
  const verdict = vip.finding.state
  const [cause = vip.finding] = worstFirst(statementsOf(vip.finding))
  if (verdict === 'UNKNOWN') return { ...cause, metrics: [], details: [] }
  const all = asked === 2 ? 'both' : `${skipped > 0 ? 'the first' : 'all'} ${asked}`
  const every = asked === 1 ? 'the real server' : `${all} real servers`
  const answers = isSilent
    ? 'no real server refuses the datagram'
    : `${every} ${plural(asked, 'answers', 'answer')} directly`
  const some = failing.length === asked ? every : `${failing.length} of ${count(asked, 'real server')}`
  if (verdict === 'OK') {
    if (asked === 0) return state(verdict, vip.finding.text)
    if (failing.length === 0) return state(verdict, say`${vip.finding.text}, and ${answers}`)
    const isUsed = elsewhere(inspect('Check whether the director still uses it', 'ipvsadm -Ln'))
    return reportFailing(
      `${vip.name} ${isSilent ? 'does not refuse the datagram' : 'answers'}, but ${some}`,
      failing,
      vip.about,
      isUsed,
    )
  }
  const { name, verdicts } = vip
  const facts = {
    case: verdict === 'WARNING' ? ifFailuresAreMinor : undefined,
    about: addRealServers(vip.about, failing),
    ...summarizeAttempts(verdicts),
  } as const
  if (asked === 0) return report('vip-failed', cause.text, facts)
  const problem = verdicts.length === 1 ? cause.text : describeFailures(name, verdicts)
  const someSucceed = verdicts.some(verdict => verdict.finding.state === 'OK')
  if (failing.length === 0) {
    const actions = someSucceed ? adviseEachServer(vip) : adviseTracingPath(vip.endpoint, vip)
    return report('vip-failed', say`${problem}, but ${answers}`, { ...facts, actions })
  }
  const actions =
    failing.length === asked || verdicts.length === 1 || (facts.values?.namesCause && !someSucceed)
      ? [checkService(failing, ' first')]
      : someSucceed
        ? [checkService(failing, ' and its health check: the director still sends clients there')]
        : adviseTracingPath(vip.endpoint, vip)
  const text = say`${problem}, and ${some} ${describeFailing(failing)}`
  return report('vip-failed', text, { ...facts, variant: 'real-servers', actions })
}

function addRealServers(about: ProblemSubjects, servers: readonly RealServerVerdict[]): ProblemSubjects {
  return servers.length === 0 ? about : { ...about, realServers: [...new Set(addressesOf(servers))] }
}

/** Lists the failing real servers: `fails: 192.0.2.11:80 (connection refused)`. */
function describeFailing(failing: readonly RealServerVerdict[]): Phrase {
  const describe = ({ address, name, finding, reason, seconds }: RealServerVerdict) =>
    say`${hostAt(address, name)} (${finding.rule === 'slow' ? `${reason}, ${formatSeconds(seconds)}` : reason})`
  return say`${plural(failing.length, 'fails', 'fail')}: ${listPhrases(failing.map(describe))}`
}

function checkService(failing: readonly RealServerVerdict[], ending = ''): Action {
  return elsewhere(inspect(`Check the service on ${joinWords(failing.map(({ name }) => name))}${ending}`))
}

/** Advises to check each real server. One of them responds at its own address, where health checks go, but not at the VIP. */
function adviseEachServer({ endpoint, isUdp }: VipVerdict): Action[] {
  const { host, port } = parseEndpoint(endpoint) ?? { host: endpoint }
  return [
    inspect(
      'Run on each real server',
      `check_lvs_realserver --firewall --vip ${quoteWord(host)} -p ${port}${isUdp ? '/udp' : ''}`,
    ),
    inspect('Run on the director', 'check_ipvs_drift'),
  ].map(elsewhere)
}
