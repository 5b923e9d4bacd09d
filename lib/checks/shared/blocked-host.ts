import { type Action, fix } from '@lvs/host/findings'

/**
 * True if the error says that MySQL or MariaDB has blocked the address.
 * They do so after too many connections without a login, such as health checks.
 */
export function isMysqlHostBlocked(error: string): boolean {
  return /is blocked|\berror 1129\b/.test(error)
}

export function adviseMysqlUnblock(server: string): Action {
  return fix(`On ${server}, unblock the address`, 'mysqladmin flush-hosts')
}
