/**
 * Plans the services for single pools and real servers. Each one "owns" its faults: only it notifies about them.
 * They run check_ipvs_drift --remote on the monitoring host, and share one answer of each director.
 */

import { maxHealthChecks, poolThresholds } from '@lvs/checks/options'
import { formatEndpoint, formatService, parseAddress } from '@lvs/host/addresses'
import { findMax, uniqueBy } from '@lvs/host/data'
import {
  asksForActiveVault,
  type DescribedChecker,
  type DescribedRealServer,
  findAskedRole,
  findOwnServers,
  servicesOf,
} from '@lvs/host/keepalived-conf'
import { nrpePort } from '@lvs/host/requests'
import { uniq } from 'es-toolkit/array'
import { hideInChecker } from '#config/public-checker.ts'
import { toSiteKey } from '#site/service-key.ts'
import type { Site } from '#site/site.ts'
import type { SiteOptions } from '#site/site-entries.ts'
import { findOwnPort } from '#site/ssh-login.ts'
import { type CheckCall, dropSwitchedOff } from './call.ts'
import type { ConfiguredService } from './configured-services.ts'
import type { NamedDirector } from './directors.ts'
import { findQuestion, usesUdp } from './dns-udp-calls.ts'
import { completeService, nameClusterHost } from './make-plan.ts'
import { objectName } from './object-names.ts'
import { asksForPage, findServedPort } from './offer.ts'
import type { Plan, PlanHost, PlanService } from './plan.ts'
import { endpointOf } from './virtual-services.ts'

export const healthService: string = 'Health checks'

/** A real server in one virtual server. */
interface Member {
  readonly virtual: ConfiguredService
  readonly server: DescribedRealServer
}

/** Plans one service for each pool: on the host of its VIP, or else on that of the cluster. */
export function planPools(plan: Plan, balanced: readonly ConfiguredService[], site: Site): PlanService[] {
  const vips = new Map(
    plan.hosts.flatMap(({ kind, address, name }) => (kind === 'VIP' ? [[address, name]] : [])),
  )
  const thresholds = new Map(
    balanced.flatMap(({ key, pool = key }) => {
      const own: SiteOptions | undefined = site.services[key]?.pool
      return own === undefined ? [] : [[pool, completeThresholds(own, site)]]
    }),
  )
  return uniqueBy(balanced, ({ pool }) => pool).map(({ key, service, block, pool = key }) => {
    const isOfVip = service.kind === 'address' && pool === key && vips.has(service.address)
    const host: string = (isOfVip && vips.get(service.address)) || nameClusterHost(plan.hosts, site)
    const name: string = isOfVip ? `${service.protocol} ${service.port}` : pool.replace(/^FWM/, 'fwmark')
    return planRemote(
      host,
      objectName(`Pool ${name}`),
      { ...thresholds.get(pool), pool },
      block.realServers,
      plan,
      site,
    )
  })
}

/** Adds the general thresholds to those of one pool, because its service then ignores those of the directors. */
function completeThresholds(own: SiteOptions, { options }: Site): CheckCall['options'] {
  const general = Object.entries(options.check_ipvs_drift ?? {}).filter(([name]) =>
    poolThresholds.some(each => each === name),
  )
  const all: CheckCall['options'] = dropSwitchedOff({ ...Object.fromEntries(general), ...own })
  return { ...warnBelowHalf(all), ...all }
}

/**
 * Returns the default threshold of a pool, unless the options have one for WARNING.
 * It warns if less than 50 % of the real servers are up, or at the CRITICAL threshold if that is higher.
 */
export function warnBelowHalf({
  warning,
  critical,
  'up-warning': upWarning,
}: CheckCall['options']): CheckCall['options'] {
  if ((warning ?? upWarning) !== undefined) return {}
  return { warning: critical !== undefined && Number.parseFloat(`${critical}`) > 50 ? critical : '50:' }
}

/** Plans one service for each real server, because a stopped program fails in several virtual servers at once. */
export function planHealthChecks(
  plan: Plan,
  balanced: readonly ConfiguredService[],
  site: Site,
): PlanService[] {
  const members: Member[] = balanced.flatMap(virtual =>
    virtual.block.realServers.map(server => ({ virtual, server })),
  )
  const byKey = new Map(balanced.map(virtual => [virtual.key, virtual]))
  // A service has the block of its first director, but each later one may have itself as a server.
  for (const { block, address } of findOwnServers(plan.directors))
    for (const service of servicesOf(block).take(1)) {
      const virtual = byKey.get(toSiteKey(formatService(service)))
      for (const server of block.realServers)
        if (virtual && server.address === address) members.push({ virtual, server })
    }
  const byAddress = Map.groupBy(members, ({ server }) => server.address)
  const onHost = Map.groupBy(plan.services, ({ host }) => host)
  return plan.hosts.flatMap(host => {
    const addresses: string[] = listServerAddresses(host, site).filter(each => byAddress.has(each))
    if (host.kind === 'VIP' || addresses.length === 0) return []
    const own: Member[] = addresses.flatMap(address => byAddress.get(address) ?? [])
    // `isRedundant` marks a real server that the monitoring host cannot reach.
    const asked: Member[] = host.isRedundant ? [] : own
    const commands = (onHost.get(host.name) ?? []).flatMap(({ call, command }) =>
      call?.check === 'check_lvs_realserver' ? (command ?? []) : [],
    )
    const port: number = findOwnPort(host.name, site) ?? site.nrpe.port
    const options: CheckCall['options'] = {
      realserver: addresses,
      'health-check': uniq(
        asked.flatMap(member => listHealthChecks(member, commands.length > 0, site)),
      ).slice(0, maxHealthChecks),
      // The NRPE commands that may show the cause. Each costs a process on the real server, and the first three mostly suffice.
      nrpe: commands.slice(0, 3),
      ...(commands.length > 0 && port !== nrpePort && { 'nrpe-port': `${port}` }),
    }
    return planRemote(
      host.name,
      healthService,
      options,
      own.map(({ server }) => server),
      plan,
      site,
    )
  })
}

/** The site file may give a director the addresses that it has as a real server. */
function listServerAddresses({ name, addresses }: PlanHost, { 'real-servers': named }: Site): string[] {
  const more: readonly string[] = Object.hasOwn(named, name) ? (named[name] ?? []) : []
  return uniq([...addresses, ...more.map(each => parseAddress(each)?.text ?? each)])
}

/** Lists the values of --health-check. If the monitoring host can repeat no health check, it connects to the service. */
function listHealthChecks({ virtual, server }: Member, hasAgent: boolean, site: Site): string[] {
  const given = site.services[virtual.key]
  if (given?.['ask-real-servers'] === false) return []
  const hasRoles: boolean = site.options.check_ipvs_drift?.['role-checks'] === true
  const repeated = server.checkers.flatMap(checker =>
    checker.address === server.address && checker.port
      ? writeHealthCheck(checker, formatEndpoint(server.address, checker.port), hasRoles)
      : [],
  )
  const port: number = findServedPort(server, endpointOf(virtual, given)?.port ?? server.port ?? 0)
  const isTcp: boolean =
    (virtual.service.kind === 'fwmark' ? given?.port !== undefined : virtual.block.protocol === 'TCP') &&
    port > 0 &&
    !usesUdp(given ?? {})
  // A service may only listen on the VIP, so that a plain connection fails. It is only tried if the agent can show that,
  // or if no health check would see a failure.
  const mayConnect: boolean = isTcp && (hasAgent || server.checkers.length === 0)
  return repeated.length === 0 && mayConnect
    ? [`TCP_CHECK ${formatEndpoint(server.address, port)}`]
    : repeated
}

/**
 * Writes one value of --health-check, or none if the monitoring host cannot repeat this health check.
 * @param hasRoles each page may fail on purpose, on a server with another database role
 */
function writeHealthCheck(checker: DescribedChecker, endpoint: string, hasRoles: boolean): string[] {
  const { type, subject = '?', virtualHost = '', acceptedErrors = [] } = hideInChecker(checker)
  const question = findQuestion(checker)
  if (question?.kind === 'dns') return [`${type} ${endpoint} ${question.type} ${question.name}`]
  if (question?.kind === 'udp')
    return [`${type} ${endpoint} ${question.payload}${question.reply ? ' reply' : ''}`]
  if (type === 'TCP_CHECK' || type === 'SMTP_CHECK') return [`${type} ${endpoint}`]
  if (!asksForPage(checker)) return []
  const isRange: boolean = acceptedErrors.every((status, at) => status === Number(acceptedErrors[0]) + at)
  // A path that ends with a bare `?` has lost a secret. Only the directors can judge such a page, or the role of a server.
  if (subject.endsWith('?') || !isRange || hasRoles || findAskedRole(subject) || asksForActiveVault(subject))
    return [`TCP_CHECK ${endpoint}`]
  const errors: string = acceptedErrors.length === 0 ? '' : ` ${acceptedErrors[0]}-${acceptedErrors.at(-1)}`
  return [`${type} ${endpoint} ${virtualHost}${subject}${errors}`]
}

/** The number of attempts of these services never grows beyond this, whatever delay_loop is. */
const maxAttempts: number = 10

/** Plans one service with check_ipvs_drift --remote. `subject` has the options that select its pool or real server. */
function planRemote(
  host: string,
  name: string,
  subject: CheckCall['options'],
  servers: readonly DescribedRealServer[],
  { directors }: Plan,
  site: Site,
): PlanService {
  const { interval, retry, attempts } = site.check
  const { state } = dropSwitchedOff(site.options.check_ipvs_drift)
  const options: CheckCall['options'] = {
    director: directors.map(director => writeDirector(director, site)),
    ...(interval !== 60 && { 'max-age': `${Math.round(interval)}` }),
    // The check waits half of its time for a director.
    ...(site.nrpe.timeout > 30 && { timeout: `${2 * site.nrpe.timeout}` }),
    ...(state && { state }),
    ...subject,
  }
  // After a restart or a lost link, a director needs a round of health checks until its table is right.
  const settling: number = findMax(
    servers.flatMap(({ checkers }) => checkers),
    ({ delayLoop = 0, retry = 0, delayBeforeRetry = 0 }) => delayLoop + retry * delayBeforeRetry,
  )
  const needed: number = Math.ceil((settling + interval / 4) / retry) + 1
  const call: CheckCall = { check: 'check_ipvs_drift', mode: 'remote', options }
  return {
    ...completeService({ host, name, groups: [], call }, site),
    call,
    attempts: needed > attempts ? Math.min(needed, Math.max(attempts, maxAttempts)) : undefined,
  }
}

/** Writes a director as `NAME=ADDRESS:PORT`, without the parts that are not needed. */
export function writeDirector({ name, address }: NamedDirector, site: Site): string {
  const port: number = findOwnPort(name, site) ?? site.nrpe.port
  const place: string = port === nrpePort ? address : formatEndpoint(address, port)
  return name === address ? place : `${name}=${place}`
}
