import { type AgentCall, admitCall } from '../../lib/commands/ssh/allowed.ts'
import { splitCommand } from '../../lib/commands/ssh/forward.ts'
import { failure } from '../../lib/probe/outcome.ts'
import { registry } from '../../plugins/index.ts'
import { probesThatAnswer } from './probes.ts'

/** What the restricted key makes of a command, on a host without keepalived. */
export function askKey(line: string, ...allowed: readonly string[]): Promise<AgentCall> {
  const probes = probesThatAnswer(failure('missing', 'no such file'))
  return admitCall(splitCommand(line), allowed, 'this key', registry, probes)
}
