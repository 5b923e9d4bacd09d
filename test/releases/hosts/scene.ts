/** What the recorder and the tests know about the folder `hosts` of a release. It has the files of each host at their real paths. */
import { join } from 'node:path'
import { compareVersions, fixtures, releases } from '../fixtures.ts'

export type HostName =
  | 'monitor'
  | 'director'
  | 'ipvs-monitor'
  | 'ipvs-director'
  | 'real-server'
  | 'timing-monitor'

/** The door of the director allows it. */
export const allowedOption: string = 'pid-file=/run/other.pid'
/** It starts keepalived on the director. */
export const ownUnit: string = 'keepalived-shop.service'

export const releasesWithHosts: readonly string[] = releases.filter(
  each => compareVersions(each, '0.12.0') >= 0,
)

export function locateHosts(release: string, ...path: readonly string[]): string {
  return join(fixtures, release, 'hosts', ...path)
}
