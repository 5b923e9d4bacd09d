import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { hosts, makeLan } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { allowKey, makeRootKey, prepareForSsh, sshNeeds, startSshd, trustHost } from '../../support/sshd.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { startNagios } from './nagios.ts'
import { startNrpe } from './nrpe.ts'
import { linkPlugins } from './plugins.ts'

const read = (file: string): string =>
  readFileSync(join(import.meta.dirname, '../../../nagios-cfg', file), 'utf8')

const commands: string = read('nagios/commands.cfg')
const names: string[] = commands.match(/(?<=command_name +)\w+_by_(?:nrpe|ssh)$/gm) ?? []

/** Only the checked host has this VIP in its keepalived.conf, and it has no keepalived. */
const config = `vrrp_instance VI_THERE {
  interface eth0
  virtual_router_id 51
  virtual_ipaddress {
    192.0.2.77
  }
}
virtual_server 192.0.2.77 80 {
  lb_kind DR
  protocol TCP
  real_server ${hosts.d1[4]} 80 {
  }
}`

const settings = `max_check_attempts 1
check_interval 1000
active_checks_enabled 0
check_period 24x7
notification_period 24x7
contact_groups admins
}
`

function defineService(name: string): string {
  const options: string = name === 'check_lvs_realserver_by_ssh' ? "--vip '192.0.2.77' -p 80" : ''
  const command: string = name.endsWith('ssh') ? `${name}!${options}!-l monitor` : name
  return `define service {\nhost_name there\nservice_description ${name}\ncheck_command ${command}\n${settings}`
}

need(
  ...sshNeeds,
  'nagios4',
  'nrpe',
)('the commands of Nagios for NRPE and ssh', () => {
  test('each runs its check on the host of the service, and none is OK if that host is unreachable', async () => {
    await using lan = await makeLan()
    const { m, d1 } = lan
    using folder = makeDirectory()
    const plugins: string = linkPlugins(folder)
    symlinkSync('/usr/lib/nagios/plugins/check_by_ssh', join(plugins, 'check_by_ssh'))
    await Promise.all([m, d1].map(prepareForSsh))
    await allowKey(d1, 'monitor', await makeRootKey(m))
    await d1.shell(`echo Authorized users only >/etc/banner; mount --bind /usr/local/bin /usr/lib/nagios/plugins
      cat >/etc/keepalived/keepalived.conf <<'E'\n${config}\nE`)
    await startSshd(d1, 'Banner /etc/banner')
    await trustHost(m, d1, hosts.d1[4])
    const files = { 'lvs.cfg': read('nrpe/lvs.cfg') }
    await using _nrpe = await startNrpe({
      files,
      host: d1,
      address: hosts.d1[4],
      port: 5666,
      allowed: hosts.m[4],
    })
    const objects = `define host {\nhost_name there\naddress ${hosts.d1[4]}\n${settings}${names.map(defineService).join('')}`
    await using nagios = await startNagios({
      files: { 'commands.cfg': commands, 'own.cfg': objects },
      host: m,
      plugins,
    })

    expect(names).toHaveLength(10)
    for (const name of names) {
      const { state, output, more } = await nagios.force('there', name)
      const service: string = name
        .replace(/^check_|_by_\w+$/g, '')
        .replace('_', ' ')
        .toUpperCase()
      expect(output).toMatch(new RegExp(`^${service} ${['OK', 'WARNING', 'CRITICAL', 'UNKNOWN'][state]} - `))
      expect(output + more).toMatch(/192\.0\.2\.77|VI_THERE|keepalived/)
    }

    await m.shell(`ip route add unreachable ${hosts.d1[4]}`)
    for (const { state, output } of await Promise.all(names.map(name => nagios.force('there', name))))
      expect(state, output).toBeGreaterThan(1)
  })
})
