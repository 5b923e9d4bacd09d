/** Why a script cannot run. */
export interface ScriptDefect {
  readonly reason: 'line ends' | 'byte order mark' | 'not executable' | 'no first line' | 'no interpreter'
  /** The first line that ends in CR. */
  readonly line?: number
  readonly interpreter?: string
}

/**
 * What starts a script. `kernel`: systemd runs it. `caller`: a shell runs it, and reads it itself if it lacks `#!`.
 * `shell`: as in `sh SCRIPT`.
 */
export type ScriptStarter = 'kernel' | 'caller' | 'shell'

/** Returns the program in the `#!` line. With env: the name that env searches. */
export function readInterpreter(text: string): string | undefined {
  const [, program, word] = /^#![ \t]{0,20}(\S{1,255})(?:[ \t]{1,20}(\w\S{0,99}))?/.exec(text) ?? []
  return program?.endsWith('/env') && word !== undefined && !word.includes('=') ? word : program
}

/** Finds why a script cannot run, as far as its content and mode show. `text` is in latin1. */
export function findTextFlaw(text: string, mode: number, runner: ScriptStarter): ScriptDefect | undefined {
  const interpreter = readInterpreter(text)
  // The kernel rejects a CR in the `#!` line. In other lines it only harms a shell, and not inside a comment.
  // Python and Perl accept CR LF.
  const isShell: boolean = runner === 'shell' || interpreter === undefined || /sh$/.test(interpreter)
  const at: number = text
    .split('\n')
    .findIndex((line, index) =>
      !line.endsWith('\r')
        ? false
        : index === 0 && runner !== 'shell'
          ? true
          : isShell && !line.includes('#'),
    )
  if (at >= 0) return { reason: 'line ends', line: /^[^\n]*\r\n/.test(text) ? 1 : at + 1 }
  if (runner === 'shell') return undefined
  if ((mode & 0o111) === 0) return { reason: 'not executable' }
  if (runner === 'caller' || interpreter !== undefined) return undefined
  return { reason: text.startsWith('\xef\xbb\xbf') ? 'byte order mark' : 'no first line' }
}
