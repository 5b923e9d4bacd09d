import { fix, type Hint } from '../../core/action.ts'
import { formatSize, outputLimits } from '../../core/limits.ts'
import { type Family, listSystems, writeFor } from '../../core/systems.ts'
import { installCommand } from '../../probe/host/install-command.ts'
import { failure, type Outcome, success } from '../../probe/outcome.ts'
import type { CommandResult } from '../../probe/programs/command.ts'
import { chosenFamily } from '../../runtime/cli/common.ts'
import { type Context, secondsLeft } from '../agent/run-check.ts'
import { systemOf } from '../site/agent-system.ts'
import type { DirectorsOptions } from '../site/directors-options.ts'
import type { Site } from '../site/site.ts'
import { type Explanation, explainOutput, explainSsh } from './explain-ssh.ts'
import { chooseLogin, writeRemoteCommand } from './ssh.ts'

/** A host with an agent. */
export interface Remote {
  readonly name: string
  readonly address: string
  /** By default, the site file has it under `name`. */
  readonly family?: Family
}

/** What an agent is asked for. */
export interface Request {
  /** The command of NRPE. */
  readonly command: string
  /** The check that ssh runs. Default: check_lvs_cluster. */
  readonly check?: string
  /** Its options. */
  words(seconds: number): string[]
  /** Further options, which an older agent ignores. */
  readonly newer?: readonly string[]
}

/** All that is needed to reach an agent. */
export type Reaching = Pick<Context, 'probes' | 'deadline' | 'progress'> & {
  readonly site: Site
  readonly options: Pick<DirectorsOptions, 'check-nrpe' | 'site'> & Parameters<typeof chosenFamily>[0]
}

const pluginFolders = [...listSystems().map(({ plugins }) => plugins), '/usr/local/nagios/libexec']
/** For the connection and the greeting of sshd. A host that is down must not use up the time of the whole run. */
const connectSeconds = { first: 4, again: 15 }

/** Returns undefined for an output that is not the expected answer. A shell profile may print something before it. */
type Reader<Answer> = (output: string, exitCode: number | undefined) => Answer | undefined

/** Calls an agent by NRPE or ssh. */
export async function callAgent<Answer>(
  remote: Remote,
  request: Request,
  read: Reader<Answer>,
  reaching: Reaching,
): Promise<Outcome<Answer>> {
  const host = { family: systemOf(remote.name, reaching.site), ...remote }
  using _ = reaching.progress?.waitFor(host.name)
  if (reaching.site.transport === 'ssh') return callBySsh(host, request, read, reaching)
  const run = await runNrpe(host, request, reaching)
  if (!run.ok) return run
  const answer = read(run.value.stdout, run.value.exitCode)
  if (answer !== undefined) return success(answer)
  return { ok: false, kind: 'malformed', ...explainNrpe(run.value, host) }
}

/** `NRPE` or `ssh`, for sentences. */
export function nameTransport({ transport }: Site): string {
  return transport === 'ssh' ? 'ssh' : 'NRPE'
}

async function runNrpe(
  { address }: Remote,
  { command }: Request,
  asking: Reaching,
): Promise<Outcome<CommandResult>> {
  const { site, options, probes, deadline } = asking
  const program = await findCheckNrpe(asking)
  if (!program.ok) return program
  const seconds = Math.max(1, Math.floor(Math.min(site.nrpe.timeout, secondsLeft(deadline))))
  const words = ['-H', address, '-p', `${site.nrpe.port}`, '-t', `${seconds}`, '-c', command]
  return probes.command(program.value, [...familyWords(options), ...words], deadline)
}

async function findCheckNrpe({ site, options, probes }: Reaching): Promise<Outcome<string>> {
  if (options['check-nrpe'] !== undefined) return probes.findProgram(options['check-nrpe'])
  for (const path of [...listPluginFolders(site).map(folder => `${folder}/check_nrpe`), 'check_nrpe']) {
    const found = await probes.findProgram(path)
    if (found.ok) return found
  }
  const hint = [fix('Use --ssh, or install it here', await installCommand('check_nrpe', probes))]
  return failure('missing', 'check_nrpe is not installed on the monitoring host', hint)
}

async function callBySsh<Answer>(
  { address, family }: Remote,
  { check = 'check_lvs_cluster', words, newer }: Request,
  read: Reader<Answer>,
  { site, options, probes, deadline }: Reaching,
): Promise<Outcome<Answer>> {
  const { settings, ...login } = await chooseLogin(address, site, probes)
  const runSsh = (connect: number) => {
    const seconds = Math.max(1, Math.floor(secondsLeft(deadline) - 1))
    const command = writeRemoteCommand([check, ...words(seconds)], listPluginFolders(site), site, newer)
    const given = [...settings, `ConnectTimeout=${connect}`].flatMap(each => ['-o', each])
    return probes.command('ssh', ['-T', ...familyWords(options), ...given, '--', address, command], deadline)
  }
  const first = await runSsh(connectSeconds.first)
  const run = first.ok && isGreetingLate(first.value) ? await runSsh(connectSeconds.again) : first
  if (!run.ok) return run.kind === 'timeout' ? failure('timeout', 'no answer in time') : run
  const answer = read(run.value.stdout, run.value.exitCode)
  if (answer !== undefined) return success(answer)
  if (run.value.cut)
    return failure('malformed', `its answer is longer than the limit of ${formatSize(outputLimits.other)}`)
  const attempt = { address, family, site, siteFile: options.site, ...login }
  return { ok: false, kind: 'malformed', ...explainSsh(run.value, attempt) }
}

/** The host has accepted the connection, so it may only be busy. */
function isGreetingLate({ exitCode, stderr }: CommandResult): boolean {
  return (
    exitCode === 255 && /timed out during banner exchange|^Connection to \S+ port \d+ timed out/m.test(stderr)
  )
}

function listPluginFolders({ nrpe }: Site): string[] {
  return [...new Set([nrpe.plugins ?? [], pluginFolders].flat())]
}

function familyWords(options: Reaching['options']): string[] {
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
const copyCommands: Advice = family => [
  fix(
    `Copy its file from lvs-checks objects nrpe to ${writeFor(family, ({ nrpe }) => nrpe.folder)} there, and restart NRPE`,
  ),
]
const install = always('Install the current package nagios-plugins-lvs there')
const addAddress = always('Add its address to the site file')

/** Messages of check_nrpe, in plain words. */
const messages: readonly (readonly [
  pattern: RegExp,
  text: string,
  advice?: Advice,
  cause?: 'older-agent',
])[] = [
  [/Connection refused/, 'connection refused', startNrpe],
  [/No route to host|Network is unreachable/, 'no route to host'],
  [/timed out|Socket timeout/i, 'no answer in time'],
  [/not defined/, 'it does not know the command', copyCommands, 'older-agent'],
  [
    /SSL handshake|Connection reset/,
    'it closes the connection',
    always('Add the monitoring host to allowed_hosts of its NRPE'),
  ],
  [/Unable to read output|No such file|not found/, 'it cannot run check_lvs_cluster', install],
  [/getaddrinfo|not known/, 'its name has no address', addAddress],
]

function explainNrpe({ stdout, stderr }: CommandResult, { family }: Remote): Explanation {
  const output = `${stderr.slice(0, 2_000)}\n${stdout.slice(0, 2_000)}`.trim()
  const [, text, advice, cause] =
    (!output.startsWith('{') && messages.find(([pattern]) => pattern.test(output))) || []
  if (text !== undefined) return { text, hint: advice?.(family), cause }
  if (output.startsWith('{'))
    return {
      text: 'its answer is invalid or cut off',
      hint: [fix('Use NRPE 3 or later, and the same version of this package on all hosts')],
    }
  return explainOutput(output)
}
