/** The two files of the npm package `ping` that we use. Its own declarations cover only the whole package. */
declare module 'ping/lib/builder/linux.js' {
  const builder: {
    getCommandArguments(target: string, config: import('ping').PingConfig): string[]
  }
  export default builder
}

declare module 'ping/lib/parser/linux.js' {
  /** Each value is a text with three decimals, a number, or `unknown`. */
  interface PingFigures {
    readonly times?: readonly unknown[]
    readonly min: unknown
    readonly avg: unknown
    readonly max: unknown
  }
  class LinuxParser {
    constructor(target: string, config: import('ping').PingConfig)
    eat(line: string): this
    getResult(): PingFigures
  }
  export default LinuxParser
}
