/** One directive of nginx.conf, such as `listen 80;`. Its first word is its name. */
export interface Directive {
  readonly words: readonly string[]
  /** undefined unless it has a block. */
  readonly block?: Directive[]
  /** Where it begins. */
  readonly file?: string | undefined
  readonly line?: number
}

export function select(directives: readonly Directive[], key: string): Directive[] {
  return directives.filter(({ words }) => words[0] === key)
}

export function flatten(directives: readonly Directive[]): Directive[] {
  return directives.flatMap(directive => [directive, ...flatten(directive.block ?? [])])
}
