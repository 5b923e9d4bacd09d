import type { Deadline } from '@lvs/plugin'
import { stateDirectoryGap } from '@lvs/plugin/runner'
import { fix, type Hint } from '#findings/action.ts'
import { sudoersRule, withTimeout } from '#system/sudoers-word.ts'
import { noteGap } from './gaps.ts'
import { type Failure, failure, type Outcome } from './outcome.ts'
import type { Probes } from './probes.ts'
import { type CommandOutcome, type CommandResult, explainTimeout } from './programs/command.ts'
import { hasRefused, isConfined, isOfSudo } from './sudo-messages.ts'

/**
 * Runs a program that may need root: first as the user of the check, then with `sudo -n`.
 * If both are refused, the hint of the failure is a line for sudoers that allows exactly this command.
 * If earlier runs have needed sudo, it tries sudo first.
 * `isRefusal` says whether the program failed because the user lacks a permission.
 */
export async function runPrivileged(
  program: string,
  argv: readonly string[],
  probes: Pick<Probes, 'command' | 'findProgram' | 'hasUsedSudo' | 'thisHost' | 'noteGap'>,
  deadline: Deadline,
  isRefusal: (result: CommandResult) => boolean = reportsRefusal,
): Promise<Outcome<CommandResult>> {
  // sudoers contains full paths.
  const locate = async (): Promise<string> => {
    const found = await probes.findProgram(program)
    return found.ok ? found.value : `/usr/sbin/${program}`
  }
  const forSudo = async (): Promise<string[]> => ['-n', ...withTimeout(await locate(), argv)]
  const isAllowed = (run: CommandOutcome): boolean =>
    run.ok && !isRefusedBySudo(run.value) && !isRefused(run, result => isRefusal(withoutSudo(result)))
  const isUsual: boolean = (await probes.hasUsedSudo?.(await forSudo())) === true
  const early = isUsual ? await runCommandWithSudo(await forSudo(), probes, deadline) : undefined
  if (early !== undefined && isAllowed(early)) return early
  const first = await probes.command(program, argv, deadline)
  if (!isRefused(first, isRefusal)) return first
  const second = early ?? (await runCommandWithSudo(await forSudo(), probes, deadline))
  if (!second.ok && second.kind === 'timeout')
    return { ...second, ...explainTimeout(program, { seconds: second.seconds ?? deadline.seconds }) }
  if (isAllowed(second)) return second
  if (second.ok && isConfined(second.value.stderr))
    return { ...explainRefusal(program, allowSudo), cause: 'confined' }
  return explainRefusal(program, sudoersHint((await probes.thisHost()).user, await locate(), argv))
}

export async function runCommandWithSudo(
  argv: readonly string[],
  probes: Pick<Probes, 'command' | 'noteGap'>,
  deadline: Deadline,
): Promise<CommandOutcome> {
  const run: CommandOutcome = await probes.command('sudo', argv, deadline)
  // `unsaved` says why the answer of sudo could not be cached for the next run.
  if (run.ok && run.value.unsaved) noteGap(stateDirectoryGap, run.value.unsaved, probes)
  return run
}

/** The hint for a unit with NoNewPrivileges, where no line for sudoers would help. */
const allowSudo = [fix('Set NoNewPrivileges=no in the unit that runs this check, with systemctl edit')]

export function explainRefusal(program: string, hint: Hint | undefined): Failure {
  const text = `cannot run ${program}: permission denied, even with sudo -n`
  return failure('denied', text, hint)
}

export function sudoersHint(user: string, path: string, argv: readonly string[]): Hint {
  const [program, ...words] = withTimeout(path, argv)
  return [fix('Add to /etc/sudoers.d/lvs-checks', sudoersRule(user, program, words))]
}

function isRefused(outcome: Outcome<CommandResult>, isRefusal: (result: CommandResult) => boolean): boolean {
  return outcome.ok ? outcome.value.exitCode !== 0 && isRefusal(outcome.value) : outcome.kind === 'denied'
}

function reportsRefusal({ stderr }: CommandResult): boolean {
  return /permission denied|not permitted|must be root|are you root|requires root/i.test(stderr)
}

function isRefusedBySudo({ exitCode, stderr }: CommandResult): boolean {
  return exitCode === 1 && hasRefused(stderr)
}

/** The result without the messages of sudo. */
function withoutSudo(result: CommandResult): CommandResult {
  const own = result.stderr.split('\n').filter(line => !isOfSudo(line))
  return { ...result, stderr: own.join('\n') }
}
