import type { Hint } from '@lvs/host/findings'
import { type CommandResult, failure, type Probes, success } from '@lvs/host/probes'
import { UserError } from '@lvs/objects/site'
import { startDeadline } from '@lvs/plugin/runner'
import { quoteWord, quoteWords } from '@lvs/plugin/text'
import type { CheckLoaders, Context } from '#agent/run-check.ts'
import { siteDirectory } from '#load/file/site-directory.ts'
import { readSshConfig } from '../init/ssh-config.ts'
import { selfCommand } from '../serve/self.ts'
import type { SetupDependencies } from '../ssh/cluster-hosts.ts'
import { writeFunction } from '../ssh/script.ts'
import { withoutSavedState } from '../ssh/setup.ts'
import { Connections, thisMachine } from './machines.ts'
import { Passwords } from './passwords.ts'
import { listLastLines, type Machine, type RootCall, runAsRoot } from './root-shell.ts'
import type { SshConfigReader } from './ssh-settings.ts'
import type { Terminal } from './terminal.ts'

export interface SetupProgram extends SetupDependencies {
  readonly loaders: CheckLoaders
}

/** One step of the setup, which is one numbered line of the plan. */
export interface SetupStep {
  readonly title: string
  /** Further lines of the plan. */
  readonly details?: readonly string[]
  /** True if the setup continues after this step has failed. */
  readonly mayFail?: boolean
  /** This step is skipped unless all these steps have succeeded. */
  readonly needs?: readonly SetupStep[]
  /** For an undo: what is left if this step fails or is skipped. */
  readonly left?: string
  /** Performs the step. Throws `UserError` on failure. */
  run(): Promise<void>
}

export interface SetupPlan {
  readonly title: string
  readonly steps: readonly SetupStep[]
  /** Plans the rest, which is only known after these steps. */
  planRest?(): Promise<SetupPlan>
  /** Lines below the steps, for example about the rest. */
  readonly outlook?: readonly string[]
  /** The hosts and files that the plan changes. If its rest has no others, the administrator is not asked again. */
  readonly subjects?: readonly string[]
  /** Asks for the passwords, before the first change. */
  begin(): Promise<void>
  /** The user as whom `status` runs at the end. */
  readonly statusUser?: string
  /** Lists what the administrator still has to do. The list is complete only after the steps. */
  listAdvice(): string[]
}

const fileLimit: number = 4_000_000
const querySeconds: number = 120
/** The start of each script on this host. `run` prints a change and makes it. On a failure, the trap prints `$step` on stdout. */
const localStart: string = `set -e; umask 022; PATH=$PATH:/usr/sbin:/sbin
trap '[ $? = 0 ] || echo "failed step: $step"' EXIT
run() { step=$*; printf '+ %s\\n' "$step" >&2; "$@" >&2; }
${writeFunction}`

/** The I/O of one run of `lvs-checks setup`: the terminal, ssh, sudo and scripts. */
export class SetupSession implements Disposable {
  readonly connections = new Connections()
  readonly terminal: Terminal
  readonly program: SetupProgram
  readonly signal: AbortSignal
  /** Notes that are printed at the end of the output. */
  readonly notes: string[] = []
  /** What makes the setup end with WARNING: each is a sentence, and the lines below it. */
  readonly warnings: (readonly [string, ...string[]])[] = []
  /** The texts of files that a later step writes. Until then, the setup reads these instead. */
  readonly plannedFiles = new Map<string, string>()
  /** True once a command has reported a change, with a line on stderr that begins with `+ `. */
  hasChanged: boolean = false
  readonly #passwords: Passwords

  constructor(terminal: Terminal, program: SetupProgram, signal: AbortSignal) {
    this.terminal = terminal
    this.program = { ...program, probes: this.#addSudo(program.probes) }
    this.signal = signal
    this.#passwords = new Passwords(terminal)
  }

  [Symbol.dispose](): void {
    this.connections[Symbol.dispose]()
  }

  /**
   * Wraps the probes so that they read `plannedFiles` first, and read a site file with sudo if access is denied.
   * The administrator may have restricted it to root and the monitoring system.
   */
  #addSudo(probes: Probes): Probes {
    const readFile: Probes['readFile'] = async (path, ...limits) => {
      const planned: string | undefined = this.plannedFiles.get(path)
      if (planned !== undefined) return success(Buffer.from(planned))
      const outcome = await probes.readFile(path, ...limits)
      if (outcome.ok || outcome.kind !== 'denied' || !path.startsWith(`${siteDirectory}/`)) return outcome
      const { exitCode, stdout } = await this.runAsRoot(thisMachine, { line: `cat ${quoteWord(path)}` })
      return exitCode === 0 ? success(Buffer.from(stdout)) : outcome
    }
    return { ...probes, readFile }
  }

  /** Reads a file. Returns an empty string if it is missing. */
  async readText(path: string): Promise<string> {
    const content = await this.program.probes.readFile(path, fileLimit)
    return content.ok ? content.value.toString() : ''
  }

  readonly readSshConfig: SshConfigReader = async host => {
    using deadline = startDeadline(querySeconds, this.signal)
    return await readSshConfig(host, this.program.probes, deadline)
  }

  /** Prints lines below the title of a step. */
  report(...lines: readonly string[]): void {
    for (const line of lines) if (line !== '') this.terminal.print(`      ${line}`)
  }

  /** Runs a shell command as root, and prints its changes. Throws `UserError` if the login or sudo fails. */
  runAsRoot(machine: Machine, call: RootCall): Promise<CommandResult> {
    if (this.signal.aborted) throw new UserError('the setup was stopped')
    const onChange = (change: string): void => {
      this.hasChanged = true
      this.report(`+ ${change}`)
    }
    return runAsRoot(machine, this.#passwords, { onChange, signal: this.signal, ...call })
  }

  /** Lets sudo prompt for its password on each host, before any timeout runs. */
  async becomeRoot(machines: readonly Machine[]): Promise<void> {
    for (const machine of machines) await this.runAsRoot(machine, { line: 'true' })
  }

  /** Runs a script as root. Throws a `UserError` that names the failed step of the script. */
  async runScript(machine: Machine, script: string, hint?: Hint): Promise<CommandResult> {
    const result: CommandResult = await this.runAsRoot(machine, { line: 'exec sh', input: `${script}\n` })
    if (result.exitCode === 0) return result
    const [, step] = /^failed step: (.+)$/m.exec(result.stdout) ?? []
    const message: string =
      step === undefined
        ? `the work on ${machine.name} was interrupted`
        : `on ${machine.name}, this step has failed: ${step}`
    // The details are the lines of stderr after the line `+ STEP`, or all if that is missing, without any other `+` line.
    const stepOutput: string = result.stderr.slice(result.stderr.lastIndexOf(`+ ${step}\n`) + 1)
    throw new UserError(
      message,
      hint,
      listLastLines(stepOutput.replace(` ${step}\n`, '').replace(/^\+ .*$/gm, '')),
    )
  }

  /** Runs a script as root on this host, and returns its output. */
  async runHere(script: string, hint?: Hint): Promise<string> {
    return (
      await this.runScript(thisMachine, `{\n${localStart}\n${script}\n} </dev/null`, hint)
    ).stdout.trim()
  }

  /** Runs another command of this program as root, and reports its output. */
  async runCommand(words: readonly string[]): Promise<void> {
    const line = `umask 022; exec ${quoteWords([...selfCommand, ...words])}`
    const { exitCode, stdout, stderr } = await this.runAsRoot(thisMachine, { line })
    const lines: string[] = `${stdout}${stderr}`.trimEnd().split('\n')
    if (exitCode === 0) return this.report(...lines)
    throw new UserError(`this command has failed: sudo lvs-checks ${quoteWords(words)}`, undefined, lines)
  }

  /**
   * Runs work that needs probes and a deadline, such as a query of the directors. The probes neither load nor save state.
   * Their `runAsAdmin` replaces the agent's ssh key: it runs a command as root, with the login of the administrator.
   * The work can only reach the machines that `find` returns, whatever the directors describe.
   * It reads `files` instead of those on the disk. Commands that still run when it ends are killed.
   */
  async ask<Answer>(
    find: (address: string) => Machine | undefined,
    work: (context: Context) => Promise<Answer>,
    files: ReadonlyMap<string, string> = new Map(),
  ): Promise<Answer> {
    const stateless: Probes = withoutSavedState(this.program.probes)
    const probes: Probes = {
      ...stateless,
      readFile: async (path, ...limits) => {
        const text: string | undefined = files.get(path)
        return text === undefined ? stateless.readFile(path, ...limits) : success(Buffer.from(text))
      },
      runAsAdmin: async (address, line) => {
        const machine: Machine | undefined = find(address)
        if (machine === undefined) return failure('denied', 'it is not on the command line')
        try {
          // A query must leave no file there.
          const withoutStateDirectory = `export LVS_CHECKS_CACHE=/dev/null; ${line}`
          return success(await this.runAsRoot(machine, { line: withoutStateDirectory, signal: ended.signal }))
        } catch (error) {
          if (error instanceof UserError) return failure('denied', error.message, error.hint)
          throw error
        }
      },
    }
    const ended = new AbortController()
    using deadline = startDeadline(querySeconds, this.signal)
    return await work({ checks: this.program.loaders, probes, deadline }).finally(() => ended.abort())
  }
}
