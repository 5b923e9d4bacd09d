/** Plans the services that Nagios or Icinga gets for each director and each real server. */

import { defaultConfigs } from '@lvs/host/keepalived'
import type { DescribedModel } from '@lvs/host/keepalived-conf'
import type { Site } from '#site/site.ts'
import type { CheckCall } from './call.ts'
import { disableRules, optionsOfFile, optionsOfLeader, optionsOfTakeover } from './director-calls.ts'
import type { NamedDirector } from './directors.ts'
import type { RealServerHost } from './hosts.ts'
import type { PlanService } from './plan.ts'
import { callsOf } from './real-server-calls.ts'

/** The name of the service that checks the agent. It is not `SSH`, because many hosts have such a service already. */
export const agentServices = { nrpe: 'NRPE', ssh: 'Agent' } as const

/** Plans the service that checks the agent of a host. A service without a `call` always has this meaning. */
const checkAgent = (host: string, groups: readonly string[] = []): PlanService => ({
  host,
  name: agentServices.nrpe,
  groups,
})

function checkOnDirector(
  director: NamedDirector,
  name: string,
  check: string,
  site: Site,
  more?: CheckCall['options'],
): PlanService {
  return {
    host: director.name,
    name,
    groups: [],
    call: { check, options: { ...optionsOfFile(check, director, site), ...more } },
    command: check.replace(/^check_(?:lvs_)?/, 'lvs_'),
  }
}

/** Plans the checks that the agent of a director runs. Without virtual servers, keepalived only moves VIPs. */
export function servicesOfDirector(
  director: NamedDirector,
  hasVirtualServers: boolean,
  site: Site,
): PlanService[] {
  return [
    checkAgent(director.name),
    checkOnDirector(director, 'Director', 'check_lvs_director', site, {
      ...optionsOfTakeover('check_lvs_director', site),
      ...optionsOfLeader(site),
    }),
    ...(hasVirtualServers
      ? [
          checkOnDirector(
            director,
            'IPVS table',
            'check_ipvs_drift',
            site,
            optionsOfTakeover('check_ipvs_drift', site),
          ),
        ]
      : []),
    checkOnDirector(director, 'keepalived.conf', 'check_keepalived_config', site),
    checkOnDirector(director, 'VIP holders', 'check_vip_conflict', site),
  ]
}

/**
 * Plans the checks of a director without keepalived.
 * `mayBeStandby` means that a program such as Pacemaker may keep the VIPs and the IPVS table on another director.
 */
export function servicesWithoutKeepalived(
  director: NamedDirector,
  mayBeStandby: boolean,
  site: Site,
): PlanService[] {
  const plan = (name: string, check: string, excused: readonly string[]): PlanService =>
    checkOnDirector(director, name, check, site, excused.length > 0 ? disableRules(check, excused, site) : {})
  // Only check_ipvs_drift reports an empty table.
  return [
    checkAgent(director.name),
    plan('Director', 'check_lvs_director', ['nothing-configured', ...(mayBeStandby ? ['vip-missing'] : [])]),
    plan('IPVS table', 'check_ipvs_drift', mayBeStandby ? ['nothing-configured'] : []),
    plan('VIP holders', 'check_vip_conflict', []),
  ]
}

/** Plans the services that compare the copies on the monitoring host: that of this director with that of each later one. */
export function compareCopies(
  { name: host, given, copy }: NamedDirector,
  later: readonly NamedDirector[],
  { preferences }: Site,
): PlanService[] {
  const [config, configId] = [given.copy, copy?.id ?? given['config-id']]
  if (config === undefined) return []
  return later.flatMap(({ name, ...other }) => {
    const [peer, peerId] = [other.given.copy, other.copy?.id ?? other.given['config-id']]
    if (peer === undefined) return []
    const ids = {
      ...(configId === undefined ? {} : { 'config-id': configId }),
      ...(peerId === undefined ? {} : { 'peer-id': peerId }),
    }
    const preferred = preferences.length > 0 && { preference: preferences }
    const options = { config, copy: true as const, ...ids, peer, ...preferred }
    const call = { check: 'check_keepalived_config', options }
    return [{ host, name: `Pair with ${name}`, groups: [], call, peer: name }]
  })
}

/** Plans the checks that the agent of a real server runs. A director that is a real server has its agent service already. */
export function servicesOfRealServer(
  { name: host, addresses, isDirector, isUnreachable }: RealServerHost,
  models: readonly DescribedModel[],
  vipNames: ReadonlyMap<string, string>,
  site: Site,
): PlanService[] {
  if (isUnreachable && !isDirector) return []
  const groups = [`${site.cluster}-real-servers`, ...(isDirector ? [] : [host])]
  const calls = callsOf(addresses, models, site)
  return [
    ...(isDirector || calls.length === 0 ? [] : [checkAgent(host, groups)]),
    ...calls.map(({ subject, vips, call, expectations }) => ({
      host,
      name: `Real server ${subject}`,
      groups: [...groups, ...vips.flatMap(vip => vipNames.get(vip) ?? [])],
      call,
      expectations,
      command: `lvs_realserver_${subject.replaceAll(' ', '_')}`,
    })),
  ]
}

/**
 * Lets the real server check of a director accept a missing VIP: a director that serves only its own clients has the VIP
 * only as MASTER. The check can only see that while it may read keepalived.conf, so the call has the option `state`.
 */
export function allowStandby(service: PlanService, director: NamedDirector, site: Site): PlanService {
  const { call } = service
  if (call === undefined) return service
  const hasMarks = Object.keys(site.services).some(key => key.startsWith('fwmark'))
  const options = { ...(hasMarks && call.options), ...readOwnFile(director, 'vip-not-bound', site) }
  return { ...service, call: { ...call, options } }
}

/** Plans the real server check for a director that is a real server too. It may find the VIPs of its firewall marks itself. */
export function checkMarks(director: NamedDirector, site: Site): PlanService {
  const call = { check: 'check_lvs_realserver', options: readOwnFile(director, 'mark-without-vip', site) }
  return { host: director.name, name: 'Real server', groups: [], call, command: 'lvs_realserver' }
}

/** The options with which check_lvs_realserver reads the file of a director, and does not report this rule. */
function readOwnFile(director: NamedDirector, rule: string, site: Site): CheckCall['options'] {
  const check = 'check_lvs_realserver'
  return {
    config: defaultConfigs[0],
    ...optionsOfFile(check, director, site),
    ...disableRules(check, [rule], site),
  }
}
