/** Compares a copy of keepalived.conf with the description that its director sends. */

import { formatEndpoint } from '@lvs/host/addresses'
import {
  type DescribedInstance,
  type DescribedModel,
  type DescribedVirtualServer,
  readModel,
  type Sourced,
} from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { withoutSecrets } from '#wire/description/without-secrets.ts'
import type { DirectorSource } from './directors.ts'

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
