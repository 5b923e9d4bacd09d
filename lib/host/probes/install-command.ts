import { fix, type Hint } from '#findings/action.ts'
import { formatForDistribution, install, type Tool } from '#system/systems.ts'
import type { Probes } from './probes.ts'

/** The command that installs a program on this host. */
export async function installCommand(program: Tool, probes: Pick<Probes, 'thisHost'>): Promise<string> {
  const { family } = await probes.thisHost()
  return formatForDistribution(family, install(program))
}

/** The hint for a program that is not installed. */
export async function adviseInstall(program: Tool, probes: Pick<Probes, 'thisHost'>): Promise<Hint> {
  return [fix('Install it', await installCommand(program, probes))]
}
