/** Counts and describes the causes of VRRP role changes, and gives the next step for each. */

import { groupAlike } from '@lvs/host/data'
import { type Action, daemon, elsewhere, fix, inspect } from '@lvs/host/findings'
import type { LoggedCause } from '@lvs/host/log'
import { quoteWord } from '@lvs/plugin/text'
import { checkCable } from './kernel.ts'

/** A cause with its newest detail, and how often it happened. */
export type Counted<T extends LoggedCause = LoggedCause> = T & { readonly times: number }

/** Counts equal causes, which are given oldest first. The most frequent cause comes first, and of equals the newest one. */
export function countCauses<T extends LoggedCause>(
  causes: readonly T[],
  keyOf: (cause: T) => string = ({ text }) => text,
): Counted<T>[] {
  return groupAlike(causes.toReversed(), cause => keyOf(cause))
    .map(same => ({ ...same[0], times: same.length }))
    .toSorted((one, other) => other.times - one.times)
}

/**
 * Describes a cause: `the tracked script chk failed 3 times (exited with status 1)`.
 * `where` is inserted after the count, for example ` on lvs1`.
 */
export function describeCause(
  { text, detail, times }: LoggedCause & { readonly times?: number },
  where = '',
): string {
  const often = times === undefined ? '' : times === 1 ? ' once' : ` ${times} times`
  return `${text}${often}${where}${detail === undefined ? '' : ` (${detail})`}`
}

const shownCauses = 3

/** Joins clauses that have their own commas and parentheses into one sentence. */
export function joinClauses(clauses: readonly string[]): string {
  const shown = clauses.length > shownCauses ? [...clauses.slice(0, shownCauses), 'more happened'] : clauses
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')}, and ${shown.at(-1)}`
}

const readLog = daemon.log('-n 100')
export const findCause: Action = inspect('Find the cause in the log', readLog)

export function checkAdverts(device = 'any'): Action {
  return inspect('Check that adverts arrive', `tcpdump -c 20 -ni ${quoteWord(device)} vrrp`)
}

/** Returns the next steps for one cause of a VRRP role change. */
export function adviseOnCause(
  { kind, name = '' }: Pick<LoggedCause, 'kind' | 'name'>,
  device?: string,
): Action[] {
  // The grep pattern has a dot instead of a blank, because Nagios removes quotes from a notification.
  const find = (block: string) => daemon.search(`grep -r -A 5 ${quoteWord(`${block}.${name}`)}`)
  switch (kind) {
    case 'script':
      return [
        inspect('Find the service that it checks, and read its log', find('vrrp_script')),
        fix('If single failures are harmless, increase fall in its vrrp_script'),
      ]
    case 'slow script':
      return [inspect('Find out why it is slow, or increase its timeout and interval', find('vrrp_script'))]
    case 'link':
      return [checkCable(`ip -s link show ${quoteWord(name)}`)]
    case 'process':
      return [inspect('Find the program, and read its log', find('track_process'))]
    case 'file':
      return [inspect('Find the file and who writes it', find('track_file'))]
    case 'address':
      return [inspect('Find out who removes it', 'journalctl -u systemd-networkd -u NetworkManager -n 50')]
    case 'stop':
    case 'reload':
      return [inspect('Find out what stops or reloads keepalived', readLog)]
    case 'crash':
      return [inspect('Find out why it ends', [readLog, 'dmesg -T'])]
    case 'stall':
      return [inspect('Check whether this host is overloaded, paused or migrated', 'uptime; vmstat 1 5')]
    case 'priority':
    case 'unlogged':
      return [
        inspect('Look for a tracked file that changes, or an address that is removed', 'ip monitor address'),
        fix('To log the cause, start keepalived with --log-detail'),
      ]
    case 'lower advert':
      return [elsewhere(inspect(`Find out why the priority changes. On ${name}, run`, 'check_lvs_director'))]
    case 'no adverts':
      return [
        checkAdverts(device),
        elsewhere(inspect('On the other director, look for a cause at the same times', readLog)),
      ]
    default:
      return [findCause]
  }
}
