/** Two real keepalived get a new value on which they must agree, once by two reloads and once in the order of `rollOut`. */

import { setTimeout } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { hosts, isBound, type Lan, makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { logOf, startKeepalived, untilBound } from '../../support/vrrp.ts'

interface Setting {
  readonly global?: string
  /** PEER is the address of the other director. */
  readonly lines?: string
  readonly routerId?: number
  readonly moreVips?: string
}

const password = (word: string, type = 'PASS'): Setting => ({
  lines: `authentication {\nauth_type ${type}\nauth_pass ${word}\n}`,
})
const strict: Setting = { global: 'vrrp_strict', ...password('Ab3') }

const changes: Readonly<Record<string, readonly [before: Setting, after: Setting]>> = {
  'quotes around a cut password': [password('Ab3!x9Qz'), password('"Ab3!x9Qz"')],
  auth_type: [password('Ab3'), password('Ab3', 'AH')],
  virtual_router_id: [{}, { routerId: 52 }],
  advert_int: [{}, { lines: 'advert_int 2' }],
  'the version': [{}, { lines: 'version 3' }],
  'another VIP': [{}, { moreVips: '192.0.2.11' }],
  'the multicast group': [{}, { global: 'vrrp_mcast_group4 224.0.0.19' }],
  unicast: [{}, { lines: 'unicast_peer {\nPEER\n}' }],
  'no strict mode': [strict, password('Ab3')],
}

/** Our hints prefer these fixes, because they need no order. */
const harmless: typeof changes = {
  'the used part of a cut password': [password('Ab3!x9Qz'), password('Ab3')],
  'neither strict mode nor authentication': [strict, {}],
  'an excluded VIP': [{}, { lines: 'virtual_ipaddress_excluded {\n192.0.2.11\n}' }],
  use_vmac: [{}, { lines: 'use_vmac' }],
}

function configOf(
  host: 'd1' | 'd2',
  { global = '', lines = '', routerId = 51, moreVips = '' }: Setting,
): string {
  return `global_defs {\n${global}\n}
vrrp_instance VI_1 {
state BACKUP
interface eth0
virtual_router_id ${routerId}
priority ${host === 'd1' ? 150 : 100}
${lines.replace('PEER', hosts[host === 'd1' ? 'd2' : 'd1'][4])}
virtual_ipaddress {\n${vips[4]}\n${moreVips}\n}
}
`
}

async function startBoth(lan: Lan, setting: Setting) {
  const active = await startKeepalived(lan.d1, configOf('d1', setting))
  await untilBound(true, [vips[4]], lan.d1)
  return { active, standby: await startKeepalived(lan.d2, configOf('d2', setting)) }
}

/** The standby takes over after three adverts of at most two seconds. Its log would also show a short takeover. */
async function expectOneMaster({ d1, d2 }: Lan): Promise<void> {
  await setTimeout(8_000)
  expect(logOf(d2)).not.toContain('Entering MASTER STATE')
  expect([await isBound(d1, vips[4]), await isBound(d2, vips[4])]).toEqual([true, false])
}

need(
  'netns',
  'keepalived',
  'busybox',
)('a change on both directors', () => {
  test.concurrent.each(Object.entries(changes))(
    '%s: the first of two reloads makes both MASTER',
    async (_, [before, after]) => {
      await using lan = await makeLan()
      const { standby } = await startBoth(lan, before)
      await standby.reload(configOf('d2', after))
      await untilBound(true, [vips[4]], lan.d2)
      expect(await isBound(lan.d1, vips[4])).toBe(true)
    },
  )

  test.concurrent.each(Object.entries(changes))(
    '%s: our order keeps one MASTER',
    async (_, [before, after]) => {
      await using lan = await makeLan()
      const { active, standby } = await startBoth(lan, before)
      await standby.stop()
      await active.reload(configOf('d1', after))
      await startKeepalived(lan.d2, configOf('d2', after))
      await expectOneMaster(lan)
    },
  )

  test.concurrent.each(Object.entries(harmless))(
    '%s: one reload keeps one MASTER',
    async (_, [before, after]) => {
      await using lan = await makeLan()
      const { standby } = await startBoth(lan, before)
      await standby.reload(configOf('d2', after))
      await expectOneMaster(lan)
    },
  )
})
