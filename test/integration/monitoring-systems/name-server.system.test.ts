import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { renderFiles } from '../../../lib/cluster/commands/objects/write/render.ts'
import { hosts, makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { checks, planOf, siteOf, sourceOf } from '../../support/plan.ts'
import { until } from '../../support/until.ts'
import { vrrpConfig } from '../../support/vrrp.ts'
import { startNagios } from './nagios.ts'

const vip = vips[4]
const virtualServer = (protocol: string) => `virtual_server ${vip} 53 {
  lb_algo rr
  lb_kind DR
  protocol ${protocol}
  real_server ${hosts.r1[4]} 53 {
    DNS_CHECK {
      name example.com
      type SOA
    }
  }
}
`
const config =
  vrrpConfig({ state: 'MASTER', priority: 150, addresses: [vip] }) +
  ['UDP', 'TCP'].map(virtualServer).join('')
const yaml = `cluster: dns
contacts: { users: [on-call] }
vips:
  ${vip}: { name: ns }
services:
  ${vip}:53/udp: { options: { query: www.example.com, answer: [203.0.113.80] } }
`
const nsdConfig = `server:
  ip-address: ${vip}
  ip-address: ${hosts.r1[4]}
  username: ""
  database: ""
  pidfile: /run/nsd.pid
  zonesdir: /run
  zonelistfile: /run/zone.list
  xfrdfile: ""
  xfrdir: /run
remote-control:
  control-enable: no
zone:
  name: example.com
  zonefile: zone
`
const zone = (address: string) => `$TTL 60\n@ SOA ns admin 1 60 60 60 60\n@ NS ns\nwww A ${address}\n`

need(
  'nagios4',
  'nsd',
  'netns',
  'busybox',
  'binaries',
  'reachable',
)('the generated services of a name server', () => {
  test('ask NSD from Nagios, and show a stale zone', { timeout: 120_000 }, async () => {
    await using lan = await makeLan()
    const { m, r1 } = lan
    writeFileSync(r1.path('/run/nsd.conf'), nsdConfig)
    writeFileSync(r1.path('/run/zone'), zone('203.0.113.80'))
    // The kernel of this machine may lack IPVS, so the real server answers for the VIP itself.
    await r1.shell(`ip address replace ${vip}/24 dev eth0; nsd -c /run/nsd.conf`)
    const plan = planOf([sourceOf(config, { name: 'd1', address: hosts.d1[4] })], yaml)
    const files = renderFiles('nagios', plan, siteOf(yaml), checks)
    await using nagios = await startNagios({
      files: Object.fromEntries(files.map(({ path, text }) => [path, text])),
      host: m,
      settings: { execute_service_checks: '0', execute_host_checks: '0' },
    })
    const untilState = (service: string, state: number) =>
      until(
        `state ${state} of ${service}`,
        async () => {
          const checked = await nagios.force('ns', service)
          return checked.state === state ? checked : undefined
        },
        30,
      )
    for (const service of ['UDP 53', 'TCP 53']) {
      const { output, perfdata } = await untilState(service, 0)
      expect(output).toContain('the real server answers directly')
      expect(perfdata).toContain('time=')
    }

    writeFileSync(r1.path('/run/zone'), zone('203.0.113.9'))
    await r1.shell("touch -d '1 minute' /run/zone; kill -HUP $(cat /run/nsd.pid)")
    const stale = await untilState('UDP 53', 2)
    expect(`${stale.output}\n${stale.more}`).toContain('203.0.113.9')
    expect((await nagios.force('ns', 'TCP 53')).state).toBe(0)
  })
})
