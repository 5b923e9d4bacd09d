/** Calls the agent of a host by NRPE or ssh, and parses its response. */

import { outputLimits } from '@lvs/host/data'
import { elsewhere, fix, type Hint } from '@lvs/host/findings'
import { type CommandResult, type Failure, failure, type Outcome, success } from '@lvs/host/probes'
import { findCheckNrpe, isCutByNrpe, pluginDirectories, runNrpe } from '@lvs/host/requests'
import type { DistributionFamily } from '@lvs/host/system'
import { systemOf } from '@lvs/objects/plan'
import { narrowToHost, type Site } from '@lvs/objects/site'
import { chosenFamily } from '@lvs/plugin'
import { formatSize } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { type Context, secondsLeft } from '#agent/run-check.ts'
import { suggestSiteFile } from '#load/file/read-cluster.ts'
import type { DirectorsOptions } from '#load/options/directors-options.ts'
import { describeSilence, explainNrpe, explainSsh, unresolved } from './explain.ts'
import { chooseLogin, logIn, writeRemoteCommand } from './ssh.ts'

/** A host with an agent. */
export interface Remote {
  readonly name: string
  readonly address: string
  /** The OS family. By default, it is looked up in the site file under `name`. */
  readonly family?: DistributionFamily
}

export interface AgentRequest {
  /** The command of NRPE. */
  readonly command: string
  /** The check that ssh runs. Default: check_lvs_cluster. */
  readonly check?: string
  /** Returns the options of the check, for a timeout of so many seconds. */
  words(seconds: number): string[]
}

/** All that is needed to reach an agent. */
export type TransportContext = Pick<Context, 'probes' | 'deadline' | 'progress'> & {
  readonly site: Site
  readonly options: Pick<DirectorsOptions, 'check-nrpe' | 'site'> &
    Partial<Parameters<typeof chosenFamily>[0]>
}

/**
 * Parses the output of an agent. Returns undefined if it is not the expected response.
 * A shell profile may print something before the response.
 */
export type AnswerReader<Answer> = (output: string, exitCode: number | undefined) => Answer | undefined

/** Sends a request by the transport of the site file. Returns what `read` parses, or a failure with a reason and a hint. */
export async function callAgent<Answer>(
  remote: Remote,
  request: AgentRequest,
  read: AnswerReader<Answer>,
  context: TransportContext,
): Promise<Outcome<Answer>> {
  const host = { family: systemOf(remote.name, context.site), ...remote }
  using _ = context.progress?.waitFor(host.name)
  const site: Site = narrowToHost(host.name, context.site)
  const call = site.transport === 'ssh' ? callBySsh : callByNrpe
  const answer = await call(host, request, read, { ...context, site })
  // `unresolved` is the one failure object for a name without an address. Its hint is about the site file.
  // Without a site file, the user may have written the name of one in place of a host.
  if (answer !== unresolved || context.options.site !== undefined) return answer
  const hint: Hint | undefined = await suggestSiteFile(host.address, context.probes)
  return {
    ...unresolved,
    hint: hint ?? [elsewhere(fix('Correct the name, or use the address of this host'))],
  }
}

async function callByNrpe<Answer>(
  host: Remote,
  request: AgentRequest,
  read: AnswerReader<Answer>,
  context: TransportContext,
): Promise<Outcome<Answer>> {
  const { site, options, probes, deadline } = context
  const directories: string[] = listPluginDirectories(site)
  const program = await findCheckNrpe(
    options['check-nrpe'],
    directories,
    'Use --ssh, or install it here',
    probes,
  )
  if (!program.ok) return program
  const { port, timeout } = site.nrpe
  const seconds: number = Math.min(timeout, secondsLeft(deadline))
  const asked = {
    address: host.address,
    port,
    command: request.command,
    seconds,
    words: familyWords(options),
  }
  const run = await runNrpe(program.value, asked, probes, deadline)
  if (!run.ok) return run
  const answer = read(run.value.stdout, run.value.exitCode)
  if (answer !== undefined) return success(answer)
  // A response begins with `{`. NRPE before version 4 cuts it off, which gets a failure of its own.
  if (!run.value.stdout.startsWith('{') || !isCutByNrpe(run.value))
    return (await explainLimit(run.value)) ?? explainNrpe(run.value, host.family, port)
  return failure('malformed', 'its answer is cut off after 1,023 bytes', [
    fix('Upgrade to NRPE 4 there and on the monitoring host, or use --ssh'),
  ])
}

/** `NRPE` or `ssh`, for sentences. */
export function nameTransport({ transport }: Site): string {
  return transport === 'ssh' ? 'ssh' : 'NRPE'
}

async function callBySsh<Answer>(
  { address, family }: Remote,
  { check = 'check_lvs_cluster', words }: AgentRequest,
  read: AnswerReader<Answer>,
  { site, options, probes, deadline }: TransportContext,
): Promise<Outcome<Answer>> {
  const login = await chooseLogin(address, site, probes, deadline)
  // Each try computes the timeout of the agent anew. It is a second less than is left here.
  const writeCommand = (): string => {
    const seconds = Math.max(1, Math.floor(secondsLeft(deadline) - 1))
    return writeRemoteCommand([check, ...words(seconds)], listPluginDirectories(site), site)
  }
  const listWords = (): string[] => [...familyWords(options), '--', address, writeCommand()]
  // Only `lvs-checks setup` has `runAsAdmin`, which uses the login of the administrator.
  const run = await (probes.runAsAdmin?.(address, writeCommand(), deadline) ??
    logIn(login, listWords, probes, deadline))
  if (!run.ok) return run.kind === 'timeout' ? failure('timeout', describeSilence(login)) : run
  const answer = read(run.value.stdout, run.value.exitCode)
  if (answer !== undefined) return success(answer)
  if (run.value.cut)
    return failure('malformed', `its answer is longer than the limit of ${formatSize(outputLimits.other)}`)
  return (
    (await explainLimit(run.value)) ??
    explainSsh(run.value, { address, family, site, siteFile: options.site, ...login })
  )
}

/** Returns a failure if the output is a response that exceeds a limit, or has a later format. */
async function explainLimit({ stdout }: CommandResult): Promise<Failure | undefined> {
  if (!stdout.includes('{"')) return undefined
  // Loaded on demand, because a relayed check needs no schema.
  return (await import('#wire/read-answer.ts')).explainRefusal(stdout)
}

function listPluginDirectories({ nrpe }: Site): string[] {
  return uniq([nrpe.plugins ?? [], pluginDirectories].flat())
}

function familyWords(options: TransportContext['options']): string[] {
  const family = chosenFamily({ 'use-ipv4': false, 'use-ipv6': false, ...options })
  return family === undefined ? [] : [`-${family}`]
}
