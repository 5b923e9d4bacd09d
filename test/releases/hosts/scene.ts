/** What the recorder and the tests know about the folder `hosts` of a release. It has the files of each host at their real paths. */
import { join } from 'node:path'
import { fixtures, listReleasesSince } from '../fixtures.ts'

export type HostName =
  | 'monitor'
  | 'replacing-monitor'
  | 'undoing-monitor'
  | 'director'
  | 'standby'
  | 'ipvs-monitor'
  | 'ipvs-director'
  | 'real-server'
  | 'timing-monitor'

/** The door of the director allows it. */
export const allowedOption: string = 'pid-file=/run/other.pid'
/** It starts keepalived on the director. */
export const ownUnit: string = 'keepalived-shop.service'

/** Somebody has added this entry to the table of the director with IPVS. */
export const undeclared = { service: '192.0.2.10:81', server: '192.0.2.21:81' } as const

export const releasesWithHosts: readonly string[] = listReleasesSince('0.12.0')

export function locateHosts(release: string, ...path: readonly string[]): string {
  return join(fixtures, release, 'hosts', ...path)
}
