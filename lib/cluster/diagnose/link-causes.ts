import { isNamed } from '../../checks/dependencies.ts'
import type { Part } from '../../core/part.ts'
import type { Subjects } from '../address-index.ts'
import { doOverlap, type Graph, isShared, type Node } from './graph.ts'
import { isMistakeInFile } from './rule-index.ts'
import { doClientsNotice, isOutage, type Statement } from './statements.ts'

/** A problem on something that a symptom depends on. */
export interface Link {
  readonly cause: Statement
  /** `none`: its rule says that it cannot be the cause. */
  readonly certainty: 'certain' | 'possible' | 'none'
  /** It only explains the share of these real servers. */
  readonly servers?: ReadonlySet<string>
}

/** A statement has a gap for each of its services or VIPs. It is explained if causes fill all of them. */
export interface Gap {
  readonly links: readonly Link[]
  /** Each of these real servers needs a cause, unless one cause concerns them all. */
  readonly servers: ReadonlySet<string>
}

/** A problem of these parts only hurts the real servers that it names. */
const ofSomeServers: readonly Part[] = [
  ...(['host', 'program', 'delivery', 'tunnel', 'gateway'] as const),
  ...(['way', 'health check', 'member', 'answers', 'other'] as const),
]
/** A problem of these parts hurts all VIPs, even if it names one. */
const forAllVips: readonly Part[] = ['host', 'reach', 'way', 'health check', 'gateway']
/** What clients get deserves even an uncertain cause. */
const ofClients: readonly (Part | undefined)[] = ['service', 'content', 'VIP']

/** Finds the possible causes of each statement. */
export function linkCauses(statements: readonly Statement[], graph: Graph): Map<Statement, Gap[]> {
  const located = new Map<string, Statement[]>()
  const keyOf = (part: Part, host: string | undefined) => (host === undefined ? part : `${part}/${host}`)
  for (const each of statements)
    for (const part of listBroken(each))
      for (const host of isShared(part) ? [undefined] : [each.host, each.peer ?? []].flat())
        located.getOrInsert(keyOf(part, host), []).push(each)
  const findAt = ({ part, hosts = [] }: Node) =>
    (isShared(part) ? [undefined] : hosts).flatMap(host => located.get(keyOf(part, host)) ?? [])
  const naming = statements.filter(({ explains }) => explains !== undefined)
  const unhealthy = new Set(
    statements.flatMap(({ shows, servers = [] }) =>
      shows === 'member' || shows === 'pool' ? [...servers] : [],
    ),
  )

  const findGaps = (symptom: Statement): Gap[] => {
    const named = naming.filter(cause => cause !== symptom && isNamed(cause, symptom))
    if (symptom.shows === undefined && named.length === 0) return []
    return listShares(symptom).map(share => {
      const subjects = graph.complete(share)
      const start = findStart(symptom, subjects)
      // If the directors do not reach a real server either, the way from the monitoring host is not the cause.
      const isDown =
        symptom.shows === 'reach' && symptom.place === 'real server' && unhealthy.has(symptom.host)
      const nodes =
        start === undefined
          ? []
          : [...graph.walk(start)].filter(({ hosts }) => !isDown || hosts === start.hosts)
      const links = [
        ...nodes.flatMap(node => findAt(node).flatMap(cause => linkAt(node, cause, symptom) ?? [])),
        ...named.flatMap(cause => linkByName(cause, symptom, subjects) ?? []),
      ]
      return { links, servers: listNeeded(symptom, subjects, graph) }
    })
  }
  return new Map(statements.map(each => [each, findGaps(each)]))
}

function listBroken({ breaks, state, check, rule, peer, place }: Statement): Part[] {
  const file = peer === undefined && isMistakeInFile(check, rule) ? (['file'] as const) : []
  if (state === 'UNKNOWN' || place === 'service') return [...(breaks ?? []), ...file]
  return [
    ...(breaks ?? (place === 'VIP' ? ['VIP' as const] : [])),
    ...file,
    ...(place === 'VIP' ? [] : ['other' as const]),
  ]
}

/** A statement about real servers is explained server by server, and any other one by service or by VIP. */
function listShares(symptom: Statement): Subjects[] {
  const { servers, services, vips } = symptom
  if (servers !== undefined) return [symptom]
  if (services?.size)
    return [...services].map(service => ({
      ...symptom,
      services: new Set([service]),
      vips: service.vip === undefined ? vips : new Set([service.vip]),
    }))
  return vips === undefined ? [symptom] : [...vips].map(vip => ({ ...symptom, vips: new Set([vip]) }))
}

function findStart({ shows: part, host, place }: Statement, subjects: Subjects): Node | undefined {
  if (part === undefined) return undefined
  const hosts = place === 'service' ? [...(subjects.servers ?? [])] : [host]
  return { part, hosts, subjects, isCertain: true }
}

function linkAt({ part, subjects, isCertain }: Node, cause: Statement, symptom: Statement): Link | undefined {
  // Two symptoms of one part do not explain each other.
  if (cause.shows === symptom.shows || isNamed(symptom, cause)) return undefined
  const isPartial = ofSomeServers.includes(part)
  // The instances of a problem already tell which VIPs need its interface or tracker.
  const tracked =
    cause.instances !== undefined && isShared(symptom.shows) ? [] : (['interfaces', 'trackers'] as const)
  const kinds = [
    ...(['services'] as const),
    ...(isPartial ? (['servers'] as const) : []),
    ...(forAllVips.includes(part) ? [] : (['vips', 'instances'] as const)),
    ...(part === 'interface' || part === 'tracker' || (part === 'other' && cause.place === 'director')
      ? tracked
      : []),
  ]
  if (part !== 'file' && !doOverlap(cause, subjects, kinds)) return undefined
  const servers = isPartial ? cause.servers : undefined
  if (part === 'other' && cause.breaks?.includes('other') === false) return { cause, certainty: 'none' }
  // A notify script is not tracked.
  const isGuess = part === 'tracker' && cause.trackers === undefined && symptom.shows !== 'tracker'
  if (
    (isCertain && !isGuess) ||
    (part === 'other' && doClientsNotice(cause) && ofClients.includes(symptom.shows))
  )
    return { cause, certainty: 'certain', servers }
  // A real server that fails when it is asked directly needs no guess about the director.
  const isUseful =
    ofClients.includes(symptom.shows) && (symptom.servers === undefined || servers !== undefined)
  return { cause, certainty: isUseful ? 'possible' : 'none', servers }
}

/** For the effects that a rule names itself. */
function linkByName(cause: Statement, effect: Statement, subjects: Subjects): Link | undefined {
  const isAboutServers =
    cause.servers !== undefined && subjects.servers !== undefined && effect.place !== 'VIP'
  const isOfHost = ({ place, peer }: Statement) =>
    (place === 'director' || place === 'real server') && peer === undefined
  const staysOnHost =
    effect.place === 'real server' ||
    (isOfHost(cause) && isOfHost(effect) && !isShared(effect.shows) && !isAboutServers)
  // A real server may fail on one port only.
  if (cause.place === 'service' && effect.place === 'service' && effect.servers === undefined)
    return undefined
  if (staysOnHost && cause.host !== effect.host) return undefined
  if (!doOverlap(cause, subjects, isAboutServers ? ['servers'] : ['vips', 'instances'])) return undefined
  return { cause, certainty: 'certain', servers: isAboutServers ? cause.servers : undefined }
}

function listNeeded(
  symptom: Statement,
  { services = new Set() }: Subjects,
  { index }: Graph,
): ReadonlySet<string> {
  // A scheduler that hashes sends all connections of one client to the same real server.
  const isSpread = [...services].every(({ scheduler = '' }) => !/^[smd]h$|^lblc/.test(scheduler))
  const needsAll =
    (isOutage(symptom) && isSpread) || (symptom.shows === 'pool' && symptom.servers === undefined)
  return needsAll
    ? new Set([...services].flatMap(each => index.serversOf(each)))
    : (symptom.servers ?? new Set())
}
