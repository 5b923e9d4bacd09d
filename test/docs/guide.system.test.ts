import { expect, test } from 'vitest'
import { bootNeeds } from '../support/hosts/systemd.ts'
import { need } from '../support/need.ts'
import {
  describeHosts,
  expectAlarmAndRecovery,
  expectServed,
  installAsAdmin,
  someGreen,
  stepSeconds,
  typeStep,
} from './guide.ts'
import { icinga } from './monitoring-system.ts'
import { makeStockCluster } from './stock-cluster.ts'

// setup.slow.test.ts and guide.slow.test.ts play the whole guide, on each system.
need(...bootNeeds, 'debian13')('docs/guide.md, on stock hosts with Debian 13', () => {
  test('the setup with Icinga 2 ends with a mail from serve', { timeout: 3000 * stepSeconds }, async () => {
    await using cluster = await makeStockCluster('debian-13')
    const { monitor } = cluster
    await installAsAdmin(cluster, icinga)
    const screen: string = await typeStep(monitor, 3, 'setup')
    expect(screen).toMatch(/^shop is OK: lvs1 holds 1 VIP, and 1 service runs on 2 backends$/m)
    expect(screen).toContain('Icinga 2 has got a result from lvs1 and lvs2.')
    expect(screen).not.toContain('not checked')
    const before: string[] = await describeHosts(cluster, true)
    expect(await typeStep(monitor, 3, 'setup')).toContain('nothing has changed')
    expect(await describeHosts(cluster, true)).toEqual(before)
    await expectServed(monitor, icinga, someGreen('Agent'))
    await expectAlarmAndRecovery(monitor, icinga, 'admin')
  })
})
