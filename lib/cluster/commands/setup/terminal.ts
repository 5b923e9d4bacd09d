import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { clean } from '@lvs/plugin/text'

/** The dialogue with the administrator. */
export interface Terminal {
  print(line: string): void
  /** Prompts for one line. Returns undefined at the end of the input. */
  ask(question: string, isSecret?: boolean): Promise<string | undefined>
}

/**
 * A shell script that reads one line; a secret comes from the terminal, if there is one.
 * Node would read ahead, and so take input away from ssh and from the next prompt.
 */
const readLine: string = `trap 'exit 1' INT TERM HUP
if [ "$2" = secret ] && (exec </dev/tty) 2>/dev/null; then exec </dev/tty; fi
if [ "$2" = secret ] && stty -echo 2>/dev/null; then trap 'stty echo; echo >&2' EXIT
elif [ ! -t 0 ]; then trap 'echo >&2' EXIT; fi
printf '%s ' "$1" >&2
IFS= read -r line || [ -n "$line" ] || exit 1
printf %s "$line"`

export function openTerminal(): Terminal {
  // A closed pipe on stdout must not end the setup between two changes.
  process.stdout.on('error', () => undefined)
  return {
    print: line => void process.stdout.write(`${cleanLine(line)}\n`),
    async ask(question, isSecret = false) {
      const words: string[] = ['-c', readLine, 'sh', cleanLine(question), isSecret ? 'secret' : 'plain']
      const shell = spawn('/bin/sh', words, { stdio: ['inherit', 'pipe', 'inherit'] })
      const [answer, [exitCode]] = await Promise.all([text(shell.stdout), once(shell, 'exit')])
      return exitCode === 0 ? answer : undefined
    },
  }
}

/** Sanitizes a line, which may come from another host. It keeps |, < and >, because those are safe in a terminal. */
function cleanLine(line: string): string {
  return line.replace(/[^|<>]+/g, clean)
}
