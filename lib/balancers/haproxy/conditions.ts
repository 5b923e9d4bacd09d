/** The conditions of rules in haproxy.cfg (configuration.txt of HAProxy, chapter 7), as far as they choose a website. */
import { uniq } from 'es-toolkit/array'
import { type ProxyListener, readHostName } from '#proxy/proxy.ts'
import { type HaproxyLine, type HaproxySection, listFollowing, select } from './sections.ts'

/** What all connections of a bind line have in common. */
export interface Bind extends Pick<ProxyListener, 'ports'> {
  readonly usesTls: boolean
}

/** The requests that meet one alternative of a condition. */
export interface AclMatch {
  /** The host names. Empty: any name. */
  readonly names: readonly string[]
  /** The path as it is written. Absent: any path. */
  readonly path?: string | undefined
  /** True if each request with such a name and path meets the condition. */
  readonly isCertain: boolean
}

export const everything: AclMatch = { names: [], isCertain: true }

const ofName = /^(?:(?:req\.)?f?hdr(?:_(\w+))?\(host\)|(?:ssl_fc_sni|req[._]ssl_sni)(?:_(\w+))?)(?:,|$)/i
const ofPath = /^(?:path|url)(?:_(\w+))?(?:,|$)/
const maxAlternatives: number = 100

export function fetchesName(sample: string): boolean {
  return ofName.test(sample)
}

export function fetchesPath(sample: string): boolean {
  return ofPath.test(sample)
}

/** Lists the files that `-f` names in tests of the host name. */
export function listNameLists(line: HaproxyLine): string[] {
  return line.some(fetchesName) ? listFollowing(line, '-f') : []
}

/** The regular expressions and parts of names in the tests of a line. */
export function listNamePatterns(line: HaproxyLine): string[] {
  const start: number = line.findIndex(fetchesName)
  const end: number = line.indexOf('}', start)
  if (start < 0) return []
  const [sample = '', ...rest] = line.slice(start, end < 0 ? undefined : end)
  return /^(?:reg|sub)$/.test(findMethod(sample, rest) ?? '') ? listValues(rest) : []
}

function findMethod(sample: string, rest: HaproxyLine): string | undefined {
  const [, ofHeader, ofSni] = ofName.exec(sample) ?? []
  return rest.includes('-m') ? rest[rest.indexOf('-m') + 1] : (ofHeader ?? ofSni)
}

function listValues(rest: HaproxyLine): string[] {
  return rest.filter((word, at) => !word.startsWith('-') && !/^-[fmu]$/.test(rest[at - 1] ?? ''))
}

/**
 * Returns a function that evaluates the condition of a rule in this section.
 * Its result is empty if no request on this bind line meets the rule. Without `bind`, tests of TLS and ports are uncertain.
 * `lists` has the texts of the files that `-f` names, by their paths.
 */
export function readConditions(
  { lines }: HaproxySection,
  bind: Bind | undefined,
  lists: ReadonlyMap<string, string>,
): (rule: HaproxyLine) => AclMatch[] {
  const acls = Map.groupBy(select(lines, 'acl'), ([name]) => name)
  const known = new Map<string, AclMatch[]>()
  const readAcl = (name: string): AclMatch[] => {
    if (name === 'TRUE' || name === 'FALSE') return name === 'TRUE' ? [everything] : []
    const matches = acls.get(name)?.flatMap(([, ...test]) => readTest(test, bind, lists))
    return matches === undefined ? [{ ...everything, isCertain: false }] : joinNames(matches)
  }
  const readTerm = ({ isNegated, test }: Term): AclMatch[] => {
    const matches: AclMatch[] =
      typeof test === 'string' ? known.getOrInsertComputed(test, readAcl) : readTest(test, bind, lists)
    return isNegated ? negate(matches) : matches
  }
  return rule => {
    const start: number = rule.findIndex(word => word === 'if' || word === 'unless')
    if (start < 0) return [everything]
    const matches: AclMatch[] = splitCondition(rule.slice(start + 1)).flatMap(terms =>
      terms.map(readTerm).reduce(intersect, [everything]),
    )
    return rule[start] === 'if' ? matches : negate(matches)
  }
}

interface Term {
  readonly isNegated: boolean
  /** The name of an ACL, or the words between braces. */
  readonly test: string | HaproxyLine
}

function splitCondition(words: HaproxyLine): Term[][] {
  const alternatives: Term[][] = [[]]
  let isNegated: boolean = false
  let inside: string[] | undefined
  for (const written of words) {
    if (inside !== undefined && written !== '}') {
      inside.push(written)
      continue
    }
    const word: string = written.replace(/^!/, '')
    if (word !== written) isNegated = !isNegated
    if (word === '||' || word === 'or') alternatives.push([])
    else if (word === '{') inside = []
    else if (word !== '') {
      alternatives.at(-1)?.push({ isNegated, test: inside ?? word })
      inside = undefined
      isNegated = false
    }
  }
  return alternatives
}

/** Evaluates one test, such as `hdr(host) -i shop.example.com`. An unknown one may match any request, but not certainly. */
function readTest(
  [sample = '', ...rest]: HaproxyLine,
  bind: Bind | undefined,
  lists: ReadonlyMap<string, string>,
): AclMatch[] {
  const values: string[] = listValues(rest)
  const other: AclMatch[] = [{ ...everything, isCertain: false }]
  if (sample.startsWith('ssl_fc_sni') && bind?.usesTls === false) return []
  if (fetchesName(sample)) {
    const method: string | undefined = findMethod(sample, rest)
    const listed = listNameLists([sample, ...rest]).flatMap(
      file => lists.get(file)?.match(/^[^\s#]+/gm) ?? [],
    )
    const names: string[] = [...values, ...listed].flatMap(value => readName(value, method) ?? [])
    // Most clients send the name without a port.
    const isCertain: boolean = listed.length > 0 || values.some(each => !/:\d+$/.test(each))
    return names.length === 0 ? other : [{ names: uniq(names), isCertain }]
  }
  if (fetchesPath(sample) && values.length > 0)
    return values.slice(0, maxAlternatives).map(path => ({ ...everything, path }))
  // This protocol renews certificates without HTTP.
  if (/ssl_(?:fc_)?alpn$/.test(sample) && values.join() === 'acme-tls/1')
    return [{ ...everything, path: acmePath }]
  if (bind === undefined) return other
  if (sample === 'ssl_fc' && rest.length === 0) return bind.usesTls ? [everything] : []
  const [from, to] = bind.ports
  if (sample === 'dst_port' && from === to && values.every(each => /^\d+$/.test(each)))
    return values.includes(`${from}`) ? [everything] : []
  return other
}

const acmePath: string = '/.well-known/acme-challenge/'

/** Converts the value of an ACL to a host name or a wildcard. `method` is the match method of `-m`. */
export function readName(value: string, method: string | undefined): string | undefined {
  if (method === 'beg') return readHostName(`${value}*`)
  if (method === 'end') return readHostName(value.startsWith('.') ? `*${value}` : value)
  return method === undefined || method === 'str' || method === 'dom' ? readHostName(value) : undefined
}

/** Merges the matches with host names into one. The lines of one ACL usually list the names of one website. */
function joinNames(matches: readonly AclMatch[]): AclMatch[] {
  const { named = [], others = [] } = Object.groupBy(matches, ({ names }) =>
    names.length > 0 ? 'named' : 'others',
  )
  const names: string[] = uniq(named.flatMap(each => each.names))
  return [
    ...(names.length > 0 ? [{ names, isCertain: named.some(each => each.isCertain) }] : []),
    ...others.slice(0, maxAlternatives),
  ]
}

function intersect(one: readonly AclMatch[], other: readonly AclMatch[]): AclMatch[] {
  const both = one.flatMap(first =>
    other.map(second => ({
      names: first.names.length > 0 ? first.names : second.names,
      path: first.path ?? second.path,
      isCertain: first.isCertain && second.isCertain,
    })),
  )
  return both.slice(0, maxAlternatives)
}

/**
 * Negates a condition.
 * The clients of a website never request the path of ACME, so the opposite of that path holds for all of them.
 */
function negate(matches: readonly AclMatch[]): AclMatch[] {
  if (matches.some(isEverything)) return []
  const isAcme = ({ path = '' }: AclMatch): boolean => /\.well-known(?:\/?$|\/acme)/.test(path)
  return [{ ...everything, isCertain: matches.every(isAcme) }]
}

export function isEverything({ names, path, isCertain }: AclMatch): boolean {
  return isCertain && names.length === 0 && path === undefined
}
