import { expect, test } from 'vitest'
import type { Host } from '../../support/hosts/host.ts'
import { makeLan, secondVips, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { type Expected, expectVerdict, sceneNeeds } from '../../support/scene.ts'
import { until } from '../../support/until.ts'
import { ask } from '../../support/verdict.ts'
import { startKeepalived, untilBound, vrrpConfig } from '../../support/vrrp.ts'

const configOf = (addresses: readonly string[]) => vrrpConfig({ state: 'MASTER', priority: 150, addresses })

/** Asks until the check reports this, as its only problem. The log shows a role after ten seconds. */
async function see(host: Host, expected: Expected): Promise<void> {
  const look = async () => {
    const verdict = await ask(host, 'check_lvs_director', ['--role', 'master', '--errors-warning', '50'])
    const isSeen = verdict.rules[0] === expected.rule && verdict.problems.length < 2
    return isSeen && (expected.names ?? []).every(name => verdict.text.includes(name)) ? verdict : undefined
  }
  expectVerdict(await until(`${host.name} to report ${expected.rule ?? 'no problem'}`, look, 40), expected)
}

need(...sceneNeeds, 'macvlan')('an instance in FAULT state is one problem, with its cause', () => {
  test.concurrent('a tracked interface of one instance in a sync group', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    await d1.shell('ip link add lan1 type veth peer name lan2; ip link set lan1 up; ip link set lan2 up')
    const config = configOf([vips[4], vips[6]]).replace(
      'eth0\n',
      'eth0\n  track_interface {\n    lan1\n  }\n',
    )
    await startKeepalived(d1, `vrrp_sync_group G {\n  group {\n    VI_1\n    VI_2\n  }\n}\n${config}`)
    await untilBound(true, [vips[4], vips[6]], d1)
    await see(d1, { state: 'OK' })
    await d1.shell('ip link set lan1 down')
    await see(d1, {
      state: 'CRITICAL',
      rule: 'interface-down',
      names: ['VI_1 and VI_2 are in FAULT state', 'lan1'],
      hint: 'ip link set lan1 up',
    })
    await d1.shell('ip link set lan1 up')
    await see(d1, { state: 'OK' })
  })

  test.concurrent('a tracked file', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    await d1.shell('echo 0 > /run/shop')
    const config = configOf([vips[4]]).replace('eth0\n', 'eth0\n  track_file {\n    shop\n  }\n')
    await startKeepalived(d1, `track_file shop {\n  file /run/shop\n  weight 1\n}\n${config}`)
    await untilBound(true, [vips[4]], d1)
    await d1.shell('echo -254 > /run/shop')
    await see(d1, { state: 'CRITICAL', rule: 'instance-fault', names: ['VI_1', 'tracked file shop'] })
    await d1.shell('echo 0 > /run/shop')
    await see(d1, { state: 'OK' })
  })

  test.concurrent('a virtual MAC interface that is down after a crash of the VRRP process', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    const config = configOf([vips[4], secondVips[4]]).replace('eth0\n', 'eth0\n  use_vmac\n')
    await startKeepalived(d1, config)
    await untilBound(true, [vips[4]], d1)
    await d1.shell(`vrrp=$(cat /run/vrrp.pid)
      kill -STOP $vrrp
      ip link set vrrp.51 down
      kill -KILL $vrrp`)
    const seen = await until(
      'the check to report the interface',
      async () => {
        const verdict = await ask(d1, 'check_lvs_director', ['--role', 'master'])
        return verdict.rules.includes('interface-down') ? verdict : undefined
      },
      30,
    )
    // The other one is the crash.
    expect(seen.rules[0], seen.stdout).toBe('interface-down')
    expect(seen.problems, seen.stdout).toHaveLength(2)
    expect(seen.problems[0]?.hint).toBe('Run: ip link set vrrp.51 up')
    await d1.shell('ip link set vrrp.51 up')
    await untilBound(true, [vips[4], secondVips[4]], d1)
  })
})
