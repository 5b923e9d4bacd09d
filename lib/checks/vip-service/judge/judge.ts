import { formatEndpoint } from '../../../core/endpoint.ts'
import { type Finding, override, reportUnknown } from '../../../core/finding.ts'
import { blameOwnHost } from '../../vip-ping/judge/first-hop.ts'
import type { Conversation, HttpAttempt, ServiceFacts, TcpAttempt } from '../facts.ts'
import type { HttpGiven } from '../http-options.ts'
import { isUnheard } from '../no-connection.ts'
import { addressOf, portOf } from '../request.ts'
import { type TcpGiven, vipOf } from '../tcp-options.ts'
import { judgeConnections } from './connections.ts'
import { judgeHttp } from './http.ts'
import { judgeOwnVip } from './own-vip.ts'
import { judgeRealServers } from './real-servers.ts'
import { judgeSample, judgeSamples } from './samples.ts'
import { judgeTcp } from './tcp.ts'
import type { Verdict } from './verdict.ts'
import { adviseNext, nameCause, reportOwnNetwork } from './way.ts'

/** The verdict on an HTTP service, asked through its VIP and at its real servers. */
export function judgeHttpService(facts: ServiceFacts<HttpAttempt>, options: HttpGiven): Finding {
  const vip = formatEndpoint(addressOf(options), portOf(options))
  return judgeService(vip, facts, options, attempt => judgeHttp(attempt, options))
}

/** The same for a TCP service. */
export function judgeTcpService(facts: ServiceFacts<TcpAttempt>, options: TcpGiven): Finding {
  const { host, port } = vipOf(options)
  return judgeService(formatEndpoint(host, port), facts, options, attempt => judgeTcp(attempt, options))
}

function judgeService<Attempt extends Conversation>(
  vip: string,
  { problem, vip: throughVip, realServers, skipped, certificates = [], own, firstHop }: ServiceFacts<Attempt>,
  options: HttpGiven | TcpGiven,
  judge: (attempt: Attempt) => Verdict,
): Finding {
  if (problem !== undefined) return reportUnknown('cannot-ask', problem, `${vip} was not asked`)
  // --state counts here already: it decides which attempts have failed.
  const states = new Map(options.state.map(each => [each.rule, each.state]))
  const judgeAttempt = (attempt: Attempt, verdict = judge(attempt)) => {
    const { tls } = attempt.firstConnection ?? attempt.connection ?? {}
    return {
      finding: override(verdict.finding, states),
      reason: verdict.reason,
      seconds: verdict.seconds,
      tls,
    }
  }
  const asked = throughVip.map(each => judgeAttempt(nameCause(each, firstHop)))
  const direct = realServers.map(each => ({ name: each.endpoint, ...judgeAttempt(each) }))
  const isRefused = throughVip.every(({ trouble }) => trouble?.kind === 'refused')
  const way = { isUnheard: throughVip.every(isUnheard), isRefused, firstHop }
  const connected = judgeConnections(vip, asked, options, adviseNext(vip, asked, way, options))
  const samples = certificates.map(each => judgeAttempt(each, judgeSample(each, options)))
  const answered = judgeSamples(vip, connected, asked, samples, options)
  const blame = blameOwnHost(firstHop)
  if (blame !== undefined) return reportOwnNetwork(blame, answered, direct)
  const finding = judgeOwnVip(own, answered, direct)
  if (realServers.length === 0) return finding
  return judgeRealServers({ name: vip, finding, verdicts: asked, ...way }, direct, options, skipped)
}
