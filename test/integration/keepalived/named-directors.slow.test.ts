import { expect, test } from 'vitest'
import type { Host } from '../../support/hosts/host.ts'
import { connect, dropVrrp, hosts, makeLan, passVrrp, take, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { expectVerdict, sceneNeeds } from '../../support/scene.ts'
import { ask } from '../../support/verdict.ts'
import { startKeepalived, startPair, untilBound, vrrpConfig } from '../../support/vrrp.ts'

const config = ['--config', '/etc/keepalived/keepalived.conf']
const both = Object.values(vips)

/** The addresses of d1 and d2 on the monitoring host, and how d1 names d2 in a split brain. */
const forms: readonly [string, string, string][] = [
  [hosts.d1[6], hosts.d2[6], `d2 (${hosts.d2.mac})`],
  ['one.example', 'two.example', `d2 (${hosts.d2.mac})`],
  ['203.0.113.2', '203.0.113.3', `d2 (${hosts.d2.mac})`],
  ['198.51.100.2', '198.51.100.3', 'perhaps'],
  ['one.invalid', 'two.invalid', 'perhaps'],
]

const askWith = (host: Host, [one, two]: readonly string[]) =>
  ask(host, 'check_vip_conflict', [...config, '--director', `d1=${one}`, '--director', `d2=${two}`])

async function expectQuiet(...directors: readonly Host[]): Promise<void> {
  const verdicts = await Promise.all(directors.flatMap(host => forms.map(form => askWith(host, form))))
  for (const verdict of verdicts) expectVerdict(verdict, { state: 'OK' })
}

need(...sceneNeeds)('check_vip_conflict --config on a director', () => {
  test('knows the directors by any address or name', async () => {
    await using lan = await makeLan()
    const { d1, d2, x } = lan
    await connect(d1, d2, 'mgmt')
    for (const [at, host] of [d1, d2].entries())
      await host.shell(`ip address add 203.0.113.${at + 2}/24 dev mgmt; ip link set mgmt up
        printf '${hosts.d1[4]} one.example\\n${hosts.d2[4]} two.example\\n' >/run/hosts
        mount --bind /run/hosts /etc/hosts`)
    const pair = await startPair(lan)
    await expectQuiet(d1, d2)

    await dropVrrp(d1, d2)
    await untilBound(true, both, d2)
    await Promise.all(
      forms.map(async form => {
        const verdict = await askWith(d1, form)
        expectVerdict(verdict, { state: 'CRITICAL', rule: 'duplicate-on-holder' })
        expect(verdict.stdout.split('\n')[0]).toMatch(/\bd2\b/)
        expect(verdict.text).toContain(form[2])
      }),
    )
    await passVrrp(d1, d2)

    await pair.d1.stop()
    await expectQuiet(d1, d2)
    await d1.shell('ip link set eth0 down; ip link set mgmt down')
    await expectQuiet(d2)
    await take(x, vips[4])
    expectVerdict(await askWith(d2, ['203.0.113.2', '203.0.113.3']), {
      state: 'CRITICAL',
      rule: 'duplicate-on-holder',
      names: [hosts.x.mac],
    })
  })

  test('probes as many VIPs as -t allows, and some of each instance', async () => {
    await using lan = await makeLan()
    const many = Array.from({ length: 150 }, (_, at) => `192.0.2.${at + 101}`)
    await startKeepalived(
      lan.d1,
      vrrpConfig({ state: 'MASTER', priority: 150, addresses: [...many, vips[6]] }),
    )
    await untilBound(true, [vips[6]], lan.d1)
    const run = () => ask(lan.d1, 'check_vip_conflict', [...config, '-t', '9'])
    const verdict = await run()
    expectVerdict(verdict, { state: 'OK' })
    expect(verdict.stdout).toMatch(/51 of 151 VIPs.*-t 10/s)
    await take(lan.x, vips[6])
    expectVerdict(await run(), { state: 'CRITICAL', rule: 'duplicate-on-holder', names: [vips[6]] })
  })
})
