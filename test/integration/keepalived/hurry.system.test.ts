import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { batchIpQueries } from '../../../lib/cluster/collect/share-routes.ts'
import { probeArpQuickly, probeNdiscQuickly } from '../../../lib/host/network/arp/quick-neighbour-probe.ts'
import { macsOf } from '../../../lib/host/network/arp/round.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { hosts, type Lan, makeLan, secondVips, take } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { until } from '../../support/until.ts'
import { builtChecks } from '../monitoring-systems/nagios.ts'

/** Port 81 is silent. Port 82 answers only its first connection, and port 83 loses the first one for 4.5 s. */
const filter = `table inet wall {
  set first { type inet_service; flags dynamic,timeout; }
  chain input {
    type filter hook input priority 0;
    tcp dport 81 drop
    tcp dport 82 tcp flags syn limit rate 1/hour burst 1 packets accept
    tcp dport 82 tcp flags syn drop
    tcp dport 83 limit rate 1/hour burst 1 packets add @first { tcp sport timeout 4500ms }
    tcp dport 83 tcp sport @first drop
  }
}`

need(
  'netns',
  'arping',
  'ndisc6',
  'nft',
  'busybox',
  'binaries',
)('checks in a hurry', () => {
  let lan: Lan
  beforeAll(async () => {
    lan = await makeLan()
    await lan.x.shell(`nft '${filter}'
      for port in 82 83; do busybox httpd -p $port -h /run; done
      busybox nc -ll -p 84 -e sh -c 'sleep 4.5; echo ready' >/dev/null 2>&1 &`)
    await until('port 84', async () => (await lan.x.shell('ss -ltn')).includes(':84 ') || undefined)
    for (const host of [lan.d1, lan.d2]) for (const vip of Object.values(secondVips)) await take(host, vip)
  })
  afterAll(() => lan[Symbol.asyncDispose]())

  test.concurrent.each([
    ['give up a silent port', '-p 81', /^m is CRITICAL: .*no answer within 4 s/],
    ['keep a timeout of the user', '-p 81 -t 5', /^m is CRITICAL: .*no answer within 5 s/],
    ['wait longer if the port has answered once', '-p 82 --connections 2', /1 of 2 .*no answer within [5-8]/],
    ['wait longer if the port answers the last try', '-p 83', /^m is OK/],
    ['wait for a slow service', '-p 84 -e ready', /^m is OK/],
  ])(
    '%s',
    async (_, options, expected) => {
      const call = `check_vip_service --tcp -H ${hosts.x[4]} ${options}`
      const { stdout } = await lan.m.run([
        join(builtChecks, 'lvs-checks'),
        'status',
        '-t',
        '9',
        '--call',
        call,
      ])
      expect(stdout).toMatch(expected)
    },
    30_000,
  )

  test.concurrent('an agent reports a VIP that arrives while it asks for it again, but no local route', async () => {
    await lan.r1.shell(`printf 'vrrp_instance WEB {\\ninterface eth0\\nvirtual_router_id 9\\nvirtual_ipaddress {\\n192.0.2.78\\n192.0.2.79\\n}\\n}\\n' >/run/k.conf
      printf '#!/bin/sh\\ncase "$*" in *"-c 3"*) ip address add 192.0.2.78/32 dev eth0; esac\\nexec arping "$@"\\n' >/run/arping
      chmod +x /run/arping
      ip route add local 192.0.2.79 dev lo`)
    const calls = ['check_lvs_director --no-log', 'check_vip_conflict --arping /run/arping']
    const words = calls.flatMap(call => ['--call', `${call} --config /run/k.conf`])
    const { stdout } = await lan.r1.run([join(builtChecks, 'check_lvs_cluster'), '--agent', ...words])
    expect(JSON.parse(stdout).view.instances).toMatchObject([
      { held: ['192.0.2.78'], notHeld: ['192.0.2.79'] },
    ])
  }, 30_000)

  const onMonitoringHost = (started: string[] = []): Probes => ({
    ...realProbes,
    command: async (program, argv) => {
      started.push(program)
      const { exitCode, stdout, stderr } = await lan.m.run([program, ...argv])
      return success({ exitCode: exitCode ?? undefined, signal: undefined, stdout, stderr, cut: false })
    },
  })

  test.concurrent.each([
    [secondVips[4], [hosts.d1.mac, hosts.d2.mac]],
    [secondVips[6], [hosts.d1.mac, hosts.d2.mac]],
    ['192.0.2.77', []],
    ['2001:db8::77', []],
  ])(
    'a glance at %s hears %j',
    async (address, macs) => {
      const request = { address, interface: 'eth0', count: 3, quiet: false }
      const glance = () =>
        address.includes(':')
          ? probeNdiscQuickly('ndisc6', request, onMonitoringHost(), makeManualDeadline())
          : probeArpQuickly(
              { program: 'arping', kind: 'iputils' },
              request,
              onMonitoringHost(),
              makeManualDeadline(),
            )
      // A busy machine may not start all programs in time.
      const round = await until('a complete glance', glance, 20)
      expect([round.sent, macsOf(round).toSorted()]).toEqual([3, macs])
    },
    30_000,
  )

  test.concurrent('one program matches the routes of many addresses, as ip does for each', async () => {
    const started: string[] = []
    const asked = ['192.0.2.7', '203.0.113.1', '2001:db8::7', '2001:db8:1::7', '127.0.0.1']
    const askAll = (command: Probes['command']) =>
      Promise.all(
        asked.map(each => command('ip', ['-j', 'route', 'get', 'fibmatch', each], makeManualDeadline())),
      )
    const together = await askAll(batchIpQueries(onMonitoringHost(started), makeManualDeadline()))
    expect(together).toEqual(await askAll(onMonitoringHost().command))
    expect(started).toEqual(['sh'])
  })
})
