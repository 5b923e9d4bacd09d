import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'

/** Runs a program, and returns its trimmed output. Returns undefined unless it exits with 0. */
export async function askProgram(
  program: string,
  argv: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<string | undefined> {
  const run = await probes.command(program, argv, deadline)
  return run.ok && run.value.exitCode === 0 ? run.value.stdout.trim() : undefined
}
