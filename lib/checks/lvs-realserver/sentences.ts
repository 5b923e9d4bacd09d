/** Helpers for the findings of check_lvs_realserver: texts, commands, and the affected VIPs and services. */

import { keyOfService, type ServicePort } from '@lvs/host/addresses'
import { type Action, fix, type Impact, type ProblemSubjects } from '@lvs/host/findings'
import { joinWords, plural, quoteWord } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { ForwardedService, LocalServerFacts } from './facts.ts'

/** `VIP 192.0.2.10`, `VIPs 192.0.2.10 and 192.0.2.11`. */
export function nameVips(vips: readonly string[]): string {
  return `${plural(vips.length, 'VIP', 'VIPs')} ${joinWords(vips)}`
}

/**
 * Returns the command that deletes an address and adds it again.
 * Only when an address is added does the kernel look for duplicates and create its local route.
 */
export function commandToReaddAddress(address: string, prefix: number, link: string): string {
  const place = `${address}/${prefix} dev ${quoteWord(link)}`
  return `ip address del ${place} && ip address add ${place}`
}

/**
 * Returns the VIPs and services of these targets.
 * A list is missing if the check cannot know it: behind NAT the port of the VIP may differ, and --vip names only some VIPs.
 */
export function aboutTargets(targets: readonly ForwardedService[]): ProblemSubjects {
  const vips = targets.map(({ method, vip, rip }) =>
    method === 'NAT' && rip === undefined ? undefined : vip,
  )
  const services = targets.map(({ method, vip, service }) =>
    method === 'NAT' || vip === undefined || service === undefined ? undefined : keyOfService(vip, service),
  )
  return { vips: ifComplete(vips), services: ifComplete(services) }
}

function ifComplete(names: readonly (string | undefined)[]): string[] | undefined {
  return names.length > 0 && names.every(name => name !== undefined) ? uniq(names) : undefined
}

/**
 * Returns the impact of a problem on clients.
 * If `checksPass` is false, the health checks fail too, so the directors send the clients to other real servers.
 */
export function impactOf(checksPass: boolean | undefined): Impact {
  return checksPass === false ? 'nothing yet' : 'some fail'
}

/** Returns the step for a healthy host whose firewall rules the check does not know. `rules` are values of --assume-rule. */
export function adviseToAssume(
  condition: string,
  rules: readonly string[],
  { firewall }: Pick<LocalServerFacts, 'firewall'>,
): Action {
  const option: string = rules.map(rule => `--assume-rule ${rule}`).join(' ')
  const key = `options: { check_lvs_realserver: { assume-rule: [${rules.map(rule => `"${rule}"`).join(', ')}] } }`
  const read: string = firewall === 'not asked' ? '--firewall to read the rules, or ' : ''
  return fix(`If ${condition}, use ${read}${option} (site file: ${key})`)
}

/** Returns the step that declares the redirects of these ports. `otherPorts` has those that lead to another port. */
export function adviseToAssumeRedirect(
  ports: readonly ServicePort[],
  facts: Pick<LocalServerFacts, 'firewall' | 'redirectDoubt'>,
): Action {
  const rules: string[] = ports.map(({ port }) => {
    const other: number | undefined = facts.redirectDoubt?.otherPorts[port]
    return other === undefined ? 'redirect' : `redirect:${port}:${other}`
  })
  return adviseToAssume(
    'a rule redirects the clients',
    rules.length === 0 ? ['redirect'] : uniq(rules),
    facts,
  )
}
