/** Tests and installs the rules for sudo with which the six checks read the log, the firewall and IPVS. */

import { basename } from 'node:path'
import { readTextFile } from '@lvs/host/files'
import { findProgram, type Probes, runCommand, valueIfOk } from '@lvs/host/probes'
import { locateSudoRules, sudoRulesDirectory, type Tool } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import { listSudoCommands, renderOwnSudoers } from '../objects/write/sudoers.ts'
import type { AgentCall } from '../ssh/allowed.ts'
import { runsAsRoot } from '../user.ts'
import type { AgentAccount } from './account.ts'
import type { MissingAccess } from './missing-access.ts'

const fileLimit: number = 1_000_000

/** The line that ends the text of the rules in the printed commands. */
export const endOfRules: string = 'RULES'

/**
 * Compares the installed rules with those that the calls need, while the process is root.
 * The rules are in a `file` in /etc/sudoers.d, and in a readable `copy`, which shows the checks that they may use sudo.
 * Call the returned function after the process has become the user: it also tests that sudo follows the rules.
 * It returns the `rules` to install, or the `refusal` of sudo, or undefined if nothing is missing.
 * @param missing the programs that the printed commands install
 */
export async function prepareSudoTest(
  calls: readonly AgentCall[],
  missing: readonly Tool[],
  { name, uid }: AgentAccount,
  probes: Probes,
  deadline: Deadline,
): Promise<() => Promise<MissingAccess['sudo']>> {
  const commands: string[][] = listSudoCommands(
    calls.map(({ check }) => check),
    usual => findProgram(basename(usual)) ?? (missing.includes(basename(usual) as Tool) ? usual : undefined),
  )
  const [first] = commands
  if (first === undefined || uid === 0) return async () => undefined
  const version = findProgram('sudo') && valueIfOk(await runCommand('sudo', ['--version'], deadline))
  const rules: string = renderOwnSudoers(
    name,
    commands,
    !/sudo-rs/.test(version ? version.stdout + version.stderr : ''),
  )
  const { file, copy } = locateSudoRules(name)
  for (const path of runsAsRoot() ? [file, copy] : [copy])
    if (!version || valueIfOk(await readTextFile(path, fileLimit, probes)) !== rules)
      return async () => ({ rules })
  return async () => {
    const answer = valueIfOk(await runCommand('sudo', ['-n', '-l', ...first], deadline))
    return answer?.exitCode ? { refusal: answer.stderr.trim() || 'the command is not allowed' } : undefined
  }
}

/** Returns the commands that install the rules. A file that visudo rejects would break sudo for all users. */
export function renderSudoCommands(user: string, rules: string): string[] {
  const { file, copy } = locateSudoRules(user)
  const steps: string[] = [
    `visudo -qcf ${copy}.new`,
    `install -m 440 ${copy}.new ${file}.new`,
    `mv ${file}.new ${file}`,
    `chmod 644 ${copy}.new`,
    `mv ${copy}.new ${copy}`,
  ]
  return [
    `install -d -m 755 ${sudoRulesDirectory}`,
    `cat >${copy}.new <<'${endOfRules}'\n${rules}${endOfRules}`,
    steps.join(' && '),
  ]
}
