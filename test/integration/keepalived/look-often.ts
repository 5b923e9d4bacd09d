/**
 * `node look-often.ts COUNT CHECK WORD...` runs a check many times in one process, and prints the first line of each result.
 * All connections are real. But it starts neither ping nor ssh, because the agents would need ten times as long.
 */

import { runCheck } from '../../../lib/cluster/registry.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { waitForClosing } from '../../../lib/host/requests/closing.ts'
import { good } from '../../checks/vip-ping/replies.ts'

const atOnce = 4
const [count, ...words] = process.argv.slice(2)
const probes: Probes = {
  ...realProbes,
  ping: async () => success(good),
  command: async program => failure('missing', `${program} is not installed`),
}
let left = Number(count)

async function keepLooking(): Promise<void> {
  while (left-- > 0) {
    const { stdout } = await runCheck(words, new AbortController().signal, { probes, colour: false })
    console.log(stdout.split('\n', 1)[0])
  }
}

await Promise.all(Array.from({ length: atOnce }, keepLooking))
await waitForClosing()
