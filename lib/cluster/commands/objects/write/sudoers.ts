import {
  type FactSource,
  factSources,
  formatForDistribution,
  listSystems,
  type SourceId,
  sudoersRule,
  withTimeout,
} from '@lvs/checks/core'
import type { Check } from '@lvs/checks/runtime'

/** Matches the lines that name the interface or the address of an example. */
const example = / (?:eth0|192\.0\.2\.\d+|2001\\:db8)/

/** The note that the sudoers file and the output both contain, so that nobody gets rights unnoticed. */
export const aboutBothUsers: string = `These rules are for two users, because NRPE runs as ${formatForDistribution(undefined, ({ nrpe }) => nrpe.user)}.`

/**
 * A file for /etc/sudoers.d with the commands that the checks run by `sudo -n` if they are refused. Examples are commented
 * out.
 * @param users the users of the checks; by default that of NRPE on each system
 * @param unused sources that these hosts do not have
 */
export function renderSudoers(
  checks: readonly Check[],
  users: readonly string[] = listSystems().map(({ nrpe }) => nrpe.user),
  unused: readonly SourceId[] = [],
): string {
  const used = new Set<SourceId>(
    checks.flatMap(({ rules, reads = [] }) => [
      ...reads,
      ...Object.values(rules).flatMap(rule => rule.reads ?? []),
    ]),
  )
  const rules: readonly string[] = Object.entries<FactSource>(factSources)
    .filter(([id]) => used.has(id as SourceId) && !unused.includes(id as SourceId))
    .flatMap(([, source]) => renderSource(source, users.join(',')))
  return [...(users.length > 1 ? [`# ${aboutBothUsers}`, ''] : []), ...rules].join('\n')
}

function renderSource({ what, sudo = [] }: FactSource, user: string): string[] {
  const lines = sudo.flatMap(each => {
    const [path = '', ...argv] = each.split(' ')
    const [program, ...words] = withTimeout(path, argv)
    const line = sudoersRule(user, program, words)
    return example.test(line)
      ? [
          '# Replace the interface and the address in this example, and check the path of the program:',
          `#${line}`,
        ]
      : [line]
  })
  return lines.length === 0 ? [] : [`# ${what}`, ...lines, '']
}
