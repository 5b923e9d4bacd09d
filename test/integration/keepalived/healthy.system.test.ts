import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { answersForBoth, hosts, makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { allOptions, expectProblem, sceneNeeds, see, vipOptions } from '../../support/scene.ts'
import { backup, bothVips, master, startPair, untilBound, vrrpConfig } from '../../support/vrrp.ts'

/** The file of a whole cluster: the monitoring host reads the real servers from it. */
const cluster = `${master}
${Object.values(vips)
  .map(
    vip => `virtual_server ${vip} 80 {
  lb_algo rr
  lb_kind DR
  protocol TCP
  real_server ${vip.includes(':') ? hosts.r1[6] : hosts.r1[4]} 80 {
    TCP_CHECK {
    }
  }
}`,
  )
  .join('\n')}
`

need(...sceneNeeds)('a healthy pair', () => {
  test.concurrent('all checks are OK, and check_lvs_director reports the role', async () => {
    await using lan = await makeLan()
    const { d1, d2, r1, m } = lan
    await startPair(lan)
    await r1.shell('busybox httpd -p 80 -h /run')
    for (const host of [m, r1]) writeFileSync(host.path('/etc/keepalived/keepalived.conf'), cluster)

    await see('master', d1, 'check_lvs_director', ['--role', 'master'], {
      state: 'OK',
      names: ['VI_1 MASTER', 'VI_2 MASTER'],
    })
    await see('backup', d2, 'check_lvs_director', ['--role', 'backup'], {
      state: 'OK',
      names: ['VI_1', 'VI_2', 'BACKUP'],
    })
    const swapped = await see('role-unexpected', d2, 'check_lvs_director', ['--role', 'master'], {
      state: 'WARNING',
      rule: 'role-unexpected',
      names: ['VI_1', 'expected MASTER'],
      hint: 'journalctl -u keepalived',
    })
    expectProblem(swapped, 'role-unexpected', 'VI_2', 'BACKUP')
    await see('well', r1, 'check_lvs_realserver', ['--config', '/etc/keepalived/keepalived.conf'], {
      state: 'OK',
      names: [...Object.values(vips), 'port 80'],
    })
    await see('well', m, 'check_vip_conflict', [...allOptions, '--owner', 'd1'], {
      state: 'OK',
    })
    const file = ['--config', '/etc/keepalived/keepalived.conf', '--director', `d1=${hosts.d1.mac}`]
    await see('by-config', m, 'check_vip_conflict', file, { state: 'OK' })
    await see('on-the-master', d1, 'check_vip_conflict', vipOptions, { state: 'OK', names: ['this host'] })
    const other = await see('other-owner', m, 'check_vip_conflict', [...allOptions, '--owner', 'd2'], {
      state: 'WARNING',
      rule: 'unexpected-owner',
      names: ['d1', 'd2', vips[4]],
      hint: 'check_lvs_director',
    })
    expectProblem(other, 'unexpected-owner', 'd1', 'd2', vips[6])
  })

  test.concurrent('a reload with SIGHUP is not a problem', async () => {
    await using lan = await makeLan()
    const { d1, d2, m } = lan
    const pair = await startPair(lan)
    await Promise.all([pair.d1.reload(`${master}# changed\n`), pair.d2.reload(`${backup}# changed\n`)])
    await see('reloaded', d1, 'check_lvs_director', [], {
      state: 'OK',
      names: ['VI_1', 'VI_2', 'MASTER'],
    })
    await see('reloaded-backup', d2, 'check_lvs_director', [], { state: 'OK', names: ['VI_1', 'BACKUP'] })
    await see('reloaded', m, 'check_vip_conflict', allOptions, { state: 'OK' })
  })

  test.concurrent('no director is MASTER: both are stopped', async () => {
    await using lan = await makeLan()
    const { d1, d2, m } = lan
    const pair = await startPair(lan)
    await Promise.all([pair.d1.stop(), pair.d2.stop()])
    expect(await answersForBoth(m)).toEqual({ 4: [], 6: [] })

    const nobody = await see('no-master', m, 'check_vip_conflict', allOptions, {
      state: 'CRITICAL',
      rule: 'vip-unanswered',
      names: [vips[4]],
      hint: 'systemctl status keepalived',
    })
    expectProblem(nobody, 'vip-unanswered', vips[6])
    for (const host of [d1, d2]) {
      await see(`stopped-${host.name}`, host, 'check_lvs_director', [], {
        state: 'CRITICAL',
        rule: 'keepalived-not-running',
        names: ['keepalived'],
        hint: 'systemctl start keepalived',
      })
    }
  })

  test.concurrent('a VIP is added on only one director: the other director takes the VIPs, too', async () => {
    await using lan = await makeLan()
    const { d2, m } = lan
    const pair = await startPair(lan)
    await pair.d1.reload(vrrpConfig({ state: 'MASTER', priority: 150, addresses: bothVips }))
    await untilBound(true, Object.values(vips), d2)
    // This comes first: the adverts of d2 may keep d1 from sending for seconds, and then d2 logs nothing.
    const other = await see('vip-on-one', d2, 'check_lvs_director', [], {
      state: 'CRITICAL',
      rule: 'log-errors',
    })
    expectProblem(other, 'log-errors', 'VI_1')

    const directors = [hosts.d1.mac, hosts.d2.mac]
    expect(await answersForBoth(m)).toEqual({ 4: directors, 6: directors })

    const verdict = await see('vip-on-one', m, 'check_vip_conflict', allOptions, {
      state: 'CRITICAL',
      rule: 'split-brain',
      names: [vips[4], 'd1', hosts.d1.mac, 'd2', hosts.d2.mac],
    })
    expectProblem(verdict, 'split-brain', vips[6], 'd1', 'd2')
  })
})
