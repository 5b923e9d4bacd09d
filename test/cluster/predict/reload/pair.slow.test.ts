import { mkdirSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { serve } from '../../../integration/monitoring-systems/scene.ts'
import { hosts, type Lan, makeLan } from '../../../support/lan.ts'
import { need } from '../../../support/need.ts'
import { sceneNeeds } from '../../../support/scene.ts'
import {
  allowKey,
  makeRootKey,
  prepareForSsh,
  sshNeeds,
  startSshd,
  trustHost,
} from '../../../support/sshd.ts'
import { until } from '../../../support/until.ts'
import { logOf, startKeepalived, untilBound } from '../../../support/vrrp.ts'
import { add, type Change, chain, configOf, replace, vip } from './support.ts'

const file = '/etc/keepalived/keepalived.conf'
const site = `cluster: shop
transport: ssh
ssh: { user: root }
directors:
  - { name: d1, address: ${hosts.d1[4]} }
  - { name: d2, address: ${hosts.d2[4]} }
options:
  check_lvs_director: { no-ping: true, state: [ip-vs-missing=ok] }
`
/** A busy machine must not cause a failover. This kernel may lack IPVS, so keepalived only runs VRRP. */
const steady = chain(
  add('instance', 'down_timer_adverts 100'),
  config => config.replace('priority 150', 'priority 255\nstate MASTER'),
  replace(/virtual_server .*/s, ''),
)
const service = (...numbers: readonly number[]) => `virtual_server ${vip} 81 {
lb_algo rr
lb_kind DR
protocol TCP
${numbers.map(each => `real_server 192.0.2.${each} 81 {\nHTTP_GET {\nconnect_port 80\nurl {\npath /\n}\n}\n}\n`).join('')}}`

/** Returns a function that asks about a reload. */
async function startPair(lan: Lan, change: Change) {
  const { m, d1, d2 } = lan
  await Promise.all([m, d1, d2].map(prepareForSsh))
  const key = await makeRootKey(m)
  for (const name of ['d1', 'd2'] as const) {
    await allowKey(lan[name], 'root', key)
    await startSshd(lan[name])
    await trustHost(m, lan[name], hosts[name][4])
    await startKeepalived(lan[name], change(configOf(name)))
    await untilBound(true, [vip], d1)
  }
  mkdirSync(m.path('/etc/lvs-checks'), { recursive: true })
  writeFileSync(m.path('/etc/lvs-checks/shop.yaml'), site)
  return async (request: string) => {
    const words = ['what-if', '--site', '/etc/lvs-checks/shop.yaml', '-t', '90', '--reload', request]
    const { stdout } = await m.run(['env', 'PATH=/usr/local/bin:/usr/bin', 'lvs-checks', ...words], {
      seconds: 100,
    })
    return stdout
  }
}

need(
  ...sceneNeeds,
  ...sshNeeds,
  'macvlan',
)('a reload of a real pair', () => {
  test('is predicted, its health checks run on the director, and its arrival or refusal is seen', async () => {
    await using lan = await makeLan()
    const { m, d2, r1 } = lan
    const ask = await startPair(lan, steady)
    let loadedAt = Date.now()
    await serve(r1)
    const edit = async (config: string) => {
      // The time of a load is only exact to two seconds.
      await until('three seconds', () => Date.now() - loadedAt > 3_000 || undefined)
      writeFileSync(d2.path(file), config)
    }
    const reload = async (pattern: RegExp) => {
      const before = logOf(d2).length
      await d2.shell('kill -HUP $(cat /run/keepalived.pid)')
      await until('a reload', () => pattern.test(logOf(d2).slice(before)) || undefined, 30)
      loadedAt = Date.now()
    }
    const loaded = steady(configOf('d2'))

    writeFileSync(m.path('/run/new.conf'), loaded + service(21, 66))
    const checked = await ask('d2=/run/new.conf')
    expect(checked).toContain('192.0.2.21 passes the new health checks from d2')
    expect(checked).toMatch(/fails from d2: HTTP_GET of 192.0.2.66:80: connection refused/)

    await edit(loaded.replace('_id 51', '_id 52'))
    expect(await ask('d2')).toMatch(/^not safe: .* split brain/)

    await edit(add('global', 'nftables')(loaded))
    await reload(/Cannot change/)
    expect(await ask('d2')).toMatch(/cannot change nftables.*has refused it/s)

    const next = loaded.replace('priority 100', 'priority 90')
    writeFileSync(m.path('/run/new.conf'), next)
    await edit(next)
    await reload(/Reload complete/)
    expect(await ask('d2=/run/new.conf')).toMatch(/^safe: .* has loaded \/run\/new.conf/)
  }, 300_000)

  test('with use_vmac, it only harms clients on a standby that has lost its rule against IGMP', async () => {
    await using lan = await makeLan()
    const withVmac = chain(steady, add('instance', 'use_vmac'))
    const ask = await startPair(lan, withVmac)
    for (const name of ['d1', 'd2'] as const)
      writeFileSync(lan.m.path(`/run/${name}.conf`), add('global', 'router_id new')(withVmac(configOf(name))))
    expect(await ask('d2=/run/d2.conf')).toMatch(/^safe: /)

    for (const each of [lan.d1, lan.d2]) await each.shell('nft flush ruleset')
    expect(await ask('d1=/run/d1.conf')).toMatch(/^safe: /)
    const flushed = await ask('d2=/run/d2.conf')
    expect(flushed).toMatch(/^degraded: .* lose packets until the next advert/)

    const [command = 'false'] = /sysctl -w .*/.exec(flushed) ?? []
    for (const each of [lan.d1, lan.d2]) await each.shell(command)
    expect(await ask('d2=/run/d2.conf')).toMatch(/^safe: /)
  }, 300_000)
})
