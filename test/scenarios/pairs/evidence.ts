/** Faults that only earlier events explain. */

import { writeFileSync } from 'node:fs'
import type { Scenarios } from '../../lab/runner/scenario.ts'
import { directors, useUnicast, vip } from '../../lab/topologies/pair/configs.ts'
import type { Pair } from '../../lab/topologies/pair/pair.ts'
import { proxyPair } from '../../lab/topologies/pair/topology.ts'
import { anyName, saysFiltered, saysNoKeepalived } from '../../lab/topologies/pair/words.ts'

const dropAdverts = 'INPUT -p vrrp -j DROP'
/** A macvlan stands in for a VLAN or a bond, which a restart of the network creates again. */
const addLink =
  'ip link add name lan0 link eth0 up type macvlan mode bridge; ip address add $address dev lan0'
const moveAddress = `address=$(ip -4 -br address show eth0 | awk '{ print $3 }'); sysctl -qw net.ipv4.conf.all.arp_ignore=1
  ip address del $address dev eth0; ${addLink}; arping -U -c 1 -I lan0 \${address%/*} || true`
const unit = `[Unit]
After=network.target
Before=keepalived.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/etc/keepalived/lan0.sh
[Install]
WantedBy=multi-user.target
`

export const scenarios: Scenarios<Pair> = {
  'stale-arp-after-short-split': {
    title: 'd2 was MASTER for a moment, d1 has not noticed it, and the clients still send to d2',
    topology: proxyPair({ proxy: 'haproxy' }),
    cause: async pair => {
      const { m, d1, d2 } = pair.hosts
      // Like a router, this host keeps its entries for hours.
      await m.shell('sysctl -qw net.ipv4.neigh.eth0.delay_first_probe_time=14400')
      // keepalived repeats its gratuitous ARP after five seconds as MASTER.
      await d1.shell(`sleep 5; iptables -I ${dropAdverts}`)
      await d2.shell(`iptables -I ${dropAdverts}`)
      await pair.untilHeldBy(directors)
      await d2.shell(`iptables -D ${dropAdverts}`)
      await pair.untilHeldBy(['d1'])
      await d1.shell(`iptables -D ${dropAdverts}`)
      const mac: string = (await d2.shell('cat /sys/class/net/eth0/address')).trim()
      await pair.untilPrinted('m', `ip neigh show to ${vip}`, new RegExp(mac))
    },
    expect: {
      state: 'CRITICAL',
      rule: 'vip-not-announced',
      on: 'd1',
      firstLine: anyName('d2'),
      says: [/ARP/],
      never: [saysFiltered(), /No check has found/],
    },
  },
  'standby-stuck-on-new-interface': {
    title:
      'the interface for the unicast adverts of d2 was deleted and created again, so d2 would not take over',
    topology: proxyPair(
      {
        proxy: 'haproxy',
        instance: useUnicast,
        edit: config => config.replace('interface eth0', 'interface lan0'),
      },
      {
        prepare: async pair => {
          for (const director of directors) {
            pair.writeScript(director, 'lan0.sh', moveAddress)
            writeFileSync(pair.hosts[director].path('/etc/systemd/system/lan0.service'), unit)
            await pair.hosts[director].shell(`${moveAddress}; systemctl enable -q --no-reload lan0`)
          }
        },
      },
    ),
    cause: async pair => {
      const remove =
        'address=$(ip -4 -br address show lan0 | awk "{ print \\$3 }"); ip link del lan0; sleep 1'
      await pair.runUntilLogged('d2', `${remove}; ${addLink}`, /Entering BACKUP STATE/)
      await pair.hosts.d2.shell('sleep 3; ! grep -q :0070 /proc/net/raw')
    },
    expect: {
      state: 'CRITICAL',
      rule: 'instance-stuck',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [/lan0/, /deleted/],
      never: [saysFiltered(), saysNoKeepalived],
    },
    reader: { cannotPlay: 'a reboot' },
  },
}
