/** Finds the included files of a keepalived.conf that may be a copy from another host. */

import type { IncludeRequest } from '../sources.ts'

/**
 * Whose keepalived.conf it is. That decides where an include of /etc/keepalived/… is searched. `this host`: only there.
 * `another host`: only next to the copy. `unknown`: there first. `saved` (probably a copy): next to the copy first.
 */
export type ConfigFileOrigin = 'this host' | 'another host' | 'unknown' | 'saved'

export const usualDirectory = '/etc/keepalived/'

/**
 * Returns the locations in which to search for an include, in order. An absolute path in a copy leads to files of this host,
 * but whoever copies a director's directory has the included files next to the copy.
 * `directory` is that of the main file.
 */
export function listIncludeLocations(
  request: IncludeRequest,
  directory: string,
  owner: ConfigFileOrigin,
): readonly IncludeRequest[] {
  const { pattern } = request
  if (owner === 'this host' || !pattern.startsWith(usualDirectory) || `${directory}/` === usualDirectory)
    return [request]
  const copied = { folder: directory, pattern: pattern.slice(usualDirectory.length) }
  if (owner === 'saved') return [copied, request]
  return owner === 'another host' ? [copied] : [request, copied]
}
