import { quoteWord } from '@lvs/plugin/text'
import type { NamingOptions } from './directors-options.ts'
import { writeSkippedCopy } from './skip-copy.ts'

/** The words that name the same cluster for another command. */
export function nameCluster(options: NamingOptions): string[] {
  const { site, config, 'skip-copy': copies = [] } = options
  const skipped: string[] = copies.flatMap(copy => ['--skip-copy', writeSkippedCopy(copy)])
  const flags: string[] = (['no-keepalived', 'ssh'] as const).flatMap(name =>
    options[name] ? `--${name}` : [],
  )
  return [...(site === undefined ? [] : ['--site', site]), ...skipped, ...config, ...flags]
}

/** Writes a command for the reader to paste, such as `lvs-checks status --site shop.yaml`. */
export function writeCommandLine(
  verb: 'status' | 'what-if' | 'diff',
  naming: readonly string[] = [],
): string {
  return ['lvs-checks', verb, ...naming.map(quoteWord)].join(' ')
}
