import { resolve } from 'node:path'
import { checksum } from '../../core/checksum.ts'
import type { DirectorsOptions } from '../site/directors-options.ts'

/**
 * The name under which a run remembers something about a cluster. Two clusters may use the same addresses, for example
 * behind different jump hosts.
 * @param subject what is remembered: `lvs1`
 * @param more whatever else tells it from others
 */
export function nameInCache(
  { site, 'ssh-option': way }: Pick<DirectorsOptions, 'site' | 'ssh-option'>,
  subject: string,
  ...more: readonly unknown[]
): string {
  const key = JSON.stringify([site === undefined ? way : resolve(site), subject, ...more])
  return `${subject.replace(/[^\w.-]/g, '_').slice(0, 100)}-${checksum(key).toString(16)}`
}
