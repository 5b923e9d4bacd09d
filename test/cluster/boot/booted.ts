import { type HeardBoot, readBootAnswer } from '../../../lib/cluster/wire/boot.ts'
import type { BootedHost } from '../../support/booted-host.ts'

/** Asks the agent as the user nobody. */
export async function askAgent(host: BootedHost, ...calls: readonly string[]): Promise<HeardBoot> {
  const words: string[] = ['--agent', '--boot', '-t', '80', ...calls.flatMap(call => ['--call', call])]
  const { stdout: output } = await host.check('check_lvs_cluster', words)
  const answer = readBootAnswer(output)
  if (!answer?.ok) throw new Error(output)
  return answer.value
}
