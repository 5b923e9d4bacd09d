import { writeFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { makePermanent } from '../../../lib/cluster/predict/reboot/actions.ts'
import type { ParsedBootAnswer } from '../../../lib/cluster/wire/boot.ts'
import { cleanCommand } from '../../../lib/plugin/output/show-command.ts'
import { Network } from '../../support/hosts/network.ts'
import { type BootedHost, bootNeeds, systemd } from '../../support/hosts/systemd.ts'
import { need } from '../../support/need.ts'
import { until } from '../../support/until.ts'
import { askAgent } from './booted.ts'
import { writeVipScript } from './vip-script.ts'
import { helpers, ways } from './ways.ts'

const vipOf = (at: number): string => `192.0.2.${100 + at}`
const vips: readonly string[] = [...ways.map((_, at) => vipOf(at)), '192.0.2.10']
const calls = [
  'check_lvs_director',
  `check_lvs_realserver -p 80 -p 81 -p 82 -p 83 --vip ${vips.join(' --vip ')}`,
]

/** Port 80 has an enabled unit, 81 a socket of systemd, 82 a disabled unit, and keepalived starts the unit of 83. */
const services = String.raw`
for port in 80 82 83; do
  printf '[Service]\nExecStart=busybox httpd -f -p %s\n[Install]\nWantedBy=multi-user.target\n' $port >/etc/systemd/system/web$port.service
done
printf '[Socket]\nListenStream=81\nAccept=yes\n[Install]\nWantedBy=sockets.target\n' >/etc/systemd/system/web81.socket
printf '[Service]\nExecStart=busybox httpd -i\n' >/etc/systemd/system/web81@.service
cat >/etc/keepalived/keepalived.conf <<END
vrrp_instance VI_1 {
    interface eth0
    virtual_router_id 1
    advert_int 0.1
    version 3
    notify_master "/usr/bin/systemctl start web83" root
    virtual_ipaddress {
        198.51.100.1
    }
}
END
systemctl -q enable web80 web81.socket
systemctl -q disable keepalived
echo net.ipv4.conf.all.arp_announce = 1 >>/etc/sysctl.conf
sed -i 's/$/\r/' /etc/init.d/lvs_real
echo /etc/init.d/lvs_real start >>/etc/rc.local
echo true >>/etc/rc.local`

const byHand = `systemctl start keepalived web82 web83
tr -d '\\r' </etc/init.d/lvs_real | bash -s start
${vips.map(vip => `ip address replace ${vip} dev lo`).join('\n')}`

/** The names of the facts that hold on the host. */
async function listLive(host: BootedHost): Promise<string[]> {
  // cron does not tell systemd when its jobs end.
  const job: string = vipOf(ways.findIndex(({ title }) => title === 'cron'))
  await until(
    'the job of cron',
    () => host.shell(`ip address show to ${job} | grep inet`).catch(() => undefined),
    30,
  )
  const shown: string = await host.shell(String.raw`ip -4 -o address show | grep -oP 'inet \K192[0-9.]*'
    ss -Hlnt 'sport != 22' | sed -E 's/.*:([0-9]+) .*/TCP \1/'
    ! systemctl -q is-active keepalived || echo keepalived
    sysctl net.ipv4.conf.all.arp_ignore net.ipv4.conf.all.arp_announce | sed -nE 's/(ignore) = 1|(announce) = 2/\1\2/p'`)
  return shown.trim().split('\n').toSorted()
}

need(...bootNeeds)('a host with systemd, and an agent without root', () => {
  const stack = new AsyncDisposableStack()
  let host: BootedHost
  let afterBoot: string[]
  let answer: ParsedBootAnswer

  beforeAll(async () => {
    host = await stack.use(new Network(systemd, { host: '192.0.2.2' })).boot('host')
    writeFileSync(host.path('/etc/init.d/lvs_real'), writeVipScript('192.0.2.10'), { mode: 0o755 })
    const setups: string[] = ways.map(({ setup }, at) => `vip=${vipOf(at)} name=way${at}\n${setup}`)
    await host.shell([helpers, ...setups, services].join('\n'))
    await host.reboot()
    afterBoot = await listLive(host)
    await host.shell(byHand)
    answer = await askAgent(host, calls)
  }, 600_000)
  afterAll(() => stack.disposeAsync(), 120_000)

  test.each(ways.map((way, at) => ({ ...way, vip: vipOf(at) })))(
    '$title: $effect',
    ({ vip, effect, reason }) => {
      const fact = answer.facts.find(({ name }) => name === vip)
      expect([fact?.effect, fact?.obstacle?.reason]).toEqual([effect, reason])
    },
  )

  test('the agent names exactly those facts as restored that the boot has brought', () => {
    // keepalived would start this one, but is disabled itself.
    const restored = answer.facts.filter(({ effect, name }) => effect === 'restored' && name !== 'TCP 83')
    expect(restored.map(({ name }) => name).toSorted()).toEqual(afterBoot)
  })

  test('the VIP script with line ends of Windows loses the VIP and both settings', () => {
    const lost = answer.facts.filter(({ obstacle }) => obstacle?.name === '/etc/init.d/lvs_real')
    expect(lost.map(({ name, effect }) => `${name} ${effect}`)).toEqual([
      '192.0.2.10 lost',
      'net.ipv4.conf.all.arp_ignore lost',
      'net.ipv4.conf.all.arp_announce lost',
    ])
  })

  test('after the printed commands, the agent finds everything, and a second boot brings it', async () => {
    const open = answer.facts.filter(({ effect }) => effect !== 'restored')
    const commands = open.map(fact => makePermanent([fact], true)[0]?.command ?? 'ln -s /bin/bash /opt/bash')
    await host.shell([...new Set(commands), 'systemctl reset-failed'].map(cleanCommand).join('\n'), 120)
    const { facts } = await askAgent(host, calls)
    expect(facts.filter(({ effect }) => effect !== 'restored')).toEqual([])
    await host.reboot()
    await until(
      'keepalived to start its service',
      () => host.shell('ss -Hlnt | grep :83').catch(() => undefined),
      30,
    )
    expect(await listLive(host)).toEqual(facts.map(({ name }) => name).toSorted())
  }, 400_000)
})
