import { formatService } from '@lvs/host/addresses'
import type { OtherIpvsOwner, TableService } from '@lvs/host/ipvs'
import {
  describeKeepalived,
  findOtherKeepaliveds,
  readKeepalivedProcessTree,
  readOtherModel,
} from '@lvs/host/keepalived'
import { servicesOf } from '@lvs/host/keepalived-conf'
import { noteGap, type Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'

/** The maximum number of services that are read for each keepalived. One range of addresses can stand for millions of services. */
const serviceLimit = 100_000

/**
 * Finds the IPVS entries that other keepalived processes have configured.
 * All keepaliveds of a network namespace share its table.
 * `pid` is a process of the keepalived that is being checked, or undefined if that has ended.
 */
export async function findOtherKeepalived(
  strays: readonly TableService[],
  pid: number | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<OtherIpvsOwner | undefined> {
  const family = pid === undefined ? undefined : await readKeepalivedProcessTree(pid, probes)
  const others = await findOtherKeepaliveds(
    family && (await describeKeepalived(family, '/proc', probes)),
    probes,
  )
  const configured = new Set<string>()
  for (const other of others.filter(other => other.arguments.only !== 'vrrp')) {
    const model = await readOtherModel(other, probes, deadline)
    if (model?.ok === false) noteGap('the virtual servers of another keepalived', model, probes)
    const services = (model?.ok ? model.value.virtualServers : []).values().flatMap(servicesOf)
    for (const service of services.take(serviceLimit)) configured.add(formatService(service))
  }
  const services = strays.map(({ service }) => formatService(service)).filter(key => configured.has(key))
  return services.length === 0 ? undefined : { program: 'another keepalived', services }
}
