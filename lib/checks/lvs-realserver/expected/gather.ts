/** Determines which services this real server should serve, from the options or from a copy of the directors' keepalived.conf. */

import { familyOf, isLoopbackAddress, ownAddressesOf, vipsOf } from '@lvs/host/addresses'
import { fix } from '@lvs/host/findings'
import { type DescribedModel, type Model, servicesOf } from '@lvs/host/keepalived-conf'
import { type Interface, isLoopback } from '@lvs/host/network'
import { failure, noteGap, type Outcome, type Probes, success } from '@lvs/host/probes'
import { chosenFamily, type Deadline } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { readLoadedModel } from '#shared/loaded-config/loaded-model.ts'
import type { RealServerExpectations } from '../facts.ts'
import type { RealServerOptions } from '../options.ts'
import {
  listLikelyIpv6Vips,
  type ServicesFromOptions,
  targetLimit,
  targetsOfModel,
  targetsOfOptions,
} from './targets.ts'

/** Lists the VIPs, ports and gateways that this real server must have, from the options or from keepalived.conf. */
export async function listExpected(
  options: RealServerOptions,
  interfaces: Outcome<readonly Interface[]>,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<RealServerExpectations>> {
  const { vip: vips, port: ports, method = 'DR', gateway, config } = options
  const named: ServicesFromOptions = {
    vips,
    ports,
    method,
    tunnels: options.tunnel,
    family: chosenFamily(options),
  }
  if (config === undefined) {
    const targets = targetsOfOptions({ ...named, healthPorts: options['health-port'] })
    const excess = targets.length > targetLimit
    return success({ targets: targets.slice(0, targetLimit), gateways: gateway, marks: [], excess })
  }
  // The addresses of this host decide which real server of the file it is.
  if (!interfaces.ok) return interfaces
  const model = await readLoadedModel(config, options['config-id'], probes, deadline)
  if (!model.ok) return model
  const addresses = ownAddressesOf(interfaces.value)
  const own = selectOwn(addresses, model.value)
  const withoutMarkVips = targetsOfModel(model.value, own, named)
  const marked =
    withoutMarkVips.marks.length === 0 || vips.length > 0
      ? undefined
      : findMarkVips(model.value, interfaces.value, withoutMarkVips)
  const expected =
    marked === undefined ? withoutMarkVips : targetsOfModel(model.value, own, { ...named, vips: marked.vips })
  if (marked !== undefined && marked.others.length > 0) {
    const text = `${config} does not show whether a firewall mark also stands for ${joinWords(marked.others)}`
    const hint = [fix('Name the VIPs and ports: --vip VIP -p PORT')]
    noteGap('other VIPs of firewall marks', failure('missing', text, hint), probes)
  }
  const likely = listLikelyIpv6Vips(model.value, own, vips)
  const all = likely.length > 0 ? { ...expected, likely } : expected
  return success(gateway.length > 0 ? { ...all, gateways: gateway } : all)
}

/**
 * Selects the addresses that identify this host in the file. A server at 127.0.0.1 is the director.
 * So it is not this host, if the file has a real server with another of its addresses.
 */
function selectOwn(addresses: readonly string[], { virtualServers }: Model): ReadonlySet<string> {
  const others = new Set(addresses.filter(address => !isLoopbackAddress(address)))
  const isListed = virtualServers.some(({ realServers }) =>
    realServers.some(({ address }) => others.has(address)),
  )
  return isListed ? others : new Set(addresses)
}

interface MarkVips {
  readonly vips: readonly string[]
  /** VIPs of the file that this host does not have, and that no other virtual server explains. */
  readonly others: readonly string[]
}

/**
 * Infers the VIPs behind the firewall marks of this host; undefined if they are ambiguous.
 * Only the firewall of a director names them, but they are usually VIPs of the same file.
 */
export function findMarkVips(
  model: DescribedModel,
  interfaces: readonly Interface[],
  { marks, targets }: RealServerExpectations,
): MarkVips | undefined {
  const services = model.virtualServers.flatMap(block => servicesOf(block).take(2_000).toArray())
  const families = services.flatMap(service =>
    service.kind === 'fwmark' && marks.includes(service.mark) ? service.family : [],
  )
  const named = new Set(services.flatMap(service => (service.kind === 'address' ? service.address : [])))
  const all = uniq(vipsOf(model.instances)).filter(vip => families.includes(familyOf(vip)))
  const withoutService = all.filter(vip => !named.has(vip))
  const own = new Set(ownAddressesOf(interfaces))
  const candidates = withoutService.length > 0 ? withoutService : all
  const held = candidates.filter(vip => own.has(vip))
  if (held.length > 0) return { vips: held, others: withoutService.filter(vip => !own.has(vip)) }
  // This host has no candidate, so a single one must be missing. But if it has an unexplained address on lo or a similar
  // interface, that may be the VIP of the mark: a router may send it to the directors.
  const hasOtherVip = interfaces
    .flatMap(link => (isLoopback(link) || link.flags.includes('NOARP') ? link.addresses : []))
    .some(
      ({ address, scope }) =>
        scope !== 'link' && !isLoopbackAddress(address) && !targets.some(({ vip }) => vip === address),
    )
  return candidates.length === 1 && !hasOtherVip ? { vips: candidates, others: [] } : undefined
}
