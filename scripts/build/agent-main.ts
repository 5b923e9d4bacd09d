/**
 * The agent runs on each director in each minute: as the worker of the privileged helper, as `lvs-checks ssh-command`, or as
 * `check_lvs_cluster --agent` behind NRPE. This script has only its code.
 */

import { parts } from '../../lib/checks/registry.ts'
import type { Check } from '../../lib/checks/runtime/check.ts'
import { main, mainOf, ownProcess } from '../../lib/checks/runtime/main.ts'
import { Starter } from '../../lib/cluster/agent/starter.ts'
import type { AllowedChecks } from '../../lib/cluster/commands/ssh/allowed.ts'
import { runSshCommand } from '../../lib/cluster/commands/ssh/command.ts'
import { delegateCommands } from '../../lib/host/probes/programs/command.ts'
import { guardSelf } from '../../lib/host/probes/programs/kill-children.ts'

/** sea-main.ts passes the name of the check that was called. */
declare const calledCheck: string | undefined

const loadCheck = async (): Promise<Check> => (await import('./agent-cluster.ts')).check
const checks: AllowedChecks = { check_lvs_cluster: loadCheck, ...parts }

if (calledCheck === undefined) runCommand(process.argv.slice(2))
else void loadCheck().then(mainOf)

function runCommand([command, ...words]: readonly string[]): void {
  guardSelf()
  delegateCommands(new Starter().run)
  void main(async signal => {
    if (command === 'ssh-command')
      return runSshCommand(words, signal, ownProcess(), checks, globalThis.unansweredByHelper)
    const { runHelperWorker } = await import('../../lib/cluster/commands/door/worker.ts')
    return runHelperWorker(words[1] ?? '', signal, ownProcess(), checks)
  })
}
