import { quoteWord } from '../../core/shell-word.ts'
import type { DirectorsOptions } from '../plan/options.ts'

/** The call of another command for the same cluster: `lvs-checks status --site shop.yaml`. */
export function writeCommandLine(
  verb: 'status' | 'what-if',
  { site, config, ssh }: Pick<DirectorsOptions, 'site' | 'config' | 'ssh'>,
): string {
  const words = [...(site === undefined ? [] : ['--site', site]), ...config, ...(ssh ? ['--ssh'] : [])]
  return ['lvs-checks', verb, ...words.map(quoteWord)].join(' ')
}
