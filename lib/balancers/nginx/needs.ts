/** What nginx needs from its host, and what it logs if that runs out. */

import { posix } from 'node:path'
import { uniq } from 'es-toolkit/array'
import type { ProxyResources, ResourceError } from '#proxy/proxy.ts'
import { type Directive, flatten, select } from './directives.ts'

/** The default temporary directories of Debian, of Red Hat, and of the packages from nginx.org. */
const usualDirectories = {
  client_body: ['/var/lib/nginx/body', '/var/lib/nginx/tmp', '/var/cache/nginx/client_temp'],
  proxy: ['/var/lib/nginx/proxy', '/var/lib/nginx/tmp', '/var/cache/nginx/proxy_temp'],
} as const
/** The default of worker_connections. */
const usualConnections: number = 512
const maxDirectories: number = 20

export function listNeeds(top: readonly Directive[]): ProxyResources {
  const all: Directive[] = flatten(top)
  const listPaths = (key: RegExp): string[] =>
    all.flatMap(({ words: [name = '', path = ''] }) =>
      key.test(name) && /^\/(?!dev\/)[^$]*$/.test(path) ? path : [],
    )
  const usual: string[] = Object.entries(usualDirectories).flatMap(([kind, paths]) =>
    select(top, 'http').some(({ block = [] }) => select(block, `${kind}_temp_path`).length === 0)
      ? paths
      : [],
  )
  const cut = (paths: readonly string[]): string[] => uniq(paths).slice(0, maxDirectories)
  return {
    temporary: cut([...usual, ...listPaths(/_temp_path$/)]),
    logs: cut(listPaths(/^(?:access|error)_log$/).map(path => posix.dirname(path))),
    caches: cut(listPaths(/_cache_path$/)),
    connections: Number(select(all, 'worker_connections')[0]?.words[1]) || usualConnections,
  }
}

/**
 * The log messages that show a lack of each resource.
 * Each pattern is anchored at the start, because a client chooses the later words.
 * A failed `write() to` a log affects no client.
 */
const signs: Readonly<Record<ResourceError['lacks'], RegExp>> = {
  disk: /^(?:open|mkdir|rename|p?writev?)\(\) "[^"]*"(?: to "[^"]*")? (?:failed \(28: |has written only )/,
  files: /^(?:(?:accept4?|socket)\(\)|open\(\) "[^"]*") failed \(24: /,
  connections: /^\d+ worker_connections are not enough(?!, reusing)/,
  ports: /^(?:connect\(\) to \S+|bind\(\S+\)) failed \(9[89]: /,
}

/** Finds the lines of an error log that show a lack of disk space, files, connections or ports. */
export function parseComplaints(text: string): ResourceError[] {
  const lines = text.matchAll(/^([\d/]{10}) ([\d:]{8}) \[(?:crit|alert)\] \d+#\d+: (?:\*\d+ )?(.{1,500})/gm)
  return [...lines].flatMap(([, day = '', clock, message = '']): ResourceError | [] => {
    const lacks = (Object.keys(signs) as ResourceError['lacks'][]).find(each => signs[each].test(message))
    const time: number = Date.parse(`${day.replaceAll('/', '-')}T${clock}`)
    return lacks === undefined || Number.isNaN(time) ? [] : { lacks, time }
  })
}
