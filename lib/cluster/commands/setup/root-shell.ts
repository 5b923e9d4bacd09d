/** Runs shell commands as root on a host for `lvs-checks setup`, and answers the password prompts of sudo. */

import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import { addAbortListener, once } from 'node:events'
import { fix, type Hint } from '@lvs/host/findings'
import type { CommandResult } from '@lvs/host/probes'
import { BoundedBytes } from '@lvs/host/requests'
import { UserError } from '@lvs/objects/site'
import { quoteWords } from '@lvs/plugin/text'
import type { Passwords } from './passwords.ts'

/** A host on which the setup runs commands: this one, or one to which the administrator logs in. */
export interface Machine {
  readonly name: string
  /** Starts a shell command there, as the administrator. */
  start(line: string): ChildProcessWithoutNullStreams
  /** Explains why no shell has started, from the last message of ssh. */
  explainSilence?(message: string): UserError
}

export interface RootCall {
  readonly line: string
  readonly input?: string | Buffer
  /** Called for each change as it happens. The scripts print those on stderr, after a plus sign. */
  readonly onChange?: (change: string) => void
  readonly signal?: AbortSignal
}

/** The prompt that sudo prints on stderr. */
const prompt: string = 'lvs-checks:password:'
/** The first line that the shell prints on stderr. It ends with the uid, so it only matches for root. */
const greeting: string = 'lvs-checks:0\n'
/** How much of stdout, and of stderr, is kept. */
const outputLimit: number = 64_000_000
const messageLimit: number = 100_000

/**
 * Runs a shell command as root. sudo only gets a password while it prompts for one, and the input only follows after the
 * root shell has printed `greeting`. So no other program can read the password. Throws `UserError` if the login or sudo fails.
 */
export async function runAsRoot(
  machine: Machine,
  passwords: Passwords,
  call: RootCall,
): Promise<CommandResult> {
  // `$0` is the command `asRoot`. sudo -S reads the password from stdin.
  const startAsRoot = `if [ "$(id -u)" = 0 ]; then exec sh -c "$0"; else exec sudo -S -p ${prompt} sh -c "$0"; fi`
  const asRoot = `echo "lvs-checks:$(id -u)" >&2; cd /; ${call.line}`
  const child = machine.start(quoteWords(['sh', '-c', startAsRoot, asRoot]))
  // `messages` is stderr so far, and `shownLength` the part of it that `showChanges` has handled. `prompts` counts those of sudo.
  let [messages, isRoot, prompts, shownLength] = ['', false, 0, 0]
  const answer = async (rejected: number): Promise<void> => {
    const password: string | undefined = await passwords.find(machine.name, rejected)
    if (password === undefined) child.stdin.end()
    else child.stdin.write(`${password}\n`)
  }
  const showChanges = (): void => {
    const end: number = messages.lastIndexOf('\n') + 1
    for (const [, change = ''] of messages.slice(shownLength, end).matchAll(/^\+ (.*)$/gm))
      call.onChange?.(change)
    // Keep only the end of stderr, which explains a failure.
    const cut: number = Math.max(0, messages.length - messageLimit)
    ;[messages, shownLength] = [messages.slice(cut), Math.max(0, end - cut)]
  }
  child.stderr.setEncoding('utf8').on('data', (part: string) => {
    messages += part
    if (!isRoot && messages.includes(greeting)) {
      isRoot = true
      if (prompts > 0) passwords.confirm(machine.name)
      messages = messages.slice(messages.indexOf(greeting) + greeting.length)
      child.stdin.end(call.input ?? '')
    }
    if (isRoot) showChanges()
    else if (messages.length > messageLimit) child.kill()
    else if (messages.split(prompt).length - 1 > prompts) void answer(prompts++)
  })
  using _ = call.signal && addAbortListener(call.signal, () => child.kill())
  const result = await collectStdout(child)
  if (isRoot) return { ...result, stderr: messages }
  // No root shell has started. 255 is the exit code with which ssh reports its own failure.
  const message: string = messages.replaceAll(prompt, '\n')
  throw (
    (result.exitCode === 255 && machine.explainSilence?.(message)) || explainSudo(machine, message, prompts)
  )
}

/** Waits for the end of a program, and returns what it has printed on stdout. */
export async function collectStdout(
  child: ChildProcessWithoutNullStreams,
): Promise<Omit<CommandResult, 'stderr'>> {
  const stdout = new BoundedBytes(outputLimit)
  child.stdout.on('data', (part: Buffer) => stdout.add(part))
  // The exit code shows why the program has not read its input.
  child.stdin.on('error', () => undefined)
  const [exitCode, signal] = await once(child, 'close')
  return {
    exitCode: exitCode ?? undefined,
    signal: signal ?? undefined,
    cut: stdout.isCut,
    stdout: stdout.takeText(),
  }
}

export function listLastLines(text: string, max: number = 15): string[] {
  return text
    .split(/\r?\n/)
    .filter(line => line.trim() !== '')
    .slice(-max)
}

function explainSudo({ name }: Machine, message: string, prompts: number): UserError {
  const hint: Hint = [
    prompts > 0 && /password (?:was provided|attempt)/.test(message)
      ? fix('Type your password for sudo. Without a terminal, send it as a line on stdin')
      : fix('Use a user who may run all commands with sudo, or root'),
  ]
  return new UserError(`cannot become root on ${name}`, hint, listLastLines(message, 3))
}
