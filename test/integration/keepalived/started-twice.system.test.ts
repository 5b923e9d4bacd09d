import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { makeLan, secondVips, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { expectVerdict, sceneNeeds } from '../../support/scene.ts'
import { until } from '../../support/until.ts'
import { ask } from '../../support/verdict.ts'
import { startKeepalived, untilBound, vrrpConfig } from '../../support/vrrp.ts'

const configOf = (virtualRouterId: number, address: string) =>
  vrrpConfig({ state: 'MASTER', priority: 150, virtualRouterId, addresses: [address] })
const other = '/etc/keepalived/other.conf'
const ownPidFiles = (name: string) => `--pid /run/${name}.pid --vrrp_pid /run/${name}-vrrp.pid`

need(...sceneNeeds)('several keepaliveds on a director', () => {
  test.concurrent('two with the same VIP are a problem, others are not', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    const look = () => ask(d1, 'check_lvs_director')
    await startKeepalived(d1, configOf(51, vips[4]))
    // One has other VIPs, one the same VIP in another network namespace.
    writeFileSync(d1.path(other), configOf(61, secondVips[4]))
    await d1.shell(`keepalived --vrrp --use-file ${other} ${ownPidFiles('other')}
      unshare --net sh -ec 'ip link add eth0 type veth
        ip address add 203.0.113.1/24 dev eth0
        ip link set eth0 up
        keepalived --vrrp --log-facility 1 ${ownPidFiles('elsewhere')}'
      # The time is the subject: the check takes a younger process for a restart.
      sleep 11`)
    expect((await d1.shell('cat /run/other.pid /run/elsewhere.pid')).trim().split('\n')).toHaveLength(2)
    expectVerdict(await look(), { state: 'OK' })

    await d1.shell(`keepalived --vrrp ${ownPidFiles('twice')}`)
    const [first, second] = (await d1.shell('cat /run/keepalived.pid /run/twice.pid')).trim().split('\n')
    const seen = await until(
      'the check to report a second keepalived',
      async () => {
        const verdict = await look()
        return verdict.rules.includes('started-twice') ? verdict : undefined
      },
      30,
    )
    expectVerdict(seen, {
      state: 'WARNING',
      rule: 'started-twice',
      names: [`process ${first} `, `process ${second} `, vips[4]],
      hint: `kill ${first} ${second}`,
    })
    expect(seen.problems, seen.stdout).toHaveLength(1)

    // As the hint says.
    await d1.shell(`kill ${first} ${second}`)
    await until('both to end', async () =>
      (await d1.run(['kill', '-0', String(first), String(second)])).exitCode === 0 ? undefined : true,
    )
    await d1.shell('keepalived --vrrp')
    await untilBound(true, [vips[4], secondVips[4]], d1)
    const { rules, stdout } = await ask(d1, 'check_lvs_director', ['--no-log'])
    expect(rules, stdout).toEqual([])
  })
})
