import type { Balancer } from '../../../balancers/balancer.ts'
import { type Server, type serverStates, summarizeServer } from '../../../balancers/tree.ts'
import type { Cluster } from '../../../cluster/model/cluster.ts'
import { findRole } from '../../../cluster/model/hosts.ts'
import { nameService } from '../../../cluster/model/names.ts'
import type { Director, Service, Vip } from '../../../cluster/model/parts.ts'
import type { Statement } from '../../../cluster/model/problem.ts'
import type { Story } from '../../../cluster/tell/story.ts'
import { type State, severity, worst } from '../../../core/state.ts'
import { joinWords } from '../../../core/text.ts'

/** A cluster as operators sketch it, from the clients to the real servers. */
export interface Picture {
  readonly vips: readonly VipGroup[]
  /** In the order of the site file or the command line, so that a failover moves no host. */
  readonly directors: readonly DirectorBox[]
  readonly services: readonly ServiceRow[]
}

/** Something is wrong here. */
export interface Mark {
  readonly state: State
  /** The number of the fault, from 1. */
  readonly fault: number
  /** Otherwise it is a consequence. */
  readonly isCause: boolean
}

interface Marked {
  readonly mark?: Mark | undefined
}

export interface VipGroup extends Marked {
  readonly addresses: readonly string[]
  /** `on lvs1`, `on no director` */
  readonly holder: string
  /** The names of the directors that have them. */
  readonly holders: readonly string[]
}

export interface DirectorBox extends Marked {
  readonly name: string
  /** `MASTER`, `MASTER 2, BACKUP 1`, `no answer` */
  readonly role: string
  /** It has a VIP, or does not use VRRP. */
  readonly isActive: boolean
}

export interface ServiceRow extends Marked {
  /** As formatService() writes it. */
  readonly key: string
  readonly name: string
  /** `wlc DR` */
  readonly settings: string
  readonly health: 'well' | 'troubled' | 'not checked'
  readonly servers: readonly ServerRow[]
}

export interface ServerRow extends Marked {
  readonly name: string
  readonly weight: number | undefined
  /** In the IPVS table, or in a proxy. `unused`: its weight is 0. `standby`: a sorry server or a backup that is not needed. */
  readonly state: (typeof serverStates)[number] | 'unused' | 'missing' | 'sorry server' | 'stray'
  /** A direct request to it has failed. */
  readonly fails?: true
  /** Percent of the connections of its service; undefined without any. */
  readonly share: number | undefined
}

export function drawPicture(story: Story): Picture {
  const { cluster } = story
  const { directors } = cluster
  const marks = placeMarks(story)
  const services = cluster.services.map(service => drawService(service, marks, cluster))
  return {
    vips: groupVips(cluster, marks),
    directors: directors.map(each => ({
      name: each.name,
      role: describeRole(each, cluster) + (each.isPlanned ? ', planned' : ''),
      isActive: each.isActive,
      mark: marks.get(`host ${each.name}`) ?? marks.get('directors'),
    })),
    services,
  }
}

type Marks = ReadonlyMap<string, Mark>

/** By `directors`, `host NAME`, `vip ADDRESS`, `service KEY`, `server NAME` and `server NAME KEY`. The first fault wins. */
function placeMarks({ causes }: Story): Marks {
  const marks = new Map<string, Mark>()
  const add = (statements: readonly Statement[], fault: number, isCause: boolean) => {
    for (const statement of statements.toSorted((one, other) => severity(one.state) - severity(other.state)))
      for (const key of listPlaces(statement, isCause))
        marks.getOrInsert(key, { state: statement.state, fault, isCause })
  }
  // A director must not look better than the outage that it causes.
  for (const [at, { cause, alike, state }] of causes.entries())
    add(
      alike.map(each =>
        each.place === 'director' && each.state === cause.state ? { ...each, state } : each,
      ),
      at + 1,
      true,
    )
  for (const [at, { consequences }] of causes.entries()) add(consequences, at + 1, false)
  // A service must not look better than in the alarm about clients.
  for (const [at, { harms }] of causes.entries()) {
    for (const { target, state } of harms) {
      if (typeof target === 'string') continue
      const known = marks.get(`service ${target.key}`) ?? { state, fault: at + 1, isCause: false }
      marks.set(`service ${target.key}`, { ...known, state: worst([known.state, state]) })
    }
  }
  return marks
}

function listPlaces(
  {
    about,
    values,
    place,
    host,
    peer,
    check,
    vips = new Set(),
    services = new Set(),
    servers = new Set(),
  }: Statement,
  isCause: boolean,
): string[] {
  if (place === 'VIP') return [...vips].map(vip => `vip ${vip}`)
  if (place === 'monitoring host' && check === 'check_keepalived_config') return ['directors']
  if (place === 'real server') return [`server ${host}`]
  const keys = [...services].map(({ key }) => key)
  const ofServers = [...servers].flatMap(name =>
    keys.length === 0 ? `server ${name}` : keys.map(key => `server ${name} ${key}`),
  )
  if (place === 'service') return [...keys.map(key => `service ${key}`), ...(isCause ? ofServers : [])]
  // A director that reports the fault of another host is not broken.
  if (!isCause) return []
  if (about.backEnds !== undefined && values.witnesses === undefined) return ofServers
  const hosts = [host, peer ?? []].flat().map(name => `host ${name}`)
  return [...hosts, ...(servers.size > 0 ? ofServers : keys.map(key => `service ${key}`))]
}

function groupVips({ vips, isOneHost }: Cluster, marks: Marks): VipGroup[] {
  const describe = ({ holders, instances, isCertain }: Vip) => {
    if (holders.length > 0) return `on ${joinWords(holders, 2)}`
    if (isOneHost) return instances.size > 0 ? 'not on this host' : ''
    return isCertain ? 'on no director' : 'holder unknown'
  }
  const draw = (vip: Vip) => ({
    holder: describe(vip),
    holders: vip.holders,
    mark: marks.get(`vip ${vip.address}`),
  })
  return [...Map.groupBy(vips, vip => JSON.stringify(draw(vip))).values()]
    .flatMap(same =>
      same.slice(0, 1).map(first => ({ addresses: same.map(({ address }) => address), ...draw(first) })),
    )
    .toSorted((one, other) => Number(other.mark !== undefined) - Number(one.mark !== undefined))
}

function describeRole(director: Director, { directors }: Cluster): string {
  if (!director.agent.or(false)) return 'no answer'
  const instances = director.instances.or(undefined)
  // A broken keepalived.conf has no instances either.
  if (directors.every(each => each.instances.or([]).length === 0) && instances !== undefined)
    return 'without VRRP'
  const known = instances?.map(findRole).filter(role => role !== 'unknown') ?? []
  const roles = [...Map.groupBy(known, role => (role === 'stopped' ? 'no keepalived' : role))]
  return (
    roles.map(([role, { length }]) => (roles.length === 1 ? role : `${length} ${role}`)).join(', ') ||
    'role unknown'
  )
}

function drawService(service: Service, marks: Marks, { directors, isOneHost }: Cluster): ServiceRow {
  const { key, vip, pools, branches, test } = service
  const proxy: Balancer | undefined = branches[0]?.balancer.proxy && branches[0].balancer
  const all: Server[] = pools.flatMap(({ servers }) => servers)
  const distinct: Server[] = proxy ? [...new Map(all.map(each => [each.name, each])).values()] : all
  const servers: ServerRow[] = drawServers(distinct, key, proxy !== undefined, marks)
  const isLost: boolean = pools.some(({ isMissing }) => isMissing)
  const mark = marks.get(`service ${key}`)
  const isAsked: boolean = test === 'asked' || directors.length === 0
  // One host sends no requests, so its table counts. But that says nothing about a service whose VIP does not work.
  const isKnown = isAsked || (isOneHost && branches.length > 0 && !marks.has(`vip ${vip}`))
  const isTroubled = mark !== undefined || isLost || servers.some(isNoteworthy)
  return {
    key,
    name: nameService(service),
    settings: isLost ? 'not in the table' : (pools.length > 0 && proxy?.name) || (pools[0]?.settings ?? ''),
    health: isTroubled ? 'troubled' : isKnown ? 'well' : 'not checked',
    servers: isLost ? servers.filter(each => each.mark !== undefined) : servers,
    mark,
  }
}

function drawServers(servers: readonly Server[], key: string, isOfProxy: boolean, marks: Marks): ServerRow[] {
  const countOf = ({ entries, connections }: Server): number | undefined =>
    isOfProxy ? connections : entries
  const total: number = servers.reduce((sum, each) => sum + (countOf(each) ?? 0), 0)
  return servers.map(server => {
    const { name, weight, configuredWeight, defect } = server
    const state: ServerRow['state'] = isOfProxy ? stateOfBackEnd(server) : stateInTable(server)
    const count: number | undefined = countOf(server)
    const ofHost: Mark | undefined =
      isOfProxy || state === 'standby' ? undefined : marks.get(`server ${name}`)
    return {
      name,
      weight: weight ?? configuredWeight,
      state,
      ...(defect?.kind === 'direct request' && { fails: true }),
      share: total === 0 || count === undefined ? undefined : Math.round((100 * count) / total),
      mark: marks.get(`server ${name} ${key}`) ?? ofHost,
    }
  })
}

function stateOfBackEnd(server: Server): ServerRow['state'] {
  const state = summarizeServer(server)
  return state === 'up' && server.whyUnused === 'backup' ? 'standby' : state
}

/** The table shows where clients go, but not whether they get an answer. */
function stateInTable({ inUse, whyUnused, isBackup, isStray }: Server): ServerRow['state'] {
  if (inUse === 'unknown') return 'unknown'
  if (isStray) return 'stray'
  if (inUse === 'yes') return isBackup ? 'sorry server' : 'up'
  return whyUnused === 'missing' ? 'missing' : whyUnused === 'weight 0' ? 'unused' : 'standby'
}

/** The table only shows that the director uses a real server. `up` would also claim that it works. */
export function describeServer({ state, fails, mark }: ServerRow): ServerRow['state'] | 'fails' | 'in use' {
  if (fails && (state === 'up' || state === 'unknown')) return 'fails'
  return state === 'up' && mark !== undefined ? 'in use' : state
}

/** The picture must not fold this real server away. */
export function isNoteworthy({ state, fails, mark }: ServerRow): boolean {
  return mark !== undefined || fails || !['up', 'standby', 'unknown'].includes(state)
}
