import { quoteWord } from '../../../core/shell-word.ts'
import type { NamingOptions } from './directors-options.ts'

/** The words that name the same cluster for another command. */
export function nameCluster({ site, config, ssh }: NamingOptions): string[] {
  return [...(site === undefined ? [] : ['--site', site]), ...config, ...(ssh ? ['--ssh'] : [])]
}

/** `lvs-checks status --site shop.yaml` */
export function writeCommandLine(
  verb: 'status' | 'what-if' | 'diff',
  naming: readonly string[] = [],
): string {
  return ['lvs-checks', verb, ...naming.map(quoteWord)].join(' ')
}
