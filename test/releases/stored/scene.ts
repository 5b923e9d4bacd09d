/** What the recorder and the tests know about the cluster whose files each release has stored. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { State } from '../../../lib/plugin/result/state.ts'
import { fixtures, releases } from '../fixtures.ts'

/** The names in the store depend on this path. */
export const siteFile = '/etc/lvs-checks/shop.yaml'

/** The closed ports of the VIP, in each stage. The cluster plays them in this order. */
export const stages = { healthy: [], 'one-outage': [80], 'two-outages': [80, 8080], repaired: [] } as const
export type Stage = keyof typeof stages

/** From 0.12.0 on, this harmless setting of lvs1 changes with the first outage. */
export const changedSetting = 'net.ipv4.conf.all.arp_announce'

/** What Nagios keeps about one of the services `Clients`, `Clients 2` and `Clients 3`. */
export interface KeptService {
  readonly state: State
  readonly isHard: boolean
  /** The number of its last notification. */
  readonly number: number
  /** The lines after the first one. They contain the memory of the pager, or name its file in the store. */
  readonly output: string
}

export function locateStored(release: string, ...path: readonly string[]): string {
  return join(fixtures, release, 'stored', ...path)
}

/** The releases that have stored this file or folder. */
export function releasesWith(path: string): string[] {
  return releases.filter(release => existsSync(locateStored(release, path)))
}
