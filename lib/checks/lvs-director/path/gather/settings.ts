/** Reads the sysctls that decide whether the kernel accepts and forwards the packets of clients. */

import { familyOf } from '@lvs/host/addresses'
import { effectiveSetting, type MatchedRoute, readSetting, readSysctl } from '@lvs/host/network'
import { formats, type Probes, readKernelFile, valueIfOk } from '@lvs/host/probes'
import { uniq } from 'es-toolkit/array'
import type { ExpectedFacts, ExpectedInstance } from '../../facts.ts'
import type { PathSettings, VmacSettings } from '../facts.ts'

export async function readPathSettings(
  { instances, realServers = [] }: Pick<ExpectedFacts, 'instances' | 'realServers'>,
  findRoute: (address: string) => MatchedRoute | undefined,
  probes: Pick<Probes, 'readFile'>,
): Promise<PathSettings> {
  const ask = async (...words: readonly string[]) => {
    const answer = await readSysctl(['net', 'ipv4', ...words], probes)
    return valueIfOk(answer)
  }
  const natServers = realServers.flatMap(({ method, address }) =>
    method === 'NAT' && familyOf(address) === 4 ? [address] : [],
  )
  const devices = uniq(natServers.flatMap(address => findRoute(address)?.device ?? []))
  const forwarding = await Promise.all(devices.map(device => ask('conf', device, 'forwarding')))
  const dropPacket = await ask('vs', 'drop_packet')
  return {
    dropPacket,
    dropRate: dropPacket === 3 ? await ask('vs', 'am_droprate') : undefined,
    dropEntry: await ask('vs', 'drop_entry'),
    arpIgnore: await readArpIgnore(instances, probes),
    ignoresPings: (await ask('icmp_echo_ignore_all')) === 1,
    backupOnly: await ask('vs', 'backup_only'),
    ...(await countLocalPorts(probes)),
    forwarding: devices.filter((_, at) => forwarding[at] === 1),
    notForwarding: devices.filter((_, at) => forwarding[at] === 0),
  }
}

/** Returns the effective arp_ignore of each interface of the instances, unless it is 0. */
export async function readArpIgnore(
  instances: ExpectedFacts['instances'],
  probes: Pick<Probes, 'readFile'>,
): Promise<PathSettings['arpIgnore']> {
  const arriving = uniq(instances.flatMap(({ interface: own }) => own ?? []))
  const [ignoredByAll = 0, ...ignoredByOne] = await Promise.all(
    ['all', ...arriving].map(async device => {
      const answer = await readSysctl(['net', 'ipv4', 'conf', device, 'arp_ignore'], probes)
      return answer.ok ? answer.value : 0
    }),
  )
  return arriving.flatMap((name, at) => {
    const value = Math.max(ignoredByAll, ignoredByOne[at] ?? 0)
    return value === 0 ? [] : [{ interface: name, value }]
  })
}

async function countLocalPorts(
  probes: Pick<Probes, 'readFile'>,
): Promise<Pick<PathSettings, 'localPorts' | 'reservedPorts'>> {
  const read = async (name: string) => {
    const text = await readKernelFile(`/proc/sys/net/ipv4/${name}`, 1_000_000, formats.ports, probes)
    return text.ok ? text.value.trim() : ''
  }
  const [, first, last] = /^(\d+)\s+(\d+)$/.exec(await read('ip_local_port_range')) ?? []
  if (first === undefined || last === undefined) return {}
  const [from, to] = [Number(first), Number(last)]
  // `8080,9000-9100`: the kernel sorts and joins them.
  const reserved = (await read('ip_local_reserved_ports')).split(',').reduce((sum, text) => {
    const [low = 0, high = low] = text.split('-').map(Number)
    return sum + Math.max(0, Math.min(high, to) - Math.max(low, from) + 1)
  }, 0)
  return { localPorts: to - from + 1 - reserved, ...(reserved > 0 ? { reservedPorts: reserved } : {}) }
}

/** Reads the ARP and rp_filter settings of each vmac with an IPv4 VIP. Skips a vmac that does not exist. */
export async function readVmacs(
  instances: readonly ExpectedInstance[],
  probes: Pick<Probes, 'readFile'>,
): Promise<VmacSettings[]> {
  const found: VmacSettings[] = []
  for (const { name, interface: below, ownInterface: vmac, usesVmac, vips } of instances) {
    const hasIpv4 = vips.some(({ address, device }) => device === vmac && familyOf(address) === 4)
    if (!usesVmac || !hasIpv4 || vmac === undefined || below === undefined) continue
    const [rpFilter, arpIgnore, arpFilter, arpIgnoreBelow] = await Promise.all([
      readSetting(vmac, 'rp_filter', probes),
      readSetting(vmac, 'arp_ignore', probes),
      readSetting(vmac, 'arp_filter', probes),
      readSetting(below, 'arp_ignore', probes),
    ])
    if (!rpFilter.ok || !arpIgnore.ok || !arpFilter.ok || !arpIgnoreBelow.ok) continue
    found.push({
      instance: name,
      interface: vmac,
      rpFilter: effectiveSetting(rpFilter.value),
      arpIgnore: effectiveSetting(arpIgnore.value),
      arpFilter: effectiveSetting(arpFilter.value),
      arpIgnoreBelow: effectiveSetting(arpIgnoreBelow.value),
    })
  }
  return found
}
