/** Converts a virtual server from the model back to an outline: its lines in keepalived.conf. */

import type { DescribedChecker, DescribedVirtualServer } from '@lvs/host/keepalived-conf'
import type { Outline, OutlineEntry } from '#wire/description/outline-entries.ts'

type Value = string | number | boolean | undefined

/** Builds the outline of a virtual server from the model, for a description that is too long for its lines. */
export function outlineServer(block: DescribedVirtualServer): OutlineEntry {
  const { persistence, sorryServer: sorry } = block
  const targets = block.targets.map(target => ({
    value:
      target.kind === 'fwmark'
        ? `fwmark ${target.fwmark}`
        : join(...new Set([target.first, target.last]), target.port),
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

function outlineChecker({
  type,
  address,
  port,
  timeout,
  subject,
  virtualHost,
}: DescribedChecker): OutlineEntry {
  const lines = { connect_ip: address, connect_port: port, connect_timeout: timeout }
  return toBlock(type, '', toLines({ ...lines, path: subject, virtualhost: virtualHost }))
}

function toBlock(keyword: string, name: string, entries: Outline): OutlineEntry {
  return [keyword, name, '', entries]
}

function toList(keyword: string, lines: readonly { readonly value: string }[]): OutlineEntry {
  const entries = lines.map(({ value }): OutlineEntry => ['', value, ''])
  return toBlock(keyword, '', entries)
}

function toLines(settings: Readonly<Record<string, Value>>): OutlineEntry[] {
  return Object.entries(settings).flatMap(([keyword, value]): OutlineEntry[] =>
    value === undefined || value === false ? [] : [[keyword, value === true ? '' : `${value}`, '']],
  )
}

function join(...words: readonly Value[]): string {
  return words.filter(word => word !== undefined).join(' ')
}
