import { addressesOf, formatEndpoint, parseAddress } from '@lvs/host/addresses'
import { hasNamed, keysOf, namesOf } from '@lvs/host/data'
import { fix, type Hint, inspect } from '@lvs/host/findings'
import { advise, plural, quote, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { listAllServers } from '#config/all-servers.ts'
import { parseSiteKey } from '#site/service-key.ts'
import type { Site } from '#site/site.ts'
import { refuseUnknown, UserError } from '#site/user-error.ts'
import { dropSwitchedOff } from './call.ts'
import { type ConfiguredService, serversOf } from './configured-services.ts'
import { listFloating, listMovingAddresses, type NamedDirector, vipsOf } from './directors.ts'
import type { Mismatch, PlanHost, PlanService } from './plan.ts'

/**
 * Finds what the site file names, but the cluster does not have. Each mismatch has the error that the caller may throw.
 * One with `isAboutNames` only concerns the names of hosts, and never ends the monitoring.
 * @param services those that the directors have
 * @param lostServices those that only the site file has
 */
export function findMismatches(
  directors: readonly NamedDirector[],
  services: readonly ConfiguredService[],
  lostServices: readonly ConfiguredService[],
  hosts: readonly PlanHost[],
  site: Site,
): Mismatch[] {
  const toAddresses = (texts: readonly string[]) => texts.map(text => parseAddress(text)?.text ?? text)
  const blocks = directors.flatMap(({ model }) => listAllServers(model))
  const vips = new Set([
    ...listMovingAddresses(directors, site),
    ...services.flatMap(({ key, service }) =>
      service.kind === 'address' ? service.address : (site.services[key]?.address ?? []),
    ),
  ])
  const lost = lostServices.flatMap(({ key }) => parseSiteKey(key) ?? [])
  const named = toAddresses(Object.keys(site.vips))
  const lostVips = named.flatMap(host =>
    vips.has(host) || parseAddress(host) === undefined ? [] : { host, port: undefined },
  )
  const hint = adviseFloating([...lost, ...lostVips].find(({ host }) => !vips.has(host))?.host, directors)
  const addHint = (mismatch: Mismatch): Mismatch =>
    hint === undefined
      ? mismatch
      : { ...mismatch, refusal: new UserError(mismatch.refusal.message, hint), mayFloat: true }
  const namedServers = toAddresses(Object.values(site['real-servers']).flat())
  const hostNames = namesOf(hosts)
  const serverNames = hosts.flatMap(host =>
    host.kind === 'real server' ? [host.name, ...host.addresses] : [],
  )
  const aboutNames = { isAboutNames: true } as const
  return [
    ...attempt(() => refuseUnknownServices(services, directors, site), { lost }).map(addHint),
    ...attempt(() => refuseUnknownServers(namedServers, blocks), aboutNames),
    ...attempt(() => refuseUnknown('vips', named, vips), { lost: lostVips }).map(addHint),
    ...attempt(() => refuseUnclearFloating(directors, site)),
    ...attempt(() => refuseUnknownPreferences(directors, site.preferences, 'preferences')),
    ...attempt(() => refuseUnknownScripts(directors, site['leader-scripts'], 'leader-scripts')),
    ...attempt(() => refuseUnknown('existing-hosts', site['existing-hosts'], hostNames), aboutNames),
    ...attempt(() => refuseUnknown('unreachable-hosts', site['unreachable-hosts'], serverNames), aboutNames),
  ]
}

/**
 * Throws if the site file names a real server that no director has.
 * If a virtual server is only known from the IPVS table (`origin`), a failed real server and a removed one look the same.
 */
function refuseUnknownServers(named: readonly string[], blocks: readonly ConfiguredService['block'][]): void {
  const known = new Set(addressesOf(blocks.flatMap(serversOf)))
  const missing: string[] = named.filter(each => !known.has(each))
  if (missing.length > 0 && blocks.some(({ origin }) => origin === 'table'))
    throw new UserError(
      `the real ${plural(missing.length, 'server', 'servers')} ${withVerb(missing, 'is', 'are', 3)} missing from the IPVS table`,
      [
        inspect(
          `Check the service on ${missing[0]}: a program such as ldirectord removes a failed real server`,
        ),
        fix('If you have removed it on purpose, remove it from the site file too'),
      ],
    )
  refuseUnknown('real-servers', named, known)
}

function refuseUnknownServices(
  known: readonly ConfiguredService[],
  directors: readonly NamedDirector[],
  site: Site,
): void {
  const { services } = site
  const vips = listMovingAddresses(directors, site)
  const names = Object.keys(services)
  const bare = names.find(name => vips.includes(name))
  if (bare !== undefined)
    throw new UserError(`services: ${bare} has no port`, [
      fix(`Write "${formatEndpoint(bare, 80)}", for example`),
    ])
  const keys = keysOf(known)
  const local = names.find(name => !keys.includes(name) && vips.includes(parseSiteKey(name)?.host ?? ''))
  const check = local?.endsWith(':53/udp') ? 'dns' : local?.endsWith('/udp') ? 'udp' : 'tcp'
  const offered: string[] = keys.length > 0 ? keys : vips.map(vip => formatEndpoint(vip, 80))
  const hint = [fix(`If a program on the directors answers there, say how to check it: { check: ${check} }`)]
  refuseUnknown('services', names, offered, local === undefined ? undefined : hint)
}

/** Refuses a floating address that keepalived moves itself, or whose instance is not clear. */
function refuseUnclearFloating(directors: readonly NamedDirector[], site: Site): void {
  const instances = directors.flatMap(({ model }) => model.instances)
  const names = namesOf(instances)
  for (const { address, instance } of listFloating(site)) {
    const owner = instances.find(instance => vipsOf(instance).includes(address))
    if (owner !== undefined)
      throw new UserError(`vips: ${address} is not floating, but a VIP of ${owner.name}`, [
        fix('Remove floating: true'),
      ])
    if (instance !== undefined) refuseUnknown(`vips: ${address}: instance`, [instance], names)
    else if (directors.some(({ model }) => model.instances.length > 1))
      throw new UserError(`vips: the floating address ${address} may follow any of several instances`, [
        fix(`Name one, for example instance: ${names[0]}`),
      ])
  }
}

/**
 * Suggests `floating: true` for an unknown address of the site file, if an instance has no VIPs.
 * Such an instance only exists to run a script that moves one.
 */
function adviseFloating(address: string | undefined, directors: readonly NamedDirector[]): Hint | undefined {
  const isScripted = directors.some(({ model }) =>
    model.instances.some(instance => instance.vips.length === 0),
  )
  if (address === undefined || !isScripted) return undefined
  return [
    fix(`If a script moves this address, write in the site file: vips: { "${address}": { floating: true } }`),
  ]
}

/** Throws a `UserError` if a setting names a tracker that no director has. */
export function refuseUnknownPreferences(
  directors: readonly NamedDirector[],
  names: readonly string[],
  setting: string,
): void {
  const candidates = directors.flatMap(({ model }) => model.instances.map(({ candidate }) => candidate))
  // A silent director may have the tracker, and a description that was too long lacks its trackers.
  if (directors.some(director => !director.description && !director.copy) || candidates.includes(undefined))
    return
  const trackers = candidates.flatMap(candidate => candidate?.conduct?.watches ?? candidate?.trackers ?? [])
  const unknown = names.find(each => !hasNamed(trackers, each))
  if (unknown === undefined) return
  const weighted = uniq(trackers.flatMap(({ name, weight }) => (weight === 0 ? [] : name)))
  const advice = weighted.length === 0 ? '' : `, ${advise(unknown, weighted)}`
  throw new UserError(`${setting}: no director tracks ${quote(unknown)}${advice}`, [
    fix('Use the name that the tracker has in keepalived.conf, or remove this preference'),
  ])
}

/** Throws a `UserError` if a setting names a tracked script that no director has. */
export function refuseUnknownScripts(
  directors: readonly NamedDirector[],
  scripts: readonly string[],
  setting: string,
): void {
  if (scripts.length === 0 || directors.some(director => !director.description && !director.copy)) return
  const blocks = directors.flatMap(({ model }) => [...model.instances, ...model.syncGroups])
  const tracked = uniq(blocks.flatMap(({ trackScripts }) => trackScripts.map(({ value }) => value)))
  const unknown = scripts.find(script => !tracked.includes(script))
  if (unknown === undefined) return
  const advice = tracked.length === 0 ? '' : `, ${advise(unknown, tracked)}`
  throw new UserError(`${setting}: no director tracks the script ${quote(unknown)}${advice}`, [
    fix('Use the name of its vrrp_script in keepalived.conf'),
  ])
}

/** Finds options for every call of a check that a service must set itself, such as the VIP of a real server. */
export function findOverridden(services: readonly PlanService[], { options }: Site): string[] {
  for (const { name, host, call } of services) {
    if (call?.check !== 'check_lvs_realserver' && call?.check !== 'check_vip_ping') continue
    const { check, options: own } = call
    const [option] =
      Object.entries(dropSwitchedOff(options[check])).find(
        ([key, value]) => Object.hasOwn(own, key) && `${own[key]}` !== `${value}`,
      ) ?? []
    if (option === undefined) continue
    return [`options: ${check}: ${option} has no effect, because the service ${name} of ${host} has its own`]
  }
  return []
}

function attempt(refuse: () => void, about?: Omit<Mismatch, 'refusal'>): Mismatch[] {
  try {
    refuse()
    return []
  } catch (error) {
    if (error instanceof UserError) return [{ ...about, refusal: error }]
    throw error
  }
}
