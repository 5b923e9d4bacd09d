import type { Probes } from '@lvs/host/probes'
import { setupKey } from '@lvs/objects/site'
import { exitCodes } from '@lvs/plugin'
import type { Result } from '@lvs/plugin/runner'

/**
 * Adds the advice to use sudo to an UNKNOWN result, if this user may not read the ssh key of the setup.
 * The agents then run with the administrator's login, and would advise permissions for that.
 */
export async function adviseSudo(result: Result, probes: Probes): Promise<Result> {
  if (result.exitCode !== exitCodes.UNKNOWN) return result
  const key = await probes.readFileStart(setupKey, 1)
  if (key.ok || key.kind !== 'denied') return result
  const advice: string =
    'Try this command with sudo first: only root and the monitoring system have the key of the agents.'
  return { ...result, stderr: `${result.stderr ?? ''}\n${advice}\n` }
}
