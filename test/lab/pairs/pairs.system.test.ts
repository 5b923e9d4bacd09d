import { expect, test } from 'vitest'
import { Turns } from '../../../lib/probe/turns.ts'
import { need } from '../../support/need.ts'
import { byTier } from '../../support/sweep.ts'
import { pairNeeds } from './pair.ts'
import { chooseScenes } from './report.ts'
import { playScene } from './scene.ts'

/** A quick scene of each kind. The gate plays a fault and a healthy pair. All scenes take minutes: `npm run lab -- pairs`. */
const played: readonly string[] = byTier(
  ['standby-cannot-reach-back-end', 'nonlocal-bind'],
  [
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
  ],
)

/** The first line does not name these faults. They must still alarm, without a false statement. */
const notNamed: readonly string[] = []

/** No request reaches these standbys, not even from root. For one of them, only a failover can show that it serves. */
const untestable: Readonly<Record<string, readonly string[]>> = {
  'started-by-notify': ['the standby d2 was not tested', 'failover-tested: ['],
  'nonlocal-bind': ['the standby d2 was not tested'],
}

/** These scenes also follow their printed fix, which must survive a reload and a reboot. */
const followed: readonly string[] = ['nopreempt-ignores-weight', 'default-zone-blocks-adverts']

/** More pairs at once would only slow down each other, and the other tests. */
const turns = new Turns(3)

need(...pairNeeds)('status in a pair with a proxy', async () => {
  test.concurrent.for(await chooseScenes(played))('$name', { timeout: 900_000 }, async scene => {
    const follows: boolean = followed.includes(scene.name)
    const { score, falseStatements, output, ...result } = await turns.run(() => playScene(scene, follows))
    if (follows) expect(result.followed?.outcome, result.followed?.note).toBe('fixed')
    const named = notNamed.includes(scene.name) ? ['noticed', 'named later'] : ['named']
    expect(scene.cause === undefined ? ['quiet'] : named, output).toContain(score)
    expect(falseStatements, output).toEqual([])
    const gaps = (untestable[scene.name] ?? []).map(each => expect.stringContaining(each))
    // The nginx of these scenes writes no access log, and status rightly says so.
    const rest = output.replace(/^not checked: the access log of nginx .*/gm, '')
    if (scene.cause === undefined) expect(rest.match(/.*not (?:checked.*|tested$)/gm) ?? []).toEqual(gaps)
  })
})
