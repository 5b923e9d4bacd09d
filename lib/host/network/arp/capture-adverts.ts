import type { Deadline } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import { inspect } from '#findings/action.ts'
import { adviseInstall } from '#probes/install-command.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import { explainRefusal, runPrivileged } from '#probes/privileged.ts'
import type { Probes } from '#probes/probes.ts'
import { explainExit } from '#probes/program-output.ts'
import {
  type AdvertSender,
  isCaptureComplete,
  listSenders,
  parseAdverts,
  tcpdumpArguments,
} from './advert.ts'
import { lacksPermission } from './failure.ts'

/** Exit codes of a normal end. timeout(1) reports 124, or 137 with SIGKILL. With -k, that of uutils before 0.8 reports 125. */
const endingCodes: readonly (number | undefined)[] = [0, 124, 125, 137]

/**
 * Listens for VRRP adverts on an interface with tcpdump, and returns their senders.
 * `seconds` must be a whole number; timeout(1) then ends tcpdump.
 */
export async function listenForAdverts(
  device: string,
  seconds: number,
  probes: Pick<Probes, 'command' | 'findProgram' | 'thisHost'>,
  deadline: Deadline,
): Promise<Outcome<readonly AdvertSender[]>> {
  const tcpdump = await probes.findProgram('tcpdump')
  if (!tcpdump.ok) return { ...tcpdump, hint: tcpdump.hint ?? (await adviseInstall('tcpdump', probes)) }
  const argv = [String(seconds), tcpdump.value, ...tcpdumpArguments(device)]
  const answer = await runPrivileged('timeout', argv, probes, deadline, result =>
    lacksPermission(result.stderr),
  )
  if (!answer.ok) {
    const { kind, text, hint } = answer
    return kind === 'denied' ? explainRefusal('tcpdump', hint) : failure(kind, text, hint)
  }
  const { stdout, stderr, exitCode, signal, cut } = answer.value
  const isOver = (endingCodes.includes(exitCode) || signal === 'SIGKILL') && !/^timeout: /m.test(stderr)
  if (isOver && /listening on /.test(stderr)) {
    const adverts = parseAdverts(stdout)
    if (isCaptureComplete(stdout, cut ? '' : stderr, adverts)) return success(listSenders(adverts))
    const hint = [inspect('Run as root', `tcpdump -n -v -i ${quoteWord(device)} proto 112`)]
    return failure('malformed', 'the output of tcpdump is cut or has an unknown format', hint)
  }
  if (/no such device/i.test(stderr)) return failure('unreachable', `this host has no interface ${device}`)
  return explainExit('tcpdump', answer.value)
}
