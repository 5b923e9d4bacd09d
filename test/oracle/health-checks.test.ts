import { expect, test } from 'vitest'
import { repeatCheck } from '../../lib/host/keepalived/health/repeat.ts'
import { readFiles } from '../../lib/host/keepalived-conf/read-config.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { within } from '../support/deadline.ts'
import { configFiles } from '../support/keepalived-config.ts'
import { healthServers, timeoutSeconds, writeVirtualServer } from './health-servers.ts'

test.concurrent.each(Object.entries(healthServers))(
  'our replay agrees with keepalived: %s',
  async (_, entry) => {
    await using server = await entry.start()
    const { model } = readFiles(configFiles(writeVirtualServer(entry, server.port))).read
    const [checker] = model.virtualServers[0]?.realServers[0]?.checkers ?? []
    if (checker === undefined) throw new Error(`no health check: ${entry.check}`)
    const verdict = await within(30, deadline => repeatCheck(checker, timeoutSeconds, realProbes, deadline))
    expect(verdict).toMatchObject(
      entry.failure === undefined
        ? { result: entry.isUndecided ? 'unknown' : 'passed' }
        : { result: 'failed', text: expect.stringContaining(entry.failure) },
    )
  },
)
