/** The entry point of the largest script: the checks of a cluster, and all commands. */

import { main, mainOf } from '../../lib/checks/runtime/main.ts'
import { start } from '../../lib/cluster/program.ts'
import { registry } from '../../lib/cluster/registry.ts'

/** sea-main.ts passes the name of the check that was called. */
declare const calledCheck: string | undefined

if (calledCheck !== undefined) void registry[calledCheck]?.().then(mainOf)
else void main(start)
