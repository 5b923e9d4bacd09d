/** Selects the lines of this host from a log file that contains lines of several hosts. */

import { uniq } from 'es-toolkit/array'
import type { LogLine } from './event.ts'

/** What identifies this host in a log. */
export interface LogHostIdentity {
  readonly name: string
  /** The processes of its keepalived, if that is running. */
  readonly pids: readonly number[]
}

const maxAliases = 10

/** Whether the lines name more than one host: the log is a central one, or the host was renamed. */
export function hasSeveralHosts(lines: readonly LogLine[]): boolean {
  const written = uniq(lines.map(({ host }) => host))
  return new Set(written.flatMap(host => nameOf({ host }) ?? [])).size > 1
}

/** Removes the lines of other hosts. undefined if the log does not show which host is this one. */
export function selectOwnHost(
  lines: readonly LogLine[],
  signs: LogHostIdentity,
): readonly LogLine[] | undefined {
  const names = lines.map(nameOf)
  const isOwnProcess = ({ source, pid }: LogLine) => source === 'keepalived' && signs.pids.includes(pid ?? 0)
  const withOwnProcess = new Set(lines.filter(isOwnProcess).flatMap(line => nameOf(line) ?? []))
  const byName = names.find(name => name === shorten(signs.name))
  const own = byName ?? (withOwnProcess.size === 1 ? [...withOwnProcess][0] : undefined)
  if (own === undefined) return isInterleaved(names) ? undefined : lines
  // Clones often have equal process ids. But unlike a renamed host, they log at the same time.
  const isAlias = (name: string) => !isInterleaved(names.filter(each => each === own || each === name))
  const kept = new Set([undefined, own, ...[...withOwnProcess].slice(0, maxAliases).filter(isAlias)])
  return lines.filter((_, at) => kept.has(names[at]))
}

/**
 * True if a name comes back after another one, which means that several hosts log.
 * A renamed host does not use its old name again.
 */
function isInterleaved(names: readonly (string | undefined)[]): boolean {
  const runs = names.filter(name => name !== undefined).filter((name, at, all) => name !== all[at - 1])
  return new Set(runs).size < runs.length
}

/** Returns the short host name of a line. Undefined for `localhost`: a booting host may not know its name yet. */
function nameOf({ host }: Pick<LogLine, 'host'>): string | undefined {
  const name = host === undefined ? undefined : shorten(host)
  return name === 'localhost' || name === '-' ? undefined : name
}

/**
 * Reduces the host field of a line to a short name. syslog-ng writes `source@host` and `host/relay`.
 * The template of a file may have a priority in the place of the host, which gives `-`.
 */
function shorten(host: string): string {
  if (/^[<[]|^\w+\.(?:emerg|alert|crit|err|warn|notice|info|debug)\w{0,3}$/.test(host)) return '-'
  const name = host.toLowerCase().replace(/^[^@]*@|\/.*/g, '')
  return /^[\d.]+$|:/.test(name) ? name : name.replace(/\..*/, '')
}
