import type { Copy } from '../../cluster/site/directors.ts'
import { clean, joinWords, quote } from '../../core/text.ts'
import { unknownVersion } from '../../parsers/keepalived/version.ts'
import type { Deadline } from '../../probe/deadline.ts'
import type { Probes } from '../../probe/probes.ts'

/**
 * Names the patterns of includes that match nothing. Usually somebody has copied keepalived.conf, but not its folder, and
 * nothing would monitor what is in there.
 */
export async function describeUnseenIncludes(
  copies: readonly Copy[],
  probes: Pick<Probes, 'configFiles'>,
  deadline: Deadline,
): Promise<string> {
  const lines: string[] = []
  for (const { path, id } of copies) {
    const files = await probes.configFiles(path, id, deadline, unknownVersion, 'unknown')
    const includes = files.ok ? [...files.value.sources.includes] : []
    for (const [key, found] of includes) {
      const pattern = quote(key.slice(key.indexOf('\0') + 1))
      if (found.length === 0) lines.push(`  ${path} includes ${pattern}, but no file here matches it`)
    }
  }
  if (lines.length === 0) return ''
  const advice =
    'If the directors have such files, copy them too. Otherwise nothing monitors what they contain.'
  return `\n${lines.join('\n')}\n${advice}\n`
}

/** Names the directors that their file has no @ID line for. Nothing would monitor what is in these lines. */
export function describeUnreadLines(copies: readonly Copy[]): string {
  const lines = copies.flatMap(({ path, id = '', unreadIds = [] }) =>
    unreadIds.length === 0
      ? []
      : clean(`${path} has lines for ${joinWords(unreadIds, 10)}, but none for ${id}`),
  )
  if (lines.length === 0) return ''
  const advice =
    'If some of them are for this director, name its id: config-id in the site file, or --config-id.'
  return `\n${lines.map(line => `  ${line}\n`).join('')}${advice}\n`
}
