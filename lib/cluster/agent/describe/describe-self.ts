import { resolve } from 'node:path'
import { listWithoutDefault } from '../../../balancers/proxy/defaults.ts'
import { listEntrances, listProxiedPorts } from '../../../balancers/proxy/running.ts'
import { findLoaded, findStartTime, listLoads } from '../../../checks/lvs-director/daemon/config-loaded.ts'
import { findNewest } from '../../../checks/lvs-director/daemon/gather/expected.ts'
import { type DirectorOptions, directorOptions } from '../../../checks/lvs-director/options.ts'
import { fix, look } from '../../../core/action.ts'
import { isOfLoopback } from '../../../core/address.ts'
import { quoteWord, splitWords } from '../../../core/shell-word.ts'
import { networkOf } from '../../../core/subnet.ts'
import type { Model } from '../../../parsers/keepalived/model.ts'
import type { ReadConfig } from '../../../parsers/keepalived/read.ts'
import { filesOf } from '../../../parsers/keepalived/read-config.ts'
import type { ConfigFiles } from '../../../parsers/keepalived/sources.ts'
import type { LogLine } from '../../../parsers/log/event.ts'
import { findReloads, reloadOf } from '../../../parsers/log/reloads.ts'
import type { Deadline } from '../../../probe/deadline.ts'
import { readWhole } from '../../../probe/host/config-model.ts'
import { readDevices } from '../../../probe/host/devices.ts'
import type { KeepalivedReading } from '../../../probe/host/keepalived.ts'
import {
  findKeepalivedOf,
  findManager,
  locateConfig,
  readLocated,
} from '../../../probe/host/keepalived-config.ts'
import { readLogOf } from '../../../probe/host/keepalived-log.ts'
import type { Manager } from '../../../probe/host/keepalived-manager.ts'
import { readLocalAddresses } from '../../../probe/host/local-addresses.ts'
import { readUptime } from '../../../probe/host/processes.ts'
import { readSockets } from '../../../probe/host/sockets.ts'
import { readLastReload } from '../../../probe/host/systemd.ts'
import { readTextFile } from '../../../probe/host/text-file.ts'
import { failure, type Outcome, success } from '../../../probe/outcome.ts'
import type { Probes } from '../../../probe/probes.ts'
import { forFirstLook } from '../../../probe/share.ts'
import { parseCall } from '../../../runtime/extra-opts/expand.ts'
import type { Description } from '../../wire/description/description.ts'
import { mostListed } from '../../wire/description/most-listed.ts'
import { reuseDescription } from './reuse.ts'
import type { Self } from './write-self.ts'

/**
 * Describes this director in one line of JSON.
 * @param call a command line of check_lvs_director. Its options name the file, the process and the log
 */
export async function describeSelf(
  call: string | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<string> {
  const self: Outcome<Self> = await readSelf(call, probes, deadline)
  const write = async (): Promise<string> => (await import('./write-self.ts')).writeSelf(self)
  return self.ok ? reuseDescription(self.value, write, probes.store, deadline.today()) : write()
}

async function readSelf(
  call: string | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<Self>> {
  const words = splitWords(call ?? '').slice(1)
  const options = await parseCall('check_lvs_director', directorOptions, words, probes)
  if (!options.ok) return options
  const { config, 'config-id': configId, 'pid-file': pidFile } = options.value
  const location = await locateConfig({ config, configId, pidFile }, probes)
  if (!location.ok) return location
  const { running, other } = location.value
  const file = resolve(location.value.path)
  const mismatch =
    running === undefined || other === undefined
      ? undefined
      : failure('missing', `keepalived runs with ${other}, not with ${file}`, [
          fix('Correct or remove this path in the site file'),
        ])
  const [files, sockets, addresses, name] = await Promise.all([
    readLocated({ ...location.value, source: resolve(location.value.source) }, probes, deadline),
    readSockets(forFirstLook(probes), deadline),
    readLocalAddresses('/proc/net', probes),
    readTextFile('/proc/sys/kernel/hostname', 1_000, probes),
  ])
  if (!files.ok) return mismatch ?? files
  const read = await readComplete(file, files.value)
  if (!read.ok) return mismatch ?? read
  const { model } = read.value
  const keepalived = await findKeepalivedOf(location.value, pidFile, model.global, probes)
  const own = keepalived.ok ? keepalived.value.running : undefined
  // With `instance`, the other keepalived runs beside this one.
  if (mismatch !== undefined && own !== undefined) return mismatch
  const manager = findManager(location.value, model.global, own)
  const vips = new Set(model.instances.flatMap(({ vips }) => vips.map(({ address }) => address)))
  const devices = own && (await readDevices(`/proc/${own.parent.pid}/net`, probes))
  const interfaces =
    devices?.ok && devices.value.size <= mostListed.interfaces ? [...devices.value] : undefined
  const entrances = await listEntrances(probes, deadline)
  const [proxied, withoutDefault] = [listProxiedPorts(entrances), listWithoutDefault(entrances)]
  const isPublic = (address: string) => !isOfLoopback(address) && !address.startsWith('fe80:')
  return success({
    file,
    configId: location.value.configId,
    ...(await findLoad(files.value, keepalived, manager, options.value, probes, deadline)),
    hostName: name.ok ? name.value.trim() : '',
    addresses: selectAddresses(
      (addresses.ok ? addresses.value : []).filter(each => isPublic(each) && !vips.has(each)),
      model,
    ),
    listening: (sockets.ok ? sockets.value.sockets : [])
      .filter(({ protocol, address }) => protocol === 'TCP' && isPublic(address))
      .map(({ address, port }) => ({ address, port }))
      .slice(0, mostListed.listening),
    proxied: proxied.length === 0 ? undefined : proxied.slice(0, mostListed.listening),
    withoutDefault: withoutDefault.length === 0 ? undefined : withoutDefault.slice(0, mostListed.listening),
    interfaces,
    files: { ...files.value, read: read.value },
  })
}

/** The monitoring host must not forget a part of the cluster because this user cannot read it. */
export async function readComplete(file: string, files: ConfigFiles): Promise<Outcome<ReadConfig>> {
  const read = await readWhole(files)
  if (!read.ok) return read
  const { model } = read.value
  const lint = [look('Check the file there', `check_keepalived_config ${quoteWord(file)}`)]
  const denied = [...files.diagnostics, ...read.value.diagnostics].find(
    ({ rule }) => rule === 'include-unreadable',
  )
  if (denied !== undefined) return failure('denied', denied.text, denied.hint ?? lint)
  if (model.instances.length + model.virtualServers.length > 0) return read
  return failure('malformed', `${file} contains neither an instance nor a virtual server`, lint)
}

/** Reads the log only if a file is newer than the process. */
async function findLoad(
  { sources }: ConfigFiles,
  keepalived: Outcome<KeepalivedReading>,
  manager: Manager | undefined,
  options: Pick<DirectorOptions, 'log' | 'no-log'>,
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<Description, 'loaded' | 'loadedAgo' | 'manager' | 'refusedFor'>> {
  if (keepalived.ok && keepalived.value.running === undefined) return { loaded: 'stopped' }
  const newest = await findNewest(
    filesOf(sources).map(({ path }) => path),
    probes,
  )
  const known = {
    keepalived,
    manager,
    expected: success({ newest }),
    uptime: await readUptime(probes),
    now: deadline.today(),
  }
  const since = findStartTime(known)
  if (since === undefined) return { loaded: 'unknown' }
  if (findLoaded(known, 0) === 'yes') return { loaded: 'yes' }
  const owner = { running: keepalived.ok ? keepalived.value.running : undefined, manager }
  const unit = manager === undefined ? 'keepalived.service' : manager.unit
  const [log, reloaded] = await Promise.all([
    options['no-log']
      ? undefined
      : readLogOf(owner, { since, kernel: false, file: options.log }, probes, deadline),
    unit === undefined ? undefined : readLastReload(unit, probes, deadline),
  ])
  const facts = {
    ...known,
    reloaded,
    log: log?.ok ? success({ ...log.value, reloads: findReloads(log.value.lines) }) : log,
  }
  const refusal = log?.ok ? findRefusal(log.value.lines, newest?.modified ?? 0) : undefined
  if (refusal !== undefined) {
    const loadedAgo = (facts.now - Math.max(since, refusal.lastLoad)) / 1000
    return { loaded: 'no', manager, loadedAgo, refusedFor: refusal.reason }
  }
  const loaded = findLoaded(facts, 0)
  if (loaded !== 'no') return { loaded: loaded === 'yes' ? loaded : 'unknown' }
  return { loaded, manager, loadedAgo: (facts.now - Math.max(...listLoads(facts))) / 1000 }
}

interface Refusal {
  readonly reason: NonNullable<Description['refusedFor']>
  /** When keepalived last accepted a configuration, in milliseconds since the epoch. 0 if the log does not show it. */
  readonly lastLoad: number
}

/** A time in the log is exact to a second. */
const tolerance = 2_000

/**
 * Whether keepalived has refused its last reload. It logs `Reloading ...` before it finds a setting that it cannot change.
 * @param modified the time of the newest file: an earlier refusal was about other files
 */
export function findRefusal(lines: readonly LogLine[], modified: number): Refusal | undefined {
  const loads: number[] = []
  let last: { readonly reason: Refusal['reason']; readonly time: number } | undefined
  let isReloading = false
  for (const line of lines) {
    const { source, text, time = 0 } = line
    const kind = reloadOf(line)
    if (kind === 'start' || kind === 'reload') {
      loads.push(time)
      last = undefined
      isReloading = kind === 'reload'
    } else if (source === 'keepalived' && /^Cannot change .{1,60} at a reload/.test(text)) {
      if (isReloading) loads.pop()
      isReloading = false
      last = { reason: 'setting', time }
    } else if (source === 'keepalived' && text.startsWith('New config failed validation')) {
      last = { reason: 'test', time }
    }
  }
  if (last === undefined || last.time + tolerance < modified) return undefined
  return { reason: last.reason, lastLoad: loads.at(-1) ?? 0 }
}

/** The addresses for a description. Of too many, it keeps those that keepalived.conf names, and then their neighbours. */
export function selectAddresses(
  addresses: readonly string[],
  { instances, virtualServers }: Model,
): readonly string[] {
  if (addresses.length <= mostListed.addresses) return addresses
  const named = new Set([
    ...instances.flatMap(({ unicastSource, unicastPeers, vips }) => [
      ...[unicastSource ?? [], unicastPeers].flat().map(({ value }) => value),
      ...vips.map(({ address }) => address),
    ]),
    ...virtualServers.flatMap(({ realServers }) => realServers.map(({ address }) => address)),
  ])
  const placeOf = (address: string) => networkOf(address, address.includes(':') ? 64 : 24)
  const near = new Set([...named].map(placeOf))
  const ranked = new Set([
    ...addresses.filter(each => named.has(each)),
    ...addresses.filter(each => near.has(placeOf(each))),
    ...addresses,
  ])
  return [...ranked].slice(0, mostListed.addresses)
}
