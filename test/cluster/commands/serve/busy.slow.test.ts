import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { maxDisconnectMs, pauseNagios } from '../../../../lib/cluster/commands/serve/nagios/pause.ts'
import { startBusyNagios } from '../../../integration/monitoring-systems/busy-nagios.ts'
import { startServe } from '../../../integration/monitoring-systems/serve.ts'
import { soak } from '../../../integration/soak/play.ts'
import { runBinary } from '../../../support/binary.ts'
import { need } from '../../../support/need.ts'
import { startTcp } from '../../../support/tcp-server.ts'
import { until } from '../../../support/until.ts'
import { ask, expectResults, socketOf } from './real-nagios.ts'

need(
  'nagios4',
  'binaries',
  'ping',
)('lvs-checks serve under a busy Nagios', () => {
  test('waits for a Nagios that gets no processor, so that each job finds a worker', async () => {
    await using server = await startTcp(socket => setTimeout(() => socket.end('220 hello\n'), 500))
    const commands = Array(20).fill(`$USER1$/check_vip_service --tcp -H 127.0.0.1 -p ${server.port} -e 220`)
    // Some checks are running when Nagios stands still, and the others become due.
    await using nagios = await startBusyNagios({ commands, interval: 2 })
    await using serve = await startServe({ nagios })
    await until(
      'jobs',
      async () => /has sent \d\d+ checks/.exec((await serve.status()).stdout) ?? undefined,
      30,
    )

    process.kill(nagios.pid(), 'SIGSTOP')
    const ended = serve.end('SIGTERM')
    // This is the fault: it lasts longer than the usual time for two questions.
    await sleep(15_000)
    const hasWaited = serve.isRunning()
    process.kill(nagios.pid(), 'SIGCONT')
    await ended
    expect(hasWaited).toBe(true)

    await expectResults(nagios, Array(20).fill(/^0 VIP SERVICE OK/))
    expect(nagios.log()).not.toContain('choked')
    expect(serve.printed()).not.toContain('just as we left')
  })

  test('stops in time although Nagios never answers, and leaves it without a pause', async () => {
    await using nagios = await startBusyNagios({ commands: ['/bin/true'], interval: 600 })
    await using serve = await startServe({ nagios })
    process.kill(nagios.pid(), 'SIGSTOP')
    const ended = serve.end('SIGTERM')
    const hasEnded = await Promise.race([
      ended.then(() => true),
      sleep(maxDisconnectMs, false, { ref: false }),
    ])
    process.kill(nagios.pid(), 'SIGCONT')
    await ended
    expect(hasEnded).toBe(true)
    expect(await ask(nagios, 'core loadctl')).not.toContain('jobs_limit=0;')
  })

  test('does not end the long pause of another process, which knows the earlier settings', async () => {
    await using nagios = await startBusyNagios({ commands: ['/bin/true'], interval: 600 })
    await ask(nagios, 'core loadctl jobs_min=7;jobs_limit=77;enabled=1')
    const pause = await pauseNagios(socketOf(nagios), performance.now() + 60_000)
    const forgotten = runBinary('lvs-checks', ['serve', '--resume', socketOf(nagios)])
    await (await pauseNagios(socketOf(nagios), performance.now() + 25_000))[Symbol.asyncDispose]()
    const meanwhile = await ask(nagios, 'core loadctl')
    await pause[Symbol.asyncDispose]()
    expect((await forgotten).exitCode).toBe(0)
    expect(meanwhile).toContain('jobs_limit=0;')
    expect(await ask(nagios, 'core loadctl')).toMatch(/jobs_min=7;.*jobs_limit=77;.*options=1;/)
  })

  test('keeps its registration open for a Nagios that gets no processor', async () => {
    await using nagios = await startBusyNagios({ commands: ['/bin/true'], interval: 600 })
    process.kill(nagios.pid(), 'SIGSTOP')
    const continued = sleep(15_000).then(() => process.kill(nagios.pid(), 'SIGCONT'))
    await using serve = await startServe({ nagios })
    await continued
    expect(serve.printed()).not.toContain('does not answer')
    expect(nagios.log()).not.toContain('broken, removing')
  })

  test('leaves a Nagios that always has a job for it, interrupts none, and restores its load control', async () => {
    // The answers take time, so that some checks are always running.
    await using slow = await startTcp(socket => setTimeout(() => socket.end('220 hello\n'), 100))
    let count = 0
    await using slower = await startTcp(socket =>
      setTimeout(() => socket.end('220 hello\n'), 3_000 + 700 * (count++ % 4)),
    )
    const ports = [...Array(16).fill(slow.port), ...Array(4).fill(slower.port)]
    const commands = ports.map(port => `$USER1$/check_vip_service --tcp -H 127.0.0.1 -p ${port} -e 220`)
    // With this interval, each result makes Nagios send the next job at once.
    await using nagios = await startBusyNagios({ commands, interval: 0.01 })
    await ask(nagios, 'core loadctl jobs_min=7;jobs_limit=77;enabled=1')
    await using serve = await startServe({ nagios })
    await until(
      'jobs',
      async () => /has sent \d\d+ checks/.exec((await serve.status()).stdout) ?? undefined,
      30,
    )
    const before = count
    await until('slow jobs', () => count >= before + 4 || undefined, 60)
    await serve.end('SIGTERM')
    expect(serve.printed()).not.toContain('just as we left')
    expect(await ask(nagios, 'core loadctl')).toMatch(/jobs_min=7;.*jobs_limit=77;.*options=1;/)
    expect(nagios.takeResults().filter(({ output }) => output.includes('was stopped'))).toEqual([])
    await expectResults(nagios, Array(20).fill(/^0 VIP SERVICE OK/))
  }, 150_000)

  test('loses no result in a short soak', async () => {
    // While serve is away, each check is a process. More checks in a second would starve the other tests.
    const soaked = await soak({ checks: 160, perSecond: 8, interval: 8, lifeSeconds: 3 })
    expect(soaked.problems).toEqual([])
    expect(soaked.starved).toBeLessThan(soaked.results / 2)
    expect(soaked.restarts).toBeGreaterThan(0)
  }, 180_000)
})
