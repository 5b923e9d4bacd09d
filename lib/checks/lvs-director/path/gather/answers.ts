import type { Connection } from '../../../../parsers/ipvs/connections.ts'
import { type Deadline, remaining } from '../../../../probe/deadline.ts'
import { readConnections } from '../../../../probe/host/ipvs.ts'
import { type Outcome, success } from '../../../../probe/outcome.ts'
import { pause } from '../../../../probe/pause.ts'
import type { Probes } from '../../../../probe/probes.ts'
import { enoughWitnessed, type VirtualAnswers } from '../facts.ts'
import { countAnswers, keyOf } from './count-answers.ts'
import type { PathRequest } from './request.ts'

/** A client answers a SYN-ACK at once, even at the other end of the world. */
const patience = 2_500

/**
 * Reads whether clients get answers. If many connections have just begun and nothing has been answered since, the check
 * looks again: whoever still waits then gets no answer.
 */
export async function gatherAnswers(
  { table, pid }: Pick<PathRequest, 'table' | 'pid'>,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<readonly VirtualAnswers[]>> {
  const first = await readConnections(pid, probes)
  if (!first.ok) return first
  const servers = [...table.services.values()].flatMap(service => service.servers)
  const behindNat = new Set(servers.flatMap(({ forward, address }) => (forward === 'NAT' ? [address] : [])))
  const counted = countAnswers(first.value, behindNat)
  if (!isUndecided(counted) || remaining(deadline) < 2 * patience) return success(counted)
  await pause(patience, deadline)
  const second = await readConnections(pid, probes)
  const waiting = new Set(first.value.filter(isOpening).map(keyOf))
  return second.ok ? success(countAnswers(second.value, behindNat, waiting)) : success(counted)
}

function isOpening({ state }: Connection): boolean {
  return state === 'SYN_RECV'
}

function isUndecided(answers: readonly VirtualAnswers[]): boolean {
  const all = answers.flatMap(({ virtual, servers }) => servers.map(server => ({ virtual, ...server })))
  const groups = [
    ...Map.groupBy(all, ({ virtual }) => virtual).values(),
    ...Map.groupBy(all, ({ address }) => address).values(),
  ]
  return groups.some(group => {
    const unanswered = group.reduce((sum, each) => sum + each.unanswered, 0)
    const pending = group.reduce((sum, each) => sum + each.pending, 0)
    return unanswered < enoughWitnessed && pending + unanswered >= enoughWitnessed
  })
}
