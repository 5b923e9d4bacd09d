import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type Run, runProgram } from '../../support/binary.ts'
import type { Identity } from '../../support/certificate.ts'
import type { Host } from '../../support/hosts/host.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'
import { type Alarm, openAlarmBook } from './alarms.ts'
import { freePort, startDaemon } from './daemon.ts'
import { type IcingaApi, type IcingaObject, ignoreBroken, openApi } from './icinga-api.ts'
import { aloneInItsZone, makeAuthority, writeNode } from './icinga-config.ts'
import { builtChecks } from './nagios.ts'

export interface IcingaOptions {
  /** Texts by path: `conf.d/*.conf`, and `zones.d/ZONE/*.conf` for the node of that zone. */
  readonly files: Readonly<Record<string, string>>
  /** NodeName. Default: `master`. */
  readonly name?: string
  /** The text of zones.conf. Default: a single node. */
  readonly zones?: string
  /** Nodes that connect to each other need the same one. */
  readonly authority?: Identity
  /** PluginDir. Default: the built checks. */
  readonly plugins?: string
  readonly host?: Host
  /** Where the API listens. Default: a free port on 127.0.0.1. */
  readonly address?: string
  readonly port?: number
}

/** The result of a check in Icinga. */
export interface IcingaResult {
  /** The exit code of the plugin, for hosts too. */
  readonly state: number
  /** The output without the perfdata. */
  readonly output: string
  /** One string for each item. */
  readonly perfdata: readonly string[]
  /** The endpoint that ran the check. */
  readonly source: string
  /** The command that has run, as words or as a line. */
  readonly command: unknown
}

/** A real Icinga 2 in its own folder, with the user group admins and the Notification template "alarm". */
export interface Icinga extends AsyncDisposable {
  readonly folder: string
  readonly name: string
  readonly port: number
  /** The output of `icinga2 daemon -C` before the start. */
  readonly complaints: readonly string[]
  /** All objects of a type such as `services`. */
  objects(type: string): Promise<IcingaObject[]>
  has(type: string, name: string): Promise<boolean>
  /** True while another node is connected and up to date. */
  isConnected(node: string): Promise<boolean>
  /** The last result, undefined before the first. @throws if the host or service does not exist */
  result(host: string, service?: string): Promise<IcingaResult | undefined>
  /** Waits for the result of a check that has started after this time, in seconds since 1970. */
  resultSince(time: number, host: string, service?: string): Promise<IcingaResult>
  /**
   * Runs a check now and returns its result. In its first minute, a node ignores the plans of others (Icinga 2.13,
   * `NextCheckChangedAPIHandler`): call this for the satellite that runs the check, and resultSince() for its master.
   */
  force(host: string, service?: string): Promise<IcingaResult>
  /** An action of the API. */
  act(action: string, body: object): Promise<void>
  /** Writes a configuration file, and returns the output of `icinga2 daemon -C`. */
  write(file: string, text: string): Promise<IcingaVerified>
  /** Reloads the configuration. */
  reload(): Promise<void>
  log(): string
  alarms(): Alarm[]
}

/** The output of `icinga2 daemon -C`. */
export interface IcingaVerified {
  readonly isGood: boolean
  /** Warnings and errors. */
  readonly complaints: readonly string[]
  readonly run: Run
}

/** Verifies a configuration without starting Icinga. */
export async function verifyIcinga(options: IcingaOptions): Promise<IcingaVerified> {
  using folder = makeDirectory()
  return await verify(prepare(folder, options, 5665, makeAuthority()), options)
}

/** @throws an error with the output if Icinga rejects the configuration or does not start */
export async function startIcinga(options: IcingaOptions): Promise<Icinga> {
  const folder = makeDirectory()
  const {
    address = '127.0.0.1',
    port = await freePort(),
    name = 'master',
    authority = makeAuthority(),
  } = options
  const api = openApi({ address, port, authority, host: options.host })
  try {
    const words = prepare(folder, options, port, authority)
    const { isGood, complaints, run } = await verify(words, options)
    if (!isGood) throw new Error(`icinga2 daemon -C: ${run.stdout}${run.stderr}`)
    const daemon = await startDaemon(['icinga2', 'daemon', ...words], {
      folder: folder.path,
      host: options.host,
      ready: async () => ((await api.startedAt()) === undefined ? undefined : true),
    })
    return {
      folder: folder.path,
      name,
      port,
      complaints,
      objects: type => api.objects(type),
      has: async (type, name) => (await api.objects(type)).some(each => each.name === name),
      isConnected: async node => {
        const [endpoint] = await api.objects('endpoints', node)
        return endpoint?.attrs.connected === true && endpoint.attrs.syncing === false
      },
      result: async (host, service) => (await read(api, host, service)).result,
      resultSince: (time, host, service) => waitForResult(api, time, host, service),
      force: (host, service) => force(api, host, service),
      act: (action, body) => api.act(action, body),
      write: (file, text) => {
        writeFile(folder, file, text)
        return verify(words, options)
      },
      reload: async () => {
        const before = (await api.startedAt()) ?? 0
        daemon.signal('SIGHUP')
        await until('Icinga to reload', async () =>
          ((await api.startedAt()) ?? 0) > before ? true : undefined,
        )
      },
      log: () => readOrNothing(join(folder.path, 'log/icinga2.log')),
      alarms: openAlarmBook(folder).read,
      [Symbol.asyncDispose]: async () => {
        api[Symbol.dispose]()
        await daemon[Symbol.asyncDispose]()
        folder[Symbol.dispose]()
      },
    }
  } catch (error) {
    api[Symbol.dispose]()
    folder[Symbol.dispose]()
    throw error
  }
}

function prepare(
  folder: TemporaryDirectory,
  options: IcingaOptions,
  port: number,
  authority: Identity,
): string[] {
  const { name = 'master', address = '127.0.0.1', zones = aloneInItsZone, plugins = builtChecks } = options
  const node = { name, address, port, zones, plugins, authority }
  const words = writeNode(folder, node, openAlarmBook(folder).program)
  for (const [file, text] of Object.entries(options.files)) writeFile(folder, file, text)
  return words
}

function writeFile(folder: TemporaryDirectory, file: string, text: string): void {
  const path = join('etc', file)
  mkdirSync(join(folder.path, dirname(path)), { recursive: true })
  folder.write(path, text)
}

async function verify(words: readonly string[], { host }: IcingaOptions): Promise<IcingaVerified> {
  const run = await runProgram(['icinga2', 'daemon', '-C', ...words], { inside: host?.enter ?? [] })
  const complaints = run.stdout.split('\n').filter(line => /\] (?:warning|critical)\//.test(line))
  return { isGood: run.exitCode === 0, complaints, run }
}

function readOrNothing(file: string): string {
  return existsSync(file) ? readFileSync(file, 'utf8') : ''
}

interface Stored {
  readonly state: number
  readonly output: string
  readonly performance_data: readonly string[]
  readonly check_source: string
  readonly command: unknown
  readonly execution_start: number
}

interface Found {
  readonly startedAt: number
  readonly result: IcingaResult | undefined
}

async function read(api: IcingaApi, host: string, service?: string): Promise<Found> {
  const [found] = await api.objects(service === undefined ? 'hosts' : 'services', nameOf(host, service))
  if (found === undefined) throw new Error(`Icinga has no ${nameOf(host, service)}`)
  const stored = found.attrs.last_check_result as Stored | null
  if (stored === null) return { startedAt: 0, result: undefined }
  const { state, output, performance_data: perfdata, check_source: source, command } = stored
  return { startedAt: stored.execution_start, result: { state, output, perfdata, source, command } }
}

function nameOf(host: string, service?: string): string {
  return service === undefined ? host : `${host}!${service}`
}

async function force(api: IcingaApi, host: string, service?: string): Promise<IcingaResult> {
  const now = Date.now() / 1000
  const which =
    service === undefined ? { type: 'Host', host } : { type: 'Service', service: nameOf(host, service) }
  const reschedule = () => api.act('reschedule-check', { ...which, force: true }).then(() => true)
  await until('Icinga to take the request', () => reschedule().catch(ignoreBroken), 25)
  return await waitForResult(api, now, host, service)
}

async function waitForResult(
  api: IcingaApi,
  since: number,
  host: string,
  service?: string,
): Promise<IcingaResult> {
  return await until(
    `a result of ${nameOf(host, service)}`,
    async () => {
      const { startedAt, result } = await read(api, host, service)
      return startedAt >= since ? result : undefined
    },
    20,
  )
}
