import { fix, type Hint } from '../../core/action.ts'
import { say, thisHost } from '../../core/phrase.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { type Family, listSystems, writeFor } from '../../core/systems.ts'
import { quote } from '../../core/text.ts'
import { installCommand } from '../../probe/host/install-command.ts'
import { type Failure, failure, type Outcome } from '../../probe/outcome.ts'
import { waitAtMost } from '../../probe/pause.ts'
import type { CommandResult } from '../../probe/programs/command.ts'
import { chosenFamily } from '../../runtime/cli/common.ts'
import { splitOlderHint } from '../diagnose/older-agents.ts'
import type { Report, View } from '../facts.ts'
import type { ClusterOptions } from '../options.ts'
import { agentCommands, agentWords } from '../plan/agent-commands.ts'
import type { PlanHost } from '../plan/plan.ts'
import type { Site } from '../plan/site.ts'
import { report } from '../rules.ts'
import { readAnswer } from './read-answer.ts'
import { type Context, secondsLeft } from './run-check.ts'
import { summarize } from './summarize.ts'

/** A host with the command lines of its checks. */
export interface Agent extends Pick<PlanHost, 'kind' | 'address'> {
  readonly name: string
  /** undefined if the site file does not name it. */
  readonly family: Family | undefined
  readonly calls: readonly (readonly string[])[]
  /** Whether its host check gets no answer. */
  readonly isSilent: Promise<boolean>
}

export interface Heard {
  readonly reports: readonly Report[]
  readonly view?: View
}

export type Asking = Context & { readonly site: Site; readonly options: ClusterOptions }

const pluginFolders = [...listSystems().map(({ plugins }) => plugins), '/usr/local/nagios/libexec']
/** A host that is down must not use up the time of the whole run. */
const connectSeconds = 8
/** The same for check_nrpe. A host may only drop ping, so its agent gets so much time. That of a director has more to do. */
const silentMs = { director: 10_000, other: 6_000 }

/** Asks a director or a real server for the results of all its checks, with one call. */
export async function askAgent(agent: Agent, asking: Asking): Promise<Heard> {
  const { name: host } = agent
  const { deadline, options } = asking
  const asked = deadline.today()
  const running = (options.ssh ? runSsh : runNrpe)(agent, asking)
  const until = deadline.elapsed() + (agent.kind === 'director' ? silentMs.director : silentMs.other)
  const limited = agent.isSilent.then(isSilent =>
    isSilent ? waitAtMost(Math.max(0, until - deadline.elapsed()), running) : running,
  )
  const run = (await Promise.race([running, limited])) ?? failure('timeout', 'no answer in time')
  const answered = deadline.today()
  if (!run.ok) return reportSilence(host, run, options)
  const answer = readAnswer(run.value.stdout)
  if (answer === undefined) return reportSilence(host, explainOutput(run.value, agent, options), options)
  const { problem, began, ended, reports, view } = answer
  if (problem !== undefined)
    return reportSilence(
      host,
      { text: problem.text, hint: problem.actions ?? splitOlderHint(problem.hint) },
      options,
    )
  if (reports.length === 0) return reportSilence(host, { text: 'its answer contains no check' }, options)
  // As in NTP: the agent has worked somewhere within our own wait.
  const ahead = (began + ended - asked - answered) / 2
  const error = Math.max(0, answered - asked - (ended - began)) / 2
  return {
    reports: reports.map(each => ({ ...each, host })),
    view: { ...view, host, clock: { ahead, error } },
  }
}

function reportSilence(
  host: string,
  { text: reason, hint }: Pick<Failure, 'text' | 'hint'>,
  { ssh }: ClusterOptions,
): Heard {
  const text = say`${ssh ? 'ssh' : 'NRPE'} gets no results from ${thisHost}: ${reason}`
  const finding = report('agent-silent', text, { values: { reason }, actions: hint })
  return { reports: [{ host, check: 'check_lvs_cluster', target: '', ...summarize(finding) }] }
}

async function runNrpe({ kind, address }: Agent, asking: Asking): Promise<Outcome<CommandResult>> {
  const { site, options, probes, deadline } = asking
  const program = await findCheckNrpe(asking)
  if (!program.ok) return program
  const command =
    options.since !== undefined && kind === 'director' ? agentCommands.history : agentCommands.status
  const seconds = Math.max(1, Math.floor(Math.min(site.nrpe.timeout, secondsLeft(deadline))))
  const words = ['-H', address, '-p', `${site.nrpe.port}`, '-t', `${seconds}`, '-c', command]
  return probes.command(program.value, [...familyWords(options), ...words], deadline)
}

async function findCheckNrpe({ site, options, probes }: Asking): Promise<Outcome<string>> {
  if (options['check-nrpe'] !== undefined) return probes.findProgram(options['check-nrpe'])
  for (const path of [...listPluginFolders(site).map(folder => `${folder}/check_nrpe`), 'check_nrpe']) {
    const found = await probes.findProgram(path)
    if (found.ok) return found
  }
  const hint = [fix('Use --ssh, or install it here', await installCommand('check_nrpe', probes))]
  return failure('missing', 'check_nrpe is not installed on the monitoring host', hint)
}

function runSsh({ kind, address, calls }: Agent, asking: Asking): Promise<Outcome<CommandResult>> {
  const { site, options, probes, deadline } = asking
  const keys = probes.environment('SSH_AUTH_SOCK')
  // ssh uses the first value of each option.
  const settings = [
    ...options['ssh-option'],
    ...['BatchMode=yes', `ConnectTimeout=${connectSeconds}`, 'LogLevel=ERROR'],
    ...(keys.ok ? [`IdentityAgent=${keys.value}`] : []),
  ]
  const seconds = Math.max(1, Math.floor(secondsLeft(deadline) - 1))
  const words = agentWords(calls, seconds, kind === 'director' ? options.since : undefined)
  const folders = quoteWord(listPluginFolders(site).join(':'))
  const command = `env PATH=${folders}:"$PATH" check_lvs_cluster ${words.map(quoteWord).join(' ')}`
  const argv = [
    '-T',
    ...familyWords(options),
    ...settings.flatMap(each => ['-o', each]),
    '--',
    address,
    command,
  ]
  return probes.command('ssh', argv, deadline)
}

function listPluginFolders({ nrpe }: Site): string[] {
  return [...new Set([nrpe.plugins ?? [], pluginFolders].flat())]
}

function familyWords(options: ClusterOptions): string[] {
  const family = chosenFamily(options)
  return family === undefined ? [] : [`-${family}`]
}

/** What to do about a host. It may depend on its system. */
type Advice = (family: Family | undefined) => Hint

const always =
  (text: string): Advice =>
  () => [fix(text)]
const startNrpe: Advice = family => [
  fix(
    'Start NRPE there',
    writeFor(family, ({ nrpe }) => `systemctl restart ${nrpe.unit}`),
  ),
  fix('Without NRPE, use --ssh'),
]
const startSsh: Advice = family => [
  fix(
    'Start its ssh server',
    writeFor(family, ({ sshUnit }) => `systemctl start ${sshUnit}`),
  ),
]
const copyCommands: Advice = family => [
  fix(
    `Copy its file from lvs-checks objects nrpe to ${writeFor(family, ({ nrpe }) => nrpe.folder)} there, and restart NRPE`,
  ),
]
const install = always('Install the current package nagios-plugins-lvs there')
const addAddress = always('Add its address to the site file')

/** Messages of check_nrpe and ssh, in plain words. */
const messages: readonly (readonly [pattern: RegExp, text: string, byNrpe?: Advice, bySsh?: Advice])[] = [
  [/Connection refused/, 'connection refused', startNrpe, startSsh],
  [/No route to host|Network is unreachable/, 'no route to host'],
  [/timed out|Socket timeout/i, 'no answer in time'],
  [/not defined/, 'it does not know the command for all checks', copyCommands],
  [
    /SSL handshake|Connection reset/,
    'it closes the connection',
    always('Add the monitoring host to allowed_hosts of its NRPE'),
  ],
  [/Unable to read output|No such file|not found/, 'it cannot run check_lvs_cluster', install, install],
  [
    /Permission denied \(/,
    'the login is refused',
    undefined,
    always('Add your key for ssh, or use --ssh-option User=NAME'),
  ],
  [
    /Host key verification failed/,
    'its host key is unknown or has changed',
    undefined,
    always('Log in once with ssh, by its address'),
  ],
  [/resolve hostname|getaddrinfo|not known/, 'its name has no address', addAddress, addAddress],
]

function explainOutput(
  { stdout, stderr }: CommandResult,
  { family }: Agent,
  { ssh }: ClusterOptions,
): Pick<Failure, 'text' | 'hint'> {
  const output = `${stderr.slice(0, 2_000)}\n${stdout.slice(0, 2_000)}`.trim()
  const [, text, byNrpe, bySsh] =
    (!output.startsWith('{') && messages.find(([pattern]) => pattern.test(output))) || []
  if (text !== undefined) return { text, hint: (ssh ? bySsh : byNrpe)?.(family) }
  if (output.startsWith('{'))
    return {
      text: 'its answer is invalid or cut off',
      hint: [fix('Use NRPE 3 or later, and the same version of this package on all hosts')],
    }
  return { text: output === '' ? 'its answer is empty' : `it answers ${quote(output, 160)}` }
}
