/** Follows the rules of a frontend to its websites and their pools. */
import { type Entrance, isForAcme, readPath } from '../proxy/proxy.ts'
import type { Route } from '../tree.ts'
import {
  type Bind,
  everything,
  fetchesName,
  fetchesPath,
  isEverything,
  listNameLists,
  type Match,
  readConditions,
  readName,
} from './conditions.ts'
import { inherit, type Line, readSections, type Section, select } from './sections.ts'

export type Way = Pick<Entrance, 'websites' | 'forAcme' | 'gaps'>

export interface Targets {
  /** The names of all backends, and of those that are pools. */
  readonly all: ReadonlySet<string>
  readonly pools: ReadonlySet<string>
  /** The texts of maps and lists, by their paths. */
  readonly lists: ReadonlyMap<string, string>
}

/** Without a backend, HAProxy answers itself. */
interface Choice extends Match {
  readonly backend?: string | undefined
}

/** `be_%[req.hdr(host),lower,map_dom(/etc/haproxy/hosts.map,www)]` */
const mapped = /^([^%]*)%\[([^,\]]+),(?:[^\]]*,)?map(?:_(\w+))?\(([^,)]+)(?:,([^)]*))?\)\]$/

/** The maps and lists that contain names or paths. Any other one may contain secrets. */
export function listNameFiles(text: string): string[] {
  const files = readSections(text).flatMap(({ lines }) =>
    lines.flatMap(line => {
      const [, , sample = '', , file] = (line[0] === 'use_backend' && mapped.exec(line[1] ?? '')) || []
      return [...listNameLists(line), ...(file && (fetchesName(sample) || fetchesPath(sample)) ? [file] : [])]
    }),
  )
  return [...new Set(files)].filter(each => each.startsWith('/'))
}

/** The rules with which HAProxy answers itself. After an `allow`, later ones may not apply. */
function listAnswers({ lines }: Section): Line[] {
  const allowed: number = lines.findIndex(([key, action]) => key === 'http-request' && action === 'allow')
  return (allowed < 0 ? lines : lines.slice(0, allowed)).filter(
    ([key, action = '']) =>
      key === 'redirect' ||
      (key === 'http-request' &&
        /^(?:redirect|return|use-service|deny|tarpit|reject|silent-drop)$/.test(action)),
  )
}

export function answersAll(section: Section): boolean {
  const readRule = readConditions(section, undefined, new Map())
  return listAnswers(section).some(rule => readRule(rule).some(isEverything))
}

/** The pools whose state a rule tests, and the targets of these rules. */
export function listDetours(fronts: readonly Section[]): Set<string> {
  const listTested = (line: Line): string[] =>
    line.flatMap(word => /^(?:nbsrv|srv_is_up)\(([^/)]+)/.exec(word)?.[1] ?? [])
  const names = fronts.flatMap(({ lines }) => {
    const acls = new Map(select(lines, 'acl').map(([name = '', ...test]) => [name, listTested(test)]))
    return select(lines, 'use_backend').flatMap(([target = '', ...condition]) => {
      const tested: string[] = [
        ...listTested(condition),
        ...condition.flatMap(word => acls.get(word.replace(/^!/, '')) ?? []),
      ]
      return tested.length === 0 ? [] : [target, ...tested]
    })
  })
  return new Set(names)
}

export function followRules(section: Section, bind: Bind, targets: Targets): Way {
  const readRule = readConditions(section, bind, targets.lists)
  const gaps: Way['gaps'][number][] = []
  const choices: Choice[] = [
    // Only a rule for whole names shows that a website needs no pool.
    ...listAnswers(section).flatMap(rule =>
      readRule(rule).filter(each => each.isCertain && each.path === undefined),
    ),
    ...select(section.lines, 'use_backend').flatMap(([target = '', ...condition]) => {
      const { found, isKnown } = readTarget(target, targets)
      if (!isKnown) gaps.push({ subject: `the websites of ${section.name}`, reason: 'its map is unreadable' })
      return readRule(condition).flatMap(match => found.map(each => narrow(each, match)))
    }),
    ...listDefault(section, targets),
  ]
  return { ...groupWebsites(dropUnreached(choices), targets), gaps }
}

function listDefault(section: Section, { pools }: Targets): Choice[] {
  const { kind, name } = section
  const named: string | undefined = select(inherit(section), 'default_backend').at(-1)?.[0]
  const backend: string | undefined = kind === 'listen' && pools.has(name) ? name : named
  return backend === undefined ? [] : [{ ...everything, backend }]
}

function narrow(choice: Choice, { names, path, isCertain }: Match): Choice {
  return {
    backend: choice.backend,
    names: choice.names.length > 0 ? choice.names : names,
    path: choice.path ?? path,
    isCertain: choice.isCertain && isCertain,
  }
}

/** `isKnown`: no map with names is missing. */
function readTarget(target: string, { all, lists }: Targets): { found: Choice[]; isKnown: boolean } {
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
    const isCertain: boolean = (name ?? path) !== undefined
    return { backend: start + value, names: name === undefined ? [] : [name], path, isCertain }
  })
  const rest: Choice[] = usual ? [{ ...everything, backend: start + usual }] : []
  // HAProxy tries the next rule if the backend does not exist.
  return { found: [...entries, ...rest].filter(({ backend = '' }) => all.has(backend)), isKnown: true }
}

/** The first rule that a request meets decides. */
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

function groupWebsites(choices: readonly Choice[], { pools }: Targets): Omit<Way, 'gaps'> {
  const { acme = [], usual = [] } = Object.groupBy(choices, ({ path = '', backend = '' }) =>
    isForAcme(path, backend) ? 'acme' : 'usual',
  )
  const toRoute = ({ path = '', backend = '' }: Choice): Route => ({
    path: readPath(path),
    pool: pools.has(backend) ? backend : undefined,
  })
  const rest: Choice[] = usual.filter(isEverything)
  const websites = [...Map.groupBy(usual, ({ names }) => names.join()).values()].map(same => {
    const names: readonly string[] = same[0]?.names ?? []
    // The other requests for these names go where all others go.
    const isComplete: boolean = same.some(({ isCertain, path }) => isCertain && path === undefined)
    const routes: Route[] = [...same, ...(isComplete ? [] : rest)].map(toRoute)
    return { names, routes: [...new Map(routes.map(each => [JSON.stringify(each), each])).values()] }
  })
  return { websites, forAcme: acme.flatMap(({ backend = '' }) => (pools.has(backend) ? backend : [])) }
}
