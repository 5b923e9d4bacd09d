import { fix } from '../../core/action.ts'
import { listSenders, parseAdverts, type Sender, tcpdumpArguments } from '../../parsers/arp/advert.ts'
import { lacksPermission } from '../../parsers/arp/trouble.ts'
import type { Deadline } from '../deadline.ts'
import { failure, type Outcome, success } from '../outcome.ts'
import type { Probes } from '../probes.ts'
import { installCommand } from './install-command.ts'
import { explainRefusal, runPrivileged } from './privileged.ts'
import { explainExit } from './program-output.ts'

/** The exit code of timeout(1) if it had to end the program. */
const timeoutCode = 124

/**
 * Listens for VRRP adverts on an interface, and returns their senders. timeout(1) ends tcpdump.
 * @param seconds a whole number
 */
export async function listenForAdverts(
  device: string,
  seconds: number,
  probes: Pick<Probes, 'command' | 'findProgram' | 'thisHost'>,
  deadline: Deadline,
): Promise<Outcome<readonly Sender[]>> {
  const tcpdump = await probes.findProgram('tcpdump')
  if (!tcpdump.ok)
    return { ...tcpdump, hint: tcpdump.hint ?? [fix('Install it', await installCommand('tcpdump', probes))] }
  const argv = [String(seconds), tcpdump.value, ...tcpdumpArguments(device)]
  const answer = await runPrivileged('timeout', argv, probes, deadline, result =>
    lacksPermission(result.stderr),
  )
  if (!answer.ok) {
    const { kind, text, hint } = answer
    return kind === 'denied' ? explainRefusal('tcpdump', hint) : failure(kind, text, hint)
  }
  const { stdout, stderr, exitCode, signal } = answer.value
  const isOver = exitCode === 0 || exitCode === timeoutCode || signal === 'SIGKILL'
  if (isOver && /listening on /.test(stderr)) return success(listSenders(parseAdverts(stdout)))
  if (/no such device/i.test(stderr)) return failure('unreachable', `this host has no interface ${device}`)
  return explainExit('tcpdump', answer.value)
}
