import { fix } from '../../core/action.ts'
import { parseHost } from '../../core/endpoint.ts'
import { formatService, type Service } from '../../core/service.ts'
import type { Model, RealServer, VirtualServer, VrrpInstance } from '../../parsers/keepalived/model.ts'
import { servicesOf } from '../../parsers/keepalived/services.ts'
import { objectName } from './name.ts'
import { Refusal } from './refusal.ts'
import type { SiteDirector } from './site.ts'

/** A director of the site file or the command line, with its keepalived.conf. */
export interface DirectorSource {
  readonly given: SiteDirector
  /** The file that was read. */
  readonly path: string
  readonly model: Model
  /** The id for which the @ID lines of the file were read: that of `given`, or one that was concluded from its names. */
  readonly copyId?: string
  /** The ids that the file has lines for, if none of these lines was read. */
  readonly unreadIds?: readonly string[]
}

export interface Director {
  readonly name: string
  /** The address that the monitoring host uses, or a name that it can resolve. */
  readonly address: string
  readonly configId: string | undefined
  /** A copy of its keepalived.conf on the monitoring host that is kept up to date. */
  readonly copy: string | undefined
  /** Its id in that copy. On the director itself, keepalived and the checks take the host name unless `configId` is given. */
  readonly copyId: string | undefined
  readonly model: Model
}

/**
 * Gives each director a name and an address.
 * @param earlier the hosts of an earlier run, whose names stay
 */
export function nameDirectors(sources: readonly DirectorSource[], earlier: ReadonlySet<string>): Director[] {
  const names = chooseNames(sources, earlier)
  return sources.map(({ given, model, copyId }, at) => {
    const name = toHostName(names[at] ?? '')
    const unicast = model.instances.flatMap(({ unicastSource }) => unicastSource?.value ?? [])
    const [other, ...others] = sources.filter(each => each.model !== model)
    const peers = other?.model.instances.flatMap(each => each.unicastPeers.map(({ value }) => value)) ?? []
    return {
      name,
      // Of a pair, each knows the address of the other.
      address: given.address ?? unicast[0] ?? (others.length === 0 ? peers[0] : undefined) ?? name,
      configId: given['config-id'],
      copy: given.copy,
      copyId: copyId ?? given['config-id'],
      model,
    }
  })
}

/** A file is named after the director, too. */
function toHostName(text: string): string {
  return objectName(text).replaceAll(/^\.|[\s/]/g, '_')
}

/** The parts of the path of its keepalived.conf, the last one first. One of them is often its name. */
export function listPathParts({ config }: SiteDirector): string[] {
  return config
    .replace(/\.conf$/, '')
    .split('/')
    .toReversed()
}

/**
 * The names of the site file, otherwise each router_id, configuration id or file. Samples have the same router_id for all:
 * then the ids count, or the first part of the paths that differs, as in `lvs1/keepalived.conf`.
 */
function chooseNames(sources: readonly DirectorSource[], earlier: ReadonlySet<string>): string[] {
  const paths = sources.map(({ given }) => listPathParts(given))
  const ids = sources.map(({ given }) => given['config-id'])
  // The name may become the address, so only a host name is usable.
  const usual = sources.map(
    ({ model }, at) => parseHost(model.global.routerId?.value ?? '') ?? ids[at] ?? paths[at]?.[0],
  )
  const depth = Math.max(...paths.map(({ length }) => length))
  const complete = (choice: readonly (string | undefined)[]) =>
    sources.map(({ given }, at) => given.name ?? choice[at] ?? '')
  const choices = [
    usual,
    ids,
    ...Array.from({ length: depth }, (_, part) => paths.map(path => path[part])),
  ].map(complete)
  // Release 0.1.0 took any router_id.
  const former = complete(sources.map(({ model }, at) => model.global.routerId?.value ?? usual[at]))
  const isDistinct = (names: readonly string[]) => !names.includes('') && new Set(names).size === names.length
  const isKnown = (names: readonly string[]) =>
    isDistinct(names) && names.every(name => name.trim() !== '' && earlier.has(toHostName(name)))
  return [...choices, former].find(isKnown) ?? choices.find(isDistinct) ?? choices[0] ?? []
}

/**
 * A service in the kernel, with the virtual_server block that it comes from. A block can stand for many services. A program
 * on the directors, such as HAProxy, is a service without real servers.
 */
export interface VirtualService {
  /** As in the site file: `192.0.2.10:80`, `[2001:db8::10]:80/udp`, `fwmark 1`, `fwmark 1 IPv6`. */
  readonly key: string
  readonly service: Service
  readonly block: Pick<VirtualServer, 'protocol' | 'realServers' | 'sorryServer' | 'persistence'>
}

const serviceLimit = 20_000

/** The services of all directors, each once. */
export function listVirtualServices(directors: readonly Director[]): VirtualService[] {
  const found = new Map<string, VirtualService>()
  for (const { name, model } of directors) {
    for (const block of model.virtualServers) {
      for (const service of servicesOf(block)) {
        const key = keyOf(service)
        if (!found.has(key)) found.set(key, { key, service, block })
        if (found.size > serviceLimit)
          throw new Refusal(`${name} has more than ${serviceLimit} services, many of them in ${block.name}`, [
            fix('Remove this range of addresses from the copy that you use here'),
          ])
      }
    }
  }
  return [...found.values()]
}

/** The addresses that an instance moves between the directors. */
export function vipsOf({ vips }: VrrpInstance): string[] {
  return vips.map(({ address }) => address)
}

function keyOf(service: Service): string {
  const [kind = '', ...rest] = formatService(service).split(' ')
  if (service.kind === 'fwmark') return ['fwmark', ...rest].join(' ')
  return kind === 'TCP' ? rest.join() : `${rest}/${kind.toLowerCase()}`
}

/** Real servers and sorry servers of a block. */
export function serversOf({
  realServers,
  sorryServer,
}: VirtualService['block']): readonly Pick<RealServer, 'address' | 'method'>[] {
  return sorryServer === undefined ? realServers : [...realServers, sorryServer]
}
