import type { Deadline } from '@lvs/plugin'
import type { HealthCheckRequest } from '#keepalived-conf/model.ts'
import type { Probes } from '#probes/probes.ts'
import { findScriptUser, type ScriptUser } from '../scripts/user.ts'
import { type HealthCheckResult, passed, unknown, wrongAnswer } from './verdict.ts'

/**
 * Runs the program of a MISC_CHECK with its arguments, without a shell. As root, it runs as the configured user, like
 * keepalived. Another user runs it with its own permissions, so a failure may have another cause there.
 */
export async function runScript(
  { words, account, dynamic }: Extract<HealthCheckRequest, { kind: 'script' }>,
  probes: Pick<Probes, 'command' | 'helper'>,
  deadline: Deadline,
): Promise<HealthCheckResult> {
  const [program = '', ...argv] = words
  const isRoot = process.getuid?.() === 0
  const asUser = isRoot ? await findScriptUser(account, probes, deadline) : undefined
  if (asUser?.ok === false) return unknown(asUser.text)
  // In the privileged helper, the script must not inherit the capability to read every file.
  const withoutRights = probes.helper && ['--inh-caps=-dac_read_search', '--']
  const change = (asUser && switchTo(asUser.value)) ?? withoutRights
  const result = await (change === undefined
    ? probes.command(program, argv, deadline)
    : probes.command('setpriv', [...change, program, ...argv], deadline))
  const name = program.replace(/^.*\//, '')
  const note = isRoot ? '' : ' when this user runs it'
  if (!result.ok) {
    if (result.kind === 'denied') return unknown(result.text)
    const problem = result.kind === 'timeout' ? 'does not end' : 'cannot run'
    return { result: 'failed', kind: result.kind, text: `${name} ${problem}${note}` }
  }
  const { exitCode, signal } = result.value
  // setpriv exits with 126 if it cannot execute the program. With misc_dynamic, exit codes from 2 on only set the weight.
  if (withoutRights && exitCode === 126) return unknown(`cannot run ${program}: permission denied`)
  if (exitCode === 0 || (dynamic && exitCode !== undefined && exitCode >= 2)) return passed
  return wrongAnswer(`${name} exits with ${exitCode ?? signal}${note}`, '0')
}

/** Returns the options of setpriv for a user, or undefined for root. keepalived gives it no supplementary groups. */
function switchTo({ uid, gid }: ScriptUser): string[] | undefined {
  return uid === 0 && gid === 0 ? undefined : [`--reuid=${uid}`, `--regid=${gid}`, '--clear-groups', '--']
}
