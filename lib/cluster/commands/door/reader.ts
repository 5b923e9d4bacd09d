/** The reader runs one check for a caller of the door. It allows the same calls as the restricted key for ssh. */
import { readSync, writeSync } from 'node:fs'
import { type Action, doorRefusal, doorSettings, progress } from '@lvs/checks/core'
import { type Failure, guardClosedFiles, type Probes } from '@lvs/checks/probe'
import { type DoorRequest, identifyNetwork, readAllowed, type Surroundings } from '@lvs/checks/runtime'
import { exitCodes, type Signal } from '@lvs/plugin'
import { type Result, run } from '@lvs/plugin/runner'
import { clean, shorten } from '@lvs/plugin/text'
import { admitCall, type Loaders } from '../ssh/allowed.ts'
import { makeReaderProbes } from './probes.ts'

/** Bytes. Linux allows an argument of 128 KiB. */
const maxRequestLength: number = 1_000_000

/** `lvs-checks door --read USER`: the keeper starts it, with the connection as stdin and stdout. */
export async function runReader(
  user: string,
  signal: Signal,
  surroundings: Surroundings,
  checks: Loaders,
): Promise<Result> {
  guardClosedFiles()
  const decline = ({ text, hint }: Failure): never =>
    (surroundings.exit ?? (() => process.exit(3)))(refuse(text, hint?.[0]))
  const probes: Probes = makeReaderProbes(surroundings.probes, decline)
  try {
    const { words, colour, isTerminal, isNrpe, network, keyAllows, readsProgress } = readRequest()
    if (readsProgress) greetCaller()
    if (network !== undefined && network !== identifyNetwork())
      return refuse('the door is in another network namespace')
    const byRoot: string[] = readAllowed(user) ?? []
    if (byRoot.length > 0) probes.door?.demandRoot(`${doorSettings}/${user}`)
    const allowed: string[] = byRoot.filter(option => keyAllows?.includes(option) ?? true)
    const { check, argv } = await admitCall(words, allowed, 'the door', checks, probes)
    if (isNrpe) process.env.NRPE_PROGRAMVERSION = '4'
    return await run(check, argv, signal, { ...surroundings, probes, colour, isTerminal })
  } catch (error) {
    if (error instanceof RangeError) return refuse(error.message)
    throw error
  }
}

/** Ends this process if the caller has left the queue. */
function greetCaller(): void {
  try {
    writeSync(1, progress.begun)
  } catch {
    process.exit(exitCodes.UNKNOWN)
  }
}

/** @throws RangeError if it is invalid */
function readRequest(): DoorRequest {
  const bytes: Buffer = Buffer.allocUnsafe(maxRequestLength)
  let size: number = 0
  for (let read = 1; read > 0 && size < maxRequestLength; size += read)
    read = readSync(0, bytes, size, maxRequestLength - size, null)
  return parseRequest(bytes.toString('utf8', 0, size))
}

/** @throws RangeError if it is invalid */
export function parseRequest(text: string): DoorRequest {
  try {
    const { words, colour, isTerminal, isNrpe, network, keyAllows, readsProgress } = JSON.parse(text)
    if (isWords(words) && (keyAllows === undefined || isWords(keyAllows)))
      return {
        words,
        colour: colour === true,
        isTerminal: isTerminal === true,
        isNrpe: isNrpe === true,
        network,
        keyAllows,
        readsProgress: readsProgress === true,
      }
  } catch {
    // The message would quote the request.
  }
  throw new RangeError('the request is invalid, or longer than the limit of 1 MB')
}

function isWords(value: unknown): value is string[] {
  return Array.isArray(value) && value.every(word => typeof word === 'string')
}

/** @param action the fix, if the door itself is at fault */
function refuse(text: string, action?: Action): Result {
  const lines: string[] = [shorten(text, 1_000), action?.text ?? [], action?.command ?? []].flat()
  return { exitCode: exitCodes.UNKNOWN, stdout: `${doorRefusal}${lines.map(clean).join('\n')}\n` }
}
