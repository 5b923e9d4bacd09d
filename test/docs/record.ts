/** `npm run record -- examples`: saves the looks from which examples.test.ts makes the examples of the manual. */

import { readOptions } from '../../scripts/options.ts'
import { writeTexts } from '../lab/runner/snapshot-files.ts'
import type { Host } from '../support/hosts/host.ts'
import type { BootedHost } from '../support/hosts/systemd.ts'
import { defaultSystem } from '../support/systems.ts'
import { until } from '../support/until.ts'
import { typeAsAdmin } from './admin.ts'
import { printedStep } from './guide.ts'
import { makeLvsCluster } from './lvs-cluster.ts'
import { nagios } from './monitoring-system.ts'
import { makeStockCluster } from './stock-cluster.ts'

readOptions('npm run record -- examples', {})

const looks = new Map<string, string>()

/** Returns the first look whose answer begins with these words, and is complete. A guest on a busy machine may answer too late. */
async function takeSnapshot(monitor: Host, start: string, options: string = ''): Promise<string> {
  const isComplete = async (): Promise<true | undefined> => {
    const answer: string = await monitor.shell(`lvs-checks status ${options} --save /run/look.json || true`)
    console.log(answer)
    return (answer.startsWith(start) && !/not checked|UNKNOWN/.test(answer)) || undefined
  }
  await until(`the answer '${start}'`, isComplete, 300)
  return monitor.shell('cat /run/look.json')
}

/** Waits after an action, until keepalived has logged these words once more. */
async function untilLogged(host: Host, words: string, act: () => Promise<unknown>): Promise<void> {
  const count = (): Promise<string> =>
    host.shell(`journalctl -u keepalived -o cat | grep -c "${words}" || true`)
  const before: string = await count()
  await act()
  await until(words, async () => (await count()) !== before || undefined, 60)
}

async function recordLvs(): Promise<void> {
  await using cluster = await makeLvsCluster()
  const { monitor } = cluster
  const [lvs1, lvs2, , web2] = [...cluster.directors, ...cluster.realServers] as [Host, Host, Host, Host]
  await typeAsAdmin(monitor, printedStep(2, 'nagios4'))
  await monitor.shell(`${nagios.connect}\nsystemctl restart nagios4`)
  console.log((await typeAsAdmin(monitor, printedStep(3, 'setup'))).screen)
  looks.set('healthy', await takeSnapshot(monitor, 'shop is OK: lvs1'))

  await untilLogged(lvs1, 'Removing service', () => web2.shell('systemctl stop nginx'))
  looks.set('real-server-down', await takeSnapshot(monitor, 'shop is CRITICAL: on web2'))
  await web2.shell('systemctl start nginx')
  await takeSnapshot(monitor, 'shop is OK: lvs1')

  await lvs2.shell('systemctl stop keepalived')
  looks.set('standby-stopped', await takeSnapshot(monitor, 'shop is CRITICAL: keepalived on lvs2'))
  await untilLogged(lvs2, 'Entering BACKUP', () => lvs2.shell('systemctl start keepalived'))

  await lvs1.shell('systemctl stop keepalived')
  looks.set('master-stopped', await takeSnapshot(monitor, 'shop is OK: lvs2', '--planned lvs1'))
}

async function recordPair(): Promise<void> {
  await using cluster = await makeStockCluster(defaultSystem, false)
  const { monitor, directors } = cluster
  const [lvs1] = directors as [BootedHost]
  await monitor.shell('lvs-checks init lvs1 lvs2 --ssh --cluster shop')
  // With this socket, the answer has no line about the statistics.
  const addSocket = 'sed -i "1i global\\n  stats socket /run/haproxy.sock" /etc/haproxy/haproxy.cfg'
  const addWeight = 'sed -i "/interval/a weight -20" /etc/keepalived/keepalived.conf'
  for (const host of directors.toReversed())
    await untilLogged(host, 'Reloading', () =>
      host.shell(`${addSocket}; ${addWeight}; systemctl reload haproxy keepalived`),
    )
  await untilLogged(lvs1, 'Changing effective priority', () => lvs1.shell('systemctl stop haproxy'))
  looks.set('vip-stays', await takeSnapshot(monitor, 'shop is CRITICAL: clients get no answer'))
}

await recordLvs()
await recordPair()
writeTexts(new URL('../fixtures/docs/looks.txt.zst', import.meta.url), looks)
