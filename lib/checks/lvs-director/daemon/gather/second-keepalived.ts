import { vipsOf } from '@lvs/host/addresses'
import {
  findOtherKeepaliveds,
  type Keepalived,
  type OtherKeepalived,
  readLaunch,
  readOtherModel,
} from '@lvs/host/keepalived'
import { type ConfigLocation, type Model, readModel, type VrrpInstance } from '@lvs/host/keepalived-conf'
import { type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import type { SecondKeepalivedFacts } from '../../facts.ts'

/** Finds other keepaliveds in the network namespace of this one, and what both manage. */
export async function findSecondKeepalived(
  location: Pick<ConfigLocation, 'source' | 'configId'>,
  running: Keepalived,
  probes: Probes,
  deadline: Deadline,
): Promise<SecondKeepalivedFacts | undefined> {
  const others = await findOtherKeepaliveds(running, probes)
  if (others.length === 0) return undefined
  const model = await readModel(location.source, location.configId, probes, deadline)
  const readShared = async (other: OtherKeepalived): Promise<Outcome<readonly string[]> | undefined> => {
    if (!model.ok) return undefined
    const theirs = await readOtherModel(other, probes, deadline)
    if (theirs?.ok !== true) return theirs
    const own = listClaims(model.value, running.arguments.only)
    const shared = listClaims(theirs.value, other.arguments.only).map((claim, kind) =>
      claim.filter(name => own[kind]?.includes(name)),
    )
    // Only the first kind with a match is kept: a shared VIP says more than the VRID that comes with it.
    return success(shared.find(each => each.length > 0) ?? [])
  }
  return {
    own: await readLaunch(running.parent, probes),
    others: await Promise.all(
      others.map(async other => ({
        ...(await readLaunch(other.process, probes)),
        shared: await readShared(other),
      })),
    ),
  }
}

/** Lists what only one keepalived of a network namespace can manage: VIPs, virtual servers and VRIDs. */
function listClaims(model: Model, only: Keepalived['arguments']['only']): (readonly string[])[] {
  const instances = only === 'checkers' ? [] : model.instances
  const virtualServers = only === 'vrrp' ? [] : model.virtualServers
  return [
    uniq(vipsOf(instances)),
    virtualServers.map(({ name }) => `virtual server ${name}`),
    instances.map(nameRouter),
  ]
}

function nameRouter({ vips, routerId, interface: device }: VrrpInstance): string {
  return `VRID ${routerId?.value} on ${device?.value} (IPv${vips[0]?.family ?? 4})`
}
