import { mkdirSync, readFileSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { maxDisconnectMs } from '../../../../lib/cluster/commands/serve/nagios/pause.ts'
import { busyNagiosTimeoutMs } from '../../../../lib/cluster/commands/serve/nagios/query-socket.ts'
import { startServe } from '../../../integration/monitoring-systems/serve.ts'
import { runBinary } from '../../../support/binary.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { until } from '../../../support/until.ts'

describe('lvs-checks serve', () => {
  test('gets enough time from systemd to finish a registration, and to leave Nagios', () => {
    const unit = readFileSync(
      new URL('../../../../packaging/systemd/lvs-checks@.service', import.meta.url),
      'utf8',
    )
    expect(Number(/^TimeoutStopSec=(\d+)$/m.exec(unit)?.[1]) * 1000).toBeGreaterThan(
      busyNagiosTimeoutMs + maxDisconnectMs,
    )
  })

  test('reports a directory that cannot be made', async () => {
    expect(await runBinary('lvs-checks', ['serve', '--folder', '/proc/lvs-checks'])).toMatchObject({
      exitCode: 3,
      stdout: expect.stringContaining("cannot use '/proc/lvs-checks'"),
    })
  })

  test('registers again after a reload that leaves its connections open, as that of Naemon may', async () => {
    using folder = makeDirectory()
    mkdirSync(join(folder.path, 'rw'))
    const accept = (socket: Socket) =>
      socket
        .unref()
        .on('error', () => undefined)
        .write('OK\0')
    // The queue of Naemon is as short.
    const listen = () =>
      createServer(accept)
        .listen({ path: join(folder.path, 'rw/nagios.qh'), backlog: 3 })
        .unref()
    const first = listen()
    await using serve = await startServe({ nagios: { folder: folder.path } })
    first.close()
    const second = listen()
    await until('a new connection', () =>
      serve.printed().split('working for').length >= 3 ? true : undefined,
    )
    second.close()
  })
})
