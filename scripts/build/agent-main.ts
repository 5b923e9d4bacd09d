/** The agent: the worker of the privileged helper, or else `lvs-checks ssh-command`. It runs on each director in each minute. */

import { delegateCommands } from '../../lib/checks/probe/programs/command.ts'
import { guardSelf } from '../../lib/checks/probe/programs/kill-children.ts'
import { parts } from '../../lib/checks/registry.ts'
import { main, ownProcess } from '../../lib/checks/runtime/main.ts'
import type { AllowedChecks } from '../../lib/cluster/commands/ssh/allowed.ts'
import { runSshCommand } from '../../lib/cluster/commands/ssh/command.ts'
import { Starter } from '../../lib/cluster/probe/starter.ts'

const checks: AllowedChecks = {
  check_lvs_cluster: async () => (await import('./agent-cluster.ts')).check,
  ...parts,
}
const [command, ...words] = process.argv.slice(2)

guardSelf()
delegateCommands(new Starter().run)
void main(async signal => {
  if (command === 'ssh-command')
    return runSshCommand(words, signal, ownProcess(), checks, globalThis.unansweredByHelper)
  const { runHelperWorker } = await import('../../lib/cluster/commands/door/worker.ts')
  return runHelperWorker(words[1] ?? '', signal, ownProcess(), checks)
})
