import { expect, test } from 'vitest'
import { renderFiles } from '../../../lib/cluster/commands/objects/write/render.ts'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { hosts, makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { checks, siteOf, sourceOf } from '../../support/plan.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'
import { vrrpConfig } from '../../support/vrrp.ts'
import type { Alarm } from './alarms.ts'
import { startIcinga } from './icinga.ts'
import { startNagios } from './nagios.ts'
import { linkPlugins } from './plugins.ts'
import { serve } from './scene.ts'

/** Nagios's macros for single hosts cannot name this one. */
const realServer = `shop-rs-${hosts.r1[6]}`
const days = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday']

/**
 * shop serves its clients, but has no agents. No host of gone exists, so the monitoring system calls its VIP unreachable.
 * @param second its length in the site file
 */
function render(
  format: 'nagios' | 'icinga2',
  folder: TemporaryDirectory,
  second: number,
): Record<string, string> {
  const check = (seconds: number) =>
    `{ interval: ${seconds * second}, retry: ${seconds * second}, attempts: 1 }`
  const virtualServer = `virtual_server ${vips[6]} 5300 {\n protocol UDP\n lb_algo rr\n lb_kind DR\n real_server ${hosts.r1[6]} 5300 {\n }\n}\n`
  const clusters = [
    {
      name: 'shop',
      address: hosts.d1[4],
      vip: vips[4],
      more: virtualServer,
      yaml: `mode: cluster
check: ${check(1_000)}
vips: { "${vips[6]}": { ping: false } }
notify: { template: mail, redundancy: { period: morning, contacts: { users: [on-call] }, check: ${check(8)} } }`,
    },
    { name: 'gone', address: '192.0.2.201', vip: '192.0.2.200', more: '', yaml: `check: ${check(30)}` },
  ]
  const files = clusters.flatMap(({ name, address, vip, more, yaml }) => {
    const config = vrrpConfig({ state: 'MASTER', priority: 150, addresses: [vip] }) + more
    const director = { name: `${name}1`, address, config: folder.write(`${name}.conf`, config) }
    const text = `cluster: ${name}\ncontacts: { users: [on-call] }\nservices: { "${vip}:80": {} }\ndirectors: [${JSON.stringify(director)}]\n${yaml}\n`
    const plan = makeClusterPlan([sourceOf(config, director)], siteOf(text), {
      site: folder.write(`${name}.yaml`, text),
    })
    return renderFiles(format, plan, siteOf(text), checks)
  })
  return Object.fromEntries(files.map(({ path, text }) => [path, text]))
}

need(
  'nagios4',
  'icinga2',
  'nrpe',
  'netns',
  'busybox',
  'binaries',
  'reachable',
)('the services for the whole cluster', () => {
  test('wait for their hours, know a downtime, and notify behind directors that are down', async () => {
    await using lan = await makeLan()
    using folder = makeDirectory()
    await lan.d1.shell(`ip address add ${vips[4]}/32 dev eth0`)
    await serve(lan.d1)
    // Nagios knows only whole minutes. The period includes the next day, because the test may run at midnight.
    const morning = new Date(Math.ceil((Date.now() + 30_000) / 60_000) * 60_000)
    const hours = [
      [days[morning.getUTCDay()], `${morning.toISOString().slice(11, 16)}-24:00`],
      [days[(morning.getUTCDay() + 1) % 7], '00:00-24:00'],
    ]
    const common = { host: lan.m, plugins: linkPlugins(folder) }
    await using nagios = await startNagios({
      ...common,
      files: {
        ...render('nagios', folder, 60),
        'own.cfg': `define timeperiod {\n timeperiod_name morning\n alias morning\n${hours.map(each => ` ${each.join(' ')}\n`).join('')}}\n`,
      },
      settings: { use_timezone: 'UTC' },
    })
    const own = `object TimePeriod "morning" { ranges = { ${hours.map(([day, time]) => `${day} = "${time}"`).join(', ')} } }
object Host "app9" { check_command = "dummy"; vars.lvs_back_end_of = "shop" }
template Notification "mail" { command = "alarm-service"; interval = 0 }
apply Notification "usual" to Service {
  import "mail"
  users = host.vars.notification.mail.users
  assign where host.vars.notification.mail
}`
    const files = Object.entries({ ...render('icinga2', folder, 1), 'own.conf': own })
    await using icinga = await startIcinga({
      ...common,
      files: Object.fromEntries(files.map(([path, text]) => [`conf.d/${path}`, text])),
    })

    const now = Math.floor(Date.now() / 1000)
    nagios.command(`SCHEDULE_HOST_DOWNTIME;${realServer};${now};${now + 900};1;0;900;test;work`)
    const downtime = { start_time: now, end_time: now + 900, author: 'test', comment: 'work' }
    for (const host of [realServer, 'app9'])
      await icinga.act('schedule-downtime', { type: 'Host', host, ...downtime })

    const problemsOf = (alarms: readonly Alarm[], host: string) =>
      alarms.flatMap(each =>
        each.type === 'PROBLEM' && each.host === host ? `${each.service} ${each.state}` : [],
      )
    const watch = async ({ alarms }: { alarms(): Alarm[] }) => {
      await until('the alarm of shop', () => problemsOf(alarms(), 'shop-cluster')[0], 180)
      expect(Date.now(), JSON.stringify(alarms())).toBeGreaterThanOrEqual(morning.getTime())
      await until('the alarm of gone', () => problemsOf(alarms(), 'gone-cluster')[0], 120)
      expect(problemsOf(alarms(), 'shop-cluster')).toEqual(['Redundancy UNKNOWN'])
      expect(problemsOf(alarms(), 'gone-cluster')).toEqual(['Clients CRITICAL'])
    }
    await Promise.all([nagios, icinga].map(watch))
    const planned = `Planned: NRPE gets no results from ${hosts.r1[6]}`
    expect((await nagios.force('shop-cluster', 'Redundancy')).more).toContain(planned)
    const { output, command } = await icinga.force('shop-cluster', 'Redundancy')
    expect(output).toContain(planned)
    expect(`${command}`).toContain(`1,1 ${realServer},app9`)
  }, 400_000)
})
