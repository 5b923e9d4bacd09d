/** Reads a copy of keepalived.conf on the monitoring host, and compares it with the description that its director sends. */

import { formatEndpoint } from '@lvs/host/addresses'
import {
  type DescribedInstance,
  type DescribedModel,
  type DescribedVirtualServer,
  parseCompleteConfig,
  readModel,
  type Sourced,
  unknownVersion,
} from '@lvs/host/keepalived-conf'
import { type Outcome, type Probes, success } from '@lvs/host/probes'
import { type ConfigCopy, listPathParts } from '@lvs/objects/plan'
import type { SiteDirector } from '@lvs/objects/site'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { withoutSecrets } from '#wire/description/without-secrets.ts'
import type { DirectorSource } from './directors.ts'

/**
 * Reads a copy of keepalived.conf as its director does, with the @ID lines that are meant for it.
 * `unreadIds` lists the ids in the file if none of its @ID lines applies.
 */
export async function readCopy(
  path: string,
  director: SiteDirector,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<ConfigCopy>> {
  const { 'config-id': givenId } = director
  // The version of its keepalived is unknown, and so is whose file it is: an include is searched in
  // /etc/keepalived, then beside it.
  const files = await probes.configFiles(path, givenId, deadline, unknownVersion, 'unknown')
  if (!files.ok) return files
  const read = await parseCompleteConfig(files.value)
  if (!read.ok) return read
  const { model, parsed } = read.value
  const ids = uniq([...parsed.conditions.keys()].map(key => key.replace(/^@\^?/, '')))
  // The file has lines with @ID or @^ID, but no id was given: infer one, and read the file again.
  if (givenId === undefined && ids.length > 0) {
    const id = concludeId(director, ids, files.value.configId)
    return readCopy(path, { ...director, 'config-id': id }, probes, deadline)
  }
  const isAnyRead = parsed.conditions.values().some(isRead => isRead)
  const about = await probes.describeFile(path)
  const modified = about.ok ? about.value.modified : undefined
  return success({ path, model, modified, id: givenId, unreadIds: isAnyRead ? [] : ids })
}

/** Returns the first setting in which the copy of a director differs from its description. */
export async function findOutdated(
  { copy, description }: DirectorSource,
  probes: Probes,
  deadline: Deadline,
): Promise<string | undefined> {
  if (copy === undefined || description === undefined) return undefined
  const { model, configId = description.hostName.split('.', 1)[0] } = description
  if (findDifference(copy.model, model) === undefined) return undefined
  // Read the copy again with the id and the keepalived version of the director, which may explain the difference.
  const read = await readModel(copy.path, configId, probes, deadline, model.global.version)
  return findDifference(read.ok ? read.value : copy.model, model)
}

/**
 * Infers the configuration id of a director from its name, address or path.
 * Without -i, the id of keepalived is the name of its host. `ids` are those that the file has lines for.
 * `ownId` is the name of this host, which may be the director.
 */
function concludeId(director: SiteDirector, ids: readonly string[], ownId: string): string {
  const { name, address } = director
  const shorten = (host: string): string => host.replace(/\..*/, '')
  const hosts = [name, address].flatMap(host => (host === undefined ? [] : [host, shorten(host)]))
  const found = [...hosts, ...listPathParts(director)].find(each => ids.includes(each))
  return found ?? (name === undefined ? ownId : shorten(name))
}

/** A setting to compare: its name in the output, and a value that is compared as JSON. */
type ComparedValue = readonly [name: string, value: unknown]

/** The first setting in which a copy differs from the description of its director, such as `virtual_router_id of VI_1`. */
export function findDifference(copy: DescribedModel, described: DescribedModel): string | undefined {
  const [copied, real] = [new Map(listSettings(withoutSecrets(copy))), new Map(listSettings(described))]
  const names = [...real.keys(), ...copied.keys()]
  return names.find(name => JSON.stringify(copied.get(name)) !== JSON.stringify(real.get(name)))
}

/** Lists the settings to compare. Comments, the order of blocks, and the places of lines do not count. */
function listSettings({ instances, virtualServers }: DescribedModel): ComparedValue[] {
  return [...instances.flatMap(listOfInstance), ...virtualServers.flatMap(listOfServer)]
}

function listOfInstance(instance: DescribedInstance): ComparedValue[] {
  const { name, vips, authentication } = instance
  const listValues = (all: readonly Sourced<string>[]) => all.map(({ value }) => value).toSorted()
  const settings = {
    virtual_router_id: instance.routerId?.value,
    interface: instance.interface?.value,
    priority: instance.priority.value,
    state: instance.state.value,
    advert_int: instance.advertInterval.value,
    nopreempt: instance.nopreempt !== undefined,
    authentication: [authentication?.type, authentication?.password],
    unicast_peer: listValues(instance.unicastPeers),
    track_script: listValues(instance.trackScripts),
    track_interface: listValues(instance.trackInterfaces),
  }
  return [
    ...vips.map(({ address, prefix }): ComparedValue => [`VIP ${address}`, prefix]),
    [`vrrp_instance ${name}`, true],
    ...Object.entries(settings).map(([keyword, value]): ComparedValue => [`${keyword} of ${name}`, value]),
  ]
}

function listOfServer(block: DescribedVirtualServer): ComparedValue[] {
  const { name, protocol, scheduler, persistence, sorryServer, realServers } = block
  const subject = `virtual_server ${name}${protocol === 'TCP' ? '' : ` (${protocol})`}`
  return [
    [subject, [scheduler, persistence?.timeout, sorryServer?.address]],
    ...realServers.map(
      ({ address, port, method, weight, checkers }): ComparedValue => [
        `real server ${formatEndpoint(address, port)} of ${subject}`,
        [
          method,
          weight,
          checkers.map(checker => [checker.type, checker.port, checker.subject, checker.virtualHost]),
        ],
      ],
    ),
  ]
}
