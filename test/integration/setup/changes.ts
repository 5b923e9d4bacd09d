/** Compares two snapshots of a host with each other, and with the text of a plan. */
import { dirname } from 'node:path'
import type { Item, Snapshot } from './snapshot.ts'

/** The comparison ignores only these files. */
const noise: readonly RegExp[] = [
  // Logs and mails only record what has happened.
  /^\/var\/(?:log|mail|spool\/exim4)\//,
  // The snapshot has the content of these databases as users, groups and packages.
  /^\/etc\/(?:passwd|shadow|group|gshadow)-?$/,
  /^\/var\/(?:lib\/dpkg\/|lib\/apt\/extended_states$|cache\/apt\/\w+\.bin$)/,
  // Nagios and Icinga 2 save their own state. Debian's example for Icinga 2 schedules downtimes.
  /^\/var\/lib\/nagios4\/(?:status\.dat|retention\.dat|objects\.cache|nagios\.tmp\w+)$/,
  /^\/var\/lib\/icinga2\/(?:icinga2\.state|modified-attributes\.conf|api\/packages\/_api\/)/,
  /^\/var\/cache\/icinga2\//,
  // systemd gives these folders a new name at each start of a unit.
  /^(?:\/var)?\/tmp\/systemd-private-/,
]

/**
 * Lists each change that the text does not name, such as `changed file /etc/fstab`.
 * Without a text, it lists all changes.
 */
export function listChanges(before: Snapshot, after: Snapshot, text: string = ''): string[] {
  const words = readWords(text)
  const changes: string[] = []
  for (const [key, item] of new Map([...before.items, ...after.items])) {
    const [old, current] = [before.items.get(key), after.items.get(key)]
    if (old?.state === current?.state) continue
    if (item.kind === 'file' && noise.some(pattern => pattern.test(item.name))) continue
    if (listNames(item, before, after).some(name => words.has(name))) continue
    if (old === undefined && isNewParent(item, words)) continue
    if (old === undefined) changes.push(`added ${key}`)
    else changes.push(`${current === undefined ? 'removed' : 'changed'} ${key}`)
  }
  return changes.sort()
}

/** The file of a package counts as its name, and `~USER` as the home of this user. */
function readWords(text: string): Set<string> {
  const words: string[] = text.replaceAll('~', '/home/').match(/[\w/][\w/@.+-]*[\w@]/g) ?? []
  return new Set(words.map(word => shortenUnit(word).replace(/_.*\.deb$/, '')))
}

/** The words that announce a change of this item: its own name, and those of the things that it belongs to. */
function listNames(item: Item, before: Snapshot, after: Snapshot): string[] {
  const { kind, name } = item
  if (/^(?:user(?:-runtime-dir)?@|\/run\/user\/|\/var\/lib\/systemd\/linger\/)/.test(name))
    return ['linger', 'Linger']
  if (kind === 'file')
    return [
      ...listFolders(name.replace(/(?<=^\/var\/tmp\/[a-z-]+-)\d+/, 'UID')),
      ...listOwners(item, before, after),
    ]
  if (kind === 'mount') return listFolders(name)
  return [shortenUnit(name)]
}

/** A file can belong to a user by its home, to a unit, to a new package, or to the target of its link. */
function listOwners({ name, state }: Item, before: Snapshot, after: Snapshot): string[] {
  const user: string | undefined = /^\/home\/([^/]+)/.exec(name)?.[1]
  const unit: string | undefined = /^\/etc\/systemd\/system\/(?:.*\.wants\/)?([^/]+)$/.exec(name)?.[1]
  if (user !== undefined) return [user]
  if (unit !== undefined) return [shortenUnit(unit)]
  const owner: string | undefined = after.packages.get(name)
  if (owner !== undefined) return before.packages.has(name) ? [] : [owner]
  const target: Item | undefined = after.items.get(`file ${/^l\S+ \S+ (.*)/.exec(state)?.[1]}`)
  return target === undefined ? [] : listOwners(target, before, after)
}

/** The path itself, and each folder above it. */
function listFolders(path: string): string[] {
  return path === '/' ? [] : [path, ...listFolders(dirname(path))]
}

/** A named file needs its folder. */
function isNewParent({ kind, name }: Item, words: ReadonlySet<string>): boolean {
  return kind === 'file' && [...words].some(word => dirname(word) === name)
}

/** `door@nagios.service` becomes `door@`. */
function shortenUnit(word: string): string {
  return word.replace(/@.*/, '@')
}
