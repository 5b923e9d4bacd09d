/**
 * Builds the description that a director sends to the monitoring host: its configuration without secrets, its addresses and
 * its listening ports.
 */

import { resolve } from 'node:path'
import { listEntrances, listProxiedPorts, listWithoutDefault } from '@lvs/balancers/proxy'
import {
  findLoad,
  findLoadedModel,
  findNewest,
  kernelTable,
  lacksKeepalived,
  noKeepalived,
} from '@lvs/checks/facts'
import { type DirectorOptions, directorOptions } from '@lvs/checks/options'
import { addressesOf, isLoopbackAddress, networkOf, vipsOf } from '@lvs/host/addresses'
import { undefinedIfEmpty } from '@lvs/host/data'
import { readHostName } from '@lvs/host/files'
import { fix, inspect } from '@lvs/host/findings'
import { findKeepalived, startsAtBoot } from '@lvs/host/keepalived'
import {
  type ConfigFiles,
  type ConfigLocation,
  type DescribedModel,
  filesOf,
  findKeepalivedOf,
  findManager,
  listVipsWithoutVrrp,
  locateByOptions,
  type OtherServer,
  parseCompleteConfig,
  type ReadConfig,
  readLocated,
} from '@lvs/host/keepalived-conf'
import { readDevices, readLocalAddresses, readSockets } from '@lvs/host/network'
import { failure, forFirstReading, type Outcome, type Probes, success, valueIfOk } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { quoteWord, splitWords } from '@lvs/plugin/text'
import { maxListed } from '#wire/description/list-limits.ts'
import { parseCall } from '../parse-call.ts'
import { describeOthers } from './other-servers.ts'
import { reuseDescription } from './reuse-description.ts'
import type { DescriptionInput } from './write-self.ts'

/**
 * Describes this director in one line of JSON.
 * @param call a command line of check_lvs_director. Its options name the file, the process and the log
 */
export async function describeSelf(
  call: string | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<string> {
  const self: Outcome<DescriptionInput> = await readSelf(call, probes, deadline)
  const write = async (): Promise<string> => (await import('./write-self.ts')).writeSelf(self)
  return self.ok ? reuseDescription(self.value, write, probes, deadline.today()) : write()
}

/**
 * Reads the input for the description. It comes from the IPVS table if --no-keepalived is given and none runs.
 * It also does if keepalived.conf is missing, the host has no trace of keepalived, and the table has services.
 */
async function readSelf(
  call: string | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<DescriptionInput>> {
  const words = splitWords(call ?? '').slice(1)
  const options = await parseCall('check_lvs_director', directorOptions, words, probes)
  if (!options.ok) return options

  const location = await locateByOptions(options.value, probes)
  if (!location.ok) return location
  if (await lacksKeepalived(options.value['no-keepalived'], probes))
    return success(
      await describeWithoutKeepalived(await hasNoTrace(location.value, probes), probes, deadline),
    )
  const self: Outcome<DescriptionInput> = await readKeepalived(
    location.value,
    options.value,
    probes,
    deadline,
  )
  if (self.ok || !(await hasNoTrace(location.value, probes))) return self
  const ofTable: DescriptionInput = await describeWithoutKeepalived(true, probes, deadline)
  // check_lvs_director reports the missing keepalived. The services in the table (not `gone`) need their checks anyway.
  if (ofTable.otherServers?.some(({ gone }) => gone === undefined)) return success(ofTable)
  const hint = [
    fix('Check that this host is a director, and name its keepalived.conf in the site file'),
    fix('If it is a standby without keepalived, as under Pacemaker, use --no-keepalived'),
  ]
  return { ...self, hint }
}

/** Describes a director without keepalived from its IPVS table and rules file. `as declared` stands for --no-keepalived. */
async function describeWithoutKeepalived(
  hasNoKeepalivedTrace: boolean,
  probes: Probes,
  deadline: Deadline,
): Promise<DescriptionInput> {
  // `true`: without keepalived, no reload is pending.
  const otherServers: OtherServer[] = (await describeOthers(noKeepalived, true, probes, deadline)) ?? []
  const host = await describeHost({ instances: [], virtualServers: otherServers }, probes, deadline)
  const vips = new Set(listVipsWithoutVrrp({ instances: [], virtualServers: otherServers }))
  return {
    file: otherServers[0]?.mark.file ?? kernelTable,
    loaded: 'yes',
    withoutKeepalived: hasNoKeepalivedTrace ? 'no trace' : 'as declared',
    ...host,
    // Another program may move the VIPs.
    addresses: host.addresses.filter(address => !vips.has(address)),
    otherServers,
  }
}

/** True if this host has no process, no enabled unit and no configuration of keepalived. */
async function hasNoTrace({ path, origin }: ConfigLocation, probes: Probes): Promise<boolean> {
  // Any other origin of the path means that the user, a process or a unit has named the file.
  if (origin !== 'default') return false
  const [file, processes] = await Promise.all([probes.describeFile(path), findKeepalived({}, probes)])
  const { running, elsewhere = [] } = valueIfOk(processes) ?? {}
  const hasNoProcess: boolean = processes.ok && running === undefined && elsewhere.length === 0
  return !file.ok && file.kind === 'missing' && hasNoProcess && !(await startsAtBoot(probes))
}

/** Reads keepalived.conf, the addresses and sockets of this host, and whether keepalived has loaded the file (`loaded`). */
async function readKeepalived(
  location: ConfigLocation,
  options: DirectorOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<DescriptionInput>> {
  // `other` is the file that keepalived uses instead of the one that the user has named.
  const { running, other } = location
  const file = resolve(location.path)
  const mismatch =
    running === undefined || other === undefined
      ? undefined
      : failure('missing', `keepalived runs with ${other}, not with ${file}`, [
          fix('Correct or remove this path in the site file'),
        ])
  const files = await readLocated({ ...location, source: resolve(location.source) }, probes, deadline)
  if (!files.ok) return mismatch ?? files
  const read = await readComplete(file, files.value)
  if (!read.ok) return mismatch ?? read
  const { model } = read.value
  const host = await describeHost(model, probes, deadline)
  const keepalived = await findKeepalivedOf(location, options['pid-file'], model.global, probes)
  const ownProcess = valueIfOk(keepalived)?.running
  // The other file is only a mistake if its keepalived is the one for this file. With `instance`, both may run side by side.
  if (mismatch !== undefined && ownProcess !== undefined) return mismatch
  const manager = findManager(location, model.global, ownProcess)
  const devices = ownProcess && (await readDevices(`/proc/${ownProcess.parent.pid}/net`, probes))
  const newest = await findNewest(filesOf(files.value.sources), probes)
  const load =
    (await findLoadedModel(location, model, options, probes, deadline)).load ??
    (await findLoad(newest, keepalived, manager, options, probes, deadline))
  return success({
    file,
    configId: location.configId,
    ...load,
    ...host,
    interfaces:
      devices?.ok && devices.value.size <= maxListed.interfaces ? [...devices.value.keys()] : undefined,
    files: { ...files.value, read: read.value },
    otherServers: await describeOthers(
      { model, running: ownProcess },
      load.loaded === 'yes',
      probes,
      deadline,
    ),
  })
}

type Addressed = Pick<DescribedModel, 'instances' | 'virtualServers'>
type DescribedHost = Pick<
  DescriptionInput,
  'hostName' | 'addresses' | 'listening' | 'proxied' | 'withoutDefault'
>

/**
 * Returns the name, the addresses without VIPs, and the TCP sockets of this host.
 * `proxied` are the ports that HAProxy or nginx leads to backends, and `withoutDefault` those at which it has no default website.
 */
async function describeHost(model: Addressed, probes: Probes, deadline: Deadline): Promise<DescribedHost> {
  const [sockets, addresses, hostName] = await Promise.all([
    readSockets(forFirstReading(probes), deadline),
    readLocalAddresses('/proc/net', probes),
    readHostName(probes),
  ])
  const vips = new Set(vipsOf(model.instances))
  const entrances = await listEntrances(probes, deadline)
  const [proxied, withoutDefault] = [listProxiedPorts(entrances), listWithoutDefault(entrances)]
  const isRoutable = (address: string) => !isLoopbackAddress(address) && !address.startsWith('fe80:')
  return {
    hostName,
    addresses: selectAddresses(
      (valueIfOk(addresses) ?? []).filter(each => isRoutable(each) && !vips.has(each)),
      model,
    ),
    listening: (sockets.ok ? sockets.value.sockets : [])
      .filter(({ protocol, address }) => protocol === 'TCP' && isRoutable(address))
      .map(({ address, port }) => ({ address, port }))
      .slice(0, maxListed.listening),
    proxied: undefinedIfEmpty(proxied.slice(0, maxListed.listening)),
    withoutDefault: undefinedIfEmpty(withoutDefault.slice(0, maxListed.listening)),
  }
}

/**
 * Parses the whole configuration, and fails if an include is unreadable or nothing is configured.
 * Otherwise the monitoring host would forget a part of the cluster because this user cannot read it.
 */
export async function readComplete(file: string, files: ConfigFiles): Promise<Outcome<ReadConfig>> {
  const read = await parseCompleteConfig(files)
  if (!read.ok) return read
  const { model } = read.value
  const lint = [inspect('Check the file there', `check_keepalived_config ${quoteWord(file)}`)]
  if (model.instances.length + model.virtualServers.length > 0) return read
  return failure('malformed', `${file} contains neither an instance nor a virtual server`, lint)
}

/**
 * Limits the addresses for a description.
 * If there are too many, it keeps those that keepalived.conf names, and then those in the same networks.
 */
export function selectAddresses(
  addresses: readonly string[],
  { instances, virtualServers }: Addressed,
): readonly string[] {
  if (addresses.length <= maxListed.addresses) return addresses
  const named = new Set([
    ...instances.flatMap(({ unicastSource, unicastPeers, vips }) => [
      ...[unicastSource ?? [], unicastPeers].flat().map(({ value }) => value),
      ...addressesOf(vips),
    ]),
    ...virtualServers.flatMap(({ realServers }) => addressesOf(realServers)),
  ])
  const subnetOf = (address: string) => networkOf(address, address.includes(':') ? 64 : 24)
  const near = new Set([...named].map(subnetOf))
  const ranked = new Set([
    ...addresses.filter(address => named.has(address)),
    ...addresses.filter(address => near.has(subnetOf(address))),
    ...addresses,
  ])
  return [...ranked].slice(0, maxListed.addresses)
}
