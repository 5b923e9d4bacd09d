import { type Action, fix } from '../../../core/action.ts'
import type { HttpAttempt } from '../facts.ts'
import { type ProxyChoice, proxyVersionOf } from './proxy-version.ts'

/** What to do if the server seems to take the header of the PROXY protocol for an invalid request. */
export function adviseProxy(
  { status, trouble, connection }: Partial<HttpAttempt>,
  options: ProxyChoice,
): Action[] | undefined {
  if (proxyVersionOf(options) === undefined) return undefined
  const isRejected =
    trouble === undefined
      ? status === 400
      : connection !== undefined && connection.tls === undefined && trouble.kind !== 'timeout'
  const option = options['proxy-protocol'] === undefined ? '--haproxy-protocol' : '--proxy-protocol'
  return isRejected ? [fix(`If this port does not expect the PROXY protocol, remove ${option}`)] : undefined
}
