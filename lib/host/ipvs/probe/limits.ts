import type { Deadline } from '@lvs/plugin'
import { formats } from '#probes/formats.ts'
import { noteGap } from '#probes/gaps.ts'
import type { Outcome } from '#probes/outcome.ts'
import { runPrivileged } from '#probes/privileged.ts'
import type { Probes } from '#probes/probes.ts'
import { validateProgramOutput } from '#probes/sources.ts'
import {
  parseDaemons,
  parseThresholds,
  parseTimeouts,
  type RunningDaemon,
  type TableThresholds,
} from '../parse/limits.ts'

/** Limits and settings of IPVS that only ipvsadm shows, and only to root. Each is undefined if it cannot be read. */
export interface IpvsLimits {
  /** Seconds without a packet after which IPVS forgets a TCP connection. */
  readonly idleSeconds?: number
  readonly daemons?: readonly RunningDaemon[]
}

const questions = {
  timeouts: ['-L', '--timeout'],
  thresholds: ['-Ln', '--thresholds'],
  syncDaemons: ['-L', '--daemon'],
} as const

/** What a check may ask ipvsadm for. */
export type IpvsadmQuery = keyof typeof questions

/**
 * Runs ipvsadm and returns its whole output.
 * The caller records a failure as a gap, because it knows whether a missing permission matters.
 * `enter` are the words before ipvsadm that lead into another network namespace.
 */
export async function queryIpvsadm(
  question: IpvsadmQuery,
  enter: readonly string[],
  probes: Pick<Probes, 'command' | 'findProgram' | 'thisHost'>,
  deadline: Deadline,
): Promise<Outcome<string>> {
  const words = [...enter, 'ipvsadm', ...questions[question]]
  const answer = await runPrivileged(words[0] ?? '', words.slice(1), probes, deadline)
  return validateProgramOutput(words, answer, formats[question], {})
}

/** Asks ipvsadm for the timeouts and the thresholds of IPVS, and with `withDaemons` for its sync daemons. */
export async function readIpvsLimits(
  withDaemons: boolean,
  probes: Pick<Probes, 'command' | 'findProgram' | 'thisHost' | 'noteGap'>,
  deadline: Deadline,
): Promise<IpvsLimits & { readonly thresholds?: TableThresholds }> {
  const ask = async <T>(question: IpvsadmQuery, parse: (text: string) => T | undefined) => {
    const output = await queryIpvsadm(question, [], probes, deadline)
    if (output.ok) return parse(output.value)
    // A missing permission is no gap here: the check only asks with --firewall, and reports it together with the firewall.
    if (output.kind !== 'denied') noteGap(formats[question], output, probes)
    return undefined
  }
  const [idleSeconds, thresholds, daemons] = await Promise.all([
    ask('timeouts', text => parseTimeouts(text)?.tcp),
    ask('thresholds', parseThresholds),
    withDaemons ? ask('syncDaemons', parseDaemons) : undefined,
  ])
  return { idleSeconds, thresholds, daemons }
}
