import { posix } from 'node:path'
import { readInterpreter, type ScriptStarter } from '#keepalived/scripts/defect.ts'
import { findFlaw } from '#keepalived/scripts/find-defect.ts'
import { type BootChange, listBootChanges } from '../parse/commands.ts'
import { unknown } from '../parse/expand-word.ts'
import { parseSysctlFile, type SysctlAssignment, toPath } from '../parse/sysctl-files.ts'
import type { BootCall, BootCommandStatus, Programs } from './call.ts'
import { BootEffects, type BootOrigin, type Obstacle } from './effect.ts'
import type { BootFiles } from './files.ts'
import { loadRules } from './rules.ts'
import { BootScript } from './script.ts'
import { startUnit } from './start-unit.ts'
import { type KernelFiles, sysctlConf } from './sysctl.ts'
import type { Services } from './units.ts'

/** The directories that a reboot empties. */
const emptiedAtBoot = /^\/(?:proc|sys|dev|run|var\/run|var\/lock|tmp)\//
const systemDirectory = /^(?:\/usr)?\/s?bin$/
const shells = /^(?:ba|da)?sh$/
const harmless = /^(?::|true|echo|printf|logger|touch|mkdir|cd|umask|log_\w+_msg)$/
const maxSteps = 50_000

/**
 * Interprets the commands of a boot without running them.
 * It records the effects of the forms that were tested with a real boot, and only mentions the words of all others.
 * The status of a command is true for success, false for failure, and undefined if only a real boot can show it.
 * `isSure` of a call means that the boot certainly reaches it, and an `obstacle` says why it does not run it.
 */
export class KnownPrograms implements Programs {
  readonly effects = new BootEffects()
  /** The scripts that something calls. */
  readonly called = new Set<string>()
  readonly files: BootFiles
  readonly services: Services
  /** The interfaces that exist at this moment of the boot. */
  readonly devices: Set<string>
  readonly #kernel: KernelFiles
  readonly #added = new Set<string>()
  #steps = 0

  constructor(files: BootFiles, services: Services, kernel: KernelFiles, devices: readonly string[]) {
    this.files = files
    this.services = services
    this.#kernel = kernel
    this.devices = new Set(devices)
  }

  /** Counts one step. Returns false if the limit of steps or time is reached, as when scripts call each other endlessly. */
  takeStep(): boolean {
    if (++this.#steps === maxSteps) this.files.noteExcess('scripts', maxSteps, 'steps in its scripts')
    return this.#steps < maxSteps && !this.files.deadline.signal.aborted
  }

  runLine(text: string, call: BootCall): Promise<BootCommandStatus> {
    return new BootScript(this, call, 'sh', []).follow(text)
  }

  /** Follows one command. `runner` says what starts it if it is a script: `kernel`, `caller` (a shell), or `shell` (sh FILE). */
  async run(
    [program = '', ...words]: readonly string[],
    call: BootCall,
    runner: ScriptStarter,
  ): Promise<BootCommandStatus> {
    const name: string = posix.basename(program)
    if (name === 'echo' && call.output?.startsWith('/proc/sys/'))
      return this.#write(
        call.output.slice('/proc/sys/'.length),
        words.filter(word => word !== '-n').join(' '),
        call,
      )
    if (name === 'false' || harmless.test(name)) return name !== 'false'
    if (/^(?:test|\[)$/.test(name)) return this.#test(name === '[' ? words.slice(0, -1) : words)
    const path = await this.#find(program, call)
    const isOfSystem: boolean = typeof path === 'string' && systemDirectory.test(posix.dirname(path))
    const known = path && (await this.#runKnown(isOfSystem ? name : path, words, call))
    if (known) return known.status
    const script = path && (await this.#runScript(path, words, call, runner))
    if (script) return script.status
    this.effects.mention([program, ...words, call.output].join(' '), call)
    if (path) this.effects.add([{ kind: 'program', name, value: words.join(' ') }], call)
    return path === false ? false : undefined
  }

  /** Records the changes. Returns true if the kernel certainly accepts them. `value` names the interface that a change needs. */
  apply(changes: readonly BootChange[], origin: BootOrigin): BootCommandStatus {
    const [runsAtBoot, added] = [origin.obstacle === undefined, changes.filter(({ isUndone }) => !isUndone)]
    const addresses: BootChange[] = added.filter(({ kind }) => kind === 'address')
    const isPossible: boolean = added.every(
      ({ kind, value }) =>
        value === undefined ||
        !/^(?:address|interface)$/.test(kind) ||
        this.devices.has(value.split(':')[0] ?? ''),
    )
    this.effects.add(changes, { ...origin, isSure: origin.isSure && isPossible })
    for (const { kind, name } of added)
      if (kind === 'interface' && origin.isSure && isPossible) this.devices.add(name)
    // `ip address add` fails the second time.
    const isNew: boolean = addresses.every(({ name }) => !runsAtBoot || !this.#added.has(name))
    if (runsAtBoot) for (const { name } of addresses) this.#added.add(name)
    return (isPossible && isNew && added.length > 0) || undefined
  }

  async readLasting(path: string, { obstacle }: BootOrigin): Promise<string | undefined> {
    return isLasting(path) ? this.files.read(path, obstacle === undefined ? 'scripts' : undefined) : undefined
  }

  /** Evaluates a file test of the shell, such as `-x`. */
  async testFile(test: string, path: string): Promise<BootCommandStatus> {
    const about = isLasting(path) ? await this.files.describe(path) : undefined
    if (!about?.ok) return about?.kind === 'missing' ? false : undefined
    const { type, mode, size } = about.value
    const results = {
      '-f': type === 'file',
      '-d': type === 'directory',
      '-x': (mode & 0o111) > 0,
      '-s': size > 0,
    }
    return new Map(Object.entries({ ...results, '-e': true, '-r': true })).get(test)
  }

  async #test(words: readonly string[]): Promise<BootCommandStatus> {
    const [first = '', second = '', third] = words
    if (words.some(word => word.includes(unknown))) return undefined
    if (first === '!') return this.#test(words.slice(1)).then(holds => (holds === undefined ? holds : !holds))
    if (words.length === 3) return /^!?=$/.test(second) ? (first === third) === (second === '=') : undefined
    if (words.length !== 2) return undefined
    return /^-[nz]$/.test(first) ? (second === '') === (first === '-z') : this.testFile(first, second)
  }

  /** Finds the path of a program. Returns false if it does not exist, and undefined if that is unknown. */
  async #find(program: string, { environment }: BootCall): Promise<string | false | undefined> {
    const directories: string[] = (environment.get('PATH') ?? '').split(':').slice(0, 20)
    for (const path of program.includes('/')
      ? [program]
      : directories.map(directory => `${directory}/${program}`)) {
      const exists: BootCommandStatus = await this.testFile('-f', path)
      if (exists !== false) return exists && path
    }
    return false
  }

  /** Interprets a known command. Returns undefined for a program or a form that the agent does not know. */
  async #runKnown(
    name: string,
    words: readonly string[],
    call: BootCall,
  ): Promise<{ status: BootCommandStatus } | undefined> {
    const line: string = [name, ...words].join(' ')
    const changes: BootChange[] = listBootChanges(line)
    if (changes.length > 0) {
      const status: BootCommandStatus = this.apply(changes, {
        ...call,
        isSure: call.isSure && !line.includes(unknown),
      })
      return { status: status ?? (/^ifconfig | replace /.test(line) || undefined) }
    }
    const loaded = await loadRules(name, words, call, this)
    if (loaded !== undefined) return loaded
    if (name === 'sysctl') return { status: await this.#runSysctl(words, call) }
    if (/^sleep \d{1,2}$/.test(line)) return { status: true }
    const [, verb = 'start', units = /^service (\S+) (?:re)?start$/.exec(line)?.[1]] =
      /^systemctl (?:--no-block |-q )*(start|restart|stop) ([\w@. -]+)$/.exec(line) ?? []
    if (units !== undefined) {
      for (const unit of units.split(' ').map(part => part.replace(/(?<!\.service|\.socket)$/, '.service')))
        if (verb === 'stop') this.effects.add([{ kind: 'service', name: unit, isUndone: true }], call)
        else if (!this.services.started.has(unit)) await startUnit(unit, call, this)
      return { status: undefined }
    }
    if (!shells.test(name)) return undefined
    const at: number = words.findIndex(word => !word.startsWith('-'))
    const [shell, [script = '', ...rest]] = [[name, ...words.slice(0, at)].join(' '), words.slice(at)]
    if (!/ -\w*c/.test(shell)) return this.#runScript(script, rest, call, 'shell', shell)
    return { status: await new BootScript(this, call, shell, rest.slice(1)).follow(script) }
  }

  /** Follows a shell script; undefined for any other file. `given` is the shell that a command such as `sh -e FILE` names. */
  async #runScript(
    path: string,
    words: readonly string[],
    call: BootCall,
    runner: ScriptStarter,
    given?: string,
  ): Promise<{ status: BootCommandStatus } | undefined> {
    this.called.add(path)
    const [text, about] = [await this.readLasting(path, call), await this.files.describe(path)]
    if (text === undefined || !about.ok) return undefined
    const flaw = await findFlaw(text, about.value.mode, runner, this.files.probes)
    // Enabling a script that cannot run would not help, so its flaw comes first.
    const obstacle: Obstacle | undefined =
      flaw === undefined ? call.obstacle : { ...flaw, name: path, ...(call.obstacle && { isUnused: true }) }
    const fixed: string = text.replace(/^\xef\xbb\xbf|\r/g, flaw === undefined ? '$&' : '')
    const shell: string = given ?? /^#!.*/.exec(fixed)?.[0] ?? 'sh'
    // Only the kernel refuses a first line with CR. A shell reads on, and some commands accept that character.
    const mayWork: boolean = flaw?.reason === 'line ends' && (runner === 'shell' || !text.startsWith('#!'))
    const isSure: boolean = call.isSure && !mayWork
    const own: BootCall = { ...call, isSure, obstacle, input: undefined, output: undefined }
    if (
      given === undefined &&
      flaw === undefined &&
      !shells.test(posix.basename(readInterpreter(fixed) ?? 'sh'))
    ) {
      this.effects.mentionFile(fixed, path, own)
      return undefined
    }
    const status: BootCommandStatus = await new BootScript(this, own, shell, words).follow(fixed, path)
    return { status: flaw === undefined ? status : mayWork ? undefined : false }
  }

  async #runSysctl(words: readonly string[], call: BootCall): Promise<BootCommandStatus> {
    const names: string[] = words.filter(word => !word.startsWith('-'))
    if (words.includes('--system'))
      return this.assign([...this.#kernel.assignments, ...this.#kernel.ofSysctlConf], call)
    if (words.some(word => /^-[qe]*p$/.test(word))) {
      const [path = sysctlConf] = names
      return this.assign(parseSysctlFile((await this.readLasting(path, call)) ?? '', path), call)
    }
    const isSure: boolean = call.isSure && words.every(word => /^-[qwe]+$|^[^-]/.test(word))
    const statuses = names.map(name => {
      const [, key = '', value = ''] = /^(.+?)=(.+)/.exec(name) ?? []
      return this.#write(toPath(key), value, { ...call, isSure })
    })
    return statuses.every(Boolean) || undefined
  }

  assign(assignments: readonly SysctlAssignment[], origin: BootOrigin): BootCommandStatus {
    return (
      assignments
        .map(({ key, value = '', place }) => this.#write(key, value, { ...origin, place }))
        .every(Boolean) || undefined
    )
  }

  /** Records the value of a sysctl. Returns true only for a valid value of a key that certainly exists at this moment. */
  #write(key: string, value: string, origin: BootOrigin): BootCommandStatus {
    if (value === '') return undefined
    const isSure: boolean = origin.isSure && !`${key}${value}`.includes(unknown)
    this.effects.add([{ kind: 'setting', name: key.replaceAll(unknown, '*'), value }], { ...origin, isSure })
    const [, device = ''] =
      /^net\/ipv[46]\/conf\/([^/]+)\/(?:arp_ignore|arp_announce|rp_filter|forwarding)$/.exec(key) ?? []
    const exists: boolean =
      /^(?:all|default)$/.test(device) ||
      this.devices.has(device) ||
      /\/ip_(?:forward|nonlocal_bind)$/.test(key)
    return (exists && /^\d$/.test(value)) || undefined
  }
}

function isLasting(path: string): boolean {
  return path.startsWith('/') && !emptiedAtBoot.test(path) && !path.includes(unknown)
}
