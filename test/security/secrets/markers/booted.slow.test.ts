import { readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse, stringify } from 'yaml'
import { type Answers, password, typeAsAdmin } from '../../../docs/admin.ts'
import { printedStep } from '../../../docs/guide.ts'
import { type LvsCluster, lvsNeeds, makeLvsCluster } from '../../../docs/lvs-cluster.ts'
import { checkOnce, nagios, readServices } from '../../../docs/monitoring-system.ts'
import type { Host } from '../../../support/hosts/host.ts'
import type { BootedHost } from '../../../support/hosts/systemd.ts'
import { need } from '../../../support/need.ts'
import { until } from '../../../support/until.ts'
import { breakConfig, haproxyCfg, keepalivedConf, siteOptions, webServer } from './files.ts'
import { listLeaks } from './markers.ts'
import {
  capture,
  type Emitted,
  keepFiles,
  moreOnMonitor,
  onDirector,
  onMonitor,
  runAll,
  site,
} from './play.ts'

const write = (host: Host, path: string, text: string): Promise<string> =>
  host.shell(`umask 077; cat >${path} <<'END'\n${text}\nEND`)

const answers: Answers = [
  [/continue\? \[Y\/n\] $/, 'y'],
  [/\(yes\/no\S*\)\? $/, 'yes'],
]

const ofAgents: string =
  '/etc/lvs-checks* /var/cache/lvs-checks* /var/tmp/lvs-checks* /var/lib/lvs-checks* ~lvs-checks'
const ofMonitor: string = `${ofAgents} /run/out /run/lvs-checks* /etc/nagios4/conf.d /var/lib/nagios4 /var/log/nagios4 /var/cache/nagios4`

/** Writes the files with the markers, and returns the keepalived.conf of each director. */
async function plantMarkers({ monitor, directors, realServers }: LvsCluster): Promise<string[]> {
  const configs: string[] = directors.map(({ name }, at) => keepalivedConf(name, 150 - 50 * at))
  for (const host of realServers) {
    await write(host, '/etc/nginx/nginx.conf', webServer.replace('/run/web.pid', '/run/nginx.pid'))
    await host.shell('systemctl restart nginx')
  }
  for (const [at, host] of directors.entries()) {
    await write(host, '/etc/keepalived/keepalived.conf', configs[at] ?? '')
    await write(host, '/etc/haproxy/haproxy.cfg', haproxyCfg)
    await host.shell('systemctl restart keepalived haproxy', 120)
  }
  const fetch = () =>
    monitor.shell('timeout 10 busybox wget -qO- http://192.0.2.10:81/').catch(() => undefined)
  await until('the VIP to answer', fetch, 120)
  return configs
}

async function typeAndKeep(emitted: Emitted, monitor: BootedHost, lines: string): Promise<string> {
  const { screen } = await typeAsAdmin(monitor, lines, answers)
  emitted.set(`${emitted.size}: ${lines}`, screen)
  return screen
}

async function installNagios(emitted: Emitted, monitor: BootedHost): Promise<void> {
  await typeAndKeep(emitted, monitor, printedStep(2, 'nagios4'))
  await monitor.shell(`${nagios.connect}\nsystemctl restart nagios4; mkdir /run/out`)
}

need(...lvsNeeds, 'tcpdump')('booted hosts with IPVS, and a marker in each place for a secret', () => {
  test('the setup, Nagios, serve and the privileged helper repeat none', { timeout: 3_000_000 }, async () => {
    await using cluster = await makeLvsCluster()
    const { monitor, directors, realServers } = cluster
    const configs: string[] = await plantMarkers(cluster)
    using packets = await capture(monitor)
    const emitted: Emitted = new Map()
    const type = (lines: string): Promise<string> => typeAndKeep(emitted, monitor, lines)
    await installNagios(emitted, monitor)
    const setUp = async () =>
      (await type(printedStep(3, 'setup'))).includes('Nagios has got a result') || undefined
    await until('the setup', setUp, 600)
    const [written, added] = [readFileSync(monitor.path(site), 'utf8'), siteOptions].map(text => parse(text))
    // Without an entry, this service only connects.
    delete written.services['192.0.2.10:81']
    writeFileSync(
      monitor.path(site),
      stringify({ ...written, ...added, services: { ...written.services, ...added.services } }),
    )
    await monitor.shell(`chgrp nagios ${site}; chmod 640 ${site}`)
    await until('the second setup', setUp, 600)

    const play = async (phase: string): Promise<Map<string, number>> => {
      const states = new Map<string, number>()
      for (const name of (await readServices(monitor, nagios)).keys())
        if (/!(?:TCP \d+|Clients|Redundancy|IPVS table)$/.test(name))
          states.set(name.replace(/.*vip.*!/, ''), (await checkOnce(monitor, nagios, name)).state)
      await runAll(emitted, phase, monitor, [...onMonitor, ...moreOnMonitor])
      await runAll(emitted, phase, directors[0] ?? expect.fail(), onDirector)
      await keepFiles(emitted, phase, monitor, ofMonitor)
      for (const host of [...directors, ...realServers]) await keepFiles(emitted, phase, host, ofAgents)
      emitted.set(
        `${phase}: the journal and the processes`,
        await monitor.shell('journalctl; cat /proc/*/cmdline || :'),
      )
      return states
    }
    const healthy = await play('healthy')
    expect.soft([80, 81, 82, 83, 84].map(port => healthy.get(`TCP ${port}`))).toEqual([0, 0, 0, 0, 0])

    await realServers[1]?.shell(': >/run/sick')
    const isRemoved = () => directors[0]?.shell('! ipvsadm -Sn | grep 192.0.2.22:81').catch(() => undefined)
    await until('the director to remove web2', isRemoved, 120)
    const status: string = await type('sudo lvs-checks status -v')
    expect.soft(status).toMatch(/web2 .* is down in .*\/health\/… answers 500/)

    await realServers[1]?.shell(': >/run/failing')
    await write(
      directors[1] ?? expect.fail(),
      '/etc/keepalived/keepalived.conf',
      breakConfig(configs[1] ?? ''),
    )
    await play('failing')
    await type('lvs-checks setup lvs1 lvs2 --real-servers --cluster shop --undo')
    packets.keep(emitted)

    expect.soft(listLeaks(emitted)).toEqual([])
    expect.soft([...emitted].filter(([, text]) => text.includes(password))).toEqual([])
    expect(await monitor.shell('ls /etc/nagios4/conf.d')).not.toContain('lvs-shop')
  })

  test('the setup of the six checks, NRPE and Nagios repeat none', { timeout: 3_000_000 }, async () => {
    await using cluster = await makeLvsCluster()
    const { monitor, directors, realServers } = cluster
    const configs: string[] = await plantMarkers(cluster)
    const emitted: Emitted = new Map()
    await installNagios(emitted, monitor)
    const setUp = (more: string = ''): Promise<string> =>
      typeAndKeep(emitted, monitor, `lvs-checks setup lvs1 lvs2 --cluster shop --classic ${more}`)
    await setUp('--package nagios-plugins-lvs_*.deb')
    const { services } = parse(siteOptions)
    delete services['192.0.2.10:8080']
    const path: string = monitor.path(site)
    writeFileSync(path, stringify({ ...parse(readFileSync(path, 'utf8')), services }))
    await monitor.shell(`chgrp nagios ${site}; chmod 640 ${site}`)
    await setUp('--dry-run')
    await setUp()

    const play = async (phase: string): Promise<Map<string, number>> => {
      const states = new Map<string, number>()
      for (const name of (await readServices(monitor, nagios)).keys())
        if (
          /!(?:(?:Pool )?TCP \d+|Health checks|Director|IPVS table|keepalived.conf|Configuration)$/.test(name)
        )
          states.set(name.replace(/.*vip.*!/, ''), (await checkOnce(monitor, nagios, name)).state)
      await keepFiles(emitted, phase, monitor, ofMonitor)
      for (const host of [...directors, ...realServers])
        await keepFiles(
          emitted,
          phase,
          host,
          '/etc/lvs-checks* /var/tmp/lvs-checks* /etc/nagios /etc/sudoers.d',
        )
      return states
    }
    const healthy = await play('healthy')
    expect
      .soft(
        [80, 83].map(port => healthy.get(`TCP ${port}`)),
        [...emitted.values()][3],
      )
      .toEqual([0, 0])

    await realServers[1]?.shell(': >/run/sick; : >/run/failing')
    const isRemoved = () => directors[0]?.shell('! ipvsadm -Sn | grep 192.0.2.22:81').catch(() => undefined)
    await until('the director to remove web2', isRemoved, 120)
    await write(
      directors[1] ?? expect.fail(),
      '/etc/keepalived/keepalived.conf',
      breakConfig(configs[1] ?? ''),
    )
    expect.soft((await play('failing')).get('lvs2!keepalived.conf')).toBeGreaterThan(0)
    await setUp('--dry-run')
    await setUp('--undo')

    expect.soft(listLeaks(emitted)).toEqual([])
    expect.soft([...emitted].filter(([, text]) => text.includes(password))).toEqual([])
  })
})
