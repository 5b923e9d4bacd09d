import { expect, test } from 'vitest'
import { lvsNeeds, makeLvsCluster } from '../../docs/lvs-cluster.ts'
import type { Host } from '../../support/hosts/host.ts'
import { icingaDirectorRootOf } from '../../support/icinga-director-root.ts'
import { need } from '../../support/need.ts'
import { Master, readBlock } from './master.ts'

const directorServices: readonly string[] = ['Director', 'IPVS table', 'VIP holders']

/** lvs1 and web1 have the Icinga agent, while lvs2 and web2 have NRPE. */
const services: Readonly<Record<string, readonly string[]>> = {
  lvs1: directorServices,
  lvs2: directorServices,
  web1: ['Real server'],
  web2: ['Real server'],
  vip: ['Ping', 'HTTP'],
}
const healthy: Readonly<Record<string, number>> = Object.fromEntries(
  Object.entries(services).flatMap(([host, names]) => names.map(name => [`${host}!${name}`, 0])),
)

/** If they reached the commands, the services would stay OK without keepalived or nginx. */
const misleading = {
  lvs_director_hostname: '192.0.2.2',
  lvs_director_port: '22',
  lvs_realserver_hostname: '192.0.2.22',
  lvs_realserver_local_service: ['192.0.2.21:22'],
  lvs_ipvs_drift_table: '/dev/null',
  vip_conflict_hostname: ['192.0.2.2'],
}

/** The monitoring host serves the binary of its package. */
const copyBinary = `busybox wget -qO /usr/local/bin/lvs-checks http://192.0.2.100:8080/lvs-checks
chmod 755 /usr/local/bin/lvs-checks
${readBlock('On each host without the package')}`

async function addNrpe(host: Host): Promise<void> {
  await host.shell(`DEBIAN_FRONTEND=noninteractive apt-get install -qq nagios-nrpe-server
cat >/etc/nagios/nrpe.d/lvs.cfg <<END
allowed_hosts=192.0.2.100
command[check_lvs_director]=/usr/lib/nagios/plugins/check_lvs_director
command[check_ipvs_drift]=/usr/lib/nagios/plugins/check_ipvs_drift
command[check_vip_conflict]=/usr/lib/nagios/plugins/check_vip_conflict --config /etc/keepalived/keepalived.conf
command[check_lvs_realserver]=/usr/lib/nagios/plugins/check_lvs_realserver --vip 192.0.2.10 -p 80
END
systemctl restart nagios-nrpe-server`)
}

need(...lvsNeeds, 'icingaDirector12')('the basket of the package, on a cluster with IPVS', () => {
  test('all services are OK, and each fault alarms on its host', { timeout: 3_000_000 }, async () => {
    await using cluster = await makeLvsCluster({ root: icingaDirectorRootOf('debian-12').path })
    const { monitor, directors, realServers } = cluster
    const [lvs1, lvs2, web1, web2] = [...directors, ...realServers] as [Host, Host, Host, Host]
    const master = await Master.setUp(monitor)
    expect(
      await master.query("SELECT object_type FROM icinga_command WHERE object_name = 'lvs_director'"),
    ).toEqual(['external_object'])

    await monitor.shell('systemd-run busybox httpd -f -p 8080 -h /usr/lib/nagios/plugins')
    await Promise.all([master.addAgent(lvs1), master.addAgent(web1), addNrpe(lvs2), addNrpe(web2)])
    await Promise.all([lvs1, lvs2, web1, web2].map(host => host.shell(copyBinary)))
    await lvs1.shell(readBlock('On each director'))
    await lvs2.shell(readBlock('On each director').replace('icinga2', 'nagios-nrpe-server'))

    const restore = `cd /usr/share/doc/nagios-plugins-lvs/examples/icinga-director
${readBlock('On the host with Icinga Web, in the directory of the basket')}`
    await monitor.shell(restore + readBlock('On the host with Icinga Web'))
    const agent = { has_agent: true, accept_config: true, master_should_connect: false }
    await master.create('host', 'lvs1', {
      ...agent,
      imports: ['site', 'LVS director host'],
      address: '192.0.2.2',
      vars: misleading,
    })
    await master.create('host', 'web1', {
      ...agent,
      imports: ['site', 'LVS real server host'],
      address: '192.0.2.21',
      vars: { ...misleading, lvs_realserver_vip: ['192.0.2.10'], lvs_realserver_port: ['80'] },
    })
    await master.create('host', 'vip', { imports: ['site', 'LVS VIP host'], address: '192.0.2.10' })
    for (const [host, address] of Object.entries({ lvs2: '192.0.2.3', web2: '192.0.2.22' })) {
      await master.create('host', host, { imports: ['site'], address })
      for (const name of services[host] ?? [])
        await master.create('service', name, { host, imports: [`LVS ${name} by NRPE`] })
    }
    await monitor.shell(restore)
    expect(await master.deploy()).toBeUndefined()

    const results = await master.expectStates(healthy)
    expect(results).toMatchObject({
      'lvs1!Director': { source: 'lvs1', argv: [], output: expect.stringContaining('MASTER') },
      'lvs1!IPVS table': { source: 'lvs1', argv: [] },
      'lvs1!VIP holders': { source: 'lvs1', argv: ['--config', '/etc/keepalived/keepalived.conf'] },
      'lvs2!Director': { source: 'monitor', output: expect.stringContaining('BACKUP') },
      'web1!Real server': { source: 'web1', argv: ['--port', '80', '--vip', '192.0.2.10'] },
      'vip!HTTP': { source: 'monitor', argv: ['--IP-address', '192.0.2.10'] },
    })

    await web1.shell('systemctl stop nginx')
    await master.expectStates({
      ...healthy,
      'web1!Real server': 2,
      'lvs1!IPVS table': 1,
      'lvs2!IPVS table': 1,
    })
    await web1.shell('systemctl start nginx')

    await lvs2.shell('ip address add 192.0.2.10/32 dev eth0')
    await master.expectStates({ 'lvs1!VIP holders': 2, 'lvs2!VIP holders': 2 }, 'some')
    await lvs2.shell('ip address delete 192.0.2.10/32 dev eth0')

    await Promise.all(directors.map(host => host.shell('systemctl stop keepalived')))
    await master.expectStates(
      { 'lvs1!Director': 2, 'lvs2!Director': 2, 'vip!Ping': 2, 'vip!HTTP': 2, 'web1!Real server': 0 },
      'some',
    )
  })
})
