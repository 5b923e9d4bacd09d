/** Quick ARP and neighbour discovery probes, which send their requests in parallel and wait only for a moment. */

import type { Deadline } from '@lvs/plugin'
import type { Probes } from '#probes/probes.ts'
import {
  type ArpingRequest,
  arpingArguments,
  endsAtFirstAnswer,
  hasAnnounced,
  parseArping,
} from './arping.ts'
import { ndiscArguments, parseNdisc } from './ndisc6.ts'
import { type ArpRound, joinSimultaneous } from './round.ts'
import type { Arping } from './send-requests.ts'

type NeededProbes = Pick<Probes, 'command' | 'helper'>

/**
 * Seconds to wait for replies.
 * A host answers within milliseconds, but Linux delays each reply of proxy ARP by 0.4 s on average.
 */
export const quickProbeSeconds = 0.5

/**
 * Sends all ARP requests at once, and listens only for a moment. arping cannot do that, so each request needs a process.
 * Returns undefined if that does not work here: `probeArp` then uses sudo, or explains the problem.
 */
export async function probeArpQuickly(
  { program, kind }: Arping,
  request: ArpingRequest,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<ArpRound | undefined> {
  // The other variants of arping may stop at the first reply, or keep replies in a buffer.
  if (!kind.endsWith('iputils') || endsAtFirstAnswer(kind, request)) return undefined
  const argv = [
    '-s',
    'INT',
    `${quickProbeSeconds}`,
    program,
    ...arpingArguments(kind, { ...request, count: 1 }),
  ]
  const parse = (stdout: string) => (request.quiet && hasAnnounced(stdout) ? undefined : parseArping(stdout))
  return runAtOnce(request.count, ['timeout', argv], parse, probes, deadline)
}

/** Like `probeArpQuickly`, with neighbour solicitations. */
export function probeNdiscQuickly(
  program: string,
  request: Omit<ArpingRequest, 'quiet'>,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<ArpRound | undefined> {
  const argv = ndiscArguments(request.address, request.interface, quickProbeSeconds * 1000)
  return runAtOnce(request.count, [program, argv], parseNdisc, probes, deadline)
}

async function runAtOnce(
  count: number,
  [program, argv]: readonly [string, readonly string[]],
  parse: (stdout: string) => ArpRound | undefined,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<ArpRound | undefined> {
  const runOnce = async (): Promise<string> => {
    const run = await probes.command(program, argv, deadline)
    return run.ok ? run.value.stdout : ''
  }
  // `helper` is set in the privileged helper, which has a call for exactly three parallel runs.
  const outputs: string[] =
    count === 3 && probes.helper !== undefined
      ? await probes.helper.runThrice([program, ...argv], deadline)
      : await Promise.all(Array.from({ length: count }, runOnce))
  const rounds: ArpRound[] = outputs.flatMap(output => parse(output) ?? [])
  // On a busy host, a program may be stopped before it has sent its request.
  return rounds.filter(({ sent, gap }) => sent === 1 && gap === undefined).length === count
    ? joinSimultaneous(rounds)
    : undefined
}
