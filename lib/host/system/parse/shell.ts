/** A small parser for the part of the shell's language that start scripts use. */

/** A node of the syntax tree. Words keep their quotes and variables. */
export type ShellStatement =
  | ShellCommand
  /** `&&` and `||` make a statement depend on the one before. */
  | { readonly is: 'list'; readonly items: readonly (readonly [operator: string, ShellStatement])[] }
  /** `other`: a loop with a condition, a subshell, a job in the background, or a negation. */
  | { readonly is: 'pipe' | 'other'; readonly parts: readonly ShellStatement[] }
  | {
      readonly is: 'if'
      readonly test: ShellStatement
      readonly yes: ShellStatement
      readonly no?: ShellStatement
    }
  | {
      readonly is: 'case'
      readonly word: string
      readonly arms: readonly (readonly [string[], ShellStatement])[]
    }
  | {
      readonly is: 'for'
      readonly name: string
      readonly words: readonly string[]
      readonly body: ShellStatement
    }
  | { readonly is: 'function'; readonly name: string; readonly body: ShellStatement }

export interface ShellCommand {
  readonly is: 'command'
  readonly words: readonly string[]
  readonly input?: string
  readonly output?: string
  readonly line: number
}

const operator = /;;|&&|\|\||[&\d]?(?:>>|>&|>)|<<-?|<|[;&|()\n]/y
const word =
  /(?:'[^']{0,2000}'|"(?:\\.|\$\([^()]{0,500}\)|[^"\\]){0,2000}"|\\.|\$\((?:[^()]|\([^()]{0,500}\)){0,500}\)|`[^`]{0,500}`|[^\s;&|()<>'"`\\]){1,2000}/y
const blank = /(?:[ \t]|\\\n){0,2000}(?:#[^\n]*)?/y
const endsList = /^(?:then|else|elif|fi|do|done|esac|\}|\)|;;|)$/
const maxNestingDepth = 40

/** Parses a shell script; undefined if the text has a mistake, or syntax that this parser does not know. */
export function parseShell(text: string, isBash: boolean): ShellStatement | undefined {
  try {
    return new Parser(text, isBash).readUntil('')
  } catch (error) {
    if (error instanceof SyntaxError) return undefined
    throw error
  }
}

class Parser {
  readonly #text: string
  readonly #isBash: boolean
  #at = 0
  #line = 1
  #depth = 0
  /** The current token; empty at the end of the text. */
  #token = ''
  #isWord = false
  /** The word that ends a pending here-document. Its lines are skipped. */
  #endOfDocument: string | undefined

  constructor(text: string, isBash: boolean) {
    this.#text = text
    this.#isBash = isBash
    this.#take()
  }

  readUntil(end: string): ShellStatement {
    const list: ShellStatement = this.#readList()
    this.#expect(end)
    return list
  }

  #match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at
    const found = pattern.exec(this.#text)?.[0]
    this.#at += found?.length ?? 0
    if (found?.includes('\n')) this.#line += found.split('\n').length - 1
    return found
  }

  #take(): string {
    const taken: string = this.#token
    while (taken === '\n' && this.#endOfDocument !== undefined) {
      const line = this.#match(/[^\n]*\n|[^\n]+/y)
      if (line === undefined || line.trim() === this.#endOfDocument) this.#endOfDocument = undefined
    }
    this.#match(blank)
    const found = this.#match(operator)
    this.#token = found ?? this.#match(word) ?? ''
    this.#isWord = found === undefined && this.#token !== ''
    if (this.#token === '' && this.#at < this.#text.length) throw new SyntaxError()
    return taken
  }

  #skip(pattern: RegExp): boolean {
    const isThere: boolean = pattern.test(this.#token)
    if (isThere) this.#take()
    return isThere
  }

  #skipLines(): void {
    while (this.#token === '\n') this.#take()
  }

  #expect(token: string): void {
    if (this.#take() !== token) throw new SyntaxError()
  }

  #takeWord(): string {
    if (!this.#isWord) throw new SyntaxError()
    return this.#take()
  }

  #readList(): ShellStatement {
    const items: [string, ShellStatement][] = []
    let before = ';'
    for (this.#skipLines(); before !== ';' || !endsList.test(this.#token); this.#skipLines()) {
      const parts: ShellStatement[] = []
      const isNegated: boolean = this.#skip(/^!$/)
      do parts.push(this.#readStatement())
      while (this.#skip(/^\|$/))
      const after: string = /^(?:[;&\n]|&&|\|\|)$/.test(this.#token) ? this.#take() : ''
      if (after === '' && !endsList.test(this.#token)) throw new SyntaxError()
      items.push([before, { is: isNegated || after === '&' ? 'other' : 'pipe', parts }])
      before = after.length === 2 ? after : ';'
    }
    return { is: 'list', items }
  }

  #readStatement(): ShellStatement {
    this.#skipLines()
    if (++this.#depth > maxNestingDepth || endsList.test(this.#token)) throw new SyntaxError()
    const compound = this.#readCompound()
    const statement: ShellStatement = compound ?? this.#readCommand()
    while (compound !== undefined && this.#skip(/^[&\d]?[<>]/)) this.#takeWord()
    this.#depth--
    return statement
  }

  #readCompound(): ShellStatement | undefined {
    if (this.#skip(/^if$/)) return this.#readIf()
    if (this.#skip(/^case$/)) return this.#readCase()
    if (this.#skip(/^\{$/)) return this.readUntil('}')
    if (this.#skip(/^\($/)) return { is: 'other', parts: [this.readUntil(')')] }
    if (this.#skip(/^(?:while|until)$/))
      return { is: 'other', parts: [this.readUntil('do'), this.readUntil('done')] }
    if (this.#isBash && this.#skip(/^function$/)) return this.#readFunction(this.#takeWord())
    if (!this.#skip(/^for$/)) return undefined
    const [name, words]: [string, string[]] = [this.#takeWord(), []]
    this.#expect('in')
    while (this.#isWord) words.push(this.#take())
    this.#skip(/^;$/)
    this.#skipLines()
    this.#expect('do')
    return { is: 'for', name, words, body: this.readUntil('done') }
  }

  #readFunction(name: string): ShellStatement {
    if (this.#skip(/^\($/)) this.#expect(')')
    return { is: 'function', name, body: this.#readStatement() }
  }

  #readIf(): ShellStatement {
    const [test, yes] = [this.readUntil('then'), this.#readList()]
    if (this.#token === 'elif') {
      this.#token = 'if'
      return { is: 'if', test, yes, no: this.#readStatement() }
    }
    if (this.#skip(/^else$/)) return { is: 'if', test, yes, no: this.readUntil('fi') }
    this.#expect('fi')
    return { is: 'if', test, yes }
  }

  #readCase(): ShellStatement {
    const [subject, arms]: [string, [string[], ShellStatement][]] = [this.#takeWord(), []]
    this.#skipLines()
    this.#expect('in')
    for (this.#skipLines(); !this.#skip(/^esac$/); this.#skipLines()) {
      const patterns: string[] = []
      this.#skip(/^\($/)
      do patterns.push(this.#takeWord())
      while (this.#skip(/^\|$/))
      this.#expect(')')
      arms.push([patterns, this.#readList()])
      if (this.#token !== 'esac') this.#expect(';;')
    }
    return { is: 'case', word: subject, arms }
  }

  #readCommand(): ShellStatement {
    const words: string[] = []
    const files: { input?: string; output?: string } = {}
    const line: number = this.#line
    while (this.#isWord || /^[&\d]?[<>]/.test(this.#token)) {
      if (this.#isWord) {
        words.push(this.#take())
        continue
      }
      const sign: string = this.#take()
      if (sign.startsWith('<<')) this.#endOfDocument = this.#token.replace(/["'\\]/g, '')
      const file: string = this.#takeWord()
      if (sign === '<') files.input = file
      else if (/^[&1]?>>?$/.test(sign)) files.output = file
    }
    if (words.length === 1 && this.#token === '(') return this.#readFunction(words.join())
    return { is: 'command', words, ...files, line }
  }
}
