import { expect, test } from 'vitest'
import {
  listAddressSettings,
  listLinkSettings,
  parseRouteSettings,
} from '../../../lib/cluster/agent/settings/parse/network.ts'
import { makeSection } from '../../../lib/cluster/agent/settings/section.ts'
import { makeCluster } from '../../../lib/cluster/model/cluster.ts'
import type { SettingsSection } from '../../../lib/cluster/wire/settings/schema.ts'
import { healthy } from '../support.ts'
import { readFilter, readKeepalived, section } from './support.ts'

const { settings } = makeCluster(healthy)

function compare(before: SettingsSection[], after: SettingsSection[], host: string = 'd2'): string[] {
  const { differences } = settings.compare({ host: 'd1', sections: before }, { host, sections: after })
  return differences.map(({ name, within }) => [...within, name].join(' '))
}

/** @param networks the third byte of the address of each interface */
function describeHost(
  own: number,
  networks: Record<string, number>,
  used: string,
  mtu: number = 1500,
): SettingsSection[] {
  const all = Object.entries(networks)
  const links = all.map(([ifname, byte]) => ({
    ifname,
    mtu: ifname === used ? mtu : 1500,
    addr_info: byte === 0 ? [] : [{ local: `10.0.${byte}.${own}`, prefixlen: 24 }],
  }))
  const routes = all.map(([name, byte]) =>
    byte === 0 ? '' : `10.0.${byte}.0/24 dev ${name} src 10.0.${byte}.${own}`,
  )
  const ofDocker: string = networks.docker0 ? '\n-A FORWARD -o docker0 -j ACCEPT' : ''
  const rules: string = `*filter\n:INPUT DROP [0:0]\n:FORWARD DROP [0:0]\n-A INPUT -i ${used} -j ACCEPT${ofDocker}`
  return [
    makeSection('links', 'link', listLinkSettings(links, '')),
    makeSection('addresses', 'address', listAddressSettings(links)),
    makeSection('routes', 'route', parseRouteSettings(routes.join('\n'), [])),
    makeSection('filter', 'filter', readFilter(rules)),
    makeSection('file', 'keepalived', readKeepalived(`vrrp_instance A {\ninterface ${used}\n}`)),
    section(
      'sysctl',
      Object.fromEntries(all.map(([name, byte]) => [`net.${name.replace('.', '/')}.tag`, `${byte}`])),
    ),
  ]
}

const first: SettingsSection[] = describeHost(2, { eth0: 1, eth1: 0, 'eth1.5': 2 }, 'eth0')

test.each<[Record<string, number>, string]>([
  [{ ens3: 1, ens4: 0, 'ens4.5': 2 }, 'ens3'],
  [{ vlan5: 2, eth0: 0, eth1: 1 }, 'eth1'],
  [{ ens3: 1, ens4: 0, 'ens4.5': 2, docker0: 17 }, 'ens3'],
])('a director with %j is equivalent, unless its MTU differs', (networks, used) => {
  expect(compare(first, describeHost(3, networks, used))).toEqual([])
  expect(compare(first, describeHost(3, networks, used, 1400))).toEqual([`${used} MTU`])
})

test('a copied file differs if it names the interface of the other director', () => {
  expect(compare(first, describeHost(3, { ens3: 1, ens4: 0, 'ens4.5': 2 }, 'eth0'))).toEqual(
    expect.arrayContaining(['iptables INPUT rule', 'vrrp_instance A interface']),
  )
})

test('a new bridge of Docker is a change, but its route and its rules follow from it', () => {
  const [before = [], after = []] = [{}, { docker0: 17 }].map(more =>
    describeHost(2, { eth0: 1, ...more } as Record<string, number>, 'eth0').slice(0, -1),
  )
  expect(compare(before, after, 'd1')).toEqual(['interface', 'address'])
})

test.each([
  [65_536, 65_536, '4096 131072 3874560', 0],
  [262_144, 65_536, '4096 131072 6291456', 1],
  [524_288, 2_097_152, '4096 131072 16777216', 2],
])('%i buckets, %i entries and the buffers %s give %i differences', (buckets, max, buffers, count) => {
  const describeKernel = (...values: unknown[]): SettingsSection[] => [
    section('sysctl', {
      'net.netfilter.nf_conntrack_buckets': `${values[0]}`,
      'net.netfilter.nf_conntrack_max': `${values[1]}`,
      'net.ipv4.tcp_rmem': `${values[2]}`,
    }),
  ]
  const usual: SettingsSection[] = describeKernel(262_144, 262_144, '4096 131072 6291456')
  expect(compare(usual, describeKernel(buckets, max, buffers))).toHaveLength(count)
})

test.each([
  ['HAProxy', '4068', 0],
  ['HAProxy', '1024', 1],
  ['nginx', '4068', 1],
])('the open files of %s from 4063 to %s are %i changes', (name, limit, count) => {
  const describeLimit = (value: string): SettingsSection[] => [
    makeSection('process', 'program', [{ name, value: '', block: [{ name: 'max open files', value }] }]),
  ]
  expect(compare(describeLimit('4063'), describeLimit(limit), 'd1')).toHaveLength(count)
})
