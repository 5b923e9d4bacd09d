/** Writes clusters as keepalived.conf. */
import { type Cluster, type Instance, type Part, slots, type Tracker, type Use } from './cluster.ts'

/** A director, as its file knows it. */
export interface Place {
  readonly name: string
  /** The last part of its addresses. */
  readonly number: number
  /** On the two networks. */
  readonly interfaces: readonly [string, string]
  readonly globals: readonly string[]
}

const prefixes = { 4: ['198.51.100.', '203.0.113.'], 6: ['2001:db8:a::', '2001:db8:b::'] } as const
const firstVip = 10

export function addressOf(network: 0 | 1, family: 4 | 6, number: number): string {
  return `${prefixes[family][network]}${number}`
}

/** The cluster and the network of a VIP. undefined for the address of a director. */
export function locateVip(
  address: string,
): { readonly cluster: number; readonly network: 0 | 1 } | undefined {
  const number = Number(/\d+$/.exec(address)?.[0]) - firstVip
  const network = [...prefixes[4], ...prefixes[6]].findIndex(each => address.startsWith(each)) % 2
  return number >= 0 && (network === 0 || network === 1)
    ? { cluster: Math.floor(number / slots), network }
    : undefined
}

/** A tracked file, or the file that a script looks for. */
export function pathOf(tracker: string): string {
  return `/run/tracked/${tracker}`
}

export function renderFile(
  clusters: readonly Cluster[],
  director: number,
  places: readonly Place[],
  version: string,
): string {
  const { name, globals } = places[director] as Place
  const head = block('global_defs', [
    `router_id ${name}`,
    'script_user root',
    'enable_script_security',
    ...globals,
  ])
  const blocks = clusters.flatMap(each => listBlocks(each, director, places)).map(lines => lines.join('\n'))
  // keepalived 2.1 crashes if a unicast instance follows a multicast one. The model has a doubt for that.
  const isLast = (text: string): boolean =>
    version.startsWith('2.1.') && text.startsWith('vrrp_instance') && !text.includes('unicast_peer')
  return `${[...head, ...blocks.filter(each => !isLast(each)), ...blocks.filter(isLast)].join('\n')}\n`
}

export function renderPart(cluster: Cluster, director: number, places: readonly Place[]): string {
  return listBlocks(cluster, director, places).flat().join('\n')
}

function listBlocks({ id, parts }: Cluster, director: number, places: readonly Place[]): string[][] {
  const part = parts[director] as Part
  const { group, instances, trackers } = part
  const groupLines = group && [
    ...block('group', group.members),
    ...(group.hasWeights ? ['sync_group_tracking_weight'] : []),
    ...renderUses(group.uses, part),
  ]
  return [
    ...trackers.map(renderTracker),
    block(`vrrp_sync_group G_${id}`, groupLines ?? []),
    ...instances.map(each =>
      block(`vrrp_instance ${each.name}`, [
        ...renderInstance(id, each, director, places),
        ...renderUses(each.uses, part),
      ]),
    ),
  ]
}

function block(head: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [`${head} {`, ...lines.map(line => `  ${line}`), '}']
}

function renderTracker({ kind, name, weight, options }: Tracker): string[] {
  const weighted = weight === undefined ? [] : [`weight ${weight}`]
  if (kind === 'interface') return []
  if (kind === 'file') return block(`track_file ${name}`, [`file ${pathOf(name)}`, ...weighted])
  // A busy machine must not make the script fail.
  return block(`vrrp_script ${name}`, [
    `script "/usr/bin/test -s ${pathOf(name)}"`,
    'timeout 30',
    ...weighted,
    ...options,
  ])
}

function renderUses(uses: readonly Use[], { trackers }: Part): string[] {
  const byKind = Map.groupBy(uses, use => trackers.find(({ name }) => name === use.name)?.kind)
  const render = ({ name, weight, isReversed }: Use): string =>
    `${name}${weight === undefined ? '' : ` weight ${weight}`}${isReversed ? ' reverse' : ''}`
  return [...byKind].flatMap(([kind, own]) => block(`track_${kind}`, own.map(render)))
}

function renderInstance(
  id: number,
  instance: Instance,
  director: number,
  places: readonly Place[],
): string[] {
  const { network, family, peers, namesSource } = instance
  const vip = (slot: number): string => addressOf(network, family, firstVip + id * slots + slot)
  const own = (at: number): string => addressOf(network, family, places[at]?.number ?? 0)
  return [
    `state ${instance.state}`,
    `interface ${places[director]?.interfaces[network]}`,
    `virtual_router_id ${1 + id * slots + instance.vrid}`,
    `version ${instance.version}`,
    `priority ${instance.priority}`,
    `advert_int ${instance.interval}`,
    ...(instance.nopreempt ? ['nopreempt'] : []),
    ...(instance.preemptDelay > 0 ? [`preempt_delay ${instance.preemptDelay}`] : []),
    ...renderSecret(instance),
    ...(peers !== undefined && namesSource ? [`unicast_src_ip ${own(director)}`] : []),
    ...block('unicast_peer', peers?.map(own) ?? []),
    ...block('virtual_ipaddress', instance.vips.map(vip)),
    ...block('virtual_ipaddress_excluded', instance.excluded.map(vip)),
    // The names that keepalived chooses would collide between the networks.
    ...instance.options.map(line => (line === 'use_vmac' ? `${line} v${id}x${instance.vrid}` : line)),
  ]
}

function renderSecret({ secret }: Instance): string[] {
  if (secret === undefined) return []
  const { kind, word } = secret
  if (kind === 'PASS' || kind === 'AH')
    return block('authentication', [`auth_type ${kind}`, `auth_pass ${word}`])
  return block('auth_hmac', [`key 1 ${word.repeat(11)}`, 'active_key 1', `mode ${kind}`])
}
