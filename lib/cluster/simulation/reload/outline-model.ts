import type {
  DescribedChecker,
  DescribedInstance,
  DescribedModel,
  DescribedVirtualServer,
} from '@lvs/checks/parsers'
import type { Entry, Outline } from './outline.ts'

type Value = string | number | boolean | undefined

/** The lines that each description has, also that of an old agent. The model must be without secrets. */
export function outlineModel({ global, instances, syncGroups, virtualServers }: DescribedModel): Outline {
  const daemon = global.syncDaemon?.value
  return [
    ...toLines({ net_namespace: global.netNamespace, net_namespace_ipvs: global.ipvsNamespace }),
    toBlock(
      'global_defs',
      '',
      toLines({
        router_id: global.routerId?.value,
        lvs_sync_daemon:
          daemon && join(daemon.interface, daemon.instance, daemon.id, daemon.group, daemon.port),
      }),
    ),
    ...instances.map(outlineInstance),
    ...syncGroups.map(each =>
      toBlock('vrrp_sync_group', each.name, [toList('group', each.members), ...outlineTrackers(each)]),
    ),
    ...virtualServers.map(outlineServer),
  ]
}

function outlineInstance(instance: DescribedInstance): Entry {
  const { authentication, vips } = instance
  const listVips = (isExcluded: boolean) =>
    vips.flatMap(({ address, prefix, excluded }) =>
      excluded === isExcluded ? { value: `${address}/${prefix}` } : [],
    )
  return toBlock('vrrp_instance', instance.name, [
    ...toLines({
      interface: instance.interface?.value,
      state: instance.state.value,
      virtual_router_id: instance.routerId?.value,
      priority: instance.priority.value,
      advert_int: instance.advertInterval.value,
      version: instance.version.value,
      nopreempt: instance.nopreempt !== undefined,
      unicast_src_ip: instance.unicastSource?.value,
      mcast_dst_ip: instance.multicastGroup,
      use_vmac: instance.useVmac,
      auth_type: authentication?.type,
    }),
    ...(authentication === undefined ? [] : [['auth_pass', '', authentication.password] as const]),
    toList('unicast_peer', instance.unicastPeers),
    toList('virtual_ipaddress', listVips(false)),
    toList('virtual_ipaddress_excluded', listVips(true)),
    ...outlineTrackers(instance),
  ])
}

function outlineTrackers(owner: Pick<DescribedInstance, 'trackScripts' | 'trackInterfaces'>): Entry[] {
  return [toList('track_script', owner.trackScripts), toList('track_interface', owner.trackInterfaces)]
}

function outlineServer(block: DescribedVirtualServer): Entry {
  const { persistence, sorryServer: sorry } = block
  const targets = block.targets.map(each => ({
    value:
      each.kind === 'fwmark' ? `fwmark ${each.fwmark}` : join(...new Set([each.first, each.last]), each.port),
  }))
  return toBlock('virtual_server', block.name, [
    ...toLines({
      protocol: block.protocol,
      lb_algo: join(block.scheduler, ...block.flags),
      ops: block.onePacket,
      persistence_timeout: persistence?.timeout,
      persistence_granularity: persistence?.granularity,
      persistence_engine: persistence?.engine,
      quorum: block.quorum,
      hysteresis: block.hysteresis,
      ha_suspend: block.haSuspend,
      sorry_server: sorry && join(sorry.address, sorry.port, sorry.method),
    }),
    toList('virtual_server_group', block.name.startsWith('group ') ? targets : []),
    ...block.realServers.map(({ address, port, weight, method, checkers }) =>
      toBlock('real_server', join(address, port), [
        ...toLines({ weight, lvs_method: method }),
        ...checkers.map(outlineChecker),
      ]),
    ),
  ])
}

function outlineChecker({ type, address, port, timeout, subject, virtualHost }: DescribedChecker): Entry {
  const lines = { connect_ip: address, connect_port: port, connect_timeout: timeout }
  return toBlock(type, '', toLines({ ...lines, path: subject, virtualhost: virtualHost }))
}

function toBlock(keyword: string, name: string, entries: Outline): Entry {
  return [keyword, name, '', entries]
}

function toList(keyword: string, lines: readonly { readonly value: string }[]): Entry {
  const entries = lines.map(({ value }): Entry => ['', value, ''])
  return toBlock(keyword, '', entries)
}

function toLines(settings: Readonly<Record<string, Value>>): Entry[] {
  return Object.entries(settings).flatMap(([keyword, value]): Entry[] =>
    value === undefined || value === false ? [] : [[keyword, value === true ? '' : `${value}`, '']],
  )
}

function join(...words: readonly Value[]): string {
  return words.filter(each => each !== undefined).join(' ')
}
