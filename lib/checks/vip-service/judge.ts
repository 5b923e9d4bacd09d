/** Turns the test requests of each mode of check_vip_service into its result. All modes share `judgeService`. */

import { familyOf, formatEndpoint, formatService, parseAddress, parseEndpoint } from '@lvs/host/addresses'
import type { ProblemSubjects } from '@lvs/host/findings'
import { group, statementsOf } from '@lvs/plugin'
import { override } from '@lvs/plugin/runner'
import { say } from '@lvs/plugin/text'
import { prefixLabels } from '#core/finding.ts'
import type { RequestResult } from '#core/observed.ts'
import type { Finding } from '#findings.ts'
import { findOwnHostFault, isUnclaimed } from '#shared/ping/judge-own-host.ts'
import {
  type AttemptVerdict,
  hasFailed,
  hostOf,
  nameVip,
  type RealServerVerdict,
} from '#shared/requests/connection/judge.ts'
import { addDatabases } from '#shared/requests/database/judge.ts'
import type { DnsFacts } from '#shared/requests/dns/facts.ts'
import { judgeDns } from '#shared/requests/dns/judge.ts'
import { type DnsGiven, nameServerOf } from '#shared/requests/dns/options.ts'
import {
  failedToConnect,
  type HttpAttempt,
  type ServiceAttempt,
  type ServiceFacts,
  type ServiceTarget,
  type TcpAttempt,
} from '#shared/requests/facts.ts'
import { judgeHttp } from '#shared/requests/http/judge.ts'
import { adviseOnFlaws } from '#shared/requests/http/judge-flaws.ts'
import type { HttpGiven } from '#shared/requests/http/options.ts'
import { addressOf, portOf } from '#shared/requests/http/request.ts'
import { type ServiceOptions, withoutTls } from '#shared/requests/options.ts'
import { judgeRealServers } from '#shared/requests/real-servers/judge.ts'
import { report, withholdsAnswer } from '#shared/requests/rules.ts'
import { judgeTcp } from '#shared/requests/tcp/judge.ts'
import { type TcpGiven, vipOf } from '#shared/requests/tcp/options.ts'
import { addCertificates, withoutExpiry } from '#shared/requests/tls/judge/all-certificates.ts'
import { hasBadCertificate } from '#shared/requests/tls/judge/certificate.ts'
import { judgeSample, judgeSamples } from '#shared/requests/tls/judge/old-certificates.ts'
import type { UdpFacts } from '#shared/requests/udp/facts.ts'
import { judgeUdp } from '#shared/requests/udp/judge.ts'
import { nameCommonCause } from '#shared/requests/udp/judge-datagrams.ts'
import type { UdpGiven } from '#shared/requests/udp/options.ts'
import { findMedianTime, isRefusedOverUdp, judgeConnections } from '#shared/requests/vip/judge/connections.ts'
import { adviseNext, judgeOwnVip, nameCause, reportOwnNetwork } from '#shared/requests/vip/judge/path.ts'

export function judgeHttpService(facts: ServiceFacts<HttpAttempt>, options: HttpGiven): Finding {
  const vip = { host: addressOf(options), port: portOf(options) }
  const about = describeService(vip, facts)
  return adviseOnFlaws(judgeService(vip, facts, options, judgeHttp, judgeSample), facts, about)
}

export function judgeTcpService(facts: ServiceFacts<TcpAttempt>, options: TcpGiven): Finding {
  const vip = vipOf(options)
  const verdict: Finding = judgeService(vip, facts, options, judgeTcp, judgeSample)
  return addDatabases(verdict, facts, options, describeService(vip, facts))
}

export function judgeUdpService(facts: UdpFacts, options: UdpGiven): Finding {
  const { healthCheck, firstHop } = facts
  const expected = { ...withoutTls(options), healthCheck, isVipUnclaimed: isUnclaimed(firstHop) }
  return judgeService({ ...vipOf(options), protocol: 'UDP' }, facts, expected, judgeUdp)
}

/** Evaluates a name server. Over UDP and TCP, it is two virtual servers. */
export function judgeDnsService(facts: DnsFacts, options: DnsGiven): Finding {
  const expected = { ...withoutTls(options), question: facts.question }
  const vip = nameServerOf(options)
  const protocol = options.transport === 'tcp' ? 'TCP' : 'UDP'
  const first = judgeService({ ...vip, protocol }, facts, expected, judgeDns)
  if (facts.overTcp === undefined) return first
  const second = prefixLabels(judgeService(vip, facts.overTcp, expected, judgeDns), 'tcp_')
  const isWell = first.state === 'OK' && second.state === 'OK'
  const text = isWell
    ? say`over UDP and TCP, ${second.text}`
    : `${formatEndpoint(vip.host, vip.port)} over UDP and TCP`
  return { ...group(text, [first, mentionTcp(second)]), notes: first.notes }
}

function mentionTcp(finding: Finding): Finding {
  const { kind, text, children } = finding
  return {
    ...finding,
    text: say`over TCP, ${text}`,
    children: kind === 'group' ? children.map(mentionTcp) : children,
  }
}

type Judge<Attempt, Options> = (attempt: Attempt, options: Options, about: ProblemSubjects) => AttemptVerdict

/**
 * Evaluates the test requests through the VIP and to the real servers, for any protocol.
 * `judgeCertificate` evaluates the connections that only read the certificate.
 */
function judgeService<Attempt extends ServiceAttempt, Options extends ServiceOptions>(
  service: ServiceTarget,
  facts: ServiceFacts<Attempt>,
  given: Options,
  judge: Judge<Attempt, Options>,
  judgeCertificate: Judge<Attempt, Options> = judge,
): Finding {
  const { problem, vip: throughVip, realServers, skipped, certificates = [], own, firstHop } = facts
  const options = withoutExpiry(given, facts)
  const about = describeService(service, facts)
  const endpoint = formatEndpoint(service.host, service.port)
  const vip = { name: nameVip(endpoint, about), endpoint, about }
  if (problem !== undefined)
    return report('cannot-ask', `${vip.name} was not asked: ${problem.text}`, {
      about,
      actions: problem.hint,
    })
  // --state is applied this early, because it decides which attempts count as failed.
  const states = new Map(options.state.map(each => [each.rule, each.state]))
  const judgeAttempt = (attempt: Attempt, verdict = judge(attempt, options, about)) => {
    const { tls } = attempt.firstConnection ?? attempt.connection ?? {}
    return { ...verdict, finding: override(verdict.finding, states), tls }
  }
  const vipVerdicts = throughVip.map(attempt => judgeAttempt(nameCause(attempt, firstHop)))
  const direct = realServers.map(server => {
    const address = findAddress(hostOf(server.endpoint), [server])
    const verdict = judge(server, options, { host: address, ...about, realServers: [address] })
    return { name: server.endpoint, address, ...judgeAttempt(server, verdict) }
  })
  const isUdp = service.protocol === 'UDP'
  const isRefused =
    throughVip.every(({ trouble }) => trouble?.kind === 'refused') || isRefusedOverUdp(vipVerdicts)
  const path = { isUnheard: throughVip.every(failedToConnect), isRefused, firstHop, isUdp }
  const counted = judgeConnections(
    vip,
    vipVerdicts,
    options,
    adviseNext(endpoint, vipVerdicts, path, options),
  )
  const connected = isUdp ? nameCommonCause(vip, counted, vipVerdicts) : counted
  const samples = certificates.map(certificate =>
    judgeAttempt(certificate, judgeCertificate(certificate, options, about)),
  )
  const answered = judgeSamples(vip, connected, vipVerdicts, samples, options)
  // Two cases say nothing about the cluster: the network of this host is at fault, or this host has the VIP itself (`own`).
  const ownHostFault = findOwnHostFault(firstHop)
  if (ownHostFault !== undefined) return reportOwnNetwork(ownHostFault, answered, direct, about)
  const finding = judgeOwnVip(own, answered, direct, about)
  const whole: Finding =
    realServers.length === 0
      ? finding
      : judgeRealServers(
          { ...vip, finding, verdicts: vipVerdicts, ...path },
          direct,
          options,
          skipped?.length,
        )
  const isAskedTwice: boolean = direct.some(
    ({ name, address }) => about.vips?.includes(address) && parseEndpoint(name)?.port === service.port,
  )
  const notes = isAskedTwice
    ? [`the real server ${endpoint} is the VIP itself: the check has only asked the VIP twice`]
    : undefined
  const isCausedByCertificates: boolean =
    statementsOf(whole).every(({ state }) => state !== 'UNKNOWN') &&
    [...vipVerdicts, ...direct, ...samples].every(
      each => each.finding.state === 'OK' || hasBadCertificate(each),
    ) &&
    // `firstConnection` is only set after a redirect. A failure there is not about the certificate of this service.
    [...throughVip, ...realServers].every(each => !(each.firstConnection && each.trouble))
  return {
    ...addCertificates(whole, isCausedByCertificates, vip, facts, given),
    notes,
    observed: {
      requests: [
        { ...observeRequest(override(finding, states), vipVerdicts, direct), network: firstHop?.network },
      ],
    },
  }
}

/** Summarizes the requests as facts for the cluster model. `isSilent`: a datagram got no response, and needs none. */
function observeRequest(
  { state }: Finding,
  throughVip: readonly AttemptVerdict[],
  direct: readonly RealServerVerdict[],
): RequestResult {
  const servers = direct.flatMap(({ name, address, finding, seconds }) => {
    const fails: boolean = statementsOf(finding).some(
      finding => hasFailed(finding) && withholdsAnswer(finding.rule),
    )
    const answers: boolean = !fails && finding.state !== 'UNKNOWN' && seconds !== undefined
    return answers || fails ? { address, port: parseEndpoint(name)?.port, answers, seconds } : []
  })
  const seconds: number | undefined = findMedianTime(throughVip)
  const isUnconfirmed: boolean = state === 'OK' && throughVip.every(({ isSilent }) => isSilent)
  return { answers: state === 'UNKNOWN' ? undefined : state === 'OK', seconds, isUnconfirmed, servers }
}

function describeService(
  { host, port, protocol = 'TCP' }: ServiceTarget,
  { vip, own, firstHop }: ServiceFacts<ServiceAttempt>,
): ProblemSubjects {
  const address = findAddress(host, vip, own?.address ?? firstHop?.address)
  const service = formatService({
    kind: 'address',
    protocol,
    family: familyOf(address),
    address,
    port,
  })
  return { vips: [address], services: [service] }
}

/** The address that the attempts have used for a name. The name stays if none of them shows it. */
function findAddress(host: string, attempts: readonly ServiceAttempt[], resolved?: string): string {
  const used = attempts.flatMap(attempt => (attempt.firstConnection ?? attempt.connection)?.address ?? [])
  return (parseAddress(host) ?? parseAddress(used[0] ?? resolved ?? ''))?.text ?? host
}
