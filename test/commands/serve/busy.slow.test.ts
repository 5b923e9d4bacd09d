import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { startBusyNagios } from '../../daemons/busy-nagios.ts'
import { startServe } from '../../daemons/serve.ts'
import { need } from '../../support/need.ts'
import { startTcp } from '../../support/tcp-server.ts'
import { until } from '../../support/until.ts'

need('nagios4', 'binaries')('lvs-checks serve under a Nagios that gets no processor', () => {
  test('leaves only after Nagios has paused, so that each job finds a worker', async () => {
    await using server = await startTcp(socket => setTimeout(() => socket.end('220 hello\n'), 100))
    const commands = Array(8).fill(`$USER1$/check_vip_service --tcp -H 127.0.0.1 -p ${server.port} -e 220`)
    // With this interval, each result makes Nagios send the next job at once.
    await using nagios = await startBusyNagios({ commands, interval: 0.01 })
    await using serve = await startServe({ nagios })
    await until('jobs', async () => /has sent \d\d+ checks/.exec((await serve.status()).stdout) ?? undefined)

    process.kill(nagios.pid(), 'SIGSTOP')
    const ended = serve.end('SIGTERM')
    // This is the fault: it lasts longer than the usual time for two questions.
    await sleep(15_000)
    process.kill(nagios.pid(), 'SIGCONT')
    await ended

    nagios.takeResults()
    const checked = new Set()
    await until('a result of each service', () => {
      for (const { service } of nagios.takeResults()) checked.add(service)
      return checked.size === commands.length || undefined
    })
    expect(nagios.log()).not.toContain('choked')
    expect(serve.printed()).not.toContain('just as we left')
  })
})
