import {
  parseDaemons,
  parseFullServices,
  parseIdleSeconds,
  type RunningDaemon,
} from '../../parsers/ipvs/limits.ts'
import type { Deadline } from '../deadline.ts'
import type { Probes } from '../probes.ts'
import { runPrivileged } from './privileged.ts'
import { readOutput } from './program-output.ts'

/** Limits and settings of IPVS that only ipvsadm shows, and only to root. Each is undefined if it cannot be read. */
export interface IpvsLimits {
  /** Seconds without a packet after which IPVS forgets a TCP connection. */
  readonly idleSeconds?: number
  /** Virtual servers whose real servers all have as many connections as they may have. */
  readonly full?: readonly string[]
  readonly daemons?: readonly RunningDaemon[]
}

export async function readIpvsLimits(
  withDaemons: boolean,
  probes: Pick<Probes, 'command' | 'findProgram' | 'thisHost'>,
  deadline: Deadline,
): Promise<IpvsLimits> {
  const ask = async <T>(argv: readonly string[], parse: (text: string) => T | undefined) => {
    const answer = await runPrivileged('ipvsadm', argv, probes, deadline)
    const output = answer.ok ? readOutput('ipvsadm', answer.value) : answer
    return output.ok ? parse(output.value) : undefined
  }
  const [idleSeconds, full, daemons] = await Promise.all([
    ask(['-L', '--timeout'], parseIdleSeconds),
    ask(['-Ln', '--thresholds'], parseFullServices),
    withDaemons ? ask(['-L', '--daemon'], parseDaemons) : undefined,
  ])
  return { idleSeconds, full, daemons }
}
