/** Finds the entries of the site file that have no effect, mostly because a server or a service is gone. */

import { parseAddress } from '@lvs/host/addresses'
import { keysOf, namesOf } from '@lvs/host/data'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Site } from '#site/site.ts'
import type { ConfiguredService } from './configured-services.ts'
import type { NamedDirector } from './directors.ts'
import { listVips } from './hosts.ts'
import { listUnbalanced } from './local-services.ts'
import type { PlanHost, PlanService } from './plan.ts'

/** Removes the services and VIPs that no director has, and adds a note. Their checks would alarm for ever. */
export function dropGone(
  site: Site,
  directors: readonly NamedDirector[],
  balanced: readonly ConfiguredService[],
): Site {
  const keys = new Set(keysOf(balanced))
  const { local = [], lost = [] } = listUnbalanced(directors, balanced, site)
  const isVirtual = (key: string): boolean =>
    /^fwmark \d|\/sctp$/.test(key) || site.services[key]?.pool !== undefined
  const services = [
    ...keysOf(lost),
    ...Object.keys(site.services).filter(key => isVirtual(key) && !keys.has(key)),
  ]
  const floating = Object.entries(site.vips).filter(([, vip]) => vip.floating)
  const known = listVips(directors, [...balanced, ...local], { ...site, vips: Object.fromEntries(floating) })
  const vips = Object.keys(site.vips).filter(key => !known.includes(parseAddress(key)?.text ?? key))
  return {
    ...site,
    services: omit(site.services, services),
    vips: omit(site.vips, vips),
    notes: [...(site.notes ?? []), ...describeUnused({ services, vips })],
  }
}

function omit<Value>(all: Readonly<Record<string, Value>>, keys: readonly string[]): Record<string, Value> {
  return Object.fromEntries(Object.entries(all).filter(([key]) => !keys.includes(key)))
}

/** Returns notes about the entries for single hosts that match no host or no service. */
export function listUnusedOfHosts(
  hosts: readonly PlanHost[],
  services: readonly PlanService[],
  site: Site,
): string[] {
  const checks = new Set(services.map(({ host, call }) => `${host}: ${call?.check}`))
  const ofOptions = describeUnused({
    hosts: Object.entries(site.hosts)
      .flatMap(([host, { options }]) => Object.keys(options).map(check => `${host}: ${check}`))
      .filter(each => !checks.has(each)),
  })
  const existing: string[] = Object.entries(site['existing-services']).flatMap(([host, names]) =>
    names.map(name => `${host}: ${name}`),
  )
  if (site.mode !== 'classic') {
    const hasPools: boolean = Object.values(site.services).some(({ pool }) => pool !== undefined)
    const keys: string[] = [
      ...(hasPools ? ['pool'] : []),
      ...(existing.length > 0 ? ['existing-services'] : []),
    ]
    return [...ofOptions, ...keys.map(key => `only the six checks use the key ${key} of the site file`)]
  }
  const known = new Set([...namesOf(hosts), ...hosts.flatMap(({ addresses }) => addresses)])
  const names = new Set(services.map(({ host, name }) => `${host}: ${name}`))
  const findUnknown = (all: readonly string[]): string[] => all.filter(each => !known.has(each))
  return [
    ...ofOptions,
    ...describeUnused({
      'existing-services': existing.filter(each => !names.has(each)),
      'existing-hosts': findUnknown(site['existing-hosts']),
      'unreachable-hosts': findUnknown(site['unreachable-hosts']),
      systems: findUnknown(Object.keys(site.systems)),
      'nrpe.ports': findUnknown(Object.keys(site.nrpe.ports ?? {})),
    }),
  ]
}

/** Returns one note for each setting. `unused` has the names that the cluster lacks, by their settings. */
export function describeUnused(unused: Readonly<Record<string, readonly string[]>>): string[] {
  return Object.entries(unused).flatMap(([setting, names]) =>
    names.length === 0
      ? []
      : `${setting}: the cluster does not have ${joinWords(uniq(names), 5)}. If that is intended, remove its entry from the site file`,
  )
}
