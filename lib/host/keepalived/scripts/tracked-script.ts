/**
 * Finds two pitfalls in the shell scripts that keepalived tracks: a command that stops keepalived, and a process search that
 * finds the script itself.
 */

import { splitWords } from '@lvs/plugin/text'
import { baseName } from '#system/parse/processes.ts'
import { parseShell, type ShellStatement } from '#system/parse/shell.ts'

/** The commands of a shell script that do not work as its author expects, each by its line number. */
export interface ScriptPitfalls {
  readonly stopsKeepalived: number | undefined
  /** The command that stops keepalived uses sudo. */
  readonly usesSudo: boolean
  /** The VIPs may remain after the stop: after SIGKILL they stay on their interface, and after a new start they may come back. */
  readonly mayKeepVips: boolean
  readonly findsItself: number | undefined
}

/** The process of a script, as ps shows it. */
export interface OwnProcess {
  readonly name: string
  readonly commandLine: string
  /** With `sh -c`, the last command may replace the shell. */
  readonly isInline: boolean
}

interface Pipeline {
  /** Each command with single blanks, without quotes, and without the directory of its program. */
  readonly commands: readonly string[]
  readonly line: number
  /** The pipeline is in `$(…)`: the script uses its output. */
  readonly isCaptured: boolean
}

const maxCommandLength = 300
const killOptions = '(?: -(?:s |-signal[ =])?(?:2|9|15|(?:SIG)?(?:INT|TERM|KILL)|[xqfw]))*'
const daemon: string = String.raw`(?:/\S*/)?keepalived`
const pidFile: string = String.raw`\S*/keepalived\.pid`
const printPid: string = String.raw`(?:/\S*/)?(?:(?:cat |head -(?:n ?)?1 |< ?)${pidFile}|(?:pidof|pgrep)(?: -[xfos]+)* ${daemon})(?: 2> ?/dev/null)?`
const stopping = new RegExp(
  String.raw`(?:^| \| )(?:(?:sudo(?: -n)?|exec|nohup|setsid|timeout \w+) (?:/\S*/)?)*(?:${[
    String.raw`systemctl(?: -\S+)* (?:stop|kill|(?:disable|mask) --now)(?: \S+)* keepalived(?:\.service)?`,
    String.raw`(?:(?:(?:rc-)?service|invoke-rc\.d) )?keepalived stop`,
    `(?:killall|pkill)${killOptions} ${daemon}`,
    `pkill${killOptions} (?:-F|--pidfile) ${pidFile}`,
    String.raw`kill${killOptions} (?:\$\(|\x60)${printPid}[)\x60]`,
    String.raw`${printPid} \| xargs(?: -r)? kill${killOptions}$`,
  ].join('|')})(?: |$)`,
)
const starting: RegExp = /\b(?:re)?start keepalived(?![\w-])|\bkeepalived (?:re)?start\b|^keepalived(?: -|$)/

/**
 * Finds the pitfalls in a script. A text that the parser does not understand has none.
 * Without `own`, the process of the script, it does not test whether the script finds itself.
 */
export function parseTrackedScript(text: string, own?: OwnProcess): ScriptPitfalls {
  const pipelines: Pipeline[] = [...listPipelines(parseShell(text, true))]
  // A script that uses its own process id probably excludes itself from the search.
  const mayFilter: boolean = /\$\$|BASHPID/.test(text)
  const expectsNone: boolean = comparesWithZero(text)
  const findsItself = (pipeline: Pipeline): boolean => {
    const isCounted: boolean = pipeline.commands.at(-1) === 'wc -l'
    const isReplaced = own?.isInline && pipeline === pipelines.at(-1) && pipeline.commands.length === 1
    if (own === undefined || mayFilter || isReplaced) return false
    if ((isCounted || pipeline.isCaptured) && !expectsNone) return false
    return matchesOwn(pipeline.commands.slice(0, isCounted ? -1 : undefined).join(' | '), own)
  }
  const lines: string[] = expandVariables(pipelines, text)
  const at: number = lines.findIndex(line => stopping.test(line))
  const stop: string = lines[at] ?? ''
  return {
    stopsKeepalived: pipelines[at]?.line,
    usesSudo: /\bsudo /.test(stop),
    mayKeepVips:
      /[ =-](?:9|(?:SIG)?KILL)\b/.test(stop) || lines.slice(at + 1).some(line => starting.test(line)),
    findsItself: pipelines.find(findsItself)?.line,
  }
}

/** Returns one line for each pipeline. It only replaces the variables that the script sets once. */
function expandVariables(pipelines: readonly Pipeline[], text: string): string[] {
  const values = new Map<string, string | undefined>()
  const expand = (line: string): string =>
    line
      .replace(/\$(?:(\w+)|\{(\w+)\})/g, (whole, bare, braced) => values.get(bare ?? braced) ?? whole)
      .slice(0, maxCommandLength)
  for (const [, name = '', value = ''] of text.matchAll(/^[ \t]*(?:local |readonly )?(\w+)=(.*)/gm))
    values.set(name, values.has(name) ? undefined : expand(value.replace(/["']/g, '').trim()))
  // A bar within a command is a part of a quoted text.
  return pipelines.map(({ commands }) =>
    commands.map(command => expand(command).replaceAll('|', '')).join(' | '),
  )
}

/**
 * True if all comparisons of the script only distinguish zero from more.
 * A script that compares with another number may allow for its own processes.
 */
function comparesWithZero(text: string): boolean {
  const tests: string[] = text.match(/ (?:-(?:eq|ne|[gl][te])|[=!]?=) (?:"?[\d$]+|"")|\[ -[zn] /g) ?? []
  return tests.length > 0 && tests.every(test => /[ "]0$|""$|-(?:lt|ge) "?1$|-[zn] $/.test(test))
}

/** True if a search with pgrep or `ps | grep` matches the process of the script, or the grep itself. */
function matchesOwn(search: string, { name, commandLine }: OwnProcess): boolean {
  const [, flags, pattern] = /^pgrep((?: -[acfl]+)*) (\w[\w/-]*)$/.exec(search) ?? []
  if (pattern !== undefined) return (flags?.includes('f') ? commandLine : name).includes(pattern)
  const withGrep =
    /^ps (?:-?au?xw*|-[eA]fw*)( \| grep -v grep)? \| grep((?: -[cqw]+)*) (\[\w\]|\w)([\w/-]*)( \| grep -v grep)?$/
  const [, before, options, first, rest, after] = withGrep.exec(search) ?? []
  if (first === undefined) return false
  const word: string = `${first.replace(/[[\]]/g, '')}${rest}`
  const isFound: boolean = options?.includes('w')
    ? new RegExp(`(?<!\\w)${word}(?!\\w)`).test(commandLine)
    : commandLine.includes(word)
  if ((before ?? after) !== undefined) return isFound && !commandLine.includes('grep')
  // Without `grep -v grep`, grep finds itself, unless its pattern begins with brackets: `[n]ginx`.
  return isFound || first.length === 1
}

/** Lists the pipelines of a statement. `outer` is the line of the command whose `$(…)` contains this statement. */
function* listPipelines(statement: ShellStatement | undefined, outer?: number): Generator<Pipeline> {
  if (statement === undefined) return
  if (statement.is === 'command') {
    for (const word of outer === undefined ? statement.words : []) {
      const [, inner, old] = /^(?:\w+=)?"?(?:\$\((.*)\)|`(.*)`)"?$/.exec(word) ?? []
      const captured: string | undefined = inner ?? old
      if (captured !== undefined) yield* listPipelines(parseShell(captured, true), statement.line)
    }
    return
  }
  for (const part of listParts(statement)) yield* listPipelines(part, outer)
  if (!('parts' in statement) || statement.parts[0]?.is !== 'command') return
  const commands: string[] = statement.parts.map(part => {
    const words: string = part.is === 'command' ? part.words.join(' ') : ''
    const [program = '', ...rest] = splitWords(words.slice(0, maxCommandLength))
    return [baseName(program), ...rest].join(' ')
  })
  yield { commands, line: outer ?? statement.parts[0].line, isCaptured: outer !== undefined }
}

function listParts(
  statement: Exclude<ShellStatement, { is: 'command' }>,
): readonly (ShellStatement | undefined)[] {
  if (statement.is === 'list') return statement.items.map(([, item]) => item)
  if (statement.is === 'if') return [statement.test, statement.yes, statement.no]
  if (statement.is === 'case') return statement.arms.map(([, arm]) => arm)
  return 'parts' in statement ? statement.parts : [statement.body]
}
