import { expect, test } from 'vitest'
import { listExpected } from '../../../lib/checks/lvs-realserver/expected/gather.ts'
import { isSharedCommand } from '../../../lib/checks/lvs-realserver/gather.ts'
import { realServerOptions } from '../../../lib/checks/lvs-realserver/options.ts'
import { readClients } from '../../../lib/checks/probe/host/clients.ts'
import { readShapers, readTcFilters } from '../../../lib/checks/probe/host/traffic-control.ts'
import { failure } from '../../../lib/checks/probe/outcome.ts'
import type { Probes } from '../../../lib/checks/probe/probes.ts'
import { shareCommands } from '../../../lib/checks/probe/share.ts'
import { realProbes } from '../../../lib/checks/runtime/real-probes.ts'
import { commonOptions } from '../../../lib/plugin/options/common.ts'
import { defaultsOf } from '../../../lib/plugin/options/parse.ts'
import { startDeadline } from '../../../lib/plugin/run/clock.ts'

test('shared commands run once, and all others each time', async () => {
  const started: string[] = []
  const command: Probes['command'] = async program => {
    started.push(program)
    return failure('missing', `${program} is not installed`)
  }
  const probes = shareCommands({ ...realProbes, command }, isSharedCommand)
  const deadline = startDeadline(5, new AbortController().signal)
  for (const _ of ['first', 'second']) {
    await readTcFilters(probes, deadline)
    await readShapers(['eth0'], probes, deadline)
    await readClients(probes, deadline)
    await probes.command('netstat', [], deadline)
  }
  deadline.stop()
  expect(started).toEqual(['tc', 'ip', 'ss', 'ip', 'netstat', 'netstat'])
})

test('without the addresses of this host, an unreadable file is not the reason', async () => {
  const noIp = failure('missing', 'ip is not installed')
  const options = { ...defaultsOf(commonOptions), ...defaultsOf(realServerOptions), config: '/nowhere.conf' }
  const deadline = startDeadline(5, new AbortController().signal)
  expect(await listExpected(options, noIp, realProbes, deadline)).toBe(noIp)
  deadline.stop()
})
