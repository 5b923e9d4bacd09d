/** `lvs-checks ssh-command` begins with this small script. It only loads that of the agent if the door does not answer the call. */
import { forwardToDoor } from '../../lib/commands/ssh/forward.ts'
import { Switch } from '../../lib/probe/signal.ts'
import { printResult } from '../../lib/runtime/print.ts'

void forwardToDoor(process.argv.slice(3), new Switch()).then(result =>
  result === undefined ? require('agent') : process.exit(printResult(result, Number.POSITIVE_INFINITY)),
)
