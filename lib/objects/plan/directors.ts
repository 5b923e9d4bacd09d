/**
 * Derives the directors of a cluster, with their names, addresses and VIPs, from the site file and from their
 * descriptions or copies of keepalived.conf.
 */

import { addressesOf, parseAddress, parseHost } from '@lvs/host/addresses'
import type { DescribedInstance, DescribedModel } from '@lvs/host/keepalived-conf'
import { uniq } from 'es-toolkit/array'
import type { Site } from '#site/site.ts'
import type { SiteDirector } from '#site/site-entries.ts'
import { objectName } from './object-names.ts'

/** A director of the site file or the command line, with its configuration. */
export interface DirectorInput {
  readonly given: SiteDirector
  /** The model of its description, or else that of its copy. Without both, it is empty. */
  readonly model: DescribedModel
  readonly copy?: ConfigCopy
  /** What the director has reported about itself. */
  readonly description?: {
    readonly file: string
    readonly configId?: string
    readonly withoutKeepalived?: string
    readonly addresses: readonly string[]
    readonly model: DescribedModel
  }
}

/** A director with the name and the address that it has in the generated files. */
export interface NamedDirector extends DirectorInput {
  readonly name: string
  /** The address that the monitoring host uses, or a name that it can resolve. */
  readonly address: string
  /** `address`, and the addresses that no other director has. */
  readonly addresses: readonly string[]
}

/** An address that a script moves. */
export interface FloatingAddress {
  readonly address: string
  /** The address follows the MASTER of this instance; undefined: of the only one. */
  readonly instance?: string
  /** The directors that should have it on an interface. */
  readonly bound: 'master' | 'all' | 'none'
}

/** A copy of keepalived.conf on the monitoring host. */
export interface ConfigCopy {
  readonly path: string
  readonly model: DescribedModel
  /** Milliseconds since the epoch. */
  readonly modified?: number
  /** The id for which its @ID lines were read: that of the site file, or one that was concluded from the names of the director. */
  readonly id?: string
  /** The ids that the copy has @ID lines for, if none of these lines was read. */
  readonly unreadIds?: readonly string[]
}

/** True if only copies of keepalived.conf show what the cluster has. */
export function hasOnlyCopies(sources: readonly DirectorInput[]): boolean {
  return sources.every(({ copy, description }) => copy !== undefined && description === undefined)
}

/**
 * Gives each director a name and an address. Both are needed to query it, so they never depend on its description.
 * `earlier` holds the hosts of an earlier run, whose names stay.
 */
export function nameDirectors<Source extends DirectorInput>(
  sources: readonly Source[],
  earlier: ReadonlySet<string> = new Set(),
): (Source & NamedDirector)[] {
  const names = chooseNames(sources, earlier)
  return sources.map((source, at) => {
    const { given, copy, description } = source
    const name = toHostName(names[at] ?? '')
    const others = sources.toSpliced(at, 1)
    const unicast = copy?.model.instances.flatMap(({ unicastSource }) => unicastSource?.value ?? [])
    // Of a pair, each knows the address of the other.
    const partner = copy !== undefined && others.length === 1 ? others[0]?.copy : undefined
    const peers = partner?.model.instances.flatMap(instance =>
      instance.unicastPeers.map(({ value }) => value),
    )
    const address = given.address ?? unicast?.[0] ?? peers?.[0] ?? name
    // With a copy, the reported addresses are omitted: a real server at one of them has its own host, whose name must stay.
    const own = copy === undefined ? (description?.addresses ?? []) : []
    const isShared = (each: string) => others.some(other => other.description?.addresses.includes(each))
    return {
      ...source,
      name,
      address,
      addresses: uniq([address, ...own.filter(each => !isShared(each))]),
    }
  })
}

/** Makes a text safe as a host name, and as the name of a file that is named after the director. */
function toHostName(text: string): string {
  return objectName(text).replaceAll(/^\.|[\s/]/g, '_')
}

/** Splits the path of a director's keepalived.conf, the last part first. One of the parts is often its name. */
export function listPathParts({ config = '' }: SiteDirector): string[] {
  return config
    .replace(/\.conf$/, '')
    .split('/')
    .toReversed()
}

/**
 * Chooses the names of the directors: those of the site file, otherwise each router_id, configuration id or file name.
 * Copied sample files have the same router_id. Then the ids count, or the first part of the paths that differs, as in
 * `lvs1/keepalived.conf`. A choice that gives the names of an earlier run wins.
 */
function chooseNames(sources: readonly DirectorInput[], earlier: ReadonlySet<string>): string[] {
  const paths = sources.map(({ given }) => listPathParts(given))
  const ids = sources.map(({ given }) => given['config-id'])
  // The name may become the address, so only a host name is usable.
  const usual = sources.map(
    ({ copy }, at) => parseHost(copy?.model.global.routerId?.value ?? '') ?? ids[at] ?? paths[at]?.[0],
  )
  const depth = Math.max(...paths.map(({ length }) => length))
  const complete = (choice: readonly (string | undefined)[]) =>
    sources.map(
      ({ given, copy }, at) => given.name ?? (copy === undefined ? given.address : choice[at]) ?? '',
    )
  const choices = [
    usual,
    ids,
    ...Array.from({ length: depth }, (_, part) => paths.map(path => path[part])),
  ].map(complete)
  const isDistinct = (names: readonly string[]) => !names.includes('') && new Set(names).size === names.length
  const isKnown = (names: readonly string[]) =>
    isDistinct(names) && names.every(name => name.trim() !== '' && earlier.has(toHostName(name)))
  return choices.find(isKnown) ?? choices.find(isDistinct) ?? choices[0] ?? []
}

/** Returns the VIPs of a VRRP instance. */
export function vipsOf({ vips }: DescribedInstance): string[] {
  return addressesOf(vips)
}

/** The addresses of the site file that a script moves. */
export function listFloating({ vips }: Pick<Site, 'vips'>): FloatingAddress[] {
  return Object.entries(vips).flatMap(([key, { floating, instance, bound = 'master' }]) => {
    const address = floating ? parseAddress(key)?.text : undefined
    return address === undefined ? [] : { address, instance, bound }
  })
}

/** The addresses that move between the directors, by keepalived or by a script. */
export function listMovingAddresses(
  directors: readonly Pick<NamedDirector, 'model'>[],
  site: Site,
): string[] {
  return [...directors.flatMap(listOwnVips), ...addressesOf(listFloating(site))]
}

/** The VIPs of all instances of a director. */
export function listOwnVips({ model }: Pick<NamedDirector, 'model'>): string[] {
  return model.instances.flatMap(vipsOf)
}
