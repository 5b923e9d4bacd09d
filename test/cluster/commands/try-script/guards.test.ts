import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { mayStopKeepalived } from '../../../../lib/cluster/commands/try-script/command.ts'
import { askKey } from '../../../support/restricted-key.ts'

const root: string = join(import.meta.dirname, '../../../..')

test('only the verb imports the command, so no check, agent or server can run it', () => {
  const importing: string[] = globSync('{lib,plugins}/**/*.ts', { cwd: root }).filter(file =>
    readFileSync(join(root, file), 'utf8').includes('/try-script/'),
  )
  expect(importing).toEqual(['lib/cluster/program.ts'])
})

test.each([
  'try-script chk',
  'lvs-checks try-script chk',
  "check_lvs_cluster --agent --call 'try-script chk'",
])('the restricted key refuses %s', line =>
  expect(askKey(line)).rejects.toThrow('this key only runs the agent'),
)

test.each([
  ['/etc/keepalived/check', 'os.system("systemctl stop keepalived")', true],
  ['/etc/keepalived/check', 'unit=keepalived\nsystemctl stop $unit', true],
  ['/usr/bin/pkill keepalived', '', true],
  ['/usr/sbin/killall5 3proxy', '', true],
  ['/usr/sbin/killall5', '', true],
  ['/usr/sbin/killall5 haproxy', '', false],
  ['/usr/bin/killall -0 keepalived', '', false],
  ['/etc/keepalived/check', '# stop keepalived\nsystemctl restart nginx >>/var/log/keepalived.log', false],
  ['/usr/bin/test ! -e /etc/keepalived/stop', '', false],
])('%s with %j may stop keepalived: %s', (call, source, expected) => {
  expect(mayStopKeepalived(call.split(' '), source)).toBe(expected)
})
