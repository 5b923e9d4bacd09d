import { quoteWord } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { formatEndpoint } from '#addresses/endpoint.ts'
import { groupAlike, type NonEmpty } from '#data/group-alike.ts'
import { daemon, fix, inspect } from '#findings/action.ts'
import type { Diagnostic } from './diagnostic.ts'
import type { Model, VirtualServerTarget, VrrpInstance } from './model.ts'
import { nameOf } from './report.ts'
import { removeStrict } from './vrrp/lint.ts'

/** Finds problems that only the whole configuration shows: balanced addresses that are no VIP, and VIPs that drop packets. */
export function lintModel(model: Model): Diagnostic[] {
  return [...findStrayAddresses(model), ...findDroppedVips(model)]
}

export function emptyConfiguration(path: string): Diagnostic {
  return {
    rule: 'empty-configuration',
    text: `${path} contains nothing that keepalived knows: it would run and do nothing`,
    hint: [inspect('Look at its content', `cat -A ${quoteWord(path)}`)],
  }
}

interface Use {
  readonly address: string
  readonly target: VirtualServerTarget & { readonly kind: 'address' }
}

/** Finds balanced addresses that no vrrp_instance binds. Without any instance, another program binds them. */
function findStrayAddresses({ instances, virtualServers }: Model): Diagnostic[] {
  const vips = new Set(instances.flatMap(({ vips: each }) => each.map(({ address }) => address)))
  if (vips.size === 0) return []
  const targets = virtualServers.flatMap(server => server.targets).filter(target => target.kind === 'address')
  // Checks only the two ends of a range: VIPs are listed one by one, and a gap inside is rarely intended.
  const uses = targets.flatMap(target =>
    uniq([target.first, target.last]).map(address => ({ address, target })),
  )
  const strays = uses.filter(({ address }) => !vips.has(address))
  return groupAlike(strays, ({ address }) => address).map(strayAddress)
}

function strayAddress(uses: NonEmpty<Use>): Diagnostic {
  const [{ address, target: first }, ...others] = uses
  const name = formatEndpoint(address, first.port)
  const more = others.length === 0 ? '' : ` (and ${others.length} more with that address)`
  return {
    rule: 'vip-in-no-instance',
    text: `no vrrp_instance has the address of virtual server ${name}${more} as a VIP: after a failover nobody answers for it`,
    mark: first.mark,
    // Adverts do not contain this list, so the directors can get it one after the other.
    hint: [fix(`Write ${address} in virtual_ipaddress_excluded of a vrrp_instance, on each director`)],
    affected: uses.map(({ target }) => target.mark),
    about: { vips: [address] },
    related: others.slice(0, 5).map(({ target }) => ({ mark: target.mark, text: 'the same address' })),
  }
}

/** Says which line to remove, so that keepalived no longer drops the packets for the VIPs of an instance. */
export function adviseOnDrops({ value }: NonNullable<VrrpInstance['drops']>): string {
  return value === 'no_accept' ? 'Remove no_accept' : removeStrict
}

/**
 * Finds instances that drop packets to their VIPs. The VRRP standard requires this unless the instance owns the
 * address.
 */
function findDroppedVips({ instances, virtualServers }: Model): Diagnostic[] {
  return instances.flatMap(({ name, mark, drops, vips }): Diagnostic | [] => {
    if (drops === undefined || vips.length === 0) return []
    const addresses = new Set(vips.map(({ address }) => address))
    const isHit = (target: VirtualServerTarget) =>
      target.kind === 'address' && (addresses.has(target.first) || addresses.has(target.last))
    const [first, ...others] = virtualServers.filter(({ targets }) => targets.some(isHit))
    const why = drops.value
    const hint = [
      fix(adviseOnDrops(drops)),
      fix(
        'If keepalived has loaded this file, restart it, because a reload may keep its drop rule',
        daemon.restart,
      ),
    ]
    const common = { mark: drops.mark, affected: [mark], values: { reason: why }, hint }
    if (first === undefined) {
      const text = `the VIPs of ${nameOf(name)} answer neither pings nor connections, because of ${why}`
      return { rule: 'vip-not-reachable', text, ...common }
    }
    const more = others.length === 0 ? '' : ` (and ${others.length} more)`
    const text = `no client reaches virtual server ${nameOf(first.name)}${more}: ${nameOf(name)} drops packets to its VIPs, because of ${why}`
    return { rule: 'balanced-vip-dropped', text, ...common }
  })
}
