import { type AgentCall, authorizeCall } from '../../lib/cluster/commands/ssh/allowed.ts'
import { splitCommand } from '../../lib/cluster/commands/ssh/forward.ts'
import { registry } from '../../lib/cluster/registry.ts'
import { failure } from '../../lib/host/probes/outcome.ts'
import { probesThatAnswer } from './probes.ts'

/** What the restricted key makes of a command, on a host without keepalived. */
export function askKey(line: string, ...allowed: readonly string[]): Promise<AgentCall> {
  const probes = probesThatAnswer(failure('missing', 'no such file'))
  return authorizeCall(splitCommand(line), allowed, 'this key', registry, probes)
}
