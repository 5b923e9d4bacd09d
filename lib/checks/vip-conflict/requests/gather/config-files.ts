import type { Model } from '../../../../parsers/keepalived/model.ts'
import type { Deadline } from '../../../../probe/deadline.ts'
import { readModel } from '../../../../probe/host/config-model.ts'
import { type Failure, type Outcome, success } from '../../../../probe/outcome.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { ConflictFacts, InstanceFacts } from '../../facts.ts'
import type { ConflictOptions } from '../../options.ts'
import { mapSideBySide } from '../../plan.ts'

/** The files of --config, --peer and --neighbour, as far as they are given. */
interface ConfigFiles {
  readonly model?: Model
  readonly peer?: Model
  readonly peerProblem?: Failure
  readonly instances: readonly InstanceFacts[]
  readonly otherClusters: ConflictFacts['otherClusters']
}

/** Fails only if --config cannot be read. */
export async function readConfigFiles(
  { config, 'config-id': configId, peer, neighbour }: ConflictOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<ConfigFiles>> {
  const read = async (file: string | undefined, id?: string) =>
    file === undefined ? undefined : readModel(file, id, probes, deadline)
  const [own, other, otherClusters] = await Promise.all([
    read(config, configId),
    read(peer),
    mapSideBySide(neighbour, async file => {
      const model = await readModel(file, undefined, probes, deadline)
      return { file, instances: model.ok ? success(listInstances(model.value)) : model }
    }),
  ])
  if (own?.ok === false) return own
  return success({
    model: own?.value,
    peer: other?.ok ? other.value : undefined,
    peerProblem: other?.ok === false ? other : undefined,
    instances: own === undefined ? [] : listInstances(own.value),
    otherClusters,
  })
}

function listInstances({ instances, global }: Model): InstanceFacts[] {
  return instances.flatMap(each => {
    const excluded = each.vips.filter(vip => vip.excluded)
    const vips = each.vips.filter(vip => !vip.excluded)
    const [first] = [...vips, ...excluded]
    if (first === undefined || each.routerId === undefined) return []
    return {
      name: each.name,
      interface: each.interface?.value,
      family: first.family,
      vrid: each.routerId.value,
      interval: each.advertInterval.value,
      unicast: each.unicastPeers.length > 0,
      group: each.multicastGroup ?? global.multicastGroups?.[first.family],
      vips: vips.map(({ address }) => address),
      excluded: excluded.map(({ address }) => address),
    }
  })
}
