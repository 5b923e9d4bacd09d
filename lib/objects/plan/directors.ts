/**
 * Derives the directors of a cluster, with their names, addresses and virtual services, from the site file and from their
 * descriptions or copies of keepalived.conf.
 */

import { addressesOf, formatService, parseAddress, parseHost, type ServiceId } from '@lvs/host/addresses'
import { fix } from '@lvs/host/findings'
import {
  type DescribedInstance,
  type DescribedModel,
  type DescribedRealServer,
  type DescribedVirtualServer,
  findOwnServers,
  namePool,
  type OtherServer,
  servicesOf,
} from '@lvs/host/keepalived-conf'
import { uniq } from 'es-toolkit/array'
import { listAllServers } from '#config/all-servers.ts'
import { hideInChecker } from '#config/public-checker.ts'
import { toSiteKey } from '#site/service-key.ts'
import type { Site } from '#site/site.ts'
import type { SiteDirector } from '#site/site-entries.ts'
import { UserError } from '#site/user-error.ts'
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

/**
 * A service in the kernel, with the virtual_server block that it comes from. A block can stand for many services. A program
 * on the directors, such as HAProxy, is a service without real servers.
 */
export interface ConfiguredService {
  /** As in the site file: `192.0.2.10:80`, `[2001:db8::10]:80/udp`, `fwmark 1`, `fwmark 1 IPv6`. */
  readonly key: string
  readonly service: ServiceId
  readonly block: Pick<
    DescribedVirtualServer,
    'protocol' | 'realServers' | 'sorryServer' | 'persistence' | 'virtualHost'
  > &
    Partial<Pick<OtherServer, 'origin' | 'isUnused'>>
  /** For a virtual server: the name of its pool, as the directors report it. */
  readonly pool?: string
  /** A program on the directors answers, such as HAProxy. */
  readonly isLocal?: true
}

const serviceLimit = 20_000

/** The services of all directors, each once, with the real servers that any of them has. */
export function listVirtualServices(directors: readonly NamedDirector[]): ConfiguredService[] {
  const found = new Map<string, ConfiguredService>()
  // Each director may have itself as a server, which only serves while that director has the VIP.
  const withOwnServers = new Set(findOwnServers(directors).map(({ block }) => block))
  for (const { name, model } of directors) {
    for (const block of listAllServers(model)) {
      const joined = new Map<ConfiguredService['block'], ConfiguredService['block']>()
      for (const service of servicesOf(block)) {
        const key = toSiteKey(formatService(service))
        const known: ConfiguredService | undefined = found.get(key)
        if (known === undefined) found.set(key, { key, service, block, pool: namePool(block, service) })
        else if (!withOwnServers.has(block))
          found.set(key, {
            ...known,
            block: joined.getOrInsertComputed(known.block, () => joinBlocks(known.block, block)),
          })
        if (found.size > serviceLimit)
          throw new UserError(
            `${name} has more than ${serviceLimit} services, many of them in ${block.name}`,
            [fix('Use smaller ranges of addresses')],
          )
      }
    }
  }
  return [...found.values()]
}

function joinBlocks(
  first: ConfiguredService['block'],
  second: ConfiguredService['block'],
): ConfiguredService['block'] {
  // A server whose health checks differ counts twice, so that a request only uses what both directors check.
  const identify = ({ address, port, checkers }: DescribedRealServer): string =>
    JSON.stringify([
      address,
      port,
      checkers.map(hideInChecker).map(each => [each.type, each.port, each.subject, each.virtualHost]),
    ])
  const servers = new Set(first.realServers.map(identify))
  const added = second.realServers.filter(server => !servers.has(identify(server)))
  return added.length === 0 ? first : { ...first, realServers: [...first.realServers, ...added] }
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

/** Real servers and sorry servers of a block. */
export function serversOf({
  realServers,
  sorryServer,
}: ConfiguredService['block']): readonly Pick<DescribedRealServer, 'address' | 'method'>[] {
  return sorryServer === undefined ? realServers : [...realServers, sorryServer]
}

/** The VIPs of all instances of a director. */
export function listOwnVips({ model }: Pick<NamedDirector, 'model'>): string[] {
  return model.instances.flatMap(vipsOf)
}
