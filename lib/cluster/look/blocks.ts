import { listLimit } from '../../checks/keepalived-config/file/gather/about.ts'
import type { About } from '../../core/finding.ts'
import { formatService } from '../../core/service.ts'
import type {
  DescribedInstance,
  DescribedModel,
  DescribedVirtualServer,
} from '../../parsers/keepalived/configuration.ts'
import { servicesOf } from '../../parsers/keepalived/services.ts'

/** The innermost block of a configuration around a line. */
export interface Block {
  readonly host: string
  readonly instance?: DescribedInstance
  /** What it defines. */
  findAbout(): About
}

/** The block of each mark in some models. */
export function indexBlocks(
  directors: readonly { readonly name: string; readonly model: DescribedModel }[],
): ReadonlyMap<object, Block> {
  const blocks = new Map<object, Block>()
  const add = (part: unknown, block: Block): void => {
    if (typeof part !== 'object' || part === null) return
    if ('line' in part) blocks.getOrInsert(part, block)
    else for (const inner of Object.values(part)) add(inner, block)
  }
  // Inner blocks come first, because a mark keeps its first block.
  for (const { name: host, model } of directors) {
    for (const instance of model.instances) {
      for (const vip of instance.vips)
        add(vip, { host, instance, findAbout: () => ({ instances: [instance.name], vips: [vip.address] }) })
      add(instance, { host, instance, findAbout: () => aboutInstances([instance]) })
    }
    for (const group of model.syncGroups) {
      const isMember = ({ name }: DescribedInstance) => group.members.some(({ value }) => value === name)
      add(group, { host, findAbout: () => aboutInstances(model.instances.filter(isMember)) })
    }
    for (const server of model.virtualServers) {
      for (const { mark, address } of server.realServers)
        add(mark, { host, findAbout: () => ({ ...aboutServices(server), realServers: [address] }) })
      for (const target of server.targets)
        add(target, { host, findAbout: () => aboutServices({ ...server, targets: [target] }) })
      add(server.mark, { host, findAbout: () => aboutServices(server) })
    }
    add(model.global, { host, findAbout: () => ({}) })
  }
  return blocks
}

function aboutInstances(instances: readonly DescribedInstance[]): About {
  const vips = instances.flatMap(each => each.vips.map(({ address }) => address))
  return { instances: instances.map(({ name }) => name), vips: vips.length === 0 ? undefined : vips }
}

function aboutServices(server: DescribedVirtualServer): About {
  const services = servicesOf(server)
    .take(listLimit + 1)
    .map(formatService)
    .toArray()
  return services.length > listLimit ? {} : { services }
}
