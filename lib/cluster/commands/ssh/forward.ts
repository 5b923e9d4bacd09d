/**
 * The fast path of `lvs-checks ssh-command`: passes the usual call to the privileged helper without loading the checks. Each
 * director gets one call by ssh a minute, and loading the checks only to validate its options would cost as much as the
 * start of Node.js. The worker of the helper validates them anyway, so it also applies the restrictions of the key.
 */

import { type FailedHelperCall, forwardCall, type HelperRequest } from '@lvs/checks/runtime'
import type { Signal } from '@lvs/plugin'
import type { Result } from '@lvs/plugin/runner'
import { splitWords } from '@lvs/plugin/text'

/** The call with which the monitoring host takes a snapshot. */
interface SnapshotCall extends Pick<HelperRequest, 'words' | 'keyAllows'> {
  /** The value of -t. */
  readonly seconds: number
}

/**
 * Passes the usual call to the privileged helper. Returns undefined for any other call, and without a helper.
 * `runSshCommand` must run each call that gets no result here. `argv` are the words after `ssh-command`.
 */
export async function forwardToHelper(
  argv: readonly string[],
  signal: Signal,
): Promise<Result | FailedHelperCall | undefined> {
  const call: SnapshotCall | undefined = readUsualCall(argv)
  if (call === undefined) return undefined
  const { seconds, ...request } = call
  return forwardCall({ ...request, colour: false, isNrpe: false }, seconds, signal)
}

/** Recognizes the call for a snapshot, with a key as `lvs-checks ssh-setup` writes it. Any other form needs the option parser. */
function readUsualCall(argv: readonly string[]): SnapshotCall | undefined {
  const keyAllows: string[] = argv.filter((_, at) => at % 2 === 1)
  const isUsualKey: boolean =
    argv.length % 2 === 0 && argv.every((word, at) => at % 2 === 1 || word === '--allow')
  const words: string[] = splitCommand(process.env.SSH_ORIGINAL_COMMAND ?? '')
  const [, seconds] = /^check_lvs_cluster --agent -t (\d{1,3})$/.exec(words.slice(0, 4).join(' ')) ?? []
  return isUsualKey && seconds !== undefined ? { words, keyAllows, seconds: Number(seconds) } : undefined
}

/** Splits the command of an ssh client into the check and its arguments. Environment variables before the check are ignored. */
export function splitCommand(line: string): string[] {
  const words: string[] = splitWords(line)
  const start: number = words[0] === 'env' ? words.findIndex((word, at) => at > 0 && !/^\w+=/.test(word)) : 0
  return words.slice(start)
}
