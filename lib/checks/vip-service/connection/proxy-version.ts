import type { ProxyVersion } from '../../../probe/net/proxy-header.ts'
import type { Values } from '../../../runtime/cli/option.ts'
import type { proxyOptions } from '../options.ts'

export type ProxyChoice = Partial<Values<typeof proxyOptions>>

/** The version of the PROXY protocol, if the options ask for it. */
export function proxyVersionOf(options: ProxyChoice): ProxyVersion | undefined {
  if (options['proxy-protocol'] === '2') return 2
  return options['proxy-protocol'] === '1' || options['haproxy-protocol'] ? 1 : undefined
}
