/** Converts the values of a site file from how people type them to what the schema expects, before validation. */

import { resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import {
  configOptions,
  conflictOptions,
  directorOptions,
  dnsOptions,
  driftOptions,
  httpOptions,
  pingOptions,
  realServerOptions,
  tcpOptions,
  udpOptions,
} from '@lvs/checks/options'
import { file, type Option, type OptionTable, type OptionValueType } from '@lvs/plugin'
import { commonOptions } from '@lvs/plugin/runner'
import { type Path, type SiteSchemaNode, shapeBelow } from './site-shape.ts'
import { percentWithUnit, readSeconds, typedText, Unquoted } from './site-typing.ts'
import { doubtText } from './site-values.ts'

export interface SiteReader {
  /** The home directory of the user who reads the file. It replaces `~`. */
  readonly home?: string
  /** The options of further checks that run on the monitoring host, by their names. */
  readonly otherChecks?: ReadonlyMap<unknown, OptionTable>
}

/** What is needed to resolve paths and to report problems while reading one site file. */
interface SiteContext extends SiteReader {
  readonly folder: string
  /** Records a note about a doubtful value that is used anyway. */
  doubt(path: Path, problem: string): void
  /** Returns the error for a value that has no certain meaning. */
  refuse(path: Path, problem: string): Error
}

/**
 * Reads a value as it was meant: an item as a list, `"5666"` and `30s` as numbers, `01` as a text, `no` as false, and an
 * empty line as the default. The schema refuses what remains wrong.
 * @throws UserError
 */
export function coerceSiteValue(
  value: unknown,
  shape: SiteSchemaNode | undefined,
  path: Path,
  context: SiteContext,
): unknown {
  // The recursion ends where the schema ends, because with an alias, a value can contain itself.
  if (shape === undefined) return value
  // Only the value of an option of a check has several possible types in the schema.
  if (shape.anyOf !== undefined) return adaptOption(value, path, context)
  const text: string | undefined = typedText(value)
  if (shape.type === 'array' && (text !== undefined || Array.isArray(value)))
    return [value]
      .flat()
      .flatMap(each => splitItems(each, shape.items))
      .map((each, at) => coerceSiteValue(each, shape.items, [...path, at], context))
  if (text !== undefined) return adaptText(text, value, shape, path, context)
  if (shape.type !== 'object' || Array.isArray(value)) return value ?? undefined
  return Object.fromEntries(
    Object.entries(value ?? {})
      .map(([key, each]) => [key, coerceSiteValue(each, shapeBelow(shape, key), [...path, key], context)])
      .filter(([, each]) => each !== undefined),
  )
}

/** Splits `admins, ops` into two items, unless an item may contain a comma. */
function splitItems(item: unknown, { pattern, allOf = [] }: SiteSchemaNode = {}): unknown[] {
  if (typeof item !== 'string' || !item.includes(',')) return [item]
  const patterns: string[] = [pattern, ...allOf.map(node => node.pattern)].flatMap(each => each ?? [])
  // The sample text shows whether the patterns of an item allow a comma.
  if (patterns.every(pattern => new RegExp(pattern).test('a=b,c'))) return [item]
  return item.split(',').map(part => part.trim())
}

function adaptText(
  text: string,
  value: unknown,
  shape: SiteSchemaNode,
  path: Path,
  context: SiteContext,
): unknown {
  switch (shape.type) {
    case 'number':
    case 'integer':
      if (value instanceof Unquoted) return value.value
      if (/^\d+(?:\.\d+)?$/.test(text)) return Number(text)
      if (shape.format === 'percent' && percentWithUnit.test(text)) return Number.parseFloat(text)
      return (shape.format === 'seconds' ? readSeconds(text) : undefined) ?? text
    case 'boolean':
      return readYesOrNo(text) ?? text
    default: {
      if (shape.format === 'limits') return readEnabled(text)
      if (shape.format === 'path') return resolveLocal(text, path, context)
      const problem: string | undefined = doubtText(shape.format, text)
      if (problem !== undefined) context.doubt(path, problem)
      return shape.enum?.find(word => word === text.toLowerCase()) ?? text
    }
  }
}

/** Resolves the path of a file on the monitoring host. */
function resolveLocal(text: string, path: Path, { folder, home, doubt }: SiteContext): string {
  const [, rest] = /^(?:~|\$HOME|\$\{HOME\})(\/.*|$)/.exec(text) ?? []
  if (rest !== undefined || text.startsWith('~'))
    doubt(path, 'write the full path: the home directory differs for the user of the monitoring system')
  if (rest !== undefined) return home === undefined ? text : home + rest
  // The `config` of a director stays as it was typed, because the director may be named after a part of this path.
  const isKept: boolean =
    text === '' || text.startsWith('/') || (path[0] === 'directors' && path[2] === 'config')
  return isKept ? text : resolve(folder, text)
}

function readYesOrNo(text: string): boolean | undefined {
  if (/^(?:true|yes|y|on|1)$/i.test(text)) return true
  return /^(?:false|no|n|off|0)$/i.test(text) ? false : undefined
}

/** Reads `on`, `off` and similar words as `{ enabled }`. `1` may be meant as a threshold, so only words count. */
function readEnabled(text: string): { readonly enabled: boolean } | string {
  const enabled: boolean | undefined = /^(?:none|disabled?)$/i.test(text) ? false : readYesOrNo(text)
  return enabled === undefined || /^\d/.test(text) ? text : { enabled }
}

/** The options of some checks, and whether these run on the monitoring host. */
interface OptionTarget {
  readonly tables: readonly OptionTable[]
  readonly isLocal: boolean
}

const service: OptionTarget = { tables: [httpOptions, tcpOptions, dnsOptions, udpOptions], isLocal: true }
const hostCheck: OptionTarget = { tables: [directorOptions, realServerOptions], isLocal: true }
const optionTargets = new Map<unknown, OptionTarget>([
  ['check_vip_service', service],
  ['check_vip_ping', { tables: [pingOptions], isLocal: true }],
  ['check_lvs_director', { tables: [directorOptions], isLocal: false }],
  ['check_lvs_realserver', { tables: [realServerOptions], isLocal: false }],
  ['check_ipvs_drift', { tables: [driftOptions], isLocal: false }],
  ['check_keepalived_config', { tables: [configOptions], isLocal: false }],
  ['check_vip_conflict', { tables: [conflictOptions], isLocal: false }],
])

/**
 * Reads the value of an option of a check as it was meant. Later steps refuse unknown options and invalid values.
 * @param path its place in the site file, which ends with its name
 * @throws UserError
 */
function adaptOption(value: unknown, path: Path, context: SiteContext): unknown {
  const [section] = path
  const check = path.at(-2) === 'pool' ? 'check_ipvs_drift' : path.at(-2)
  const other: OptionTable | undefined = context.otherChecks?.get(check)
  const ofCheck = other === undefined ? optionTargets.get(check) : { tables: [other], isLocal: true }
  const receiver = section === 'host-check' ? hostCheck : check === 'options' ? service : ofCheck
  const name = String(path.at(-1))
  const tables: readonly OptionTable[] = [...(receiver?.tables ?? []), commonOptions]
  const option: Option | undefined = tables.find(table => Object.hasOwn(table, name))?.[name]
  if (value === null)
    throw context.refuse(path, 'the value is missing: use yes or no for a flag, and quotes for a text')
  const switched: boolean | undefined = readSwitch(value, option)
  if (switched === false && (option?.type === 'single' || option?.type === 'many'))
    throw context.refuse(path, `expected ${option.kind.expected}: only a flag can be switched off`)
  if (switched !== undefined) return switched
  const adaptOne = (each: unknown): unknown => {
    const text: string | undefined = typedText(each)
    if (text === undefined || option === undefined || !('kind' in option)) return text ?? each
    const { kind } = option
    if (kind.parse !== file.parse) return respell(text, each instanceof Unquoted ? each.value : text, kind)
    if (text === '' || text.startsWith('/') || isProgramName(text, kind)) return text
    if (name === 'auth-file' && text.includes(':'))
      throw context.refuse(path, 'expected the path of a file that contains USER:PASSWORD')
    if (receiver?.isLocal) return resolveLocal(text, path, context)
    context.doubt(path, 'write the full path: this check runs on another host')
    return text
  }
  return Array.isArray(value) ? value.map(adaptOne) : adaptOne(value)
}

/**
 * Reads the value of an option as on or off. Returns undefined if it is a text or a number for this option.
 * The type `maybe` is an option with an optional value, and `count` one like -v.
 */
function readSwitch(value: unknown, option: Option | undefined): boolean | undefined {
  const text: string = typedText(value) ?? ''
  if (option?.type === 'flag') return readYesOrNo(text)
  // `string: true` searches for this word, but `url: true` is a mistake that the check of the option names.
  if (option !== undefined && 'kind' in option && option.kind.parse(text) !== undefined) return undefined
  if (value instanceof Unquoted && typeof value.value === 'boolean') return value.value
  return (option?.type === 'maybe' || option?.type === 'count') && /^\D/.test(text)
    ? readYesOrNo(text)
    : undefined
}

function isProgramName(text: string, { placeholder }: OptionValueType<unknown>): boolean {
  return placeholder === 'PROGRAM' && !text.includes('/')
}

/** Gives a number or a time its usual spelling: `5.0` and `5s` become `5`. A text stays as it was typed. */
function respell(text: string, value: unknown, kind: OptionValueType<unknown>): string {
  const typed: unknown = kind.parse(text)
  const isTime: boolean = typed === undefined && ['SECONDS', 'TIME'].includes(kind.placeholder)
  const number: unknown = (isTime ? readSeconds(text) : undefined) ?? value
  if (typeof number !== 'number') return text
  const plain: unknown = kind.parse(String(number))
  const isSame: boolean =
    typed === undefined ? plain !== undefined && typeof plain !== 'string' : isDeepStrictEqual(typed, plain)
  return isSame ? String(number) : text
}
