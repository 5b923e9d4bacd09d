import type { Deadline } from '@lvs/plugin'
import type { LogClock } from '#parsers/log/clock.ts'
import type { LogLine } from '#parsers/log/event.ts'
import { parseDmesg } from '#parsers/log/parse-text.ts'
import { advisePermissions } from '../files/grant-access.ts'
import { failure, type Outcome, success } from '../outcome.ts'
import type { Probes } from '../probes.ts'
import { readOutput } from './program-output.ts'

/** The messages of the kernel. Every user may read them, unless kernel.dmesg_restrict is 1. */
export async function readDmesg(
  clock: LogClock,
  probes: Pick<Probes, 'command'>,
  deadline: Deadline,
): Promise<Outcome<readonly LogLine[]>> {
  const answer = await probes.command('dmesg', ['--time-format', 'iso'], deadline)
  if (!answer.ok) return answer
  if (answer.value.exitCode !== 0 && /not permitted|denied/.test(answer.value.stderr)) {
    return failure('denied', 'cannot run dmesg: permission denied', advisePermissions())
  }
  const output = readOutput('dmesg', answer.value)
  return output.ok ? success(parseDmesg(output.value, clock)) : output
}
