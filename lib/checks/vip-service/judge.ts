import { familyOf, parseAddress } from '../../core/address.ts'
import { formatEndpoint, parseEndpoint } from '../../core/endpoint.ts'
import { type About, type Finding, override } from '../../core/finding.ts'
import { formatService } from '../../core/service.ts'
import type { Target } from '../../probe/net/connection.ts'
import { blameOwnHost } from '../vip-ping/judge-own-host.ts'
import type { Verdict } from './connection/judge.ts'
import {
  type Conversation,
  type HttpAttempt,
  isUnheard,
  type ServiceFacts,
  type TcpAttempt,
} from './facts.ts'
import { judgeHttp } from './http/judge.ts'
import { adviseOnFlaws } from './http/judge-flaws.ts'
import type { HttpGiven } from './http/options.ts'
import { addressOf, portOf } from './http/request.ts'
import { judgeRealServers } from './real-servers/judge.ts'
import { report } from './rules.ts'
import { judgeTcp } from './tcp/judge.ts'
import { type TcpGiven, vipOf } from './tcp/options.ts'
import { judgeSample, judgeSamples } from './tls/judge/old-certificates.ts'
import { judgeConnections } from './vip/judge/connections.ts'
import { adviseNext, judgeOwnVip, nameCause, reportOwnNetwork } from './vip/judge/way.ts'

/** The verdict on an HTTP service, asked through its VIP and at its real servers. */
export function judgeHttpService(facts: ServiceFacts<HttpAttempt>, options: HttpGiven): Finding {
  const vip = { host: addressOf(options), port: portOf(options) }
  const about = describeService(vip, facts)
  return adviseOnFlaws(judgeService(vip, facts, options, judgeHttp), facts, about)
}

/** The same for a TCP service. */
export function judgeTcpService(facts: ServiceFacts<TcpAttempt>, options: TcpGiven): Finding {
  return judgeService(vipOf(options), facts, options, judgeTcp)
}

function judgeService<Attempt extends Conversation, Options extends HttpGiven | TcpGiven>(
  { host, port }: Target,
  facts: ServiceFacts<Attempt>,
  options: Options,
  judge: (attempt: Attempt, options: Options, about: About) => Verdict,
): Finding {
  const { problem, vip: throughVip, realServers, skipped, certificates = [], own, firstHop } = facts
  const about = describeService({ host, port }, facts)
  const vip = { name: formatEndpoint(host, port), about }
  if (problem !== undefined)
    return report('cannot-ask', `${vip.name} was not asked: ${problem.text}`, {
      about,
      actions: problem.hint,
    })
  // --state counts here already: it decides which attempts have failed.
  const states = new Map(options.state.map(each => [each.rule, each.state]))
  const judgeAttempt = (attempt: Attempt, verdict = judge(attempt, options, about)) => {
    const { tls } = attempt.firstConnection ?? attempt.connection ?? {}
    return { ...verdict, finding: override(verdict.finding, states), tls }
  }
  const asked = throughVip.map(each => judgeAttempt(nameCause(each, firstHop)))
  const direct = realServers.map(each => {
    const address = findAddress(parseEndpoint(each.endpoint)?.host ?? each.endpoint, [each])
    const verdict = judge(each, options, { host: address, ...about, realServers: [address] })
    return { name: each.endpoint, address, ...judgeAttempt(each, verdict) }
  })
  const isRefused = throughVip.every(({ trouble }) => trouble?.kind === 'refused')
  const way = { isUnheard: throughVip.every(isUnheard), isRefused, firstHop }
  const connected = judgeConnections(vip, asked, options, adviseNext(vip.name, asked, way, options))
  const samples = certificates.map(each => judgeAttempt(each, judgeSample(each, options, about)))
  const answered = judgeSamples(vip, connected, asked, samples, options)
  const blame = blameOwnHost(firstHop)
  if (blame !== undefined) return reportOwnNetwork(blame, answered, direct, about)
  const finding = judgeOwnVip(own, answered, direct, about)
  if (realServers.length === 0) return finding
  return judgeRealServers({ ...vip, finding, verdicts: asked, ...way }, direct, options, skipped)
}

function describeService({ host, port }: Target, { vip, own, firstHop }: ServiceFacts<Conversation>): About {
  const address = findAddress(host, vip, own?.address ?? firstHop?.address)
  const service = formatService({
    kind: 'address',
    protocol: 'TCP',
    family: familyOf(address),
    address,
    port,
  })
  return { vips: [address], services: [service] }
}

/** The address that the attempts have used for a name. The name stays if none of them shows it. */
function findAddress(host: string, attempts: readonly Conversation[], resolved?: string): string {
  const used = attempts.flatMap(each => (each.firstConnection ?? each.connection)?.address ?? [])
  return (parseAddress(host) ?? parseAddress(used[0] ?? resolved ?? ''))?.text ?? host
}
