import { expect, test } from 'vitest'
import { parseNrpeConfig } from '../../lib/cluster/agent/nrpe-config.ts'

test('reads commands, the user and includes, but no comments', () => {
  const text = `# command[old]=/bin/false
nrpe_user=nagios
 command[lvs director] = /usr/lib/nagios/plugins/check_lvs_director -w 5=6
command[price]=/bin/echo '5 $$'
include=/etc/nagios/nrpe_local.cfg
include_dir=/etc/nagios/nrpe.d/
`
  expect(parseNrpeConfig(text)).toEqual({
    commands: {
      'lvs director': '/usr/lib/nagios/plugins/check_lvs_director -w 5=6',
      price: "/bin/echo '5 $'",
    },
    user: 'nagios',
    files: ['/etc/nagios/nrpe_local.cfg'],
    folders: ['/etc/nagios/nrpe.d/'],
  })
})

test('the last command with a name counts', () => {
  expect(parseNrpeConfig('command[x]=one\ncommand[x]=two').commands).toEqual({ x: 'two' })
})
