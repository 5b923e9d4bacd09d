/** Renders sudoers rules for the commands with which the checks read facts as root. `factSources` lists these commands. */

import { type Check, type FactSource, factSources, type SourceId } from '@lvs/checks/runtime'
import {
  formatForDistribution,
  listSystems,
  sudoersRule,
  sudoersUser,
  sudoersWord,
  withTimeout,
} from '@lvs/host/system'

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
  const rules: string[] = listSources(checks, unused).flatMap(source => renderSource(source, users.join(',')))
  return [...(users.length > 1 ? [`# ${aboutBothUsers}`, ''] : []), ...rules].join('\n')
}

/**
 * Returns the commands that these checks run by sudo on this host, each as its words. Examples are left out.
 * @param locate returns the path of a program on this host, or undefined if it needs no rule
 */
export function listSudoCommands(
  checks: readonly Check[],
  locate: (usual: string) => string | undefined,
): string[][] {
  return listSources(checks, ['arping', 'ndisc6', 'tcpdump']).flatMap(({ sudo = [] }) =>
    sudo.flatMap(each => {
      const [usual = '', ...argv] = each.split(' ')
      const path: string | undefined = locate(usual)
      return path === undefined ? [] : [withTimeout(path, argv)]
    }),
  )
}

/**
 * Renders the sudoers file that allows these commands to one user.
 * @param isQuiet keeps sudo from logging three lines for each call. sudo-rs rejects these settings.
 */
export function renderOwnSudoers(user: string, commands: readonly string[][], isQuiet: boolean): string {
  const alias = `LVS_CHECKS_${Buffer.from(user).toString('hex').toUpperCase()}`
  const lines: string[] = commands.map(words => `  ${words.map(sudoersWord).join(' ')}`)
  return `# Made by lvs-checks permissions --no-door. Each command only reads.
Cmnd_Alias ${alias} = \\
${lines.join(', \\\n')}
${isQuiet ? `Defaults!${alias} !syslog, !pam_session\n` : ''}${sudoersUser(user)} ALL=(root) NOPASSWD: ${alias}
`
}

function listSources(checks: readonly Check[], unused: readonly SourceId[]): FactSource[] {
  const used = new Set<SourceId>(checks.flatMap(({ sudo = [] }) => sudo))
  return Object.entries<FactSource>(factSources)
    .filter(([id]) => used.has(id as SourceId) && !unused.includes(id as SourceId))
    .map(([, source]) => source)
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
