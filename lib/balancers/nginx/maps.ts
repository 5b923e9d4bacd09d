/**
 * Evaluates the `map` blocks of nginx. A map often lists all values of a variable.
 * Then the file shows each pool that a target with this variable may choose.
 */
import { matchesName } from '#pools/tree.ts'
import { type Directive, select } from './directives.ts'

export interface ValueMap {
  /** True if the keys are the names of websites. */
  readonly isByName: boolean
  /** The values by their keys, including `default`. */
  readonly values: ReadonlyMap<string, string>
  /** The keys with a wildcard, and the regular expressions. */
  readonly patterns: readonly string[]
}

/** The maps by their variables. */
export type ValueMaps = ReadonlyMap<string, ValueMap>

/** The maximum number of patterns in a map, because each website is compared with each of them. */
const maxPatterns: number = 100

export function readMaps(module: readonly Directive[]): ValueMaps {
  return new Map(select(module, 'map').map(directive => [directive.words[2] ?? '', readMap(directive)]))
}

function readMap({ words: [, source = ''], block = [] }: Directive): ValueMap {
  const values = new Map<string, string>()
  for (const {
    words: [key = '', value],
  } of block)
    if (value !== undefined) values.set(key, value)
  return {
    isByName: /^\$(?:host|http_host|ssl_(?:preread_)?server_name)$/.test(source),
    values,
    patterns: [...values.keys()].filter(key => /^[~.]|\*/.test(key)),
  }
}

/** The map of the first variable in a target. */
export function findMap(target: string, maps: ValueMaps): ValueMap | undefined {
  return maps.get(/\$\w+/.exec(target)?.[0] ?? '')
}

/**
 * Lists the targets that the requests for this name may get. `name` is undefined for any name.
 * A target without a map, or with too large a one, stays as it is.
 */
export function expandTarget(target: string, name: string | undefined, maps: ValueMaps): string[] {
  const map: ValueMap | undefined = findMap(target, maps)
  if (map === undefined || (map.isByName ? map.patterns.length : map.values.size) > maxPatterns)
    return [target]
  const keys: string[] = map.isByName ? chooseKeys(map, name) : [...map.values.keys()]
  const values = new Set<string>(keys.flatMap(key => map.values.get(key) || []))
  return [...values].map(value => target.replace(/\$\w+/, () => value))
}

/**
 * Lists the keys of a map that may match a name. nginx prefers the name itself, then a wildcard, then a regular expression.
 * The check evaluates no regular expression.
 */
function chooseKeys({ values, patterns }: ValueMap, name: string | undefined): string[] {
  const own: string | undefined = name && [name, `.${name}`].find(key => values.has(key))
  if (own) return [own]
  const wildcards: string[] = patterns.filter(key => matchesName(key.replace(/^\./, '*.'), name ?? ''))
  return wildcards.length > 0 ? wildcards : [...patterns.filter(key => key.startsWith('~')), 'default']
}
