/**
 * Finds the instances, VIPs, services, real servers and trackers that each diagnostic of keepalived.conf concerns, from the
 * blocks around its line.
 */

import { formatService } from '@lvs/host/addresses'
import type { LineMark } from '@lvs/host/data'
import type { ProblemSubjects, Values } from '@lvs/host/findings'
import {
  type Config,
  type Model,
  readSocketAddress,
  type Statement,
  servicesOf,
  type VirtualServer,
  type VrrpInstance,
} from '@lvs/host/keepalived-conf'
import { uniq } from 'es-toolkit/array'
import { listLimit } from '#core/finding.ts'
import { configRules } from '../../rules.ts'
import type { ConfigDiagnostic } from '../facts.ts'

/** The maximum number of names in all lists together. The worst problems come first, so they keep theirs. */
const totalLimit = 16 * listLimit

/** The things that a block or a line defines. */
interface DefinedObjects {
  readonly instances?: readonly VrrpInstance[]
  readonly vips?: readonly { readonly address: string }[]
  readonly servers?: readonly Pick<VirtualServer, 'targets' | 'protocol'>[]
  readonly realServer?: string
  readonly tracker?: string
}

/** Adds to each diagnostic what its blocks define, and the keyword of its line if it has no values. */
export function addAbout(
  diagnostics: readonly ConfigDiagnostic[],
  configs: readonly Pick<Config, 'read'>[],
): ConfigDiagnostic[] {
  if (diagnostics.length === 0) return []
  const marks = diagnostics.flatMap(diagnostic => [diagnostic.mark ?? [], listAffected(diagnostic)].flat())
  const find = indexNestings(configs, marks, listLimit + 1)
  const known = new Map<LineMark, DefinedObjects>()
  for (const { read } of configs) indexModel(read.model, known)
  const budget = { names: totalLimit }
  return diagnostics.map(diagnostic => {
    const { mark, about, values } = diagnostic
    const lines = listAffected(diagnostic).map(find)
    // A line outside of all blocks may concern anything.
    const nestings = lines
      .values()
      .flatMap(each => (each.length === 0 ? [[]] : each))
      .take(listLimit + 1)
      .toArray()
    const defined = nestings.map(nesting => findDefined(nesting, known))
    const lists = defined.length > listLimit ? {} : listNames(defined, budget)
    return {
      ...diagnostic,
      about: { ...lists, ...about },
      values: values ?? (mark && findKeyword(mark, find(mark))),
    }
  })
}

/** Returns the position of a diagnostic and its related positions. */
export function listMarks({ mark, related = [] }: ConfigDiagnostic): LineMark[] {
  return [mark ?? [], related.map(each => each.mark)].flat()
}

/** Returns the positions (marks) that a diagnostic concerns. None if its rule has `leavesBlock`: it may concern anything. */
function listAffected(diagnostic: ConfigDiagnostic): readonly LineMark[] {
  return 'leavesBlock' in configRules[diagnostic.rule] ? [] : (diagnostic.affected ?? listMarks(diagnostic))
}

/** Indexes the objects of the model by their marks. These are the same marks as those of the words in the syntax trees. */
function indexModel(
  { instances, syncGroups, virtualServers }: Model,
  known: Map<LineMark, DefinedObjects>,
): void {
  const define = (members: readonly VrrpInstance[]) => ({
    instances: members,
    vips: members.flatMap(member => member.vips),
  })
  const byName = new Map(instances.map(instance => [instance.name, instance]))
  for (const { mark, members } of syncGroups)
    known.set(mark, define(members.flatMap(({ value }) => byName.get(value) ?? [])))
  for (const instance of instances) {
    const whole = define([instance])
    known.set(instance.mark, whole)
    for (const vip of instance.vips) known.set(vip.mark, { ...whole, vips: [vip] })
  }
  for (const server of virtualServers) {
    const { mark, targets, protocol, realServers } = server
    // Virtual servers with different protocols may share the entry of a group.
    for (const target of targets)
      known.set(target.mark, {
        servers: [...(known.get(target.mark)?.servers ?? []), { targets: [target], protocol }],
      })
    const servers = [server]
    known.set(mark, { servers })
    for (const real of realServers) known.set(real.mark, { servers, realServer: real.address })
  }
}

const trackerBlocks = ['vrrp_script', 'vrrp_track_process', 'track_file', 'vrrp_track_file']

function findDefined(nesting: Nesting, known: ReadonlyMap<LineMark, DefinedObjects>): DefinedObjects {
  const found = nesting.map(({ words }) => known.get(words[0].mark)).findLast(each => each !== undefined)
  const [outermost] = nesting
  if (found !== undefined || outermost === undefined) return found ?? {}
  if (trackerBlocks.includes(outermost.keyword)) return { tracker: outermost.words[1]?.text }
  return outermost.keyword === 'virtual_server' ? readIgnoredServer(outermost) : {}
}

/** Reads a virtual server that keepalived ignores from its statement, because the model lacks it. */
function readIgnoredServer({ words: [{ mark }, address, port], block }: Statement): DefinedObjects {
  const place = address && readSocketAddress(address, port)
  if (place === undefined || 'refused' in place) return {}
  const written = block?.statements
    .findLast(({ keyword }) => keyword === 'protocol')
    ?.words[1]?.text.toUpperCase()
  // Without a valid protocol, keepalived uses UDP.
  const protocol = written === 'TCP' || written === 'SCTP' ? written : 'UDP'
  const target = { ...place, kind: 'address', first: place.address, last: place.address, mark } as const
  return { servers: [{ targets: [target], protocol }] }
}

function listNames(all: readonly DefinedObjects[], budget: { names: number }): ProblemSubjects {
  /** Lists the names of one kind. If a block has none, it concerns all of that kind, and so does the whole problem. */
  const list = <Key extends keyof DefinedObjects>(
    key: Key,
    name: (things: NonNullable<DefinedObjects[Key]>) => IteratorObject<string>,
  ) => {
    const things = all.map(each => each[key]).filter(each => each !== undefined)
    if (things.length < all.length) return undefined
    const limit = Math.max(0, Math.min(listLimit, budget.names))
    const names = new Set(things)
      .values()
      .flatMap(name)
      .take(limit + 1)
      .toArray()
    budget.names -= names.length
    return names.length === 0 || names.length > limit ? undefined : uniq(names)
  }
  return {
    instances: list('instances', instances => instances.values().map(({ name }) => name)),
    vips: list('vips', vips => vips.values().map(({ address }) => address)),
    services: list('servers', servers => servers.values().flatMap(servicesOf).map(formatService)),
    realServers: list('realServer', address => [address].values()),
    trackers: list('tracker', name => [name].values()),
  }
}

/** Returns the keyword at a position. The trees contain only keywords that keepalived knows, so none of them is a secret. */
function findKeyword({ line, column }: LineMark, nestings: readonly Nesting[]): Values | undefined {
  const found = nestings.find(nesting =>
    nesting.at(-1)?.words.some(({ mark }) => mark.line === line && mark.column === column),
  )
  const isValue = (found?.at(-2)?.block?.kind ?? 'statements') !== 'statements'
  return found && { keyword: found.at(isValue ? -2 : -1)?.keyword }
}

/** A statement after the blocks that enclose it, the outermost first. */
type Nesting = readonly Statement[]

/**
 * Finds the blocks that enclose some marks, in one pass over the statements.
 * @param limit a line keeps at most this many statements
 * @returns the innermost statements at the line of a mark. A sequence or a definition can put several on one line
 */
export function indexNestings(
  configs: readonly Pick<Config, 'read'>[],
  marks: readonly LineMark[],
  limit: number,
): (mark: LineMark) => readonly Nesting[] {
  const files = new Map<string, Map<number, Nesting[]>>()
  for (const { file, line } of marks) files.getOrInsertComputed(file, () => new Map()).set(line, [])
  const open: Statement[] = []
  const visit = (statement: Statement) => {
    const { file, line } = statement.words[0].mark
    const { statements = [], close } = statement.block ?? {}
    open.push(statement)
    // Inner statements may be in an included file, so no block can be skipped.
    for (const inner of statements) visit(inner)
    const lines = files.get(file)
    const last = close?.file === file ? close.line : line
    for (let at = line; lines !== undefined && at <= last; at++) {
      const found = lines.get(at)
      if (found !== undefined && found.length < limit && !found.at(-1)?.includes(statement))
        found.push([...open])
    }
    open.pop()
  }
  for (const { read } of marks.length === 0 ? [] : configs) {
    const { vrrp, checker, bfd } = read.parsed.trees
    for (const statement of [vrrp, checker, bfd].flatMap(tree => tree.statements)) visit(statement)
  }
  return ({ file, line }) => files.get(file)?.get(line) ?? []
}
