/** For `--remote`: decides which answers of the directors count, and which failed requests of the monitoring host. */

import type { FailedVerdict } from '@lvs/host/keepalived'
import type { DirectorPools, OwnRequest, RemoteFacts, ReportedProblem } from './facts.ts'

export interface NamedPools extends DirectorPools {
  readonly name: string
}

export interface FailedRequest extends OwnRequest {
  readonly verdict: FailedVerdict
}

/** Lists the answers. That of a director which reaches no real server only counts if there is no other. */
export function listAnswers({ directors }: RemoteFacts): NamedPools[] {
  const all = directors.flatMap(({ name, answer }) => (answer.ok ? { ...answer.value, name } : []))
  return all.every(({ isCutOff }) => isCutOff) ? all : all.filter(({ isCutOff }) => !isCutOff)
}

export function listReported({ pools, servers }: DirectorPools): ReportedProblem[] {
  return [...pools, ...servers].flatMap(({ problem }) => problem ?? [])
}

export function listFailed({ requests }: RemoteFacts): FailedRequest[] {
  return requests.filter((request): request is FailedRequest => request.verdict.result === 'failed')
}

/**
 * Lists the failed requests that show a fault of the real server. A firewall or an access list may only admit the directors.
 * So a failure counts if a director has removed the server, or with a status of 500 or more. It also counts if the port is
 * closed or no director checks the server, unless the check on the server itself (`agent`) has found nothing.
 */
export function listFaults(facts: RemoteFacts): FailedRequest[] {
  const servers = listAnswers(facts).flatMap(answer => answer.servers)
  const isRemoved: boolean = servers.some(({ problem }) => problem !== undefined)
  const isChecked: boolean = servers.some(server => server.isChecked)
  return listFailed(facts).filter(({ verdict: { status = 0, cause } }) => {
    if (isRemoved || status >= 500) return true
    return facts.agent?.isCritical !== false && (cause === 'closed-port' || !isChecked)
  })
}
