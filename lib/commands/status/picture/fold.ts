import { count } from '../../../core/text.ts'
import {
  describeServer,
  isNoteworthy,
  type Mark,
  type Picture,
  type ServerRow,
  type ServiceRow,
} from './picture.ts'

/** A picture that fits its medium. Each `more` is a sentence about what was left out. */
export interface Folded extends Pick<Picture, 'vips' | 'directors'> {
  readonly moreVips: string | undefined
  readonly services: readonly FoldedService[]
  readonly moreServices: readonly string[]
}

export interface FoldedService extends ServiceRow {
  readonly moreServers: string | undefined
  /** Other services with the same trouble. */
  readonly moreAlike: string | undefined
}

export interface Room {
  readonly vips: number
  /** Real servers of one service. */
  readonly servers: number
  /** Lines for all services. */
  readonly lines: number
}

/** Folds what is equal, and what is well. */
export function fold({ vips, directors, services }: Picture, room: Room): Folded {
  const {
    troubled = [],
    well = [],
    'not checked': unchecked = [],
  } = Object.groupBy(services, ({ health }) => health)
  const sorted = [...Map.groupBy(troubled, describeTrouble).values()].toSorted(
    (one, other) => rankOf(one) - rankOf(other),
  )
  // Each of the first faults has its place in the picture, however many services the ones before it affect.
  const leading = new Set([1, 2, 3].map(fault => sorted.find(group => faultsOf(group).includes(fault))))
  const groups = sorted.toSorted((one, other) => Number(leading.has(other)) - Number(leading.has(one)))
  // Beside a fault, healthy services would only distract.
  const quiet = troubled.length > 0 ? [] : [...well, ...unchecked].map(each => [each])
  const shown: FoldedService[] = []
  const listed = new Set<ServiceRow>()
  let lines = 0
  for (const group of [...groups, ...quiet]) {
    const [first, ...others] = group
    if (first === undefined) continue
    const folded = foldService(first, others.length, room.servers)
    lines += 1 + folded.servers.length + Number(folded.moreServers !== undefined) + Number(others.length > 0)
    if (lines > room.lines && shown.length > 0 && !leading.has(group)) break
    shown.push(folded)
    for (const each of [first, ...others]) listed.add(each)
  }
  const describeRest = (rows: readonly ServiceRow[], one: string, several: string) => {
    const { length } = rows.filter(each => !listed.has(each))
    return length === 0 ? [] : `${count(length, 'more service')}, ${length === 1 ? one : several}`
  }
  const otherVips = vips.slice(room.vips).reduce((sum, { addresses }) => sum + addresses.length, 0)
  return {
    vips: vips.slice(0, room.vips),
    moreVips: otherVips === 0 ? undefined : count(otherVips, 'more VIP'),
    directors,
    services: shown,
    moreServices: [
      describeRest(troubled, 'with a problem', 'with problems'),
      describeRest(well, 'well', 'all well'),
      describeRest(unchecked, 'not checked', 'not checked'),
    ].flat(),
  }
}

function describeTrouble({ mark, servers }: ServiceRow): string {
  return JSON.stringify([
    mark,
    servers.filter(isNoteworthy).map(each => [each.name, describeServer(each), each.mark]),
  ])
}

/** The first fault comes first, and then what clients notice. */
function rankOf(group: readonly ServiceRow[]): number {
  return 2 * Math.min(1_000, ...faultsOf(group)) + Number(group[0]?.mark === undefined)
}

function faultsOf([first]: readonly ServiceRow[]): number[] {
  return [first, ...(first?.servers ?? [])].flatMap(each => each?.mark?.fault ?? [])
}

export function foldService(service: ServiceRow, alike: number, most: number): FoldedService {
  const { servers } = service
  const byUrgency = servers.toSorted((one, other) => urgencyOf(other) - urgencyOf(one))
  const kept = new Set(servers.length <= most ? servers : byUrgency.slice(0, most - 1))
  const rest = servers.filter(each => !kept.has(each))
  const troubled = rest.filter(isNoteworthy).length
  const how =
    troubled > 0 ? `, ${troubled} with problems` : rest.every(({ state }) => state === 'up') ? ', all up' : ''
  return {
    ...service,
    servers: servers.filter(each => kept.has(each)),
    moreServers: rest.length === 0 ? undefined : `${count(rest.length, 'more real server')}${how}`,
    moreAlike: alike === 0 ? undefined : `the same for ${count(alike, 'more service')}`,
  }
}

function urgencyOf(server: ServerRow): number {
  return Number(server.mark?.isCause === true) + Number(isNoteworthy(server))
}

/** `CRITICAL, look here`, `WARNING, follows from 2` */
export function describeMark({ state, fault, isCause }: Mark, faults: number): string {
  if (faults === 1) return isCause ? `${state}, look here` : `${state}, follows from it`
  return isCause ? `${state}, fault ${fault}` : `${state}, follows from ${fault}`
}
