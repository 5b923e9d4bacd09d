const daemon = /keepalived(?:\.service|\.pid)?(?![\w/.-])/
const ending = /(?<![\w-])(?:stop|restart|p?kill(?:all)?(?! -0))(?![\w.-])/

/** Wider than the rule script-stops-keepalived, and for any language: a needless refusal costs less than a failover. */
export function mayStop(argv: readonly string[], source: string): boolean {
  const call: string = argv.join(' ')
  // With a number or without an argument, killall5 sends a signal to all processes.
  if (/^\S*\/killall5(?: -?[\do]|$)/.test(call)) return true
  const lines: string[] = [call, ...source.split('\n')].filter(line => !/^\s*#/.test(line))
  const isInVariable: boolean = lines.some(line => /^\s*(?:local )?\w+=/.test(line) && daemon.test(line))
  return lines.some(line => ending.test(line) && (daemon.test(line) || (isInVariable && line.includes('$'))))
}
