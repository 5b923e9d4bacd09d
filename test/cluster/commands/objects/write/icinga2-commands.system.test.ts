import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { renderIcingaCommands } from '../../../../../lib/cluster/commands/objects/write/icinga2-commands.ts'
import { checks } from '../../../../support/contract.ts'
import { need } from '../../../../support/need.ts'
import { makeDirectory } from '../../../../support/temporary.ts'

const text = renderIcingaCommands(checks)

need('icinga2', 'root')('the real Icinga 2', () => {
  test('reads the file without a warning', () => {
    using folder = makeDirectory()
    folder.write('commands.conf', text)
    const main = folder.write(
      'icinga2.conf',
      'const PluginDir = "/usr/lib/nagios/plugins"\nconst NodeName = "test"\ninclude <itl>\ninclude <plugins>\ninclude "commands.conf"\n',
    )
    const places = ['Data', 'Log', 'Cache', 'Spool', 'InitRun'].flatMap(name => [
      '-D',
      `Configuration.${name}Dir=${folder.path}`,
    ])
    const user = ['-D', 'Configuration.RunAsUser=root', '-D', 'Configuration.RunAsGroup=root']
    const { status, stdout } = spawnSync('icinga2', ['daemon', '-C', '-c', main, ...user, ...places], {
      encoding: 'utf8',
    })
    expect(stdout.split('\n').filter(line => /warning|critical/.test(line))).toEqual([])
    expect(status).toBe(0)
  })
})
