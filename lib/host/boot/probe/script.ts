import { posix } from 'node:path'
import { matches } from '#files/glob.ts'
import { parseShell, type ShellCommand, type ShellStatement } from '#system/parse/shell.ts'
import { expandWord, unknown } from '../parse/expand-word.ts'
import type { BootCall, BootCommandStatus, Programs } from './call.ts'
import type { BootOrigin } from './effect.ts'

/** The commands that change the control flow of a script in ways that the agent does not follow. */
const controlFlowCommands = /^(?:eval|trap|shift|read|break|continue|kill|alias|unset|getopts|set)$/
/** The included files that only define functions. */
const libraries = /^(?:\/usr)?\/lib\/lsb\/init-functions$|^\/etc\/(?:rc\.d\/)?init\.d\/functions$/

/**
 * Follows a shell script with its arguments, but runs nothing.
 * The status of a statement is true for success, false for failure, and undefined if it is unknown.
 * `#isSure` is true while the boot certainly reaches the current command. An undecided condition makes it false.
 */
export class BootScript {
  readonly #programs: Programs
  readonly #call: BootCall
  readonly #isBash: boolean
  readonly #variables: Map<string, string>
  readonly #exported: Set<string>
  readonly #functions = new Map<string, ShellStatement>()
  /** The path of the script. undefined for a command line, which has the place of its call. */
  #path: string | undefined
  /** The positional parameters: $1, $2 and so on. */
  #words: readonly string[]
  #isSure: boolean
  #depth: number
  /** True after `set -e`. */
  #isStrict: boolean
  #end: 'exit' | 'return' | undefined
  #mayHaveExited = false

  /** `shell` is the program with its options. */
  constructor(programs: Programs, call: BootCall, shell: string, words: readonly string[]) {
    this.#programs = programs
    this.#call = call
    this.#isBash = /\bbash\b/.test(shell)
    this.#isStrict = / -\w*e/.test(shell)
    this.#variables = new Map(call.environment)
    this.#exported = new Set(call.environment.keys())
    this.#words = words
    this.#isSure = call.isSure && !/ -\w*[nu]/.test(shell)
    this.#depth = call.depth
  }

  async follow(text: string, path?: string): Promise<BootCommandStatus> {
    const [statement, outer] = [parseShell(text, this.#isBash), this.#path]
    if (statement === undefined) {
      if (path === undefined) this.#programs.effects.mention(text, this.#call)
      else this.#programs.effects.mentionFile(text, path, this.#call)
      return this.#loseTrack()
    }
    this.#path = path
    const status: BootCommandStatus = await this.#run(statement, false)
    this.#path = outer
    return this.#isSure || !this.#call.isSure ? status : undefined
  }

  /** Makes all later commands uncertain, because the script may have ended here. */
  #loseTrack(): undefined {
    this.#isSure = false
    this.#mayHaveExited = true
  }

  /** Follows one statement. `isTested` is true if its failure does not end a strict script. */
  async #run(statement: ShellStatement, isTested: boolean): Promise<BootCommandStatus> {
    if (this.#end !== undefined) return undefined
    if (!this.#programs.takeStep()) return this.#loseTrack()
    switch (statement.is) {
      case 'command':
        return this.#check(await this.#runCommand(statement), isTested)
      case 'list':
        return this.#runList(statement.items, isTested)
      case 'pipe':
        return this.#runPipe(statement.parts, isTested)
      case 'function':
        this.#functions.set(statement.name, statement.body)
        return true
      case 'other':
        return this.#mayRun(statement.parts, true)
      case 'if': {
        const holds: BootCommandStatus = await this.#run(statement.test, true)
        const { yes, no = { is: 'list', items: [] } } = statement
        return holds === undefined ? this.#mayRun([yes, no], isTested) : this.#run(holds ? yes : no, isTested)
      }
      case 'case': {
        const word: string = await this.#join(statement.word)
        const bodies: ShellStatement[] = statement.arms.map(([, body]) => body)
        if (word.includes(unknown)) return this.#mayRun(bodies, isTested)
        for (const [patterns, body] of statement.arms)
          for (const pattern of patterns)
            if (matches(await this.#join(pattern), word)) return this.#run(body, isTested)
        return true
      }
      case 'for': {
        let status: BootCommandStatus = true
        for (const word of await this.#expand(statement.words)) {
          this.#variables.set(statement.name, word)
          const isKnown: boolean = !word.includes(unknown)
          status = await (isKnown
            ? this.#run(statement.body, isTested)
            : this.#mayRun([statement.body], isTested))
        }
        return status
      }
    }
  }

  /** Applies `set -e` to a status: a failure ends the script, and an unknown status may have ended it. */
  #check(status: BootCommandStatus, isTested: boolean): BootCommandStatus {
    if (!this.#isStrict || isTested || this.#end !== undefined) return status
    if (status === false) this.#end = 'exit'
    return status ?? this.#loseTrack()
  }

  async #runList(
    items: readonly (readonly [string, ShellStatement])[],
    isTested: boolean,
  ): Promise<BootCommandStatus> {
    let status: BootCommandStatus = true
    for (const [at, [operator, each]] of items.entries()) {
      if (this.#end !== undefined) break
      const hasNext: boolean = isTested || (items[at + 1]?.[0] ?? ';') !== ';'
      if (operator === ';' || status === (operator === '&&')) status = await this.#run(each, hasNext)
      // `|| true` succeeds in both cases.
      else if (status === undefined) status = await this.#mayRun([each], hasNext, operator === '||')
    }
    return status
  }

  async #runPipe([first, ...rest]: readonly ShellStatement[], isTested: boolean): Promise<BootCommandStatus> {
    const [second] = rest
    if (first === undefined || second === undefined) return first && this.#run(first, isTested)
    if (first.is === 'command' && second.is === 'command' && second.words[0] === 'tee' && rest.length === 1)
      return this.#run({ ...first, output: second.words.at(-1) ?? '' }, isTested)
    return this.#check(await this.#mayRun([first, ...rest], true), isTested)
  }

  /**
   * Follows statements that may or may not run.
   * `isFallback` is true for the right side of `||`: if that succeeds, the list succeeds whatever the left side has done.
   */
  async #mayRun(
    statements: readonly ShellStatement[],
    isTested: boolean,
    isFallback = false,
  ): Promise<BootCommandStatus> {
    if (this.#end !== undefined) return undefined
    let staysSure: boolean = this.#isSure
    let status: BootCommandStatus
    for (const statement of statements) {
      this.#isSure = false
      status = await this.#run(statement, isTested)
      if (this.#end === 'exit') this.#mayHaveExited = true
      if (this.#end !== undefined || this.#mayHaveExited) staysSure = false
      this.#end = undefined
    }
    this.#isSure = staysSure
    return (isFallback && staysSure && status) || undefined
  }

  async #expand(raws: readonly string[]): Promise<string[]> {
    const words: string[] = []
    for (const raw of raws) {
      const [, file] = /^(?:\$\(|`)cat (\/[\w./-]+)[)`]$/.exec(raw) ?? []
      const listed = file && ((await this.#programs.readLasting(file, this.#call)) ?? unknown)
      words.push(...expandWord(listed === undefined ? raw : '$0', name => listed ?? this.#lookUp(name)))
    }
    return words
  }

  async #join(raw: string): Promise<string> {
    return (await this.#expand([raw])).join(' ')
  }

  #lookUp(name: string): string {
    if (name === '@' || name === '*') return this.#words.join(' ')
    if (name === '#') return `${this.#words.length}`
    if (/^[1-9]$/.test(name)) return this.#words[Number(name) - 1] ?? ''
    return /^[a-z_]/i.test(name) ? (this.#variables.get(name) ?? '') : unknown
  }

  async #runCommand({ words: raws, input, output, line }: ShellCommand): Promise<BootCommandStatus> {
    const place: string = this.#path === undefined ? this.#call.place : `${this.#path}:${line}`
    const origin: BootOrigin = { ...this.#call, place, isSure: this.#isSure }
    const isDeclared: boolean = /^(?:export|local|readonly)$/.test(raws[0] ?? '')
    // The number of NAME=value words before the program; -1 if the command only sets variables.
    const count: number = isDeclared ? -1 : raws.findIndex(raw => !/^\w+=/.test(raw))
    const environment = new Map([...this.#exported].map(name => [name, this.#lookUp(name)]))
    for (const raw of count < 0 ? raws.slice(Number(isDeclared)) : raws.slice(0, count)) {
      const [name = '', ...rest] = raw.split('=')
      const value: string = rest.length > 0 ? await this.#join(rest.join('=')) : this.#lookUp(name)
      if (raws[0] === 'export') this.#exported.add(name)
      if (!this.#isSure || value.includes(unknown)) this.#programs.effects.mention(raw, origin)
      const isKept: boolean = this.#isSure || !this.#call.isSure
      ;(count < 0 ? this.#variables : environment).set(name, isKept ? value : unknown)
    }
    if (count < 0) return raws.some(raw => /`|\$\(/.test(raw)) ? undefined : true
    const [name = '', ...words] = await this.#expand(raws.slice(count))
    if (name === 'exit' || name === 'return') {
      this.#end = name
      return /^\d+$/.test(words[0] ?? '') ? words[0] === '0' : undefined
    }
    if (name === 'set' && /^[+-][ex]+$/.test(words.join())) {
      if (words.join().includes('e')) this.#isStrict = words.join().startsWith('-')
      return true
    }
    const waitsLong: boolean = name === 'sleep' && !/^\d\d?(?:\.\d+)?$/.test(words.join())
    // A sleep of 100 s or more, and calls nested deeper than 8, make the rest uncertain too.
    if (controlFlowCommands.test(name) || waitsLong || this.#depth > 8) return this.#loseTrack()
    if (name === '.' || (name === 'source' && this.#isBash)) return this.#include(words[0] ?? '', origin)
    const body = this.#functions.get(name)
    if (body !== undefined) return this.#enter(words, () => this.#run(body, false))
    const [from, to] = [input && (await this.#join(input)), output && (await this.#join(output))]
    // A shell skips the command if it cannot open the file, and does not write into all files of a pattern.
    const canWrite: boolean =
      !to ||
      /^\/(?:proc|dev|run|tmp|var\/run)\/[^/]+$|^\/proc\//.test(to) ||
      (await this.#programs.testFile('-d', posix.dirname(to))) === true
    const canRead: boolean =
      !from?.startsWith('/') || from === '/dev/null' || (await this.#programs.testFile('-e', from)) === true
    const canOpen: boolean = canWrite && canRead && !output?.includes('*')
    const isSure: boolean = this.#isSure && canOpen
    const call: BootCall = { ...origin, isSure, environment, depth: this.#depth + 1, input: from, output: to }
    if (name !== 'exec') {
      const status: BootCommandStatus = await this.#programs.run([name, ...words], call, 'caller')
      return canOpen ? status : undefined
    }
    if (words.length === 0) return canOpen || this.#loseTrack()
    this.#end = 'exit'
    return this.#programs.run(words, call, 'caller')
  }

  async #include(path: string, origin: BootOrigin): Promise<BootCommandStatus> {
    if ((await this.#programs.testFile('-e', path)) === false) {
      if (!this.#isBash) this.#end = 'exit'
      return false
    }
    if (libraries.test(path)) return true
    const text = await this.#programs.readLasting(path, origin)
    return text === undefined ? this.#loseTrack() : this.#enter(this.#words, () => this.follow(text, path))
  }

  /** Follows a function or an included file with these positional parameters. */
  async #enter(words: readonly string[], run: () => Promise<BootCommandStatus>): Promise<BootCommandStatus> {
    const [outer, wasSure] = [this.#words, this.#isSure]
    this.#words = words
    this.#depth++
    const status: BootCommandStatus = await run()
    this.#depth--
    this.#words = outer
    if (this.#end === 'return') this.#end = undefined
    const isKnown: boolean = this.#isSure === wasSure
    this.#isSure = wasSure && !this.#mayHaveExited
    return isKnown ? status : undefined
  }
}
