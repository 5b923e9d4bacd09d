import { resolve } from 'node:path'
import { checksum } from '../../core/checksum.ts'
import type { DirectorsOptions } from '../site/options/directors-options.ts'

export type ClusterKey = Pick<DirectorsOptions, 'site' | 'ssh-option'>

/** Two clusters may use the same addresses, for example behind different jump hosts. */
export function identifyCluster({ site, 'ssh-option': way }: ClusterKey): string | readonly string[] {
  return site === undefined ? way : resolve(site)
}

/**
 * The name under which a run remembers something about a cluster.
 * @param subject what is remembered: `lvs1`
 * @param more whatever else tells it from others
 */
export function nameInCache(naming: ClusterKey, subject: string, ...more: readonly unknown[]): string {
  const key = JSON.stringify([identifyCluster(naming), subject, ...more])
  return `${subject.replace(/[^\w.-]/g, '_').slice(0, 100)}-${checksum(key).toString(16)}`
}
