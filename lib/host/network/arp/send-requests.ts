import type { Deadline } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import { fix, type Hint, orElse, runCommand } from '#findings/action.ts'
import { adviseInstall, installCommand } from '#probes/install-command.ts'
import { type Failure, type FailureKind, failure, type Outcome, success } from '#probes/outcome.ts'
import { runPrivileged } from '#probes/privileged.ts'
import type { Probes } from '#probes/probes.ts'
import { explainExit } from '#probes/program-output.ts'
import type { CommandOutcome, CommandResult } from '#probes/programs/command.ts'
import { redactToolMessage } from '#secrets/redact.ts'
import type { Tool } from '#system/systems.ts'
import {
  type ArpingKind,
  type ArpingRequest,
  arpingArguments,
  endsAtFirstAnswer,
  hasAnnounced,
  parseArping,
  parseArpingHelp,
  parseIputilsVersion,
} from './arping.ts'
import { type ArpFailure, explainArpFailure, lacksPermission } from './failure.ts'
import { joinRounds, ndiscArguments, parseNdisc } from './ndisc6.ts'
import type { ArpRound } from './round.ts'

type NeededProbes = Pick<Probes, 'command' | 'findProgram' | 'thisHost'>

/** An arping program and its variant. There are three different programs with this name. */
export interface Arping {
  readonly program: string
  readonly kind: ArpingKind
}

/** Finds out which arping this is. Sends nothing. */
export async function findArping(
  program: string,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<Arping>> {
  const version = await probes.command(program, ['-V'], deadline)
  if (!version.ok) return withPackage(version, 'arping', probes)
  const printed: string = `${version.value.stdout}\n${version.value.stderr}`
  const release = parseIputilsVersion(printed)
  // ping of iputils prints the same version, so the name must be there too.
  if (release === 'iputils' && /^arping\b/m.test(printed)) return success({ program, kind: release })
  const help = await probes.command(program, ['-h'], deadline)
  if (!help.ok) return help
  const kind = parseArpingHelp(`${help.value.stdout}\n${help.value.stderr}`)
  if (kind === undefined) return explainUnknown(`${program} -h`, help.value, probes)
  if (kind !== 'iputils') return success({ program, kind })
  return release === undefined
    ? explainUnknown(`${program} -V`, version.value, probes)
    : success({ program, kind: release })
}

async function explainUnknown(
  command: string,
  result: CommandResult,
  probes: NeededProbes,
): Promise<Failure> {
  const output = redactToolMessage((result.stdout || result.stderr).trim())
  const text = `${command} printed ${output}, expected the arping of iputils, Thomas Habets or BusyBox`
  return failure('malformed', text, await adviseIputils(probes))
}

async function adviseIputils(probes: NeededProbes): Promise<Hint> {
  return [
    fix('Install the arping of iputils', await installCommand('arping', probes)),
    orElse(fix('If it is installed, use --arping with its full path')),
  ]
}

/**
 * Sends ARP requests for an address and collects all replies. No reply is a result, not a failure.
 * A `quiet` request is sent from 0.0.0.0. `gap` of the result says why replies may be missing.
 */
export async function probeArp(
  { program, kind }: Arping,
  request: ArpingRequest,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<ArpRound>> {
  const answer = await runRaw(program, arpingArguments(kind, request), probes, deadline)
  const isSentFromTarget = answer.ok && hasAnnounced(answer.value.stdout)
  if (isSentFromTarget && request.quiet) {
    const text = `${program} sent its requests from ${request.address} itself, so no other owner answers`
    return failure('malformed', text, await adviseIputils(probes))
  }
  const round = readAnswer(answer, parseArping, program, request.interface)
  // The address has just arrived on this host, so the kernel has chosen it as sender. The caller must repeat the probe.
  if (isSentFromTarget && round.ok) return success({ ...round.value, gap: 'output' })
  const hasEndedEarly = round.ok && round.value.replies > 0 && endsAtFirstAnswer(kind, request)
  return hasEndedEarly ? success({ ...round.value, gap: 'first-answer' }) : round
}

/** How long to wait for replies to a neighbour solicitation, in milliseconds. */
export const solicitationWait = 700

/** Sends neighbour solicitations for an address, one after the other, and collects all replies. */
export async function probeNdisc(
  program: string,
  request: Omit<ArpingRequest, 'quiet'>,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<ArpRound>> {
  const argv = ndiscArguments(request.address, request.interface, solicitationWait)
  const rounds: ArpRound[] = []
  for (let at = 0; at < request.count; at++) {
    const answer = await runRaw(program, argv, probes, deadline)
    const round = readAnswer(answer, parseNdisc, program, request.interface)
    if (!round.ok) return withPackage(round, 'ndisc6', probes)
    rounds.push(round.value)
  }
  return success(joinRounds(rounds))
}

/** Runs a program that needs a raw socket. If this user lacks the permission, the hint shows both ways to grant it. */
async function runRaw(
  program: string,
  argv: readonly string[],
  probes: NeededProbes,
  deadline: Deadline,
): Promise<CommandOutcome> {
  const answer = await runPrivileged(program, argv, probes, deadline, ({ stderr }) => lacksPermission(stderr))
  if (answer.ok || answer.kind !== 'denied' || answer.hint === undefined) return answer
  const found = await probes.findProgram(program)
  const path = found.ok ? found.value : program
  return {
    ...answer,
    hint: [runCommand(`setcap cap_net_raw+ep ${quoteWord(path)}`), ...answer.hint.map(orElse)],
  }
}

const kinds: Readonly<Record<ArpFailure['kind'], FailureKind>> = {
  denied: 'denied',
  down: 'unreachable',
  'no-interface': 'unreachable',
  'no-arp': 'unreachable',
}

function readAnswer(
  answer: CommandOutcome,
  parse: (stdout: string) => ArpRound | undefined,
  program: string,
  device: string,
): Outcome<ArpRound> {
  if (!answer.ok) {
    // The program was killed at the deadline, but the answers until then count.
    const heard = answer.said === undefined ? undefined : parse(answer.said.stdout)
    if (heard !== undefined && heard.replies > 0) return success({ ...heard, gap: undefined })
    const { kind, text, hint } = answer
    return failure(kind, text, hint)
  }
  const { stdout, stderr, signal, cut } = answer.value
  const printed = parse(stdout)
  const heard: ArpRound | undefined =
    printed && (cut || signal !== undefined) ? { ...printed, gap: 'output' } : printed
  const isSilence = heard?.gap === undefined && (heard?.sent ?? 0) > 0
  if (heard !== undefined && (heard.replies > 0 || isSilence)) return success(heard)
  const explained = explainArpFailure(`${stderr}\n${stdout}`, device)
  if (explained !== undefined) return failure(kinds[explained.kind], explained.text)
  // arping and ndisc6 also end with an error if no host answers.
  if (stdout === '' || stderr !== '') return explainExit(program, answer.value)
  return failure('malformed', `the output of ${program} has an unknown format: ${redactToolMessage(stdout)}`)
}

/** Adds the package to install if the program is missing. */
async function withPackage(problem: Failure, program: Tool, probes: NeededProbes): Promise<Failure> {
  if (problem.kind !== 'missing') return problem
  return { ...problem, hint: await adviseInstall(program, probes) }
}
