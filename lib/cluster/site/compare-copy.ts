import { formatEndpoint } from '../../core/endpoint.ts'
import type {
  DescribedInstance,
  DescribedModel,
  DescribedVirtualServer,
} from '../../parsers/keepalived/configuration.ts'
import type { Sourced } from '../../parsers/keepalived/model.ts'
import { withoutSecrets } from '../wire/description/without-secrets.ts'

type Setting = readonly [name: string, value: unknown]

/** The first setting in which a copy differs from the description of its director, such as `virtual_router_id of VI_1`. */
export function findDifference(copy: DescribedModel, described: DescribedModel): string | undefined {
  const [copied, real] = [new Map(listSettings(withoutSecrets(copy))), new Map(listSettings(described))]
  const names = [...real.keys(), ...copied.keys()]
  return names.find(name => JSON.stringify(copied.get(name)) !== JSON.stringify(real.get(name)))
}

/** Comments, the order of blocks, and the places of lines do not count. */
function listSettings({ instances, virtualServers }: DescribedModel): Setting[] {
  return [...instances.flatMap(listOfInstance), ...virtualServers.flatMap(listOfServer)]
}

function listOfInstance(instance: DescribedInstance): Setting[] {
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
    ...vips.map(({ address, prefix }): Setting => [`VIP ${address}`, prefix]),
    [`vrrp_instance ${name}`, true],
    ...Object.entries(settings).map(([keyword, value]): Setting => [`${keyword} of ${name}`, value]),
  ]
}

function listOfServer({
  name,
  protocol,
  scheduler,
  persistence,
  sorryServer,
  realServers,
}: DescribedVirtualServer): Setting[] {
  const subject = `virtual_server ${name}${protocol === 'TCP' ? '' : ` (${protocol})`}`
  return [
    [subject, [scheduler, persistence?.timeout, sorryServer?.address]],
    ...realServers.map(
      ({ address, port, method, weight, checkers }): Setting => [
        `real server ${formatEndpoint(address, port)} of ${subject}`,
        [method, weight, checkers.map(each => [each.type, each.port, each.subject, each.virtualHost])],
      ],
    ),
  ]
}
