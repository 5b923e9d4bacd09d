import { posix } from 'node:path'
import { expect, test } from 'vitest'
import { chooseScenarios, loadScenarios } from '../../lab/runner/catalog.ts'
import { play } from '../../lab/runner/play.ts'
import { makeTestPool } from '../../lab/runner/tests.ts'
import { need } from '../../support/need.ts'
import { takeTurn } from '../../support/sweep.ts'

/** A quick scenario of each kind. All scenarios take minutes: `npm run lab -- pairs`. */
const played: readonly string[] = [
  'standby-cannot-reach-back-end',
  'nonlocal-bind',
  'standby-certificate-expired',
  'nopreempt-ignores-weight',
  'firewall-reload-closes-port',
  'routed-vip',
  'upstream-hangs-for-a-minute',
  'default-zone-blocks-adverts',
  'no-master-for-long',
  'started-by-notify',
  'vmac-not-in-filter',
  'unicast-behind-iptables',
  'websites-of-haproxy',
  'website-expired-on-standby',
]

/** No request reaches these standbys, not even from root. For one of them, only a failover can show that it serves. */
const untestable: Readonly<Record<string, readonly string[]>> = {
  'started-by-notify': ['the standby d2 was not tested', 'failover-tested: ['],
  'nonlocal-bind': ['the standby d2 was not tested'],
}

/** These scenarios also follow their printed fix, which must survive a reload and a reboot. */
const followed: readonly string[] = ['nopreempt-ignores-weight', 'default-zone-blocks-adverts']

const scenarios = chooseScenarios(await loadScenarios('pairs'), takeTurn(played, 4))

need(...new Set(scenarios.flatMap(({ topology }) => topology.needs)))('status in a pair with a proxy', () => {
  const pool = makeTestPool()
  test.concurrent.for(scenarios)('$name', { timeout: 900_000 }, async scenario => {
    const name: string = posix.basename(scenario.name)
    const { problems, recording } = await play(pool, scenario, { isQuick: !followed.includes(name) })
    expect(problems.join('\n\n')).toBe('')
    if (followed.includes(name)) expect(recording.followed?.outcome).toBe('fixed')
    if (scenario.expect.state !== 'OK') return
    // The nginx of these scenarios writes no access log, and status rightly says so.
    const rest = recording.printed?.replace(/^not checked: the access log of nginx .*/gm, '')
    const gaps = (untestable[name] ?? []).map(each => expect.stringContaining(each))
    expect(rest?.match(/.*not (?:checked.*|tested$)/gm) ?? []).toEqual(gaps)
  })
})
