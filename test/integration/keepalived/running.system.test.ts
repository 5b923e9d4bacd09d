import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { Host } from '../../support/hosts/host.ts'
import { answersFor, hosts, makeLan, take, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { sceneNeeds, see } from '../../support/scene.ts'
import { until } from '../../support/until.ts'
import { ask } from '../../support/verdict.ts'
import { master, startKeepalived, startPair, untilBound, vrrpConfig } from '../../support/vrrp.ts'

const path: string = '/etc/keepalived/keepalived.conf'
const both: string[] = Object.values(vips)
const withVmacs = (config: string): string =>
  config.replaceAll('interface eth0', 'interface eth0\n  use_vmac').replaceAll('router_id 52', 'router_id 51')
const masterOf = (...addresses: string[]): string => vrrpConfig({ state: 'MASTER', priority: 150, addresses })

/** The check only believes a process of keepalived that has outlived its start. */
function untilConfig(host: Host, words: string) {
  return until(`check_keepalived_config to report "${words}"`, async () => {
    const verdict = await ask(host, 'check_keepalived_config', [])
    return verdict.stdout.includes(words) ? verdict : undefined
  })
}

need(...sceneNeeds, 'macvlan')('what runs outranks what the file implies', () => {
  test.concurrent('an IPv4 and an IPv6 instance with vmacs share a virtual_router_id', async () => {
    await using lan = await makeLan()
    const { d1, m } = lan
    await startKeepalived(d1, withVmacs(master))
    await untilBound(true, both, d1)
    expect(await answersFor(m, vips[6])).toEqual(['00:00:5e:00:02:33'])
    const argv = ['--no-log']
    await see('dual-stack', d1, 'check_lvs_director', argv, { state: 'OK', names: ['VI_2 MASTER'] })
  })

  test.concurrent('unicast adverts of IPv6 need no link-local address', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    await d1.shell('ip -6 address flush dev eth0 scope link')
    const unicast: string = `unicast_src_ip ${hosts.d1[6]}\n  unicast_peer {\n    ${hosts.d2[6]}\n  }\n  priority`
    await startKeepalived(d1, masterOf(vips[6]).replace('priority', unicast))
    await untilBound(true, [vips[6]], d1)
    await see('without-link-local', d1, 'check_lvs_director', ['--no-log'], { state: 'OK' })
  })

  test.concurrent('a vmac keeps its name at a reload', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    const keepalived = await startKeepalived(d1, withVmacs(masterOf(vips[6])))
    await untilBound(true, [vips[6]], d1)
    await keepalived.reload(withVmacs(master))
    await untilBound(true, both, d1)
    expect(await d1.shell(`ip -br address show to ${vips[4]}`)).toContain('vrrp1.51')
    await d1.shell('sysctl -w net.ipv4.conf.vrrp1/51.rp_filter=1')
    await see('renamed-vmac', d1, 'check_lvs_director', ['--no-log'], {
      state: 'CRITICAL',
      rule: 'vmac-setting',
      names: ['vrrp1.51'],
    })
  })

  test.concurrent('a VIP of another subnet is on the link of the directors', async () => {
    await using lan = await makeLan()
    const { d1, d2, x, m } = lan
    const far: string[] = ['198.51.100.10', '2001:db8:1::10']
    for (const each of [d1, d2])
      await each.shell(`ip route add default via ${hosts.m[4]}; ip route add default via ${hosts.m[6]}`)
    await startPair(lan, far)
    const argv = ['--config', path, '--director', `d1=${hosts.d1.mac}`, '-t', '20']
    await see('other-subnet', d2, 'check_vip_conflict', argv, { state: 'OK', names: ['2 VIPs', 'd1'] })
    await take(x, '198.51.100.10')
    await see('other-subnet-twice', d2, 'check_vip_conflict', argv, {
      state: 'CRITICAL',
      rule: 'address-conflict',
      names: [hosts.x.mac],
    })

    // As in a cloud, only the router answers.
    await x.shell('ip address del 198.51.100.10/32 dev eth0')
    await d1.shell('sysctl -w net.ipv4.conf.all.arp_ignore=8')
    await take(m, '198.51.100.10')
    await see('behind-a-router', d2, 'check_vip_conflict', [...argv, '-4'], {
      state: 'OK',
      names: ['no director answers on eth0'],
    })
  })

  test.concurrent('a fatal mistake is a risk for the next start until keepalived reads it', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    const keepalived = await startKeepalived(d1, master)
    await untilBound(true, both, d1)
    writeFileSync(d1.path(path), master.replace('  virtual_router_id 51\n', ''))
    expect((await untilConfig(d1, 'risk for the next start')).state).toBe('CRITICAL')
    await keepalived.stop()
    const stopped = await see('fatal', d1, 'check_keepalived_config', [], {
      state: 'CRITICAL',
      rule: 'vrrp-stops',
    })
    expect(stopped.stdout).not.toContain('risk for the next start')
  })

  test.concurrent('a script that usually fails works, because its user owns the process', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    await d1.shell('setpriv --reuid nobody sleep 600 >/dev/null 2>&1 &')
    const script: string = 'vrrp_script chk {\n  script "/usr/bin/pkill -0 sleep"\n  user nobody\n}\n'
    const tracking: string = masterOf(vips[4]).replace('priority', 'track_script {\n    chk\n  }\n  priority')
    await startKeepalived(d1, script + tracking)
    await untilBound(true, [vips[4]], d1)
    expect((await untilConfig(d1, 'this one works')).state).toBe('OK')
    await d1.shell('kill $(pgrep -u nobody -x sleep)')
    await untilBound(false, [vips[4]], d1)
    await see('signal', d1, 'check_keepalived_config', [], {
      state: 'CRITICAL',
      rule: 'script-may-not-signal',
    })
  })

  test.concurrent('new connections outrank the rules of a real server, but old ones do not', async () => {
    await using lan = await makeLan()
    const { r1, m } = lan
    await m.shell(`ip route add ${vips[4]} via ${hosts.r1[4]}`)
    await r1.shell('busybox httpd -p 80 -h /run')
    await m.shell(
      `while :; do { echo 'GET / HTTP/1.0'; echo; sleep 0.1; } | busybox nc -w 1 ${vips[4]} 80; done >/dev/null 2>&1 &`,
    )
    const argv = ['--vip', vips[4], '-p', '80', '--method', 'TUN']
    await until('clients', async () =>
      (await r1.shell('ss -Htn state time-wait')) === '' ? undefined : true,
    )
    await see('without-tunnel', r1, 'check_lvs_realserver', argv, {
      state: 'WARNING',
      rule: 'tunnel-down',
      names: [`clients connect to ${vips[4]}:80`],
    })
    await m.shell(`ip route replace blackhole ${vips[4]}`)
    await see('without-clients', r1, 'check_lvs_realserver', argv, { state: 'CRITICAL', rule: 'tunnel-down' })
  })
})
