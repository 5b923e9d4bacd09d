import { test } from 'vitest'
import { bootNeeds } from '../support/hosts/systemd.ts'
import { need } from '../support/need.ts'
import {
  expectAlarmAndRecovery,
  expectExample,
  installPackage,
  serveIcinga,
  someGreen,
  step,
  stepSeconds,
} from './guide.ts'
import { expectStates, icinga } from './monitoring-system.ts'
import { makeStockCluster } from './stock-cluster.ts'

// guide.slow.test.ts plays the whole guide, on each system.
need(...bootNeeds, 'debian13')('docs/guide.md, on stock hosts with Debian 13', () => {
  test('the setup with Icinga 2 and ssh ends with a mail from serve', {
    timeout: 3000 * stepSeconds,
  }, async () => {
    await using cluster = await makeStockCluster('debian-13')
    const { monitor } = cluster
    await installPackage(cluster)
    await monitor.shell(step(3, 'icinga2') + icinga.connect, stepSeconds)
    await monitor.shell(step(4, 'ssh-setup'), stepSeconds)
    await expectExample(monitor, 'lvs-checks status')
    await monitor.shell(`useradd -m reader\n${step(5, 'icinga2')}${step(6, 'icinga2')}`, stepSeconds)
    await expectStates(monitor, icinga, someGreen('Agent'))
    await serveIcinga(monitor, someGreen('Agent'))
    await expectAlarmAndRecovery(monitor, icinga)
  })
})
