/** Explains why a health check of keepalived disagrees with what clients get, and suggests a better one. */

import { fix } from '@lvs/host/findings'
import { suggestCheck } from '@lvs/host/keepalived-conf'
import { joinWords, withVerb } from '@lvs/plugin/text'
import type { HealthCheckDifference, HealthCheckDisagreement } from '#diagnose/details.ts'
import { keyForClients } from '#load/plan/address-index.ts'
import { nameService } from '#model/names.ts'
import { makeStep, type NextStep } from './steps.ts'

/** Describes how the health check differs from a client request. The sentence follows the cause. */
export function describeDisagreement({ service, servers, gap }: HealthCheckDisagreement): string {
  return gap.of === 'no check'
    ? `keepalived does not detect this: ${withVerb(servers, 'has', 'have', 2)} no health check in ${nameService(service)}`
    : `The health check of ${nameService(service)} does not detect this: it ${describeGap(gap)}`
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
    case 'address':
      return `asks ${gap.check} instead of ${gap.client}`
    case 'port':
      return `uses port ${gap.check} instead of ${gap.client}`
    case 'path':
      return `asks for ${gap.check} instead of ${gap.client}`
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
  const check: string = `${nameService(disagreement.service)} ${describeBetterCheck(disagreement)}`
  return makeStep('also', fix(`To let keepalived remove such a real server, give ${check}`), false)
}

function describeBetterCheck({ service, gap, isContent }: HealthCheckDisagreement): string {
  const { request } = service
  if (service.question === 'dns' && isContent) return 'a MISC_CHECK that compares the records'
  if (keyForClients(service).startsWith('UDP '))
    return `${service.question === 'dns' ? 'a DNS_CHECK' : 'a UDP_CHECK with require_reply'} for the port of the service`
  if (service.key.startsWith('SCTP ')) return suggestCheck([service.key])
  if (request === undefined)
    return gap.of === 'connection only'
      ? 'a MISC_CHECK that tests the answer of the service'
      : 'a TCP_CHECK without connect_ip and connect_port'
  const settings = [
    `path ${request.path}`,
    ...(request.host === undefined ? [] : [`virtualhost ${request.host}`]),
    ...(isContent ? ['a digest or a regex'] : []),
  ]
  return `an ${request.isTls ? 'SSL_GET' : 'HTTP_GET'} with ${joinWords(settings)}`
}
