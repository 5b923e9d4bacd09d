import { formatEndpoint } from '@lvs/host/addresses'
import { type CheckCall, type Checks, writeCall } from '@lvs/objects/plan'
import { findOwnPort, findSshPort, type Site } from '@lvs/objects/site'
import { quoteWords } from '@lvs/plugin/text'
import type { ClusterPlan, ClusterService } from '#load/plan/cluster-plan.ts'

/**
 * Returns a function that chooses what the monitoring host runs for a service:
 * - the `call` of the service, if that needs no agent. One for an agent has a `command`, or no `call` if it tests the agent.
 * - undefined, if plain check_nrpe asks the agent.
 * - `check_lvs_cluster --relay`, if the agent is reached by ssh, or if the service uses the `shared` snapshot of its cluster.
 */
export function chooseCalls(
  plan: ClusterPlan,
  site: Site,
  checks: Checks,
): (service: ClusterService) => CheckCall | undefined {
  const addresses = new Map<string, string>(plan.hosts.map(({ name, address }) => [name, address]))
  const {
    site: file,
    config,
    'ssh-option': given = [],
    'check-nrpe': program,
  } = plan.whole?.call?.options ?? {}
  // `config` is set if the directors were named on the command line. The site file then lacks the user of `USER@HOST`.
  const user: string[] = config === undefined || site.ssh.user === undefined ? [] : [`User=${site.ssh.user}`]
  const settings: string[] = [given, user].flat().map(String)
  // The same applies to `HOST:PORT`.
  const { port, ports } = site[site.transport]
  const isSsh: boolean = site.transport === 'ssh'
  const commonPort: number | undefined = isSsh ? findSshPort(site) : port
  const usualPort = config === undefined || ports === undefined ? undefined : commonPort
  return ({ host, call, command, shared }) => {
    if (call !== undefined && command === undefined) return call
    if (!isSsh && (command === undefined || shared === undefined)) return undefined
    const words = call && writeCall(call, checks)
    const options: CheckCall['options'] = {
      on: formatEndpoint(addresses.get(host) ?? host, findOwnPort(host, site) ?? usualPort),
      ...(file !== undefined && { site: file }),
      ...(isSsh && settings.length > 0 && { 'ssh-option': settings }),
      ...(!isSsh && { nrpe: `${command}`, ...(program !== undefined && { 'check-nrpe': program }) }),
      timeout: `${site[site.transport].timeout}`,
      ...(words && { call: quoteWords(words) }),
    }
    return { check: 'check_lvs_cluster', mode: 'relay', options }
  }
}
