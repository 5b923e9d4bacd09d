import { mkdirSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type BusyNagios, startBusyNagios } from '../daemons/busy-nagios.ts'
import { startServe } from '../daemons/serve.ts'
import { soak } from '../soak/play.ts'
import { until } from '../support/host.ts'
import { startSite } from '../support/http-server.ts'
import { need } from '../support/need.ts'
import { behaviours, startTcp } from '../support/tcp-server.ts'
import { makeFolder } from '../support/temporary.ts'

/** Waits until each service has had a new result that matches its pattern, which begins with the state. */
async function expectResults(nagios: BusyNagios, patterns: readonly RegExp[]): Promise<void> {
  const outputs = patterns.map(() => '')
  const isAsExpected = (at: number) => patterns[at]?.test(outputs[at] ?? '') === true
  nagios.takeResults()
  const collect = () => {
    for (const { service, state, output } of nagios.takeResults())
      if (!isAsExpected(service)) outputs[service] = `${state} ${output}`
    return patterns.keys().every(isAsExpected) ? true : undefined
  }
  await until('the results', collect, 40).catch(() => undefined)
  expect(outputs).toEqual(patterns.map(pattern => expect.stringMatching(pattern)))
}

need(
  'nagios4',
  'binaries',
  'ping',
)('lvs-checks serve under a real Nagios', () => {
  test('gets all calls of our checks, also after a reload, and Nagios goes on without it', async () => {
    using folder = makeFolder()
    await using site = await startSite()
    await using silent = await startTcp(behaviours.silent)
    const http = `$USER1$/check_vip_service -H 127.0.0.1 -p ${site.port}`
    const script = folder.write(
      'check_vip_ping',
      '#!/bin/sh\necho "a script for $NAGIOS_HOSTNAME"; exit 1',
      0o755,
    )
    const cases = [
      [http, /^0 VIP SERVICE OK - /],
      [`${http} --bearer-env NAGIOS_HOSTNAME`, /^0 VIP SERVICE OK - /],
      [`${http} | tr A-Z a-z`, /^0 vip service ok - /],
      [`${script} -H 192.0.2.10`, /^1 a script for h$/],
      [
        `$USER1$/check_vip_service -H 127.0.0.1 -p ${silent.port}`,
        /^2 \(Service check timed out after [\d.]+ seconds\)/,
      ],
    ] as const
    const expected = cases.map(([, pattern]) => pattern)
    const settings = { service_check_timeout: '3', enable_environment_macros: '1' }
    await using nagios = await startBusyNagios({
      commands: cases.map(([line]) => line),
      interval: 1,
      settings,
    })
    await using serve = await startServe({ nagios })

    await nagios.reload()
    await until('a new connection', () =>
      serve.printed().split('working for').length >= 3 ? true : undefined,
    )
    await until(
      'our answer to the slow job',
      () => /from worker lvs-checks timed out/.exec(nagios.log()) ?? undefined,
      30,
    )
    await expectResults(nagios, expected)
    const status = await serve.status()
    expect(status).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/has sent \d+ checks, and \d+ of them needed a process/),
    })

    await serve.end('SIGTERM')
    expect(serve.printed()).toMatch(/^stopped: /m)
    nagios.command('SCHEDULE_FORCED_HOST_SVC_CHECKS;h;0')
    await expectResults(nagios, expected)
    expect(await serve.status()).toMatchObject({
      exitCode: 2,
      stdout: expect.stringContaining('is not running'),
    })
  }, 120_000)

  test('finishes a check that was running when it was killed', async () => {
    await using slow = await startTcp(socket => setTimeout(() => socket.end('220 hello\n'), 1_500))
    const commands = [`$USER1$/check_vip_service --tcp -H 127.0.0.1 -p ${slow.port} -e 220`]
    await using nagios = await startBusyNagios({
      commands,
      interval: 600,
      settings: { execute_service_checks: '0' },
    })
    await using serve = await startServe({ nagios })
    nagios.command('SCHEDULE_FORCED_SVC_CHECK;h;0;0')
    await until('the connection', () => (slow.connections > 0 ? true : undefined))
    await serve.end('SIGKILL')
    await expectResults(nagios, [/^0 VIP SERVICE OK/])
    expect(serve.printed()).toContain('has died: finishing 1 check')
  }, 60_000)

  // Other tests overload this machine, so a job may cross a goodbye. `npm run soak` does not accept that.
  test('loses no result unnoticed in a short soak', async () => {
    const soaked = await soak({ checks: 500, services: 28, lifeSeconds: 3 })
    expect(soaked.problems).toEqual([])
    expect(soaked.restarts).toBeGreaterThan(0)
  }, 180_000)
})

need('binaries')('lvs-checks serve', () => {
  test('registers again after a reload that leaves its connections open, as that of Naemon may', async () => {
    using folder = makeFolder()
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
