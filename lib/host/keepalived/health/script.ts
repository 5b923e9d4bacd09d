import type { Deadline } from '@lvs/plugin'
import type { Account, HealthCheckRequest } from '#keepalived-conf/model.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { usualUser } from '../scripts/script-start.ts'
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
  const asUser = isRoot ? await chooseUser(account, probes, deadline) : undefined
  if (asUser?.ok === false) return unknown(asUser.text)
  // In the privileged helper, the script must not inherit the capability to read every file.
  const withoutRights = probes.helper && ['--inh-caps=-dac_read_search', '--']
  const change = asUser?.value ?? withoutRights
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

/** Returns the options of setpriv for the user that keepalived runs a script as, or undefined if that is root. */
async function chooseUser(
  account: Account | undefined,
  probes: Pick<Probes, 'command'>,
  deadline: Deadline,
): Promise<Outcome<string[] | undefined>> {
  const { user = usualUser, group } = account ?? {}
  if (user === 'root') return success(undefined)
  const entry = await probes.command('getent', ['passwd', '--', user], deadline)
  if (!entry.ok) return entry
  const [, , , primaryGroup] = entry.value.stdout.split(':')
  if (primaryGroup) return success(['--reuid', user, '--regid', group ?? primaryGroup, '--init-groups', '--'])
  // getent exits with 2 for a missing user. keepalived uses root if only its default user is missing.
  if (account === undefined && entry.value.exitCode === 2) return success(undefined)
  return failure('missing', `cannot find the user ${user} of the script`)
}
