import { expect, test } from 'vitest'
import { bootGuest } from '../../lab/machine/guest.ts'
import { perform } from '../../lab/runner/work.ts'
import { askClients } from '../../lab/topologies/shape/clients.ts'
import { setUpMonitoring } from '../../lab/topologies/shape/monitoring.ts'
import { loadShape } from '../../lab/topologies/shape/shape.ts'
import { startHealthy } from '../../lab/topologies/shape/topology.ts'
import { need } from '../../support/need.ts'

const edit = (script: string): string => `sed -i '${script}' /etc/keepalived/keepalived.conf`
const reload = (sign: string): string =>
  `kill -HUP $(cat /run/keepalived.pid); until ipvsadm -Sn | grep -q -e '${sign}'; do sleep 0.2; done`

need('lab', 'binaries')('changes in a cluster with direct routing', () => {
  test('a standby that was not reloaded, a port that drops large packets, and a wrong lb_kind', {
    timeout: 1_800_000,
  }, async () => {
    await using guest = await bootGuest()
    const cluster = await startHealthy(guest, await loadShape('dr-handbook'))
    await setUpMonitoring(cluster)
    const ask = (words: string): Promise<string> =>
      cluster.host('monitor').shell(`lvs-checks ${words} -t 70 2>/dev/null || :`)
    const beginOf = (output: string): string => output.split('\n\n', 1).join()
    expect(await ask('diff lvs1 lvs2')).toBe('')

    await perform(cluster, { lvs1: `${edit('s/wrr/wlc/')}; ${reload('wlc')}`, lvs2: edit('s/wrr/wlc/') })
    expect
      .soft(beginOf(await ask('status')))
      .toContain('fix it: Load the changed file on lvs2: systemctl reload keepalived')
    const back: string = `${edit('s/wlc/wrr/')}; ${reload('wrr')}`
    await perform(cluster, { lvs1: back, lvs2: back })

    await perform(cluster, { lab: 'ip link set dev lan-web2 mtu 1400' })
    expect.soft(beginOf(await ask('status'))).toContain('large packets to or from web2')
    await perform(cluster, { lab: 'ip link set dev lan-web2 mtu 1500' })

    // By ssh, the checks of the real servers follow keepalived.conf at once.
    expect.soft(await ask('status --ssh')).toMatch(/^shop is OK/)
    const toNat: string = `${edit('s/lb_kind DR/lb_kind NAT/')}; ${reload(' -m ')}`
    await perform(cluster, { lvs1: toNat, lvs2: toNat })
    expect((await askClients(cluster)).servers).toEqual([])
    const output: string = await ask('status --ssh')
    expect(beginOf(output)).toMatch(
      /on lvs1 and lvs2: lb_kind of 192.0.2.10:80 from DR to NAT \(keepalived.conf:\d+\)/,
    )
    expect(output).not.toMatch(/^fix it on web/m)
  })
})
