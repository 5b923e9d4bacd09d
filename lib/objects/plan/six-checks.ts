/**
 * Adds to the plan what the six single checks need to notify without the cluster tool (`lvs-checks objects --classic`).
 * Each fault has one "owner": the only service that notifies about it.
 */

import { isSelected, poolsCommand, serviceFilter } from '@lvs/checks/options'
import { addressesOf } from '@lvs/host/addresses'
import { groupAlike, hasNamed } from '@lvs/host/data'
import { maxPools } from '@lvs/host/keepalived-conf'
import { emptySite, type Site } from '#site/site.ts'
import { type CheckCall, dropSwitchedOff, valuesOf } from './call.ts'
import type { ConfiguredService } from './configured-services.ts'
import { listOwnVips, type NamedDirector } from './directors.ts'
import { addHostOptions, findHostOptions } from './host-options.ts'
import { addWebsites, listUnmonitored } from './leftovers.ts'
import { completeService, nameClusterHost } from './make-plan.ts'
import { healthService, planHealthChecks, planPools, warnBelowHalf } from './owners.ts'
import type { Plan, PlanHost, PlanService } from './plan.ts'
import { describeUnused, listUnusedOfHosts } from './unused-entries.ts'

/**
 * The NRPE command of the service IPVS table, which leaves failed servers to other services.
 * The command check_ipvs_drift reports those too, because the user's own services may call it.
 */
export const tableCommand: string = 'lvs_table'

/** The plan of `objects --classic`, which only uses the six checks. */
export interface SixChecksPlan extends Plan {
  /** The host for the services that belong to no director, real server or VIP. It is always up. */
  readonly clusterHost: string
  /** The commands of NRPE that no service of their own runs. */
  readonly commands: readonly PlanService[]
}

/**
 * Adds a service for each pool and each real server, and the NRPE commands that they need. Throws a `UserError`.
 * A service without `call` checks NRPE itself. One with `command` runs on the agent, and any other on the monitoring host.
 */
export function planSixChecks(base: Plan, site: Site): SixChecksPlan {
  const plan: Plan = { ...base, services: addWebsites(base.services.map(nameCommand), site) }
  const balanced: ConfiguredService[] = plan.balanced.filter(service => isWatched(service, site))
  const pools: PlanService[] = planPools(plan, balanced, site)
  const hasPoolServices: boolean = pools.length <= maxPools
  const health = new Map(planHealthChecks(plan, balanced, site).map(service => [service.host, service]))
  const { interval, retry, attempts } = site.check
  const services = plan.services.map((service): PlanService => {
    const { host, call, command, expectations } = service
    // With fewer attempts, NRPE may notify before Icinga 2 has seen that its host is down.
    if (call === undefined) return { ...service, attempts: undefined }
    if (command === undefined) return service
    const added =
      call.check === 'check_lvs_realserver' && !call.options.config
        ? expectations
        : chooseOptions(call, host, plan, hasPoolServices, site)
    // The options of the site file win, and keep their place.
    const options = { ...call.options, ...added, ...call.options }
    const own = {
      ...service,
      command: call.check === 'check_ipvs_drift' ? tableCommand : command,
      call: addHostOptions({ ...call, options }, host, site),
    }
    const owner: PlanService | undefined =
      call.check === 'check_lvs_realserver' ? health.get(host) : undefined
    if (owner === undefined) return own
    // Its owner may begin one interval later, and must reach its hard state first.
    return {
      ...own,
      owner: healthService,
      attempts: (owner.attempts ?? attempts) + Math.ceil(interval / retry) + 1,
    }
  })
  const tooMany = `the cluster has more than ${maxPools} pools, so IPVS table reports them together, and its perfdata has their sums`
  const all = [
    ...services,
    ...health.values(),
    ...(hasPoolServices ? pools : []),
    ...checkSingleCopy(plan, site),
  ]
  const balancing = new Set(plan.balanced.flatMap(({ block }) => addressesOf(block.realServers)))
  const unknownServers: string[] = Object.entries(site['real-servers']).flatMap(([name, addresses]) =>
    hasNamed(plan.hosts, name) ? [] : `${name} (${addresses.join(', ')})`,
  )
  return {
    ...plan,
    hosts: plan.hosts.map(host => ({ ...host, alias: describeHost(host, balancing), groups: [] })),
    clusterHost: nameClusterHost(plan.hosts, site),
    services: all,
    commands: [
      ...plan.services.filter(({ command }) => command === 'check_ipvs_drift'),
      ...plan.services.flatMap(planPoolsCommand),
      ...planShortNames(services, site),
    ],
    notes: [
      ...plan.notes,
      ...describeUnused({ 'real-servers': unknownServers }),
      ...listUnusedOfHosts(plan.hosts, all, site),
      ...(hasPoolServices ? [] : [tooMany]),
      ...listUnmonitored(plan, [...health.values()], site),
    ],
  }
}

/** True unless the options of the site file exclude this virtual server from check_ipvs_drift. */
function isWatched({ service }: ConfiguredService, site: Site): boolean {
  const options = dropSwitchedOff(site.options.check_ipvs_drift)
  const read = (name: string) => valuesOf(options[name]).flatMap(each => serviceFilter.parse(each) ?? [])
  return isSelected(service, { 'virtual-server': read('virtual-server'), ignore: read('ignore') })
}

/**
 * Names a command of NRPE after its check. That of a real server also has its VIP and its host, because NRPE silently keeps
 * the last command of a name, and two hosts may be one machine.
 */
function nameCommand(service: PlanService): PlanService {
  const { host, call, command } = service
  if (call === undefined || command === undefined) return service
  return {
    ...service,
    command: call.check === 'check_lvs_realserver' ? `check_${command}_${host}` : call.check,
  }
}

/**
 * Plans shorter names for the commands of the real servers: without the host, and for its first command also without the VIP.
 * Users type them, and installed objects may call them.
 */
function planShortNames(services: readonly PlanService[], { cluster }: Site): PlanService[] {
  const check = 'check_lvs_realserver'
  const ofServers: PlanService[] = services.filter(({ call }) => call?.check === check)
  // Only the cluster with the default name gets the shortest name, because a host may belong to a second cluster.
  const first: PlanService[] =
    cluster === emptySite.cluster ? groupAlike(ofServers, ({ host }) => host).map(([one]) => one) : []
  return [
    ...ofServers.map(each => ({ ...each, command: each.command?.slice(0, -each.host.length - 1) })),
    ...first.map(each => ({ ...each, command: check })),
  ]
}

/** Begins the alias of a host with the name that the user has chosen, because the subject of an e-mail shows the alias. */
function describeHost(
  { kind, name, alias, address, addresses }: PlanHost,
  balancing: ReadonlySet<string>,
): string {
  if (kind === 'director') return alias
  const isSorry: boolean = kind === 'real server' && !addresses.some(each => balancing.has(each))
  const role: string = isSorry ? alias.replace('real', 'sorry') : alias
  return name.endsWith(`-${address}`) ? role : `${name} - ${role}`
}

/** Returns the options that a check of a director gets, unless the site file sets them. */
function chooseOptions(
  { check, options }: CheckCall,
  host: string,
  { directors }: Plan,
  hasPoolServices: boolean,
  site: Site,
): CheckCall['options'] {
  if (check === 'check_lvs_director') return hasPoolServices ? { 'ignore-empty-pools': true } : {}
  if (check === 'check_vip_conflict') return chooseConflictOptions(directors, site)
  if (check !== 'check_ipvs_drift') return {}
  // --counters is only added without these options: it would move their perfdata labels, or need root with them.
  const hasOwnLabels: boolean = Object.keys({
    ...site.options[check],
    ...findHostOptions(host, check, site),
  }).some(name => /^(?:per-|counters|ignore|virtual-server)|-(?:warning|critical)$/.test(name))
  return {
    ...(hasPoolServices ? { 'only-differences': true } : warnBelowHalf(options)),
    ...(!hasOwnLabels && { counters: true }),
  }
}

function chooseConflictOptions(directors: readonly NamedDirector[], { nrpe }: Site): CheckCall['options'] {
  const named = directors.filter(({ name }) => /^\w[\w.-]{0,62}$/.test(name))
  // The check probes 100 VIPs in 4 seconds. If the time is still too short, they take turns.
  const seconds: number = Math.min(
    4 * Math.ceil(new Set(directors.flatMap(listOwnVips)).size / 100) + 2,
    nrpe.timeout - 4,
  )
  return {
    ...(directors.length > 1 && { director: named.map(({ name, address }) => `${name}=${address}`) }),
    ...(seconds > 10 && { timeout: `${seconds}` }),
  }
}

/** Derives the command that answers for all pools and real servers from the service IPVS table. */
function planPoolsCommand(service: PlanService): PlanService[] {
  const { call } = service
  if (call?.check !== 'check_ipvs_drift') return []
  const options = { agent: true as const, ...warnBelowHalf(call.options), ...call.options }
  return [{ ...service, command: poolsCommand, call: { ...call, options } }]
}

/** Plans the check of a backup that no other one is compared with. */
function checkSingleCopy({ directors }: Plan, site: Site): PlanService[] {
  const [first, second] = directors.filter(({ given }) => given.copy !== undefined)
  if (first?.given.copy === undefined || second !== undefined) return []
  const id: string | undefined = first.copy?.id ?? first.given['config-id']
  const options = { config: first.given.copy, copy: true as const, ...(id && { 'config-id': id }) }
  const call: CheckCall = { check: 'check_keepalived_config', options }
  return [{ ...completeService({ host: first.name, name: 'Backup', groups: [], call }, site), call }]
}
