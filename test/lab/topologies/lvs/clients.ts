import type { MayAlarm } from './failover.ts'

/** The share of one of four real servers in eight connections: usually two, and rarely up to four on a busy machine. */
export const aQuarterOf8 = /\b[234] of 8 connections/

/** The rules for a connection that reaches a wrong host, or none. */
const lost = ['no-answer', 'refused', 'unreachable', 'broken-off', 'vip-failed', 'connections-failed']

/** Clients of the IPv4 VIP may fail, because their packets can reach a wrong host. */
export const clientsMayFail = {
  'web IPv4': lost,
  persistent: lost,
  'with sorry server': lost,
  'by NAT': lost,
  'by tunnel': lost,
  TLS: lost,
} as const satisfies MayAlarm

/**
 * A single connection may reach the failed real server or another one. Several persistent connections all reach the same. The watch
 * TLS makes a few more, because it looks at certificates.
 * @param rules those for a single connection
 */
export function ifTheyReachIt(...rules: readonly string[]): MayAlarm {
  return { TLS: [...rules, 'connections-failed'], 'by mark': rules, persistent: ['connections-failed'] }
}
