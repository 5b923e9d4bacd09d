/** The entry point of the largest script: the checks of a cluster, the agent, and all commands. */

import { main, mainOf } from '../../lib/checks/runtime/main.ts'
import { registry } from '../../lib/cluster/registry.ts'
import { isAgentCall } from './choose.ts'

/** sea-main.ts passes the name of the check that was called. */
declare const calledCheck: string | undefined

if (calledCheck !== undefined) void registry[calledCheck]?.().then(mainOf)
else if (isAgentCall(process.argv.slice(2))) void import('./agent-main.ts')
else void import('../../lib/cluster/program.ts').then(({ start }) => main(start))
