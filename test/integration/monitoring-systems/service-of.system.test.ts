import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { hosts, makeLan } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { master } from '../../support/vrrp.ts'
import { startIcinga } from './icinga.ts'
import { startNagios } from './nagios.ts'

const read = (file: string): string =>
  readFileSync(join(import.meta.dirname, '../../../nagios-cfg', file), 'utf8')

const [ok, unknown] = [0, 3]
const config: string = '/etc/keepalived/keepalived.conf'
/** The monitoring host has a correct file. The other host only answers ping, and on the port of ssh. */
const writeConfig: string = `cat >${config} <<'E'\n${master}\nE`

const settings = `max_check_attempts 1
check_interval 1000
active_checks_enabled 0
check_period 24x7
notification_period 24x7
contact_groups admins
}
`

need(
  'binaries',
  'root',
  'netns',
  'ping',
  'nagios4',
)('the commands of Nagios', () => {
  test('no service is OK for a host that it has not checked, but the host stays UP', async () => {
    await using lan = await makeLan()
    await lan.m.shell(writeConfig)
    await lan.d1.shell('busybox httpd -p 22')
    const services: readonly (readonly [host: string, command: string, state: number])[] = [
      ['lvs1', 'check_lvs_director', unknown],
      ['web1', 'check_lvs_realserver!-n 1', unknown],
      ['web1', 'check_lvs_realserver_alive!-n 1', ok],
      ['lvs1', 'check_keepalived_config', unknown],
      ['lvs1', 'check_ipvs_drift', unknown],
      ['lvs1', `check_keepalived_config!${config}`, ok],
      ['monitor', 'check_keepalived_config', ok],
    ]
    const defineHost = (name: string, address: string, command: string): string =>
      `define host {\nhost_name ${name}\naddress ${address}\ncheck_command ${command}\n${settings}`
    const objects: string[] = [
      defineHost('lvs1', hosts.d1[4], 'check_lvs_director'),
      defineHost('web1', hosts.d1[4], 'check_lvs_realserver!-n 1'),
      defineHost('monitor', hosts.m[4], 'check_lvs_director_alive'),
      ...services.map(
        ([host, command], at) =>
          `define service {\nhost_name ${host}\nservice_description s${at}\ncheck_command ${command}\n${settings}`,
      ),
    ]
    await using nagios = await startNagios({
      files: { 'commands.cfg': read('nagios/commands.cfg'), 'own.cfg': objects.join('') },
      host: lan.m,
      // With this setting, even a WARNING makes a host DOWN.
      settings: { use_aggressive_host_checking: '1' },
    })
    for (const { state, output } of await Promise.all([nagios.force('lvs1'), nagios.force('web1')]))
      expect([state, output]).toEqual([ok, expect.stringContaining(' OK - ')])
    const results = await Promise.all(services.map(([host], at) => nagios.force(host, `s${at}`)))
    expect(
      results.map(({ state, output }) => [
        state,
        /not checked|checked nothing else/.test(output) && state > 0,
      ]),
    ).toEqual(services.map(([, , state]) => [state, state === unknown]))
  })
})

need(
  'binaries',
  'root',
  'netns',
  'ping',
  'icinga2',
)('the commands of Icinga 2', () => {
  test('a service without an agent is not OK for another host', async () => {
    await using lan = await makeLan()
    await lan.m.shell(writeConfig)
    await lan.d1.shell('busybox httpd -p 22')
    const services: readonly (readonly [host: string, command: string, more: string, state: number])[] = [
      ['lvs1', 'lvs_keepalived_config', '', unknown],
      ['lvs1', 'lvs_director', '', unknown],
      ['lvs1', 'lvs_keepalived_config', `vars.lvs_keepalived_config_config = "${config}"`, ok],
      ['monitor', 'lvs_keepalived_config', '', ok],
    ]
    const objects: string = `object Host "lvs1" {
  address = "${hosts.d1[4]}"
  check_command = "lvs_director"
  enable_active_checks = false
  vars.lvs_director_hostname = address
}
object Host "monitor" { address = "${hosts.m[4]}"; check_command = "dummy" }
${services
  .map(
    ([host, command, more], at) =>
      `object Service "s${at}" { host_name = "${host}"; check_command = "${command}"; enable_active_checks = false; ${more} }`,
  )
  .join('\n')}`
    const files = { 'conf.d/commands.conf': read('icinga2/lvs-commands.conf'), 'conf.d/own.conf': objects }
    await using icinga = await startIcinga({ files, host: lan.m })
    expect((await icinga.force('lvs1')).output).toContain(' OK - ')
    const results = await Promise.all(services.map(([host], at) => icinga.force(host, `s${at}`)))
    expect(
      results.map(({ state, output }) => [
        state,
        /not checked|checked nothing else/.test(output) && state > 0,
      ]),
    ).toEqual(services.map(([, , , state]) => [state, state === unknown]))
  })
})
