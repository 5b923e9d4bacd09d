import { expect, test } from 'vitest'
import type { NrpeHost } from '../../../../lib/cluster/commands/setup/classic/agent-host.ts'
import { listReleases } from '../../../../lib/cluster/commands/setup/classic/agent-nrpe.ts'

test('the undo removes its address from the line that has it, not from one with a longer address', () => {
  const path = '/etc/nagios/nrpe.cfg'
  const lines = [
    { path, number: 3, content: 'allowed_hosts=127.0.0.1,192.0.2.1' },
    { path, number: 9, content: 'allowed_hosts=127.0.0.1,192.0.2.10' },
  ]
  const host = { lines, record: [`allowed 192.0.2.1 ${path}`] } as unknown as NrpeHost
  expect(listReleases(host, []).join('\n')).toMatch(/ '3s#,192/)
})
