import { failure, type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import type { CommandResult } from '../../../lib/host/probes/programs/command.ts'

/** @param at from 0 to 1: where a text is cut */
type Distort<T> = (value: T, at: number) => Outcome<T>

/** Cuts inside a line. Nothing shows that a text was cut between two lines, unless the program fails. */
function cut(text: string, at: number): string {
  const start = text.slice(0, Math.floor(at * text.trimEnd().length)).replace(/\n+$/, '')
  return start === '' ? text.slice(0, 1) : start
}

/** Other words, but the same numbers, addresses and columns. */
function translate(text: string, write: (word: string) => string): string {
  return text.replace(/(?<![\w:])(?![a-f]+\b)[a-z]{2,}(?![\w])/gi, write)
}

const ofTexts: Readonly<Record<string, (text: string, at: number) => string>> = {
  empty: () => '',
  cut,
  'in Chinese': text => translate(text, () => '\u72b6\u6001'),
  'with other words': text => translate(text, word => [...word].reverse().join('').concat('en')),
  'as JSON with other keys': text => `${JSON.stringify([{ lines: text.split('\n') }])}\n`,
  'as a table': text => text.replace(/^(?=.)/gm, '| ').replace(/[ \t]+/g, ' | '),
  'a help text': () => 'Usage: program [OPTION]...\nTry --help for more information.\n',
}

function forAll<T>(apply: (change: (text: string) => string, value: T) => T): Record<string, Distort<T>> {
  const entries = Object.entries(ofTexts).map(([name, change]): [string, Distort<T>] => [
    name,
    (value, at) => success(apply(text => change(text, at), value)),
  ])
  return Object.fromEntries(entries)
}

export const ofFiles: Readonly<Record<string, Distort<Buffer>>> = {
  ...forAll<Buffer>((change, bytes) => Buffer.from(change(bytes.toString()))),
  unreadable: () => failure('malformed', 'cannot read it: EIO'),
}

const firstLines = (text: string, at: number) => cut(text, at).replace(/[^\n]*$/, '')

export const ofPrograms: Readonly<Record<string, Distort<CommandResult>>> = {
  ...forAll<CommandResult>((change, result) => ({
    ...result,
    stdout: change(result.stdout),
    stderr: result.stderr && change(result.stderr),
  })),
  'too long': (result, at) => success({ ...result, stdout: firstLines(result.stdout, at), cut: true }),
  killed: (result, at) =>
    success({ ...result, stdout: firstLines(result.stdout, at), exitCode: undefined, signal: 'SIGKILL' }),
  failed: () =>
    success({ exitCode: 2, signal: undefined, stdout: '', stderr: 'Unbekannte Option\n', cut: false }),
  hung: () => failure('timeout', 'it did not finish within 5 s and was killed'),
}

/** The distortions for the answer to a question; none if it is not a text. */
export function distortionsOf(
  question: string,
): Readonly<Record<string, (value: never, at: number) => Outcome<unknown>>> {
  if (question.startsWith('command ')) return ofPrograms
  return /^readFile(?:Start)? /.test(question) ? ofFiles : {}
}
