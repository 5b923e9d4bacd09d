import type { Diagnostic } from '../../lib/host/keepalived-conf/diagnostic.ts'
import type { ConfigCase, Judged, Message } from './keepalived.ts'
import { kindOf } from './kinds.ts'

/** A message about a configuration that only one side reports. */
export interface Discrepancy {
  readonly caseName: string
  /** The side that reports it. */
  readonly by: 'keepalived' | 'ours'
  /** `file:line rule: text`. The patterns in differences.ts match this text. */
  readonly text: string
  /** All messages of both sides, one a line: `keepalived: …`, `rule: …`, `follows: …`. */
  readonly context: string
}

/** The diagnostics of our reader. `isSilent` is true for a rule that keepalived does not report. */
export interface Ours {
  readonly diagnostics: readonly Diagnostic[]
  isSilent(rule: string): boolean
}

/**
 * Compares the messages of keepalived with our diagnostics, in both directions.
 *
 * - keepalived names a line: one of our diagnostics must mark this line, or list it as a consequence. Its rule must fit.
 * - keepalived names no line: a diagnostic with a fitting rule must name the same subject.
 * - Only we report something: the rule must state why keepalived is silent.
 */
export function compare(each: ConfigCase, { folder, judgement }: Judged, ours: Ours): Discrepancy[] {
  const diagnostics = ours.diagnostics.map(diagnostic => locate(diagnostic, folder))
  const messages = judgement.messages.map(message => ({
    ...message,
    place: message.line === undefined ? undefined : `${fileOf(message, each, folder)}:${message.line}`,
  }))
  const context = [
    ...messages.map(({ text }) => `keepalived: ${text}`),
    ...diagnostics.flatMap(({ rule, text, follows }) => [
      `${rule}: ${text}`,
      ...follows.map(each => `follows: ${each}`),
    ]),
  ].join('\n')
  const find = (by: Discrepancy['by'], text: string): Discrepancy => {
    return { caseName: each.name, by, text, context }
  }
  const answers = (one: Located, message: Placed) => isAnswer(one, message, ours)
  const unanswered = messages.filter(message => !diagnostics.some(one => answers(one, message)))
  const found = unanswered.map(({ place = 'at the end', text }) => find('keepalived', `${place}: ${text}`))
  const stop = stopOf(judgement)
  if (stop !== undefined) {
    // keepalived stopped early and did not read the rest, so our other diagnostics cannot be compared.
    return diagnostics.some(one => one.stops) ? found : [...found, find('keepalived', stop)]
  }
  const oursAlone = diagnostics.filter(
    one => !ours.isSilent(one.rule) && !messages.some(message => answers(one, message)),
  )
  return [
    ...found,
    ...oursAlone.map(({ rule, text, places: [place = 'at the end'] }) =>
      find('ours', `${place} ${rule}: ${text}`),
    ),
  ]
}

interface Located {
  readonly rule: string
  readonly text: string
  /** The diagnostic's own place first, then the places of its consequences. */
  readonly places: readonly string[]
  /** The texts of its consequences. */
  readonly follows: readonly string[]
  readonly stops: boolean
}

type Placed = Message & { readonly place: string | undefined }

function locate({ rule, text, mark, related = [] }: Diagnostic, folder: string): Located {
  const marks = [...(mark === undefined ? [] : [mark]), ...related.map(each => each.mark)]
  return {
    rule,
    text: text.replaceAll(`${folder}/`, ''),
    places: marks.map(({ file, line }) => `${relative(file, folder)}:${line}`),
    follows: related.map(each => each.text),
    stops: /\b(crashes|exits|never ends|does not start|for ever|may crash|the VRRP process ends)\b/.test(
      text,
    ),
  }
}

function isAnswer(diagnostic: Located, message: Placed, ours: Ours): boolean {
  const kind = kindOf(message.text)
  if (message.place !== undefined && diagnostic.places.includes(message.place)) {
    if (kind === undefined) return !ours.isSilent(diagnostic.rule)
    if (kind.rules.includes(diagnostic.rule)) return true
  }
  if (kind === undefined || (message.place !== undefined && !kind.atEnd)) return false
  const { rules, subject } = kind
  if (rules.includes(diagnostic.rule)) return subject === undefined || diagnostic.text.includes(subject)
  // A missing brace causes errors at the end of the file. Our diagnostic lists them as its consequences.
  return subject !== undefined && diagnostic.follows.some(text => text.includes(subject))
}

/** How keepalived stopped before it had read everything; undefined if it did not. */
function stopOf({ exitCode, signal, messages }: Judged['judgement']): string | undefined {
  if (signal === 'SIGKILL') return 'keepalived does not end'
  if (signal !== null) return `keepalived crashes: ${signal}`
  if (exitCode === 2) return 'keepalived exits with 2'
  // It also exits with 6 if scripts are not secure.
  const refuses = exitCode === 6 && !messages.some(({ text }) => text.startsWith('SECURITY VIOLATION'))
  return refuses ? 'keepalived exits with 6' : undefined
}

/** The path of the file in a message. keepalived names an included file relative to the file that includes it. */
function fileOf({ file }: Message, { files, main }: ConfigCase, folder: string): string {
  if (file === undefined) return main
  const path = relative(file, folder)
  if (files.has(path)) return path
  const ends = [...files.keys()].filter(each => each.endsWith(`/${path}`))
  return ends.length === 1 ? (ends[0] ?? path) : path
}

function relative(file: string, folder: string): string {
  return file.startsWith(`${folder}/`) ? file.slice(folder.length + 1) : file
}
