import { namesOf } from '@lvs/host/data'
import { clean } from '@lvs/plugin/text'
import type { Progress } from '#agent/run-check.ts'

/** The part of a terminal that the progress line needs. */
export interface ProgressTerminal {
  readonly isTTY?: boolean
  /** 0 or undefined if the terminal does not report its width. */
  readonly columns?: number
  write(text: string): unknown
}

/** Milliseconds between two updates of the line, and before the first. A quick run shows no line. */
const interval = 250
const eraseLine = '\r\x1b[K'

/**
 * Runs work and, on a terminal, shows in one line which hosts or services it still waits for.
 * The line is erased when the work ends.
 */
export async function withProgress<Result>(
  output: string,
  work: (progress?: Progress) => Promise<Result>,
  terminal: ProgressTerminal = process.stdout,
): Promise<Result> {
  if (output !== 'text' || terminal.isTTY !== true || process.env.TERM === 'dumb') return work()
  const waiting = new Set<{ readonly name: string }>()
  const began = Date.now()
  let shown = ''
  const show = (line: string) => {
    if (line !== shown) terminal.write(eraseLine + line)
    shown = line
  }
  const timer = setInterval(() => {
    const names = new Set(namesOf([...waiting]))
    // A line that wraps cannot be erased.
    show(describeWaiting([...names], Math.floor((Date.now() - began) / 1000), (terminal.columns || 80) - 1))
  }, interval)
  const waitFor = (name: string) => {
    const entry = { name }
    waiting.add(entry)
    return { [Symbol.dispose]: () => waiting.delete(entry) }
  }
  try {
    return await work({ waitFor })
  } finally {
    clearInterval(timer)
    show('')
  }
}

const maxNames = 8

/** Formats the progress line: `waiting for lvs2, 192.0.2.10:80 and 3 more (2 s)`. */
function describeWaiting(names: readonly string[], seconds: number, width: number): string {
  for (let count = Math.min(maxNames, names.length); count > 0; count--) {
    const more = count < names.length ? ` and ${names.length - count} more` : ''
    const line = `waiting for ${names.slice(0, count).map(clean).join(', ')}${more} (${seconds} s)`
    // No character takes more columns than bytes.
    if (Buffer.byteLength(line) <= width) return line
  }
  return names.length === 0 ? '' : `waiting (${seconds} s)`.slice(0, width)
}
