import { spawnSync } from 'node:child_process'
import { copyFileSync, cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { main as icingaMain, makeIcinga } from '../cluster/commands/objects/publish/icinga-folder.ts'
import { makeNagios } from '../cluster/commands/objects/publish/support.ts'
import { runBinary } from '../support/binary.ts'
import { need } from '../support/need.ts'
import { clusters, fixtures, promisedReleases, siteOf } from './fixtures.ts'

const packaged = join(import.meta.dirname, '../../nagios-cfg')

/** Upgrades one cluster after the other. The monitoring system must accept each step. */
async function upgradeAll(format: string, folder: string, main: string) {
  for (const cluster of clusters) {
    const words = ['objects', format, '--offline', '--site', siteOf(cluster), '-o', folder, '--main', main]
    const { stdout } = await runBinary('lvs-checks', [...words, '--verify'])
    expect(stdout).toMatch(/^LVS OBJECTS OK/)
    expect((await runBinary('lvs-checks', [...words, '--check'])).stdout).toContain('up to date')
  }
}

need('nagios4', 'root')("Nagios with two clusters and the user's own service", () => {
  test.each(promisedReleases)('from %s', async release => {
    using nagios = makeNagios()
    cpSync(join(fixtures, release, 'nagios'), nagios.folder, { recursive: true })
    nagios.write(
      'conf.d/mine.cfg',
      `define timeperiod {\n timeperiod_name 24x7\n alias all\n}
define contactgroup {\n contactgroup_name admins\n members on-call\n}
define service {\n use lvs-mail-service\n host_name mx1\n service_description Login\n check_command check_vip_service!-u /login\n}\n`,
    )
    copyFileSync(join(packaged, 'nagios/commands.cfg'), join(nagios.folder, 'package.cfg'))
    await upgradeAll('nagios', nagios.folder, nagios.main)
    expect(nagios.verify()).toMatchObject({ exitCode: 0 })
  })
})

need('icinga2', 'root')("Icinga 2 with two clusters and the user's own service", () => {
  test.each(promisedReleases)('from %s', { timeout: 90_000 }, async release => {
    using icinga = makeIcinga()
    // The commands of the package are outside the folder of the configuration.
    using share = makeIcinga()
    const commands = share.write('lvs.conf', readFileSync(join(packaged, 'icinga2/lvs-commands.conf')))
    const includes = `include <itl>\ninclude <plugins>\ninclude "${commands}"`
    const main = icinga.write('icinga2.conf', icingaMain.replace('include <itl>', includes))
    const folder = join(icinga.path, 'conf.d')
    cpSync(join(fixtures, release, 'icinga2'), folder, { recursive: true })
    icinga.write(
      'conf.d/login.conf',
      'object Service "Login" { host_name = "lvs1"; check_command = "vip_service"; vars.vip_service_url = "/login" }\n',
    )
    await upgradeAll('icinga2', folder, main)
    const places = ['DataDir', 'CacheDir', 'LogDir'].flatMap(name => [
      '-D',
      `Configuration.${name}=${share.path}`,
    ])
    const asRoot = ['-D', 'Configuration.RunAsUser=root', '-D', 'Configuration.RunAsGroup=root']
    const verified = spawnSync('icinga2', ['daemon', '-C', '-c', main, ...places, ...asRoot], {
      encoding: 'utf8',
    })
    expect(verified.status, verified.stdout).toBe(0)
  })
})
