import { writeFileSync } from 'node:fs'
import { test } from 'vitest'
import { makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { sceneNeeds, see } from '../../support/scene.ts'
import { master, startPair, untilBound } from '../../support/vrrp.ts'

const silent = { state: 'UNKNOWN', rule: 'log-silent' } as const
const options = ['--log', '/var/log/messages']

need(...sceneNeeds)('a log that nobody writes any more', () => {
  test.concurrent('the disk is full, or the syslog daemon has ended', async () => {
    await using lan = await makeLan()
    const { d1, d2 } = lan
    const pair = await startPair(lan)
    await see('log-written', d1, 'check_lvs_director', options, { state: 'OK' })

    await d1.shell(`mount -o remount,size=1M /var/log
      dd if=/dev/zero of=/var/log/fill bs=4k 2> /dev/null || true`)
    await see('log-disk-full', d1, 'check_lvs_director', options, {
      ...silent,
      names: ['/var/log', 'full'],
      hint: 'df -h /var/log',
    })
    await d1.shell('rm /var/log/fill')
    await see('log-disk-cleaned', d1, 'check_lvs_director', options, { state: 'OK' })

    await d2.shell('kill $(cat /run/syslogd.pid)')
    await see('log-daemon-ended', d2, 'check_lvs_director', options, {
      ...silent,
      names: ['/dev/log'],
      hint: 'systemctl restart rsyslog',
    })
    // The roles change, but the log still shows the old ones: they must not count.
    await pair.d1.stop()
    await untilBound(true, Object.values(vips), d2)
    await see('log-outdated', d2, 'check_lvs_director', options, silent)
  })

  test.concurrent('a file with the console of keepalived needs no syslog daemon', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    writeFileSync(d1.path('/etc/keepalived/keepalived.conf'), master)
    await d1.shell(`kill $(cat /run/syslogd.pid)
      keepalived --vrrp --dont-fork --log-console --log-detail >/var/log/console 2>&1 &`)
    await untilBound(true, Object.values(vips), d1)
    await see('log-of-console', d1, 'check_lvs_director', ['--log', '/var/log/console'], { state: 'OK' })
  })
})
