import { fix } from '@lvs/host/findings'
import { locateProgram } from '@lvs/host/probes'
import { UserError } from '@lvs/objects/site'
import { exitCodes } from '@lvs/plugin'
import { containsFlag, type Result } from '@lvs/plugin/runner'
import { count, formatAction } from '@lvs/plugin/text'
import { makeResult, parseCommand } from '#load/options/command.ts'
import { toUserError } from '#load/user-error.ts'
import { nameSetupOperation } from '../ssh/setup.ts'
import { planClassicSetup } from './classic/plan.ts'
import { readDirectors } from './directors.ts'
import { answerInternalCall, internalFlag } from './internal-calls.ts'
import { thisMachine } from './machines.ts'
import { renderCallAs } from './monitoring.ts'
import { type SetupOptions, setupHelp, setupOptions } from './options.ts'
import { planSetup } from './plan.ts'
import { planNewKey } from './replace-key.ts'
import { type SetupPlan, type SetupProgram, SetupSession, type SetupStep } from './session.ts'
import { findSiteFile, refuseOtherDirectors, type SiteFile } from './site.ts'
import { openTerminal, type Terminal } from './terminal.ts'
import { planSetupUndo } from './undo.ts'

type ExitCode = Result['exitCode']

/**
 * `lvs-checks setup HOST …`: sets up the monitoring of a cluster, from a monitoring host that has only the package.
 * It prints its progress.
 */
export async function runSetup(
  words: readonly string[],
  signal: AbortSignal,
  program: SetupProgram,
): Promise<Result> {
  if (words.length === 0 || containsFlag(setupOptions, words, 'help'))
    return makeResult('UNKNOWN', setupHelp())
  // With this flag, the setup has started itself as root or as the user of the monitoring system, for one request on stdin.
  if (words[0] === internalFlag) return makeResult('OK', await answerInternalCall(program.probes, signal))
  const terminal: Terminal = openTerminal()
  try {
    const parsed = parseCommand(setupOptions, words, 'director')
    if (!parsed.ok) throw new UserError(parsed.problem)
    const ssh = locateProgram('ssh')
    if (!ssh.ok) throw new UserError(ssh.text, [fix('Install the client of OpenSSH')])
    using session = new SetupSession(terminal, program, signal)
    return { exitCode: await planAndRunSetup(session, parsed.values), stdout: '' }
  } catch (error) {
    printFailure(terminal, error)
    return makeResult('UNKNOWN', '')
  }
}

/**
 * Prints the plan, asks for confirmation, runs the steps and prints the result. Throws `UserError` if there is no plan.
 * `plan.begin` prepares the steps, for example with the passwords for sudo. After a failed step, the exit code is UNKNOWN.
 * Otherwise it is that of `lvs-checks status` if the plan has a `statusUser`, or else WARNING if the session has warnings.
 */
async function planAndRunSetup(session: SetupSession, options: SetupOptions): Promise<ExitCode> {
  const { terminal } = session
  const operation: string = nameSetupOperation(options)
  const directors = await readDirectors(session, options.director)
  const siteFile: SiteFile = await findSiteFile(options.cluster, directors, session.program.probes)
  refuseOtherDirectors(siteFile, directors)
  let plan: SetupPlan = await choosePlanner(options, siteFile)(session, options, siteFile, directors)
  printPlan(terminal, `The plan to ${plan.title}:`, plan)
  // `site` is the content of the site file, and is undefined until that file exists.
  if (siteFile.site !== undefined && !options.undo)
    terminal.print(`Your settings in ${siteFile.path} stay as they are.`)
  if (options['dry-run']) {
    printRemarks(session, [])
    return exitCodes.OK
  }
  if (!options.yes) await confirm(terminal, 'nothing has changed')
  await plan.begin()
  terminal.print('')
  // A plan with `planRest` only installs the package, without which the directors cannot report the facts for the rest.
  // `subjects` are the hosts and files that a plan changes. The setup only asks again if the rest has new ones.
  if (plan.planRest !== undefined) {
    const { subjects: agreed = [], planRest } = plan
    const [failure] = (await runSteps(session, plan)).failures
    if (failure !== undefined) throw failure
    plan = await planRest()
    terminal.print('')
    printPlan(terminal, 'The rest of the plan:', plan)
    if (!options.yes && plan.subjects?.some(subject => !agreed.includes(subject)))
      await confirm(terminal, 'only the package is installed')
    await plan.begin()
    terminal.print('')
  }
  const { failures, done } = await runSteps(session, plan)
  terminal.print('')
  if (failures.length > 0) {
    printRemarks(session, [])
    for (const failure of failures) printFailure(terminal, failure)
    // Only the steps of an undo have `left`: what remains if the step has failed or was skipped.
    for (const step of plan.steps) if (step.left && !done.has(step)) terminal.print(`Left: ${step.left}`)
    terminal.print(
      `The ${operation} is incomplete: ${count(failures.length, 'step has', 'steps have')} failed. Run this command again, and it continues.`,
    )
    return exitCodes.UNKNOWN
  }
  const { hasChanged, warnings } = session
  const end: string = warnings.length === 0 ? '.' : `, but it has ${count(warnings.length, 'warning')}.`
  terminal.print(
    `The ${operation} ${hasChanged ? 'is complete' : 'was complete already, so nothing has changed'}${end}`,
  )
  printRemarks(session, plan.listAdvice())
  if (plan.statusUser !== undefined) return showStatus(session, siteFile, plan.statusUser)
  return warnings.length > 0 ? exitCodes.WARNING : exitCodes.OK
}

/** Returns the function that builds the plan. Throws `UserError` for options that do not fit the mode. */
function choosePlanner(options: SetupOptions, { site }: SiteFile): typeof planSetup {
  if (options.classic && options['no-classic'])
    throw new UserError('--classic and --no-classic exclude each other')
  if (options.undo) return planSetupUndo
  // Classic means the six checks by NRPE. A site file with that mode keeps it without --classic.
  const isClassic: boolean = options.classic || (site?.mode === 'classic' && !options['no-classic'])
  if (options['replace-key'] && isClassic)
    throw new UserError('the six checks use NRPE, and have no key to replace')
  if (options.replace && !isClassic)
    throw new UserError('--replace requires --classic. For a new key, use --replace-key')
  if (isClassic) return planClassicSetup
  return options['replace-key'] ? planNewKey : planSetup
}

function printPlan(terminal: Terminal, heading: string, { steps, outlook = [] }: SetupPlan): void {
  terminal.print(heading)
  for (const [at, { title, details = [] }] of steps.entries()) {
    terminal.print(`${`${at + 1}.`.padStart(4)} ${title}`)
    for (const line of details) terminal.print(`     ${line}`)
  }
  for (const line of outlook) terminal.print(line)
}

function printRemarks({ terminal, notes, warnings }: SetupSession, advice: readonly string[]): void {
  for (const line of [...notes, ...advice].flatMap(note => `Note: ${note}`.split('\n'))) terminal.print(line)
  for (const [sentence, ...details] of warnings) {
    terminal.print(`LVS SETUP WARNING - ${sentence}`)
    for (const line of details) terminal.print(line)
  }
}

/** Throws `UserError` unless the administrator agrees. `state` says what has changed until then. */
async function confirm(terminal: Terminal, state: string): Promise<void> {
  const answer: string | undefined = await terminal.ask('Continue? [y/N]')
  if (/^y(?:es)?$/i.test(answer?.trim() ?? '')) return
  throw new UserError(
    `${state}, because you have not agreed`,
    answer === undefined ? [fix('Without a terminal, use --yes')] : undefined,
  )
}

/**
 * Runs the steps in order. Returns the errors of those that have failed, and the steps that have succeeded.
 * A step is skipped unless all steps in its `needs` have succeeded. A failure ends the run, unless the step has `mayFail`.
 */
async function runSteps(
  session: SetupSession,
  { steps }: SetupPlan,
): Promise<{ failures: unknown[]; done: Set<SetupStep> }> {
  const failures: unknown[] = []
  const done = new Set<SetupStep>()
  for (const [at, step] of steps.entries()) {
    if (step.needs?.some(each => !done.has(each))) continue
    session.terminal.print(`${`[${at + 1}/${steps.length}]`.padEnd(5)} ${step.title}`)
    try {
      await step.run()
      done.add(step)
    } catch (error) {
      session.report('This step has failed.')
      failures.push(error)
      if (!step.mayFail || session.signal.aborted) break
    }
  }
  return { failures, done }
}

/** Prints `lvs-checks status`. It runs as the user of the monitoring system, so it shows what that system will see. */
async function showStatus(session: SetupSession, { path }: SiteFile, user: string): Promise<ExitCode> {
  session.terminal.print('')
  session.terminal.print('$ sudo lvs-checks status')
  const line = `PATH=$PATH:/usr/sbin:/sbin; exec ${renderCallAs(user, 'status', '--site', path)}`
  const { exitCode, stdout, stderr } = await session.runAsRoot(thisMachine, { line })
  for (const line of `${stdout}${stderr}`.trimEnd().split('\n')) session.terminal.print(line)
  return Object.values(exitCodes).find(each => each === exitCode) ?? exitCodes.UNKNOWN
}

function printFailure(terminal: Terminal, error: unknown): void {
  const { message, details, hint = [] } = toUserError(error)
  terminal.print(`LVS SETUP UNKNOWN - ${message}`)
  for (const line of details) terminal.print(`  ${line}`)
  for (const action of hint) terminal.print(formatAction(action))
}
