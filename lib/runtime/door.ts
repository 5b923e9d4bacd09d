/** The caller's side of the door (ADR 0008). */
import { look } from '../core/action.ts'
import { isAgentCheck } from '../core/ssh-call.ts'
import type { Signal } from '../probe/signal.ts'
import { askDoor, identifyNetwork, spareSeconds } from './ask-door.ts'
import type { Check } from './check.ts'
import { startDeadline } from './clock.ts'
import { type Result, readCall, reportUnfinished, type Surroundings } from './run.ts'

/** A file of options may contain any -t. */
const longestSeconds: number = 3_600

/** Lets the reader run a check of this host. undefined if it does not: the check must then use the rights of this user. */
export async function runBehindDoor(
  check: Check,
  argv: readonly string[],
  signal: Signal,
  { probes, colour, isTerminal }: Surroundings,
): Promise<Result | undefined> {
  const call = isAgentCheck(check.name) ? readCall(check, argv) : undefined
  if (call === undefined || 'exitCode' in call) return undefined
  if (check.name === 'check_lvs_cluster' && !argv.includes('--agent')) return undefined
  const seconds: number = call.values['extra-opts'].length > 0 ? longestSeconds : call.values.timeout
  const deadline = startDeadline(seconds + spareSeconds, signal)
  const request = {
    words: [check.name, ...argv],
    colour,
    isTerminal,
    isNrpe: probes.environment('NRPE_PROGRAMVERSION').ok,
    network: identifyNetwork(),
  }
  const answer = await askDoor(process.getuid?.() ?? 0, request, deadline).finally(() => deadline.stop())
  if (answer.ok) return answer.value
  if (answer.kind !== 'timeout') return undefined
  const hint = [look('Run as root', 'systemctl status lvs-checks-door@*')]
  return reportUnfinished(
    call,
    signal.aborted ? 'was stopped before it finished' : `has no result: ${answer.text}`,
    hint,
  )
}
