/** `lvs-checks ssh-command` begins with this small script. It only loads that of the agent if the privileged helper does not answer the call. */

import type { FailedHelperCall } from '../../lib/checks/runtime/privileged-helper/helper-client.ts'
import { programService } from '../../lib/checks/runtime/program.ts'
import { forwardCalls } from '../../lib/cluster/commands/ssh/persistent-session.ts'
import { printResult } from '../../lib/plugin/output/print.ts'
import { AbortableSignal } from '../../lib/plugin/run/signal.ts'

declare global {
  /** For the agent, which shares no module with this one. */
  var unansweredByHelper: FailedHelperCall | undefined
}

void forwardCalls(process.argv.slice(3), new AbortableSignal()).then(answer => {
  if (answer && 'exitCode' in answer)
    process.exit(printResult(programService, answer, Number.POSITIVE_INFINITY))
  globalThis.unansweredByHelper = answer
  require('agent')
})
