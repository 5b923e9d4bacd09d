import { expect, test } from 'vitest'
import { answersForBoth, dropVrrp, hosts, type Lan, makeLan, passVrrp, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { allOptions, allowTcpdump, expectProblem, sceneNeeds, see, vipOptions } from '../../support/scene.ts'
import { startPair, untilBound } from '../../support/vrrp.ts'

const both = Object.values(vips)

need(
  ...sceneNeeds,
  'tcpdump',
  'setcap',
)('a firewall between the directors', () => {
  test.concurrent('two directors answer, and the check names both', async () => {
    await using lan = await makeLan()
    const { d1, d2, r1, m } = lan
    await startPair(lan)
    await dropVrrp(d1, d2)
    await untilBound(true, both, d2)
    const directors = [hosts.d1.mac, hosts.d2.mac]
    expect(await answersForBoth(m)).toEqual({ 4: directors, 6: directors })

    await allowTcpdump(m)
    // At the same time: only the host that asks receives the answers.
    const [seen] = await Promise.all([
      see('split-brain', m, 'check_vip_conflict', [...allOptions, '--listen', '4'], {
        state: 'CRITICAL',
        rule: 'split-brain',
        names: [vips[4], `d1 (${hosts.d1.mac})`, `d2 (${hosts.d2.mac})`],
        hint: 'tcpdump -ni eth0 vrrp',
      }),
      // Without --director.
      see('split-brain-unnamed', r1, 'check_vip_conflict', vipOptions, {
        state: 'CRITICAL',
        rule: 'split-brain',
        names: [vips[4], hosts.d1.mac, hosts.d2.mac],
        hint: '--director NAME=MAC',
      }),
      seeOnHolder(lan, 'd1', 'd2'),
      seeOnHolder(lan, 'd2', 'd1'),
    ])
    expectProblem(seen, 'split-brain', vips[6], hosts.d1.mac, hosts.d2.mac)
    // According to the adverts: VRID, addresses and priorities.
    expectProblem(seen, 'split-brain', '51', hosts.d1[4], '150', hosts.d2[4], '100')
    // Neither director notices the other, but one of them should be BACKUP.
    await see('split-brain-first', d1, 'check_lvs_director', ['--role', 'master'], {
      state: 'OK',
      names: ['VI_1', 'VI_2', 'MASTER'],
    })
    await see('split-brain-second', d2, 'check_lvs_director', ['--role', 'backup'], {
      state: 'WARNING',
      rule: 'role-unexpected',
      names: ['VI_1', 'expected BACKUP'],
    })

    await passVrrp(d1, d2)
    await untilBound(false, both, d2)
    await see('healed', m, 'check_vip_conflict', [...allOptions, '--owner', 'd1'], {
      state: 'OK',
    })
  })
})

/** On a director that holds the VIPs, while the other one answers. */
async function seeOnHolder(lan: Lan, holder: 'd1' | 'd2', other: 'd1' | 'd2'): Promise<void> {
  const own = await see(`split-brain-on-${holder}`, lan[holder], 'check_vip_conflict', allOptions, {
    state: 'CRITICAL',
    rule: 'duplicate-on-holder',
    names: [vips[4], holder, `${other} (${hosts[other].mac})`],
    hint: 'tcpdump -ni eth0 vrrp',
  })
  expectProblem(own, 'duplicate-on-holder', vips[6], hosts[other].mac)
}
