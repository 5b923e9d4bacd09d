import { test } from 'vitest'
import { hosts, makeLan, secondVips, take, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { sceneNeeds, see } from '../../support/scene.ts'
import { startPair } from '../../support/vrrp.ts'

const itself = { state: 'UNKNOWN', rule: 'asked-itself', hint: 'monitoring host' } as const

need(...sceneNeeds, 'ping')('a host that has the VIP itself', () => {
  test.concurrent('its answers do not count: a director and a real server return UNKNOWN', async () => {
    await using lan = await makeLan()
    const { d1, r1, m } = lan
    await startPair(lan)
    await r1.shell('busybox httpd -p 80 -h /run; echo Welcome > /run/index.html')
    const toReal = ['--realserver', `${hosts.r1[4]}:80`]

    for (const host of [d1, r1]) {
      const on = host === d1 ? 'eth0' : 'lo'
      await see(`own-ping-${on}`, host, 'check_vip_ping', ['-H', vips[4], '-H', vips[6], '-p', '1'], {
        ...itself,
        names: [vips[4], vips[6], on],
      })
      await see(`own-service-${on}`, host, 'check_vip_service', ['-H', vips[4], ...toReal], {
        ...itself,
        names: [vips[4], on],
      })
    }
    const toVip = { ...itself, hint: `--vip ${vips[4]} -p 80` }
    await see('own-vip', r1, 'check_lvs_realserver', [vips[4], '-p', '80', '-n', '1'], toVip)
    await see('own-vip-without-ping', r1, 'check_lvs_realserver', [vips[4], '-p', '80', '-n', '0'], toVip)
    await see('own-vip', r1, 'check_lvs_director', [vips[4], '-p', '80'], {
      ...itself,
      hint: 'check_lvs_director',
    })
    for (const check of ['check_lvs_director', 'check_lvs_realserver'])
      await see('own-address', r1, check, [hosts.r1[4], '-p', '80'], {
        state: 'OK',
        names: ['Host check only'],
      })
    // Legitimate: the host itself, by its own address or the loopback, and a service without IPVS on the MASTER.
    await see('own-address', d1, 'check_vip_ping', ['-H', hosts.d1[4], '-p', '1'], { state: 'OK' })
    await see('loopback', r1, 'check_vip_service', ['-H', '127.0.0.1', '-u', '/index.html'], { state: 'OK' })
    await d1.shell('busybox httpd -p 80 -h /run; echo Welcome > /run/index.html')
    const page = ['-H', vips[4], '-u', '/index.html']
    await see('proxy-on-master', d1, 'check_vip_service', page, { state: 'OK' })
    await see('from-outside', m, 'check_vip_service', page, { state: 'OK' })
    await take(m, secondVips[4])
    await see('alias', m, 'check_vip_ping', ['-H', secondVips[4], '-p', '1'], itself)
  })
})
