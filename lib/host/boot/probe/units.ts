import { uniq } from 'es-toolkit/array'
import { makeUnitFile, type UnitFile } from '../parse/unit-file.ts'
import type { Obstacle } from './effect.ts'
import type { BootFiles } from './files.ts'

export interface SystemdUnit extends UnitFile {
  readonly name: string
  readonly path: string
  /** An id that is the same for all aliases of a unit. */
  readonly identity: string
  readonly isMasked: boolean
}

/** The directories of units, by precedence. A reboot empties /run/systemd/system, but the generators write their files again. */
const directories: readonly string[] = [
  '/etc/systemd/system',
  '/run/systemd/generator',
  ...['/usr/local/lib', '/usr/lib', '/lib'].map(root => `${root}/systemd/system`),
]
const runlevels: readonly string[] = ['2', '3', '4', '5'].map(level => `/etc/rc${level}.d`)
const maxUnits = 2_000

/**
 * The services of a host, and which of them a boot starts.
 * It reads the unit files itself, because systemctl only knows loaded units, and counts links in /run that a reboot removes.
 * From systemctl it only takes the result of each unit in this boot.
 */
export class Services {
  /** The units that a boot starts, by their names. */
  readonly started = new Map<string, SystemdUnit>()
  /** The units that a timer, a device or another target may start. */
  readonly possible = new Set<string>()
  /** The init scripts that no unit replaces, and whether they are enabled. */
  readonly initScripts = new Map<string, boolean>()
  readonly hasSystemd: boolean
  readonly #files: BootFiles
  #states = new Map<string, string>()

  private constructor(files: BootFiles, hasSystemd: boolean) {
    this.#files = files
    this.hasSystemd = hasSystemd
  }

  static async read(files: BootFiles): Promise<Services> {
    const services = new Services(files, (await files.probes.describeFile('/run/systemd/system')).ok)
    if (services.hasSystemd) {
      await services.#followTargets()
      const shown = await files.ask(
        'systemctl',
        'show',
        '--property=Id,Result,ActiveState,LoadState,ConditionResult',
        '*.service',
      )
      services.#states = new Map(shown?.split('\n\n').map(text => [/^Id=(.*)/m.exec(text)?.[1] ?? '', text]))
    }
    await services.#readInitScripts()
    return services
  }

  /** True if a unit has failed in this boot, or its start has not ended. */
  hasFailed(name: string): boolean {
    return /^Result=(?!success)|^ActiveState=activating|^LoadState=(?:error|bad-setting)/m.test(
      this.#states.get(name) ?? '',
    )
  }

  hasMetConditions(name: string): boolean {
    return this.#states.get(name)?.includes('ConditionResult=yes') === true
  }

  findInitScript(name: string): string | undefined {
    const path = `/etc/init.d/${name.replace(/\.service$/, '')}`
    return [path, `${path}.sh`].find(each => this.initScripts.has(each))
  }

  /**
   * Returns the file that starts a service at boot, and any reason why it does not start.
   * Returns undefined if the host does not have this service.
   */
  async explain(name: string): Promise<{ readonly path: string; readonly obstacle?: Obstacle } | undefined> {
    const unit = await this.load(name)
    if (unit !== undefined) {
      const isStarted: boolean = this.started.values().some(({ identity }) => identity === unit.identity)
      const obstacle: Obstacle = { reason: unit.isMasked ? 'masked' : 'disabled', name }
      return isStarted ? { path: unit.path } : { path: unit.path, obstacle }
    }
    const path = this.findInitScript(name)
    if (path === undefined) return undefined
    return this.initScripts.get(path)
      ? { path }
      : { path, obstacle: { reason: 'init script disabled', name: path } }
  }

  /** Returns the names of all services that have a file. */
  async listNames(inDirectories: readonly string[] = directories): Promise<string[]> {
    const names = this.hasSystemd
      ? await Promise.all(inDirectories.map(each => this.#files.list(each, 'units')))
      : []
    return uniq(names.flat()).filter(name => /[^@]\.service$/.test(name))
  }

  /** Reads a unit with its drop-ins; undefined if it has no file. A link to /dev/null or an empty file masks it. */
  async load(name: string): Promise<SystemdUnit | undefined> {
    if (!this.hasSystemd) return undefined
    const files: BootFiles = this.#files
    const names: string[] = uniq([name, name.replace(/@.+\./, '@.')])
    const [path] = await this.#locate(names)
    const about = path === undefined ? undefined : await files.describe(path)
    if (path === undefined || !about?.ok) return undefined
    const { type, size, inode } = about.value
    if (type !== 'file' || size === 0)
      return { name, path, identity: name, isMasked: true, ...makeUnitFile([], name) }
    const dropIns: string[] = await files.listMerged(
      await this.#locate(names.map(name => `${name}.d`)),
      'units',
    )
    const { starts, ...rest } = makeUnitFile(await files.readEntries([path, ...dropIns], 'units'), name)
    const linking = await this.#locate(
      names.flatMap(name => [`${name}.wants`, `${name}.requires`, `${name}.upholds`]),
    )
    const linked = await Promise.all(linking.map(directory => files.list(directory, 'units')))
    const identity: string = name.includes('@') ? name : `${inode} ${size}`
    return { name, path, identity, isMasked: false, ...rest, starts: [...starts, ...linked.flat()] }
  }

  async #locate(names: readonly string[]): Promise<string[]> {
    const paths: string[] = []
    for (const name of names)
      for (const directory of directories)
        if ((await this.#files.list(directory, 'units')).includes(name)) paths.push(`${directory}/${name}`)
    return paths
  }

  async #followTargets(): Promise<void> {
    const [usual, graphical] = [await this.load('default.target'), await this.load('graphical.target')]
    const queue = new Set(['default.target', 'multi-user.target'])
    if (usual?.identity === graphical?.identity) queue.add('graphical.target')
    for (const name of queue.values().take(maxUnits)) {
      const unit = await this.load(name)
      if (unit === undefined || unit.isMasked) continue
      this.started.set(name, unit)
      for (const start of unit.starts) queue.add(start)
      if (unit.triggers !== undefined) this.possible.add(unit.triggers)
    }
    // The pattern matches directories such as x.target.wants and x.device.requires.
    for (const directory of await this.#files.expand('/etc/systemd/system/*.*.*s', 'units'))
      for (const name of await this.#files.list(directory)) this.possible.add(name)
    if (queue.size > maxUnits) this.#files.noteExcess('units', maxUnits, 'enabled units')
  }

  async #readInitScripts(): Promise<void> {
    const links = (await Promise.all(runlevels.map(directory => this.#files.list(directory, 'units')))).flat()
    const enabled = new Set(links.map(name => name.replace(/^S\d\d/, '')))
    for (const name of await this.#files.list('/etc/init.d', 'units')) {
      if (this.hasSystemd && (await this.#locate([nameUnitOf(name)])).length > 0) continue
      this.initScripts.set(`/etc/init.d/${name}`, enabled.has(name))
    }
  }
}

export function nameUnitOf(initScript: string): string {
  return `${initScript.replace(/\.sh$/, '')}.service`
}
