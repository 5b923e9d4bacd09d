import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { macsOf } from '../../../../lib/host/network/arp/round.ts'
import { findArping, probeArp, probeNdisc } from '../../../../lib/host/network/arp/send-requests.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { runCommand } from '../../../../lib/host/probes/programs/command.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { within } from '../../../support/deadline.ts'
import { habetsArping } from '../../../support/habets-arping.ts'
import { hosts, type Lan, makeLan, take, vips } from '../../../support/lan.ts'
import { need } from '../../../support/need.ts'
import { onDebian } from '../../../support/probes.ts'
import type { NeedName } from '../../../support/requirements.ts'

/** Runs programs on a host of a LAN. */
function probesOn(lan: Lan, name: 'm' | 'd1'): Pick<Probes, 'command' | 'findProgram' | 'thisHost'> {
  const [program = '', ...words] = lan[name].enter
  return {
    findProgram: realProbes.findProgram,
    thisHost: onDebian,
    command: (asked, argv, deadline) => runCommand(program, [...words, asked, ...argv], deadline),
  }
}

const arpings: readonly (readonly [title: string, needed: NeedName, program: string])[] = [
  ['iputils', 'arping', 'arping'],
  ['Thomas Habets', 'habets', habetsArping],
]

describe.each(arpings)('arping of %s', (_, needed, program) => {
  need('netns', needed)('on a LAN', () => {
    let lan: Lan
    beforeAll(async () => {
      lan = await makeLan()
      await take(lan.d1, vips[4])
    })
    afterAll(() => lan[Symbol.asyncDispose]())

    const ask = (name: 'm' | 'd1', address: string, quiet: boolean) =>
      within(10, async deadline => {
        const probes = probesOn(lan, name)
        const arping = await findArping(program, probes, deadline)
        if (!arping.ok) return arping
        const request = { address, interface: 'eth0', count: 3, quiet }
        return probeArp(arping.value, request, probes, deadline)
      })

    test('finds one holder, two holders, and from a holder only the other one', async () => {
      const one = await ask('m', vips[4], false)
      expect(one.ok && macsOf(one.value)).toEqual([hosts.d1.mac])
      const alone = await ask('d1', vips[4], true)
      expect(alone).toMatchObject({ ok: true, value: { replies: 0 } })
      await take(lan.d2, vips[4])
      const both = await ask('m', vips[4], false)
      expect(both.ok && macsOf(both.value).toSorted()).toEqual([hosts.d1.mac, hosts.d2.mac])
      const other = await ask('d1', vips[4], true)
      expect(other.ok && macsOf(other.value)).toEqual([hosts.d2.mac])
    }, 30_000)

    test('no host has the address', async () => {
      expect(await ask('m', '192.0.2.99', false)).toMatchObject({ ok: true, value: { sent: 3, replies: 0 } })
    }, 15_000)
  })
})

need('netns', 'ndisc6')('ndisc6 on a LAN', () => {
  let lan: Lan
  beforeAll(async () => {
    lan = await makeLan()
    await take(lan.d1, vips[6])
  })
  afterAll(() => lan[Symbol.asyncDispose]())

  const ask = (name: 'm' | 'd1', address: string) =>
    within(10, deadline =>
      probeNdisc('ndisc6', { address, interface: 'eth0', count: 3 }, probesOn(lan, name), deadline),
    )

  test('finds one holder, two holders or none', async () => {
    const one = await ask('m', vips[6])
    expect(one.ok && macsOf(one.value)).toEqual([hosts.d1.mac])
    await take(lan.d2, vips[6])
    const both = await ask('m', vips[6])
    expect(both.ok && macsOf(both.value).toSorted()).toEqual([hosts.d1.mac, hosts.d2.mac])
    expect(await ask('m', '2001:db8::99')).toMatchObject({ ok: true, value: { sent: 3, replies: 0 } })
  }, 30_000)
})
