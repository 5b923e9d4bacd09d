/** Explains why a health check of keepalived disagrees with what clients get, and suggests a better one. */

import { fix } from '@lvs/checks/core'
import { suggestCheck } from '@lvs/checks/parsers'
import { joinWords, withVerb } from '@lvs/plugin/text'
import type { HealthCheckDifference, HealthCheckDisagreement } from '#diagnose/details.ts'
import { nameService } from '#model/names.ts'
import { keyForClients } from '#site/plan/address-index.ts'
import { makeStep, type NextStep } from './steps.ts'

/** Describes how the health check differs from a client request. The sentence follows the cause. */
export function describeDisagreement({
  kind,
  service,
  servers,
  gaps,
  status,
}: HealthCheckDisagreement): string {
  const difference = joinWords(gaps.map(describeGap))
  if (kind === 'wrong')
    return `But ${withVerb(servers, 'answers', 'answer', 2)} the monitoring host, so suspect the health check: it ${difference}${status ? `, and gets ${status}` : ''}`
  return gaps[0]?.of === 'no check'
    ? `keepalived does not detect this: ${withVerb(servers, 'has', 'have', 2)} no health check in ${nameService(service)}`
    : `The health check of ${nameService(service)} does not detect this: it ${difference}`
}

function describeGap(gap: HealthCheckDifference): string {
  switch (gap.of) {
    case 'no check':
      return 'is missing'
    case 'ping':
      return 'only uses ping'
    case 'connection only':
      return 'only opens a connection (TCP_CHECK)'
    case 'content':
      return 'only looks at the status'
    case 'records':
      return 'does not compare the records (DNS_CHECK)'
    case 'protocol':
      return `uses ${gap.check} instead of ${gap.client}`
    case 'source address':
      return 'has another source address than the test request'
    case 'address':
      return `asks ${gap.check} instead of ${gap.client}`
    case 'port':
      return `uses port ${gap.check} instead of ${gap.client}`
    case 'path':
      return `asks for ${gap.check} instead of ${gap.client}`
    case 'timeout':
      return `waits only ${gap.check} s, but the answer takes up to ${gap.client} s`
    case 'TLS':
      return gap.isUsed ? 'uses TLS' : 'uses no TLS'
    case 'Host name':
      return gap.check === undefined
        ? `does not send the Host name ${gap.client}`
        : `sends the Host name ${gap.check}${gap.client === undefined ? '' : ` instead of ${gap.client}`}`
  }
}

/** Suggests a health check that would agree with the clients. */
export function adviseHealthCheck(disagreement: HealthCheckDisagreement): NextStep {
  const { kind, service, servers, gaps, status } = disagreement
  const names = joinWords(servers, 2)
  const check = `${nameService(service)} ${describeBetterCheck(disagreement)}`
  if (kind === 'blind')
    return makeStep('also', fix(`To let keepalived remove such a real server, give ${check}`), false)
  const agent: string = status === undefined ? '' : ', and the User-Agent KeepAliveClient'
  const text: string =
    gaps[0]?.of === 'source address'
      ? `On ${names}, allow the addresses of all directors${agent}`
      : `If ${names} should get clients, give ${check}`
  return makeStep(isFirstStep(disagreement) ? 'fix it' : 'also', fix(text), false)
}

/**
 * True if correcting the health check is the first thing to do. A different source address without a response is not enough:
 * that has many causes on the director too, and the director's own check knows more about those.
 */
export function isFirstStep({ kind, gaps, status }: HealthCheckDisagreement): boolean {
  return kind === 'wrong' && (status !== undefined || gaps[0]?.of !== 'source address')
}

function describeBetterCheck({ kind, service, gaps: [gap], isContent }: HealthCheckDisagreement): string {
  const { request } = service
  if (gap?.of === 'timeout') return `a connect_timeout above ${gap.client}`
  if (service.question === 'dns' && isContent) return 'a MISC_CHECK that compares the records'
  if (keyForClients(service).startsWith('UDP '))
    return `${service.question === 'dns' ? 'a DNS_CHECK' : 'a UDP_CHECK with require_reply'} for the port of the service`
  if (service.key.startsWith('SCTP ')) return suggestCheck([service.key])
  if (request === undefined)
    return gap?.of === 'connection only'
      ? 'a MISC_CHECK that tests the answer of the service'
      : 'a TCP_CHECK without connect_ip and connect_port'
  const settings = [
    `path ${request.path}`,
    ...(request.host === undefined ? [] : [`virtualhost ${request.host}`]),
    ...(kind === 'blind' && isContent ? ['a digest or a regex'] : []),
  ]
  return `an ${request.isTls ? 'SSL_GET' : 'HTTP_GET'} with ${joinWords(settings)}`
}
