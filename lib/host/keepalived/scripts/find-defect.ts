import type { Probes } from '#probes/probes.ts'
import { findTextFlaw, readInterpreter, type ScriptDefect, type ScriptStarter } from './defect.ts'

/** Maximum bytes of a script. A longer file is not a script that somebody has written. */
export const scriptLimit = 1_000_000

/**
 * Returns why a script cannot run, or undefined if nothing shows that. `text` is its content in latin1.
 * With the `runner` `shell`, it is started as `sh SCRIPT`, so its `#!` line does not matter.
 */
export async function findFlaw(
  text: string,
  mode: number,
  runner: ScriptStarter,
  probes: Pick<Probes, 'describeFile' | 'findProgram'>,
): Promise<ScriptDefect | undefined> {
  const flaw = findTextFlaw(text, mode, runner)
  const interpreter = runner === 'shell' ? undefined : readInterpreter(text)
  if (flaw !== undefined || interpreter === undefined) return flaw
  const found = await (interpreter.includes('/')
    ? probes.describeFile(interpreter)
    : probes.findProgram(interpreter))
  return found.ok || found.kind !== 'missing' ? undefined : { reason: 'no interpreter', interpreter }
}
