import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { makeHost } from '../../support/hosts/namespaces.ts'
import { need } from '../../support/need.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { verifyIcinga } from './icinga.ts'
import { verifyNagios } from './nagios.ts'
import { startNrpe } from './nrpe.ts'

const read = (path: string): string =>
  readFileSync(join(import.meta.dirname, '../../../nagios-cfg', path), 'utf8')

/** The files of the example for one program, by their names after a prefix. */
function readExample(folder: string, prefix: string = ''): Record<string, string> {
  const names: string[] = readdirSync(join(import.meta.dirname, '../../../nagios-cfg/example', folder))
  return Object.fromEntries(names.map(name => [prefix + name, read(`example/${folder}/${name}`)]))
}

// The packages install their own commands, so the example must be valid beside them.
need(
  'nagios4',
  'icinga2',
  'nrpe',
  'netns',
  'reachable',
)('nagios-cfg/example', () => {
  test.concurrent('Nagios accepts its files', async ({ expect }) => {
    const files = { ...readExample('nagios'), 'package.cfg': read('nagios/commands.cfg') }
    const { isGood, complaints, run } = await verifyNagios({ files })
    expect({ isGood, complaints }, run.stdout).toEqual({ isGood: true, complaints: [] })
    expect(run.stdout).toContain('Checked 6 hosts.')
    expect(run.stdout).toMatch(/Checked [1-9]\d* service dependencies/)
  })

  test.concurrent('Icinga 2 accepts its files', async ({ expect }) => {
    const files = {
      ...readExample('icinga2', 'conf.d/'),
      'conf.d/package.conf': read('icinga2/lvs-commands.conf'),
    }
    const { isGood, complaints, run } = await verifyIcinga({ files })
    expect({ isGood, complaints }, run.stdout).toEqual({ isGood: true, complaints: [] })
    expect(run.stdout).toContain('Instantiated 6 Hosts.')
    expect(run.stdout).toMatch(/Instantiated \d+ Dependencies\./)
  })

  test.for([
    ['lvs1', ['check_lvs_director', 'check_ipvs_drift', 'check_keepalived_config', 'check_vip_conflict']],
    ['lvs2', ['check_lvs_director', 'check_ipvs_drift', 'check_keepalived_config', 'check_vip_conflict']],
    ['web1', ['check_lvs_realserver']],
    ['web2', ['check_lvs_realserver']],
  ] as const)(
    'NRPE on %s starts the check of each service for the monitoring host',
    async ([name, checks]) => {
      await using host = await makeHost(name)
      using plugins = makeDirectory()
      for (const check of checks) plugins.write(check, `#!/bin/sh\necho ${check}\n`, 0o755)
      await host.shell(`ip address add 192.0.2.100/32 dev lo
      chmod 755 ${plugins.path}; cp /usr/lib/nagios/plugins/check_nrpe ${plugins.path}
      mount --bind ${plugins.path} /usr/lib/nagios/plugins`)
      const files = { 'lvs.cfg': read(`example/nrpe/${name}.cfg`) }
      await using nrpe = await startNrpe({ files, host, address: '192.0.2.100', port: 5666 })
      const ofHost = new RegExp(`host_name +${name}\\n[^}]*lvs_nrpe!.*!-c (\\S+)`, 'g')
      const commands = read('example/nagios/lvs-shop.cfg').matchAll(ofHost)
      const runs = await Promise.all(
        commands.map(([, command = '']) => nrpe.call(command, { inside: host.enter })),
      )
      expect(runs.map(({ stdout }) => stdout.trim())).toEqual(checks)
      expect(nrpe.log()).not.toMatch(/unknown option|error/i)
    },
  )
})
