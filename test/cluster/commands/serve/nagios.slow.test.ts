import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parseLoadControl } from '../../../../lib/cluster/commands/serve/nagios/load-control.ts'
import { startBusyNagios } from '../../../integration/monitoring-systems/busy-nagios.ts'
import { builtChecks } from '../../../integration/monitoring-systems/nagios.ts'
import { startServe } from '../../../integration/monitoring-systems/serve.ts'
import { runBinary } from '../../../support/binary.ts'
import { startSite } from '../../../support/http-server.ts'
import { need } from '../../../support/need.ts'
import { behaviours, startTcp } from '../../../support/tcp-server.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { until } from '../../../support/until.ts'
import { ask, expectResults, socketOf } from './real-nagios.ts'

need(
  'nagios4',
  'binaries',
  'ping',
)('lvs-checks serve under a real Nagios', () => {
  test('gets all calls of our checks, also after a reload, and Nagios goes on without it', async () => {
    using folder = makeDirectory()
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
    const mayAnswer = Promise.withResolvers<void>()
    await using slow = await startTcp(socket => mayAnswer.promise.then(() => socket.end('220 hello\n')))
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
    mayAnswer.resolve()
    await expectResults(nagios, [/^0 VIP SERVICE OK/])
    expect(serve.printed()).toContain('has died: finishing 1 check')
  }, 60_000)

  test('ends a pause of Nagios after the death of the process that has begun it', async () => {
    await using nagios = await startBusyNagios({ commands: ['/bin/true'], interval: 600 })
    const isPaused = async () => parseLoadControl(await ask(nagios, 'core loadctl'))?.isPaused
    const pauseAndDie = `import { pauseNagios } from '${import.meta.dirname}/../../../../lib/cluster/commands/serve/nagios/pause.ts'
      import { selfCommand } from '${import.meta.dirname}/../../../../lib/cluster/commands/serve/self.ts'
      selfCommand.splice(0, 2, process.argv[2])
      await pauseNagios(process.argv[1], performance.now() + 60_000)
      process.kill(process.pid, 'SIGKILL')`
    const die = (guard: string) =>
      once(
        spawn(process.execPath, ['--input-type=module', '-e', pauseAndDie, socketOf(nagios), guard]),
        'exit',
      )

    await die('/bin/true')
    expect(await isPaused()).toBe(true)
    // As ExecStopPost of the unit does.
    expect((await runBinary('lvs-checks', ['serve', '--resume', socketOf(nagios)])).exitCode).toBe(0)
    expect(await isPaused()).toBe(false)

    await die('/bin/true')
    expect(await isPaused()).toBe(true)
    await using serve = await startServe({ nagios })
    await until('the next process to end it', () => /was still paused/.exec(serve.printed()) ?? undefined, 20)
    expect(await isPaused()).toBe(false)

    await die(join(builtChecks, 'lvs-checks'))
    await until('the guard to end it', async () => ((await isPaused()) ? undefined : true), 20)
  }, 90_000)
})
