import { type Finding, state } from '../../../core/finding.ts'
import type { Scene } from './scene.ts'
import { withVerb } from './words.ts'

/** Other hosts that answer for addresses of this one. */
export function judgeTwins({ facts: { twins = [] } }: Scene): Finding[] {
  const findings: Finding[] = []
  const own = twins.find(({ instance }) => instance === undefined)
  if (own !== undefined) {
    const text = `another host (${own.mac}) has the address ${own.address} of this director too: it may get the answers to health checks`
    const hint = `Find this host, such as a cloned machine, and remove ${own.address} there`
    findings.push(state('CRITICAL', text, { rule: 'director-address-twice', hint }))
  }
  const vip = twins.find(({ instance }) => instance !== undefined)
  if (vip !== undefined) {
    const names = withVerb(twins.flatMap(({ instance }) => instance ?? []))
    const text = `keepalived gets no VRRP adverts on ${vip.interface}, so ${names} MASTER here, although ${vip.mac} has ${vip.address} too`
    const hint = `Run on both directors: check_lvs_director --firewall. If it finds no cause, check whether the switch forwards multicast: tcpdump -c 5 -ni ${vip.interface} vrrp`
    findings.push(state('CRITICAL', text, { rule: 'adverts-missing', hint }))
  }
  return findings
}
