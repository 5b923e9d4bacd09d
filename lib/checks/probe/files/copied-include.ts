import type { IncludeRequest } from '#parsers/keepalived/sources.ts'

/** Whose keepalived.conf it is: that of this host, a copy of another host's, or one of the two. `saved` is probably a copy. */
export type Owner = 'this host' | 'another host' | 'unknown' | 'saved'

export const usualFolder = '/etc/keepalived/'

/**
 * Where the files of an include may be, the first place first. An absolute path in a copy leads to files of this host. But
 * whoever copies a director's folder has them next to the copy.
 * @param folder that of the main file
 */
export function placesOf(request: IncludeRequest, folder: string, owner: Owner): readonly IncludeRequest[] {
  const { pattern } = request
  if (owner === 'this host' || !pattern.startsWith(usualFolder) || `${folder}/` === usualFolder)
    return [request]
  const copied = { folder, pattern: pattern.slice(usualFolder.length) }
  if (owner === 'saved') return [copied, request]
  return owner === 'another host' ? [copied] : [request, copied]
}
