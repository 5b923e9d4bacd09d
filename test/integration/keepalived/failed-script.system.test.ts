import { expect, test } from 'vitest'
import type { Host } from '../../support/hosts/host.ts'
import { makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { type Expected, expectVerdict, sceneNeeds } from '../../support/scene.ts'
import { until } from '../../support/until.ts'
import { ask } from '../../support/verdict.ts'
import { holderOf, startKeepalived, untilBound, vrrpConfig } from '../../support/vrrp.ts'

/** keepalived in front of a web server, without IPVS. */
const configOf = (state: 'MASTER' | 'BACKUP', priority: number, weight: string) =>
  vrrpConfig({ state, priority, addresses: [vips[4]] })
    .replace('global_defs {', 'global_defs {\n  enable_script_security\n  script_user nobody')
    .replace('advert_int 0.2', 'advert_int 0.2\n  track_script {\n    chk_web\n  }')
    .replace(
      'vrrp_instance',
      `vrrp_script chk_web {
  script "/usr/bin/busybox wget -q -O /dev/null http://127.0.0.1/"
  interval 3
  ${weight}
}
vrrp_instance`,
    )

const startSite = (host: Host) =>
  host.shell(`echo OK > /run/index.html
    busybox httpd -f -p 80 -h /run > /dev/null 2>&1 &
    echo $! > /run/site.pid`)
const stopSite = (host: Host) => host.shell('kill $(cat /run/site.pid)')

/** This scene has more failovers than a real cluster within 15 minutes. */
const often = ['--transitions-warning', '50']

/** Asks until the check reports this: keepalived needs a moment to notice a failure, and to take over. */
async function see(host: Host, expected: Expected, ...argv: string[]): Promise<void> {
  const { rule, names = [] } = expected
  const look = async () => {
    const verdict = await ask(host, 'check_lvs_director', [...often, ...argv])
    const isSeen = verdict.rules[0] === rule && names.every(name => verdict.text.includes(name))
    return isSeen ? verdict : undefined
  }
  const seen = await until(`${host.name} to report ${rule ?? 'no problem'}`, look, 30)
  expectVerdict(seen, expected)
  expect(seen.problems.length, seen.stdout).toBe(rule === undefined ? 0 : 1)
}

const failing = { state: 'WARNING', rule: 'script-failed', names: ['chk_web', vips[4]] } as const
const outage = { state: 'CRITICAL', rule: 'no-takeover', names: ['chk_web', vips[4]] } as const

need(...sceneNeeds)('the service that keepalived tracks fails', () => {
  test.concurrent.each([
    { title: 'without weight, no director has the VIP', weight: '', atLast: [outage, outage] },
    { title: 'with weight, the VIP stays on a director', weight: 'weight -60', atLast: [outage, failing] },
  ])('$title: CRITICAL only if it fails everywhere', async ({ weight, atLast }) => {
    await using lan = await makeLan()
    const { d1, d2 } = lan
    const both = (...expected: readonly Expected[]) =>
      Promise.all([d1, d2].map((host, at) => see(host, expected[at] ?? { state: 'OK' })))
    await Promise.all([d1, d2].map(startSite))
    const config = configOf('MASTER', 150, weight)
    const keepalived = await startKeepalived(d1, config)
    await startKeepalived(d2, configOf('BACKUP', 100, weight))
    expect((await holderOf(vips[4], d1, d2)).name).toBe('d1')
    await both()
    await stopSite(d1)
    await both(failing)
    // It is a state: neither time nor a reload ends it.
    await keepalived.reload(`${config}\n`)
    await see(d1, failing, '--since', '1s')
    await stopSite(d2)
    await untilBound(false, [vips[4]], d2)
    // Otherwise d1 would look for the VIP at its last MAC address for up to a minute.
    await d1.shell('ip neigh flush dev eth0')
    await both(...atLast)
    await Promise.all([d1, d2].map(startSite))
    await both()
  })

  test.concurrent('a standby stays in FAULT state after its log was emptied, until its script succeeds', async () => {
    await using lan = await makeLan()
    const { d1, d2 } = lan
    await startSite(d1)
    await startKeepalived(d1, configOf('MASTER', 150, ''))
    await startKeepalived(d2, configOf('BACKUP', 100, ''))
    await untilBound(true, [vips[4]], d1)
    await see(d2, failing)
    await d2.shell("sleep 2; : >/var/log/messages; logger -t cron 'after the rotation'")
    expectVerdict(await ask(d2, 'check_lvs_director', often), failing)
    await startSite(d2)
    await see(d2, { state: 'OK' })
  })
})
