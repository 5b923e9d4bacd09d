/** Names what a problem is about: its VIPs, services, servers and instances. */

/** The objects that a problem concerns. Each list is complete, even if the sentence says "and 2 more". */
export interface ProblemSubjects {
  /** The address that the check has queried, if the problem is not on the host of the check. */
  readonly host?: string
  readonly instances?: readonly string[]
  readonly vips?: readonly string[]
  /** As formatService() writes them. */
  readonly services?: readonly string[]
  /** The addresses of the real servers. */
  readonly realServers?: readonly string[]
  /** The servers behind a proxy, by their names there. */
  readonly backEnds?: readonly string[]
  /** The websites by their first names, with a path if the rest of a website works. */
  readonly websites?: readonly string[]
  /** The pools, only if their services have other pools too. */
  readonly pools?: readonly string[]
  readonly interfaces?: readonly string[]
  /** The names of tracked scripts, files and processes. */
  readonly trackers?: readonly string[]
}

const aboutLists = [
  'instances',
  'vips',
  'services',
  'realServers',
  'backEnds',
  'websites',
  'pools',
  'interfaces',
  'trackers',
] as const

/** Merges the subjects of several problems. A problem without a list may concern everything, so that list is omitted. */
export function aboutAll(all: readonly (ProblemSubjects | undefined)[]): ProblemSubjects {
  const open = aboutLists.filter(key => all.some(each => !each?.[key]?.length))
  return { ...joinAbout(all), ...Object.fromEntries(open.map(key => [key, undefined])) }
}

/** Merges the parts of the subjects of one problem. */
export function joinAbout(all: readonly (ProblemSubjects | undefined)[]): ProblemSubjects {
  const lists = aboutLists.map(key => [key, [...new Set(all.flatMap(each => each?.[key] ?? []))]] as const)
  return { host: all[0]?.host, ...Object.fromEntries(lists.filter(([, list]) => list.length > 0)) }
}
