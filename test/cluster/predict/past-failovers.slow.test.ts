/** The monitoring user sees a real failover through the privileged helper, and root asks about the next one. */
import { expect, test } from 'vitest'
import { bootGuest } from '../../lab/machine/guest.ts'
import { startKeepalived } from '../../lab/topologies/lvs/cluster.ts'
import { askClients } from '../../lab/topologies/shape/clients.ts'
import { setUpMonitoring } from '../../lab/topologies/shape/monitoring.ts'
import { loadShape } from '../../lab/topologies/shape/shape.ts'
import { startHealthy } from '../../lab/topologies/shape/topology.ts'
import { need } from '../../support/need.ts'
import { takeTurn } from '../../support/sweep.ts'

const stop: string = 'kill $(cat /run/keepalived.pid); while [ -e /run/keepalived.pid ]; do sleep 0.2; done\n'
const waitForVip: string = 'until ip address show eth0 | grep -q 192.0.2.10/; do sleep 0.2; done; sleep 5'

const cases = [
  {
    shape: 'nat-snat',
    question: '--fail lvs1',
    other: '--stop lvs1',
    leave: ['lab', 'ip link set dev lan-lvs1 down'],
    comeBack: ['lab', 'ip link set dev lan-lvs1 up'],
    // A rule on the path of the clients would be a doubt by itself.
    change: 'iptables -A INPUT -p tcp --dport 9 -j DROP',
    section: 'firewall',
  },
  {
    shape: 'dr-table-on-master',
    question: '--stop lvs1',
    other: '--fail lvs1',
    leave: ['lvs1', stop],
    comeBack: ['lvs1', startKeepalived],
    change: 'sed -i s/servers.conf/missing.conf/ /usr/local/sbin/set_state',
    section: 'scripts and their files',
  },
] as const

need('lab', 'binaries')('a real failover is evidence', () => {
  test.each(takeTurn(cases, 1))(
    '$shape',
    { timeout: 1_800_000 },
    async ({ shape, question, other, leave, comeBack, change, section }) => {
      await using guest = await bootGuest()
      const cluster = await startHealthy(guest, await loadShape(shape))
      const { shell } = cluster
      await setUpMonitoring(cluster)
      const check = (): Promise<string> =>
        shell(
          'monitor',
          'setpriv --reuid nagios --regid nagios --clear-groups check_lvs_cluster --site /etc/lvs-checks/shop.yaml -t 70 || :',
        )
      const ask = (words: string): Promise<string> => shell('monitor', `lvs-checks what-if ${words} || :`)
      const save = (): Promise<string> =>
        shell('monitor', 'lvs-checks status -t 70 --save /run/look.json || :')

      expect
        .soft(await ask(`${question} -t 70`))
        .toMatch(/^cannot tell.*\n(?:.*\n)+.*test this failover once/)
      await check()
      await shell(leave[0], leave[1])
      await shell('lvs2', waitForVip)
      expect.soft((await askClients(cluster)).result).toBe('are served')
      // The first run may begin too soon to know which director has answered.
      await check()
      await check()
      await shell(comeBack[0], comeBack[1])
      await shell('lvs2', stop)
      await shell('lvs1', waitForVip)
      await shell('lvs2', `${startKeepalived}sleep 8`)

      const proven: RegExp =
        /^(?:safe|degraded): .*lvs2 served 192\.0\.2\.10:\d+ on \d+ \w+, and its settings have not changed since/s
      expect.soft(await ask(`${question} -t 70`)).toMatch(proven)
      await save()
      expect.soft(await ask(`${question} --from /run/look.json`)).toMatch(proven)
      expect
        .soft(await ask(`${other} --from /run/look.json`))
        .toMatch(/^cannot tell.*\n.*does not count: it followed/)

      await shell('lvs2', change)
      const changed: string = await ask(`${question} -t 70`)
      expect(changed).toMatch(/^cannot tell/)
      expect(changed).toContain(`does not count: the settings of lvs2 have changed (${section})`)
    },
  )
})
