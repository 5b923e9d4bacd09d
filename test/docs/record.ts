/** `npm run record -- examples`: saves the looks from which examples.test.ts makes the examples of the manual. */
import { writeTexts } from '../lab/runner/look-files.ts'
import type { BootedHost } from '../support/hosts/systemd.ts'
import { defaultSystem } from '../support/systems.ts'
import { until } from '../support/until.ts'
import { makeStockCluster } from './stock-cluster.ts'

const looks = new Map<string, string>()

async function save(name: string, host: BootedHost): Promise<void> {
  console.log(await host.shell(`lvs-checks status --save /run/look.json || true`))
  looks.set(name, await host.shell('cat /run/look.json'))
}

async function recordPair(): Promise<void> {
  await using cluster = await makeStockCluster(defaultSystem, false)
  const { monitor } = cluster
  const run = (host: string, command: string) => monitor.shell(`ssh -n ${host} '${command}'`)
  const untilLogged = async (host: string, command: string, words: string): Promise<void> => {
    const count = `journalctl -u keepalived -o cat | grep -c "${words}" || true`
    const before: string = await run(host, count)
    await run(host, command)
    await until(words, async () => (await run(host, count)) !== before || undefined, 60)
  }
  await monitor.shell('lvs-checks init lvs1 lvs2 --ssh --cluster shop')
  await save('healthy', monitor)

  // With this socket, the later answers have no line about the statistics.
  const addSocket = 'sed -i "1i global\\n  stats socket /run/haproxy.sock" /etc/haproxy/haproxy.cfg'
  for (const host of ['lvs1', 'lvs2']) await run(host, `${addSocket}; systemctl reload haproxy`)

  await run('lvs2', 'systemctl stop keepalived')
  await save('standby-stopped', monitor)
  await untilLogged('lvs2', 'systemctl start keepalived', 'Entering BACKUP')

  await untilLogged('lvs1', 'systemctl stop keepalived', 'Stopped')
  await save('master-stopped', monitor)
  await untilLogged('lvs1', 'systemctl start keepalived', 'Entering MASTER')

  const addWeight = 'sed -i "/interval/a weight -20" /etc/keepalived/keepalived.conf'
  for (const host of ['lvs2', 'lvs1'])
    await untilLogged(host, `${addWeight}; systemctl reload keepalived`, 'Reloading')
  await save('weight-too-small', monitor)
  await untilLogged('lvs1', 'systemctl stop haproxy', 'Changing effective priority')
  await save('vip-stays', monitor)
}

await recordPair()
writeTexts(new URL('../fixtures/docs/looks.txt.zst', import.meta.url), looks)
