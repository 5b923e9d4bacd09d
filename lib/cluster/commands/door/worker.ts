/**
 * The worker of the privileged helper runs one check for a caller. It allows the same calls as the restricted key for ssh.
 * It is not root, but may read all files. For anything else, it sends an order to its supervisor, which is root.
 * It reads one request as JSON, and prints the result of the check or a refusal.
 */

import { readSync, writeSync } from 'node:fs'
import { type CheckEnvironment, type HelperRequest, identifyNetwork, readAllowed } from '@lvs/checks/runtime'
import { enableLinkGuard } from '@lvs/host/files'
import type { Action } from '@lvs/host/findings'
import type { Failure, Probes } from '@lvs/host/probes'
import { helperRefusal, helperSettings, progress } from '@lvs/host/system'
import { exitCodes, type Signal } from '@lvs/plugin'
import { type Result, run } from '@lvs/plugin/runner'
import { clean, shorten } from '@lvs/plugin/text'
import { type AllowedChecks, authorizeCall } from '../ssh/allowed.ts'
import { makeWorkerProbes } from './worker-probes.ts'

/** The maximum size of a request in bytes. Linux allows an argument of 128 KiB. */
const maxRequestLength: number = 1_000_000

/** Runs the worker: `lvs-checks door --read USER`. The supervisor starts it, with the connection as stdin and stdout. */
export async function runHelperWorker(
  user: string,
  signal: Signal,
  surroundings: CheckEnvironment,
  checks: AllowedChecks,
): Promise<Result> {
  // This process may read all files, so it must not follow a link that another user may have made.
  enableLinkGuard()
  const decline = ({ text, hint }: Failure): never =>
    (surroundings.exit ?? (() => process.exit(3)))(refuse(text, hint?.[0]))
  const probes: Probes = makeWorkerProbes(surroundings.probes, decline)
  try {
    const { words, colour, isTerminal, isNrpe, network, keyAllows } = readRequest()
    greetCaller()
    // A check is about the network namespace of its caller.
    if (network !== undefined && network !== identifyNetwork())
      return refuse('the privileged helper is in another network namespace')
    // Root has a list of the risky options that it allows. For a call by ssh, the key must allow an option too (`keyAllows`).
    const allowedByRoot: string[] = readAllowed(user) ?? []
    if (allowedByRoot.length > 0) probes.helper?.demandRoot(`${helperSettings}/${user}`)
    const allowed: string[] = allowedByRoot.filter(option => keyAllows?.includes(option) ?? true)
    const { check, argv } = await authorizeCall(words, allowed, 'the privileged helper', checks, probes)
    // The checks recognize a call by NRPE from this variable, whatever its value.
    if (isNrpe) process.env.NRPE_PROGRAMVERSION = '4'
    return await run(check, argv, signal, { ...surroundings, probes, colour, isTerminal })
  } catch (error) {
    if (error instanceof RangeError) return refuse(error.message)
    throw error
  }
}

/** Informs the caller that its check begins. Ends this process if the caller has left the queue. */
function greetCaller(): void {
  try {
    writeSync(1, progress.begun)
  } catch {
    process.exit(exitCodes.UNKNOWN)
  }
}

/**
 * Reads the request from stdin.
 * @throws RangeError if it is invalid
 */
function readRequest(): HelperRequest {
  const bytes: Buffer = Buffer.allocUnsafe(maxRequestLength)
  let size: number = 0
  for (let read = 1; read > 0 && size < maxRequestLength; size += read)
    read = readSync(0, bytes, size, maxRequestLength - size, null)
  return parseRequest(bytes.toString('utf8', 0, size))
}

/** @throws RangeError if it is invalid */
export function parseRequest(text: string): HelperRequest {
  try {
    const { words, colour, isTerminal, isNrpe, network, keyAllows } = JSON.parse(text)
    if (isWords(words) && (keyAllows === undefined || isWords(keyAllows)))
      return {
        words,
        colour: colour === true,
        isTerminal: isTerminal === true,
        isNrpe: isNrpe === true,
        network,
        keyAllows,
      }
  } catch {
    // The message would quote the request.
  }
  throw new RangeError('the request is invalid, or longer than the limit of 1 MB')
}

function isWords(value: unknown): value is string[] {
  return Array.isArray(value) && value.every(word => typeof word === 'string')
}

/**
 * Builds the result for a refused call.
 * @param action the fix, if the helper itself is at fault
 */
function refuse(text: string, action?: Action): Result {
  const lines: string[] = [shorten(text, 1_000), action?.text ?? [], action?.command ?? []].flat()
  return { exitCode: exitCodes.UNKNOWN, stdout: `${helperRefusal}${lines.map(clean).join('\n')}\n` }
}
