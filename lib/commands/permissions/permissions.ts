import { findCalls, readNrpe } from '../../cluster/agent/nrpe-calls.ts'
import { setupUser } from '../../cluster/site/file/ssh-login.ts'
import { firewallReaders } from '../../cluster/site/plan/firewall.ts'
import { renderLine } from '../../core/render.ts'
import { exitCodes } from '../../core/state.ts'
import { locateConfig } from '../../probe/host/keepalived-config.ts'
import { logFiles } from '../../probe/host/log.ts'
import type { Probes } from '../../probe/probes.ts'
import type { Signal } from '../../probe/signal.ts'
import type { Values } from '../../runtime/cli/option.ts'
import { asksFor, parseOptions } from '../../runtime/cli/parse.ts'
import { type RunningDeadline, startDeadline } from '../../runtime/clock.ts'
import type { Result, Surroundings } from '../../runtime/run.ts'
import { becomeUser, chooseAccount } from './account.ts'
import { listBarriers } from './barrier.ts'
import { describeHost } from './host.ts'
import { findLacks } from './lacks.ts'
import { permissionsHelp, permissionsOptions } from './options.ts'
import { nothingAsked, recordProbes } from './record.ts'
import { renderReport } from './report.ts'

/** What the command needs from the program around it. */
export interface Program {
  /** Names of all checks. */
  readonly checks: readonly string[]
  readonly probes: Probes
  /** Runs a check by name. */
  runCheck(argv: readonly string[], signal: Signal, surroundings: Surroundings): Promise<Result>
}

type Calls = readonly (readonly string[])[]

const seconds = 60

/** `lvs-checks permissions`: what the user of the agent cannot read on this host, and the commands that grant it. */
export async function runPermissions(
  words: readonly string[],
  signal: Signal,
  program: Program,
): Promise<Result> {
  if (asksFor(permissionsOptions, words, 'help'))
    return { exitCode: exitCodes.UNKNOWN, stdout: permissionsHelp() }
  const starts: number[] = words.flatMap((word, at) => (program.checks.includes(word) ? at : []))
  const parsed = parseOptions(permissionsOptions, words.slice(0, starts[0]))
  if (!parsed.ok) return refuse(parsed.problem)
  const calls: string[][] = starts.map((start, at) => words.slice(start, starts[at + 1]))
  const deadline = startDeadline(seconds, signal)
  try {
    return await testHost(parsed.values, calls, program, deadline)
  } finally {
    deadline.stop()
  }
}

/**
 * Runs the checks of this host as root, and notes what they read. Then it becomes the user of the agent, and tries to read
 * the same: behind a closed file there may be more.
 */
async function testHost(
  { user, ssh }: Values<typeof permissionsOptions>,
  given: Calls,
  { checks, probes, runCheck }: Program,
  deadline: RunningDeadline,
): Promise<Result> {
  const nrpe = await readNrpe(probes)
  const account = await chooseAccount(user, ssh ? setupUser : nrpe.user, probes, deadline)
  if (typeof account === 'string') return refuse(account)
  const calls: Calls =
    given.length > 0
      ? given
      : ssh
        ? await findSshCalls(checks, probes)
        : await findCalls(nrpe.commands, checks, probes)
  if (calls.length === 0) return refuse(noCalls)
  const takesAny = calls.some(words => words.join(' ') === 'check_lvs_director')
  const located = takesAny ? await locateConfig({}, probes) : undefined
  if (located?.ok === false && located.kind === 'malformed') return refuse(`${located.text}: ${nameFile}`)
  const asked = nothingAsked()
  const surroundings = { probes: recordProbes(probes, asked), colour: false }
  await Promise.all(calls.map(call => runCheck(call, deadline.signal, surroundings)))
  const host = await describeHost(account, probes, deadline)
  const paths = new Map([...logFiles.map(path => [path, 'log'] as const), ...asked.paths])
  const barriers = new Map([...paths].map(([path, use]) => [path, listBarriers(path, use)]))
  if (host.isRoot) becomeUser(account)
  return renderReport(await findLacks(asked, barriers, probes, deadline), host, calls.length)
}

/** Only the monitoring host knows them. A real server needs the same permissions for any VIP and port. */
async function findSshCalls(checks: readonly string[], probes: Probes): Promise<Calls> {
  const ofDirector: Calls = await findCalls({}, checks, probes)
  const usual: Calls =
    ofDirector.length > 0 ? ofDirector : [['check_lvs_realserver', '--method', 'NAT', '-p', '80']]
  return usual.map(words => (firewallReaders.includes(words[0] ?? '') ? [...words, '--firewall'] : words))
}

const noCalls =
  'found no checks in the configuration of NRPE, and no keepalived: name a check with its options, such as lvs-checks permissions check_vip_ping -H 192.0.2.10'

const nameFile = 'name the file, as in lvs-checks permissions check_lvs_director --config FILE'

function refuse(text: string): Result {
  return { exitCode: exitCodes.UNKNOWN, stdout: `# ${renderLine('LVS PERMISSIONS', 'UNKNOWN', text)}` }
}
