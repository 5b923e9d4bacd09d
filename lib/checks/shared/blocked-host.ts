import { type Action, fix } from '#core/action.ts'

/** MySQL and MariaDB block an address after too many connections without a login, such as health checks. */
export function isBlocked(error: string): boolean {
  return /is blocked|\berror 1129\b/.test(error)
}

export function unblock(server: string): Action {
  return fix(`On ${server}, unblock the address`, 'mysqladmin flush-hosts')
}
