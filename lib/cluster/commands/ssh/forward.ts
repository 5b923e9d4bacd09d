/**
 * Each director gets one call by ssh in each minute. To load the checks only to test its options would cost as much as the
 * start of Node.js. The reader behind the door tests them anyway, so it also applies the limits of the key.
 */

import { newerOptionsVariable } from '@lvs/checks/core'
import { type DoorRequest, forwardCall, type Unanswered } from '@lvs/checks/runtime'
import type { Signal } from '@lvs/plugin'
import type { Result } from '@lvs/plugin/runner'
import { splitWords } from '@lvs/plugin/text'

interface UsualCall extends Pick<DoorRequest, 'words' | 'keyAllows'> {
  /** The value of -t. */
  readonly seconds: number
}

/**
 * Returns undefined for an unusual call, and without a door. runSshCommand() must run each call that gets no result here.
 * @param argv the words after `ssh-command`
 */
export async function forwardToDoor(
  argv: readonly string[],
  signal: Signal,
): Promise<Result | Unanswered | undefined> {
  const call: UsualCall | undefined = readUsualCall(argv)
  if (call === undefined) return undefined
  const { seconds, ...request } = call
  return forwardCall({ ...request, colour: false, isNrpe: false }, seconds, signal)
}

/** The call of a look, with a key as `lvs-checks ssh-setup` writes it. Any other form needs the parser of options. */
function readUsualCall(argv: readonly string[]): UsualCall | undefined {
  const keyAllows: string[] = argv.filter((_, at) => at % 2 === 1)
  const isUsualKey: boolean =
    argv.length % 2 === 0 && argv.every((word, at) => at % 2 === 1 || word === '--allow')
  const words: string[] = splitCommand(process.env.SSH_ORIGINAL_COMMAND ?? '')
  const [, seconds] = /^check_lvs_cluster --agent -t (\d{1,3})$/.exec(words.slice(0, 4).join(' ')) ?? []
  return isUsualKey && seconds !== undefined ? { words, keyAllows, seconds: Number(seconds) } : undefined
}

/** The check that a client has asked for. The variables before it have no effect, except that with further options. */
export function splitCommand(line: string): string[] {
  const words: string[] = splitWords(line)
  const start: number = words[0] === 'env' ? words.findIndex((word, at) => at > 0 && !/^\w+=/.test(word)) : 0
  const prefix = `${newerOptionsVariable}=`
  const newer =
    words
      .slice(0, start)
      .find(word => word.startsWith(prefix))
      ?.slice(prefix.length) ?? ''
  return [...words.slice(start), ...splitWords(newer)]
}
