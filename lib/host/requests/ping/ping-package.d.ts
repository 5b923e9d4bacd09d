/** The parser of the npm package `ping`. The declarations of the package cover only its entry point. */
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
