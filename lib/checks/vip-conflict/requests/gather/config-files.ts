import { addressesOf } from '@lvs/host/addresses'
import { fix } from '@lvs/host/findings'
import { defaultConfigs } from '@lvs/host/keepalived'
import { locateConfig, type Model, readModel } from '@lvs/host/keepalived-conf'
import { type Failure, failure, type Outcome, type Probes, success, valueIfOk } from '@lvs/host/probes'
import { isOutsideNamespace } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import { quote, quoteWord } from '@lvs/plugin/text'
import { readLoadedModel } from '#shared/loaded-config/loaded-model.ts'
import type { ConflictFacts, InstanceFacts } from '../../facts.ts'
import type { ConflictOptions } from '../../options.ts'
import { mapVipsInParallel } from '../../plan.ts'

/** The files of --config, --peer and --neighbour, as far as they are given. */
interface ClusterFiles {
  readonly model?: Model
  /** --config is the file of this host's own keepalived, not a copy. */
  readonly isOwn: boolean
  readonly isStopped?: true | undefined
  /** The model is that of the IPVS table, which may be empty. */
  readonly isOfTable?: true | undefined
  /** The network namespace of its keepalived on this host, unless the check runs there. */
  readonly namespace?: string
  readonly peer?: Model
  readonly peerProblem?: Failure
  readonly instances: readonly InstanceFacts[]
  readonly otherClusters: ConflictFacts['otherClusters']
}

/** Reads the files of --config, --peer and --neighbour. Fails only if --config cannot be read. */
export async function readConfigFiles(
  { config, 'config-id': configId, 'no-keepalived': isDeclared, peer, neighbour }: ConflictOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<ClusterFiles>> {
  const readFile = (file: string | undefined) =>
    file === undefined ? undefined : readOwn(file, configId, probes, deadline)
  const [own, other, otherClusters] = await Promise.all([
    isDeclared
      ? ((await readTable(probes, deadline)) ?? readFile(config ?? defaultConfigs[0]))
      : readFile(config),
    peer === undefined ? undefined : readModel(peer, undefined, probes, deadline),
    mapVipsInParallel(neighbour, async file => {
      const model = await readModel(file, undefined, probes, deadline)
      return { file, instances: model.ok ? success(listInstances(model.value)) : model }
    }),
  ])
  if (own?.ok === false) return own
  return success({
    model: own?.value.model,
    isOwn: own?.value.isOwn === true,
    isStopped: own?.value.isStopped,
    isOfTable: own?.value.isOfTable,
    namespace: own?.value.namespace,
    peer: valueIfOk(other),
    peerProblem: other?.ok === false ? other : undefined,
    instances: own === undefined ? [] : listInstances(own.value.model),
    otherClusters,
  })
}

interface OwnModel {
  readonly model: Model
  readonly isOfTable?: true
  readonly isStopped?: true | undefined
  readonly isOwn: boolean
  readonly namespace?: string
}

/** Builds the model from the IPVS table, for --no-keepalived. Returns undefined if keepalived runs. */
async function readTable(probes: Probes, deadline: Deadline): Promise<Outcome<OwnModel> | undefined> {
  const { lacksKeepalived, readWithoutKeepalived } = await import('#shared/other-servers/find.ts')
  if (!(await lacksKeepalived(true, probes))) return undefined
  const model: Model = await readWithoutKeepalived(probes, deadline)
  return success({ model, isOwn: true, isOfTable: true })
}

/**
 * Reads the file of --config.
 * It fails if that is the default path while keepalived uses another file, because its VIPs would be the wrong ones.
 * NRPE commands name the default file on every director.
 */
async function readOwn(
  config: string,
  configId: string | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<OwnModel>> {
  const isUsual = config === defaultConfigs[0]
  const named = await locateConfig({ config, configId }, probes)
  // If no keepalived runs with the default path of the host, one in a container (`root`) may have its own file at that path.
  const found =
    isUsual && named.ok && named.value.running === undefined
      ? await locateConfig({ configId }, probes)
      : named
  const located = found.ok && found.value.root !== undefined ? found : named
  if (!located.ok) return located
  const { other, running, source } = located.value
  if (other === undefined || !isUsual) {
    const model = await readLoadedModel(
      source,
      located.value.configId,
      probes,
      deadline,
      located.value.programs,
    )
    // The default file is also this host's own if keepalived is only installed: it may be stopped for planned work.
    const isOwn =
      other === undefined &&
      (running !== undefined || (isUsual && (await probes.findProgram('keepalived')).ok))
    if (!model.ok) return model
    const name = located.value.namespace ?? model.value.global.netNamespace
    const isApart = name !== undefined && (await isOutsideNamespace(name, probes))
    return success({
      model: model.value,
      isOwn,
      isStopped: running ? undefined : true,
      namespace: isApart ? name : undefined,
    })
  }
  return failure('missing', `keepalived uses ${quote(other)}, but --config names ${quote(config)}`, [
    fix('If lvs-checks objects has written this command, run it again, and install its new files'),
    fix(`Otherwise use --config ${quoteWord(other)}`),
  ])
}

function listInstances({ instances, global }: Model): InstanceFacts[] {
  return instances.flatMap(instance => {
    const excluded = instance.vips.filter(vip => vip.excluded)
    const vips = instance.vips.filter(vip => !vip.excluded)
    const [first] = [...vips, ...excluded]
    if (first === undefined || instance.routerId === undefined) return []
    const devices = instance.vips.flatMap(({ address, device }) =>
      device === undefined || device === instance.interface?.value || device === instance.ownInterface
        ? []
        : [[address, device] as const],
    )
    return {
      name: instance.name,
      interface: instance.interface?.value,
      family: first.family,
      vrid: instance.routerId.value,
      interval: instance.advertInterval.value,
      unicast: instance.unicastPeers.length > 0,
      group: instance.multicastGroup ?? global.multicastGroups?.[first.family],
      vips: addressesOf(vips),
      excluded: addressesOf(excluded),
      ...(devices.length > 0 && { devices: Object.fromEntries(devices) }),
    }
  })
}
