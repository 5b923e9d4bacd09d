/** `lvs-checks ssh-command` begins with this small script. It only loads that of the agent if the door does not answer the call. */

import { forwardCalls } from '../../lib/commands/ssh/stay.ts'
import { Switch } from '../../lib/probe/signal.ts'
import type { Unanswered } from '../../lib/runtime/door/call.ts'
import { printResult } from '../../lib/runtime/print.ts'

declare global {
  /** For the script of the agent, which shares no module with this one. */
  var unansweredByDoor: Unanswered | undefined
}

void forwardCalls(process.argv.slice(3), new Switch()).then(answer => {
  if (answer && 'exitCode' in answer) process.exit(printResult(answer, Number.POSITIVE_INFINITY))
  globalThis.unansweredByDoor = answer
  require('agent')
})
