/** Runs a command, and prints it with its result. */

import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { constants } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { styleText } from 'node:util'
import { readRecordings } from '../../test/checks/readers/recording.ts'
import { replay } from '../../test/checks/readers/replay.ts'

interface Result {
  readonly stdout: string
  readonly exitCode: number
}

const root: string = join(import.meta.dirname, '../..')
const colours = ['green', 'yellow', 'red', 'magenta'] as const
let running: ChildProcess | undefined

/** After a signal or a closed pipe, the demo ends its current check, and then itself. */
export function endCleanly(): void {
  const end = (exitCode: number): void => {
    // The check also ends its ping.
    if (running?.kill()) running.once('exit', () => process.exit(exitCode))
    else process.exit(exitCode)
  }
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(name, () => end(128 + constants.signals[name]))
  process.stdout.on('error', () => end(0))
}

export function showHeading(heading: string): void {
  console.log(`\n${styleText('bold', heading)}`)
}

/** Runs a built check, and returns its exit code. The words of `command` contain no space. */
export async function showCheck(command: string): Promise<number> {
  showCommand(`$ ${command}`)
  return showResult(await run(command, 'pipe'))
}

/** Runs a check in this process. A recording of test/checks/readers answers all that it asks its host. */
export async function showReplay(command: string, title: string): Promise<void> {
  const recording = readRecordings().get(title)
  if (recording === undefined) throw new Error(`the recording '${title}' is missing`)
  showCommand(`$ ${command}   # replays a recording: ${title}`)
  showResult(await replay(command.split(' '), recording))
}

/** The program writes to the terminal itself, with its colours. */
export async function showWhole(command: string): Promise<void> {
  showCommand(`$ ${command}`)
  await run(command, 'inherit')
}

async function run(command: string, stdout: 'pipe' | 'inherit'): Promise<Result> {
  const [program = '', ...words] = command.split(' ')
  // The demo leaves no file in the store.
  const env = { ...process.env, LVS_CHECKS_CACHE: '/dev/null' }
  const child: ChildProcess = spawn(program, words, { cwd: root, env, stdio: ['ignore', stdout, 'inherit'] })
  running = child
  const [output, [exitCode]] = await Promise.all([
    child.stdout ? text(child.stdout) : '',
    once(child, 'close'),
  ])
  // Ctrl-C may reach the check first.
  if (child.signalCode !== null) process.exit(128 + constants.signals[child.signalCode])
  return { stdout: output, exitCode }
}

function showCommand(line: string): void {
  console.log(styleText('cyan', line))
}

/** Further lines, such as hints, would not fit on the screen. */
function showResult({ stdout, exitCode }: Result): number {
  const [line = ''] = stdout.split('\n', 1)
  const shown: string = line
    .replace(/^.*?(?= - )/, state => styleText(colours[exitCode] ?? 'magenta', state))
    .replace(/ \| .*/, perfdata => styleText('dim', perfdata))
  console.log(`  ${shown}\n  exit code ${exitCode}`)
  return exitCode
}
