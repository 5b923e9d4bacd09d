import { readTextFile } from '@lvs/host/files'
import { locateConfig } from '@lvs/host/keepalived-conf'
import { findProgram, type Probes } from '@lvs/host/probes'
import { firewallReaders } from '@lvs/objects/plan'
import { setupUser } from '@lvs/objects/site'
import type { OptionValues, Signal } from '@lvs/plugin'
import {
  containsFlag,
  type Result,
  type RunningDeadline,
  renderLine,
  run,
  startDeadline,
} from '@lvs/plugin/runner'
import { findCalls, readOwnNrpeLines } from '#agent/nrpe-calls.ts'
import { parseNrpeLines } from '#agent/nrpe-lines.ts'
import { makeResult, parseCommand } from '#load/options/command.ts'
import { findNeeds } from '../door/rights.ts'
import { type AgentCall, type AllowedChecks, tryAgentCall } from '../ssh/allowed.ts'
import { runsAsRoot } from '../user.ts'
import { type AgentAccount, becomeUser, chooseAccount, findNrpeUser } from './account.ts'
import { planAllowedHosts } from './allowed-hosts.ts'
import type { GrantHost } from './grants.ts'
import {
  findRefusedPing,
  hidesProcesses,
  keepFiles,
  lacksLog,
  listUnneeded,
  neededPrograms,
  prepareAccessTest,
  testHelper,
} from './missing-access.ts'
import { permissionsHelp, permissionsOptions } from './options.ts'
import { type AccessRecord, emptyAccessRecord, recordProbes } from './record.ts'
import { renderReport } from './render-report.ts'
import { prepareSudoTest } from './sudo-rules.ts'

type Calls = readonly (readonly string[])[]

const seconds = 60

/** `lvs-checks permissions`: what the user of the agent cannot read on this host, and the commands that grant it. */
export async function runPermissions(
  words: readonly string[],
  signal: Signal,
  checks: AllowedChecks,
  probes: Probes,
): Promise<Result> {
  if (containsFlag(permissionsOptions, words, 'help')) return makeResult('UNKNOWN', permissionsHelp())
  // The name of a check begins a call to test. The words before the first one are our own options.
  const starts: number[] = words.flatMap((word, at) => (Object.hasOwn(checks, word) ? at : []))
  const parsed = parseCommand(permissionsOptions, words.slice(0, starts[0]))
  if (!parsed.ok) return refuse(parsed.problem)
  const calls: string[][] = starts.map((start, at) => words.slice(start, starts[at + 1]))
  using deadline = startDeadline(seconds, signal)
  return await testHost(parsed.values, calls, checks, probes, deadline)
}

/**
 * Runs the checks of this host as root and records what they read. Then it tests the privileged helper.
 * Finally it becomes the user of the agent and tries to read the same.
 * Local calls examine this host, and can run in the privileged helper. All others run with the rights of the user.
 * @param given the check calls on the command line. Without any, the calls come from NRPE, or are typical ones
 */
async function testHost(
  { user, ssh, 'no-door': avoidsHelper }: OptionValues<typeof permissionsOptions>,
  given: Calls,
  checks: AllowedChecks,
  probes: Probes,
  deadline: RunningDeadline,
): Promise<Result> {
  const nrpeLines = await readOwnNrpeLines(probes)
  const { commands } = parseNrpeLines(nrpeLines)
  const nrpeUser = await findNrpeUser(nrpeLines, probes, deadline)
  const account = await chooseAccount(user, ssh ? setupUser : nrpeUser, probes, deadline)
  if (typeof account === 'string') return refuse(account)
  const names: string[] = Object.keys(checks)
  // With --ssh, the commands of NRPE do not count.
  const knownCalls: Calls = given.length > 0 || ssh ? given : await findCalls(commands, names, probes)
  const calls: Calls =
    knownCalls.length === 0 && (ssh || avoidsHelper) ? await findUsualCalls(names, probes) : knownCalls
  if (calls.length === 0) return refuse(noCalls)
  // This call must find keepalived.conf itself. That fails as `malformed` if several keepaliveds run.
  const hasCallWithoutConfig = calls.some(words => words.join(' ') === 'check_lvs_director')
  const located = hasCallWithoutConfig ? await locateConfig({}, probes) : undefined
  if (located?.ok === false && located.kind === 'malformed') return refuse(`${located.text}: ${nameFile}`)
  const parsedIfLocal = await Promise.all(calls.map(words => parseLocalAgentCall(words, checks)))
  const usedByLocalCalls: AccessRecord = emptyAccessRecord()
  const usedByOtherCalls: AccessRecord = emptyAccessRecord()
  await Promise.all(
    calls.map(async ([name = '', ...words], at) => {
      const check = await checks[name]?.()
      const surroundings = {
        probes: recordProbes(probes, parsedIfLocal[at] ? usedByLocalCalls : usedByOtherCalls),
        colour: false,
      }
      return check && run(check, words, deadline.signal, surroundings)
    }),
  )
  const localCalls: AgentCall[] = parsedIfLocal.filter(call => call !== undefined)
  // With --no-door (`avoidsHelper`), the local calls get ACLs and rules for sudo instead of the privileged helper.
  const helperCalls: AgentCall[] = avoidsHelper ? [] : localCalls
  // `needs` are the risky options that the ssh keys and NRPE commands of the user have.
  const needs = avoidsHelper ? undefined : await findNeeds(account.name, checks, probes, deadline)
  const found = {
    unneeded: listUnneeded(helperCalls, needs, account),
    ...(await testHelper(helperCalls, needs, account, probes, deadline)),
    // false means that a check has tried to run the program, and it is not installed.
    programs: neededPrograms.filter(program =>
      [usedByLocalCalls, usedByOtherCalls].some(({ programs }) => programs.get(program) === false),
    ),
    noLog: await lacksLog(usedByLocalCalls, probes, deadline),
    processes: localCalls.length > 0 && (await hidesProcesses(probes)),
    // allowed_hosts only matters in a test of NRPE's own commands and user.
    allowedHosts: given.length === 0 && account.name === nrpeUser ? planAllowedHosts(nrpeLines) : undefined,
  }
  // Each `prepare…` gathers its facts as root, and returns a function that tests them as the user.
  // Unseen files are only reported: the helper would read them, but is missing or refuses. Closed files get grant commands.
  const listUnseen = prepareAccessTest(
    found.helper || found.refusals.length > 0 ? usedByLocalCalls : emptyAccessRecord(),
  )
  const listClosed = prepareAccessTest(
    avoidsHelper ? keepFiles(usedByLocalCalls, usedByOtherCalls) : usedByOtherCalls,
  )
  const testSudo = await prepareSudoTest(
    avoidsHelper ? localCalls : [],
    found.programs,
    account,
    probes,
    deadline,
  )
  const host: GrantHost = { ...(await describeHost(account, probes)), avoidsHelper }
  if (host.isRoot) becomeUser(account)
  // Only test ping for calls that run with the rights of the user.
  const ping = await findRefusedPing(
    avoidsHelper && usedByLocalCalls.programs.has('ping') ? usedByLocalCalls : usedByOtherCalls,
    probes,
    deadline,
  )
  const unseen: string[] = listUnseen().map(({ path }) => path)
  return renderReport(
    { ...found, unseen, closed: listClosed(), ping, sudo: await testSudo() },
    host,
    calls.length,
  )
}

/**
 * Parses a command line as a call of the agent about this host. Returns undefined for any other call, such as one with -H.
 * Only for check_vip_conflict, -H does not make a call remote. `risky` lists options as `NAME=VALUE`.
 */
async function parseLocalAgentCall(
  words: readonly string[],
  checks: AllowedChecks,
): Promise<AgentCall | undefined> {
  const call = await tryAgentCall(words, checks)
  const isRemote = words[0] !== 'check_vip_conflict' && call?.risky.some(each => each.startsWith('hostname='))
  return isRemote ? undefined : call
}

async function describeHost(account: AgentAccount, probes: Probes): Promise<GrantHost> {
  const selinux = await readTextFile('/sys/fs/selinux/enforce', 100, probes)
  return {
    account,
    isRoot: runsAsRoot(),
    family: (await probes.thisHost()).family,
    missingTools: (['setcap', 'setfacl', 'sudo'] as const).filter(name => findProgram(name) === undefined),
    enforcesSelinux: selinux.ok && selinux.value.trim() === '1',
  }
}

/**
 * Returns typical calls, for a host that does not know the real ones: with ssh, only the monitoring host does.
 * A real server needs the same permissions for any VIP and port.
 */
async function findUsualCalls(checks: readonly string[], probes: Probes): Promise<Calls> {
  const ofDirector: Calls = await findCalls({}, checks, probes)
  const usual: Calls =
    ofDirector.length > 0 ? ofDirector : [['check_lvs_realserver', '--method', 'NAT', '-p', '80']]
  return usual.map(words => (firewallReaders.includes(words[0] ?? '') ? [...words, '--firewall'] : words))
}

const noCalls =
  'found no checks in the configuration of NRPE, and no keepalived: name a check with its options, such as lvs-checks permissions check_vip_ping -H 192.0.2.10'

const nameFile = 'name the file, as in lvs-checks permissions check_lvs_director --config FILE'

function refuse(text: string): Result {
  return makeResult('UNKNOWN', `# ${renderLine('LVS PERMISSIONS', 'UNKNOWN', text)}`)
}
