import type { Probes } from '@lvs/checks/probe'
import { exitCodes } from '@lvs/plugin'
import type { Result } from '@lvs/plugin/runner'
import { setupKey } from '#site/file/ssh-login.ts'

/** An administrator may not read the key of the setup. The agents then run with their login, and advise permissions for it. */
export async function adviseSudo(result: Result, probes: Probes): Promise<Result> {
  if (result.exitCode !== exitCodes.UNKNOWN) return result
  const key = await probes.readFileStart(setupKey, 1)
  if (key.ok || key.kind !== 'denied') return result
  const advice: string =
    'Try this command with sudo first: only root and the monitoring system have the key of the agents.'
  return { ...result, stderr: `${result.stderr ?? ''}\n${advice}\n` }
}
