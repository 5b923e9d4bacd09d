/** Follows the rules of a frontend to its websites and their pools. */

import { groupAlike, limits } from '@lvs/host/data'
import { formatCount } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { maxDetours, type WebsitePage, type WebsiteRoute } from '#pools/tree.ts'
import { choosePages, isForAcme, type ListedWebsite, type ProxyListener, readPath } from '#proxy/proxy.ts'
import { listCertificateFiles } from './access.ts'
import {
  type AclMatch,
  type Bind,
  everything,
  fetchesName,
  fetchesPath,
  isEverything,
  listNameLists,
  listNamePatterns,
  readConditions,
  readName,
} from './conditions.ts'
import { type HaproxyLine, type HaproxySection, inherit, readSections, select } from './sections.ts'

export type HaproxyRouting = Pick<ProxyListener, 'websites' | 'namePatterns' | 'forAcme' | 'gaps'>

export interface Targets {
  /** The names of all backends, and of those that are pools. */
  readonly all: ReadonlySet<string>
  readonly pools: ReadonlySet<string>
  /** The pools without a server line. */
  readonly empty: ReadonlySet<string>
  /** The backends that only show statistics. */
  readonly statistics: ReadonlySet<string>
  /** The texts of maps and lists, by their paths. */
  readonly lists: ReadonlyMap<string, string>
}

/** The requests that a rule matches, and their backend. Without a backend, HAProxy responds itself. */
interface Choice extends AclMatch {
  readonly backend?: string | undefined
  /** True if the rule ends the connection without a proper response. */
  readonly isDropped?: boolean | undefined
}

/** Matches a backend that a map chooses: `be_%[req.hdr(host),lower,map_dom(/etc/haproxy/hosts.map,www)]`. */
const mapped = /^([^%]*)%\[([^,\]]+),(?:[^\]]*,)?map(?:_(\w+))?\(([^,)]+)(?:,([^)]*))?\)\]$/

/** Lists the maps and lists that contain names or paths. Any other one may contain secrets. */
export function listNameFiles(text: string): string[] {
  const files = readSections(text).flatMap(({ lines }) =>
    lines.flatMap(line => {
      const [, , sample = '', , file] = (line[0] === 'use_backend' && mapped.exec(line[1] ?? '')) || []
      return [
        ...listNameLists(line),
        ...listCertificateFiles(line),
        ...(file && (fetchesName(sample) || fetchesPath(sample)) ? [file] : []),
      ]
    }),
  )
  return uniq(files).filter(each => each.startsWith('/'))
}

/** Lists the rules with which HAProxy responds itself. After an `allow`, later ones may not apply. */
function listAnswers({ lines }: HaproxySection): HaproxyLine[] {
  const allowed: number = lines.findIndex(([key, action]) => key === 'http-request' && action === 'allow')
  return (allowed < 0 ? lines : lines.slice(0, allowed)).filter(
    ([key, action = '']) =>
      key === 'redirect' ||
      (key === 'http-request' &&
        /^(?:redirect|return|use-service|deny|tarpit|reject|silent-drop)$/.test(action)),
  )
}

export function showsStatistics(line: HaproxyLine): boolean {
  return line[0] === 'stats' || line.includes('prometheus-exporter')
}

/** True if a rule of this section makes HAProxy respond to every request itself. */
export function answersAll(section: HaproxySection): boolean {
  const readRule = readConditions(section, undefined, new Map())
  return listAnswers(section).some(rule => readRule(rule).some(isEverything))
}

export type Detours = ReadonlyMap<string, readonly string[]>

/** The pools that stand in for each other: those whose state a rule tests, and the one that gets their clients. */
export function listDetours(fronts: readonly HaproxySection[]): Detours {
  const listTested = (line: HaproxyLine): string[] =>
    line.flatMap(word => /^(?:nbsrv|srv_is_up)\(([^/)]+)/.exec(word)?.[1] ?? [])
  const detours = new Map<string, string[]>()
  for (const front of fronts) {
    const acls = new Map(select(front.lines, 'acl').map(([name = '', ...test]) => [name, listTested(test)]))
    const rules: HaproxyLine[] = [
      ...select(front.lines, 'use_backend'),
      ...select(inherit(front), 'default_backend').slice(-1),
    ]
    for (const [at, [target = '', ...condition]] of rules.entries()) {
      const tested: string[] = [
        ...listTested(condition),
        ...condition.flatMap(word => acls.get(word.replace(/^!/, '')) ?? []),
      ].slice(0, maxDetours)
      // If a rule only uses its pool while that works, the next rule gets the clients.
      const other: string | undefined = tested.includes(target) ? rules[at + 1]?.[0] : undefined
      const group: string[] = tested.length === 0 ? [] : [target, ...tested, ...(other ? [other] : [])]
      for (const name of group.filter(each => each !== other))
        detours.set(
          name,
          uniq([...(detours.get(name) ?? []), ...group])
            .filter(each => each !== name)
            .slice(0, maxDetours),
        )
    }
  }
  return detours
}

/**
 * Evaluates the rules of a frontend for one bind line, and returns its websites and their pools.
 * `certified` holds the names of each certificate in its crt-list. `gaps` of the result says what could not be followed.
 * A match is certain (`isCertain`) if every request with its names and path meets the rule. Empty `names` mean any name.
 */
export function followRules(
  section: HaproxySection,
  bind: Bind,
  targets: Targets,
  certified: readonly (readonly string[])[],
): HaproxyRouting {
  const readRule = readConditions(section, bind, targets.lists)
  const gaps: HaproxyRouting['gaps'][number][] = []
  const addGap = (reason: string) => gaps.push({ subject: `the websites of ${section.name}`, reason })
  // Only a rule for whole names shows that a website needs no pool.
  const choices: Choice[] = listAnswers(section)
    .filter(rule => !showsStatistics(rule))
    .flatMap(rule =>
      readRule(rule)
        .filter(match => match.isCertain && match.path === undefined)
        .map(match => ({ ...match, isDropped: /^(?:tarpit|reject|silent-drop)$/.test(rule[1] ?? '') })),
    )
  const orphans = new Set<string>()
  for (const [target = '', ...condition] of select(section.lines, 'use_backend')) {
    const { found, isKnown, lost = [] } = readTarget(target, targets)
    for (const name of lost.flatMap(({ names }) => names)) orphans.add(name)
    const matches: AclMatch[] = readRule(condition)
    if (!isKnown) addGap('its map is unreadable')
    if (choices.length + found.length * matches.length > limits.choices) {
      addGap(`its rules have more than ${formatCount(limits.choices)} alternatives`)
      break
    }
    choices.push(...matches.flatMap(match => found.map(choice => narrow(choice, match))))
  }
  choices.push(...listDefault(section, targets))
  const isRule = (key = ''): boolean => key === 'use_backend' || key === 'default_backend'
  if (
    inherit(section).some(([key, next]) =>
      key === '.if' ? isRule(next) : isRule(key) && next?.includes('$'),
    )
  )
    addGap('the environment of HAProxy decides about some rules')
  const isAnswered: boolean = choices.some(choice => isEverything(choice) && choice.backend === undefined)
  const acls = new Set(select(isAnswered ? [] : section.lines, 'acl').map(([name = '']) => name))
  const tested = [...acls].flatMap(name => readRule(['if', name]).map(({ names }) => names))
  const patterns: string[] = section.lines.flatMap(line => [
    ...listNamePatterns(line),
    ...listPatternMap(line),
  ])
  const reached: Choice[] = dropUnreached(choices).filter(
    ({ backend = '' }) => !targets.statistics.has(backend),
  )
  return {
    ...groupWebsites(
      reached,
      [...[...(isAnswered ? [] : orphans)].map(name => [name]), ...certified, ...tested],
      orphans,
      targets,
    ),
    namePatterns: patterns.length === 0 ? undefined : patterns,
    gaps,
  }
}

/** The file of a map whose keys are regular expressions. */
function listPatternMap([key, target = '']: HaproxyLine): string[] {
  const [, , sample = '', method = '', file = ''] = (key === 'use_backend' && mapped.exec(target)) || []
  return fetchesName(sample) && /^(?:reg|sub)/.test(method) ? [file] : []
}

function listDefault(section: HaproxySection, { pools }: Targets): Choice[] {
  const { kind, name } = section
  const named: string | undefined = select(inherit(section), 'default_backend').at(-1)?.[0]
  const backend: string | undefined = kind === 'listen' && pools.has(name) ? name : named
  return backend === undefined ? [] : [{ ...everything, backend }]
}

function narrow(choice: Choice, { names, path, isCertain }: AclMatch): Choice {
  return {
    backend: choice.backend,
    names: choice.names.length > 0 ? choice.names : names,
    path: choice.path ?? path,
    isCertain: choice.isCertain && isCertain,
  }
}

/**
 * Expands the target of use_backend to the backends that it may choose. `isKnown`: no map with names is missing.
 * `lost` has the entries whose backend does not exist.
 */
function readTarget(
  target: string,
  { all, lists }: Targets,
): { found: Choice[]; isKnown: boolean; lost?: Choice[] } {
  const [start = '', expression] = target.split('%[')
  if (expression === undefined) return { found: [{ ...everything, backend: target }], isKnown: true }
  const [, , sample = '', method, file = '', usual] = mapped.exec(target) ?? []
  const text: string | undefined = lists.get(file)
  if (text === undefined) {
    // A header or a variable chooses among the backends with this beginning. It may be their name.
    const found = [...all].flatMap(backend => {
      const name =
        fetchesName(expression.replace(/\].*/, '')) && file === ''
          ? readName(backend.slice(start.length), undefined)
          : undefined
      return backend.startsWith(start)
        ? { backend, names: name?.includes('.') ? [name] : [], isCertain: false }
        : []
    })
    return { found, isKnown: !fetchesName(sample) }
  }
  const entries = [...text.matchAll(/^[ \t]*([^\s#]+)[ \t]+(\S+)/gm)].map(([, key = '', value]): Choice => {
    const name: string | undefined = fetchesName(sample) ? readName(key, method) : undefined
    const path: string | undefined = fetchesPath(sample) ? key : undefined
    const isCertain: boolean = (name ?? path) !== undefined && !/:\d+$/.test(key)
    return { backend: start + value, names: name === undefined ? [] : [name], path, isCertain }
  })
  const rest: Choice[] = usual ? [{ ...everything, backend: start + usual }] : []
  // HAProxy tries the next rule if the backend does not exist.
  const { found = [], lost } = Object.groupBy([...entries, ...rest], ({ backend = '' }) =>
    all.has(backend) ? 'found' : 'lost',
  )
  return { found, lost, isKnown: true }
}

/** Removes the choices that no request reaches. The first rule that a request meets decides. */
function dropUnreached(choices: readonly Choice[]): Choice[] {
  const taken = new Set<string>()
  const reached: Choice[] = []
  for (const choice of choices) {
    const names: string[] = choice.names.filter(name => !taken.has(name))
    if (names.length > 0 || choice.names.length === 0) reached.push({ ...choice, names })
    if (isEverything(choice)) break
    if (choice.isCertain && choice.path === undefined) for (const name of names) taken.add(name)
  }
  return reached
}

/** The maximum number of path rules without a host name that count for each website. */
const maxSharedPaths: number = 20

/**
 * Groups the choices into websites. The names in `mentioned` are websites too, although no rule may choose a pool for them.
 * A map leads the `orphans` to a missing backend: they get a request, which only counts if one has worked before.
 */
function groupWebsites(
  choices: readonly Choice[],
  mentioned: readonly (readonly string[])[],
  orphans: ReadonlySet<string>,
  { pools, empty }: Targets,
): Omit<HaproxyRouting, 'gaps'> {
  const { acme = [], usual = [] } = Object.groupBy(choices, ({ path = '' }) =>
    isForAcme(path) ? 'acme' : 'usual',
  )
  // An empty backend is also the usual way to refuse unknown names, or a path.
  const isPool = ({ names, path, isCertain, backend = '' }: Choice): boolean =>
    pools.has(backend) && (!empty.has(backend) || (isCertain && names.length > 0 && path === undefined))
  const toRoute = (choice: Choice): WebsiteRoute => ({
    path: readPath(choice.path ?? ''),
    pool: isPool(choice) ? choice.backend : undefined,
  })
  const places = new Map(usual.map((each, at) => [each, at]))
  const forAllNames: Choice[] = usual
    .filter(({ names, path }) => names.length === 0 && readPath(path ?? '') !== undefined)
    .slice(0, maxSharedPaths)
  const rest: Choice[] = usual.filter(isEverything)
  const describe = (names: readonly string[], same: readonly Choice[]): ListedWebsite => {
    // Until a rule takes all requests for these names, they go where all others go.
    const last: Choice | undefined = same.find(({ isCertain, path }) => isCertain && path === undefined)
    const shared: Choice[] = forAllNames.filter(
      choice => (places.get(choice) ?? 0) < (places.get(last ?? choice) ?? 0) || !last,
    )
    const all: Choice[] = [...shared, ...same, ...(last ? [] : rest)]
    const routes: WebsiteRoute[] = [
      ...new Map(all.map(toRoute).map(route => [JSON.stringify(route), route])).values(),
    ]
    const root: Choice | undefined = last ?? rest[0] ?? (orphans.has(names[0] ?? '') ? everything : undefined)
    // The page `/` only names its pool if rules send these names to pools. The default pool may not know a name without a rule.
    const isSure: boolean =
      same.length > 0 && same.every(choice => choice.path !== undefined || isPool(choice))
    const toPage = (choice: Choice): WebsitePage => ({
      path: choice.path ?? '/',
      pool: isSure || choice !== root ? toRoute(choice).pool : undefined,
    })
    const ofPaths: Choice[] = all.filter(({ isCertain, path }) => isCertain && path !== undefined)
    const pages: WebsitePage[] = choosePages([...ofPaths, ...(root ? [root] : [])].map(toPage))
    const obstacle = root?.isDropped ? 'no answer' : undefined
    return { names, routes, access: { protocol: 'http', obstacle, pages } }
  }
  const websites: ListedWebsite[] = groupAlike(usual, ({ names }) => names.join()).map(same =>
    describe(same[0].names, same),
  )
  const known = new Set(usual.flatMap(({ names }) => names))
  for (const all of mentioned) {
    const names: string[] = all.filter(name => !known.has(name))
    for (const name of names) known.add(name)
    if (names.length > 0 && websites.length <= limits.websites) websites.push(describe(names, []))
  }
  return { websites, forAcme: acme.flatMap(({ backend = '' }) => (pools.has(backend) ? backend : [])) }
}
