import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { messageEnd } from '../../../../lib/cluster/commands/serve/nagios/job.ts'
import { OpenJobs } from '../../../../lib/cluster/commands/serve/nagios/open-jobs.ts'
import { WorkerConnection } from '../../../../lib/cluster/commands/serve/nagios/worker-connection.ts'
import { makeDirectory } from '../../../support/temporary.ts'

test.each([-3_600, 3_600])('the start of a job follows a clock that jumps by %i s meanwhile', async jump => {
  using directory = makeDirectory()
  const path: string = join(directory.path, 'nagios.qh')
  await using server = createServer().listen(path)
  const socket = connect(path)
  const [nagios] = await once(server, 'connection')
  using journal = OpenJobs.create(join(directory.path, 'journal'))
  onTestFinished(() => void vi.useRealTimers())
  const worker = new WorkerConnection(socket, journal, async () => {
    vi.setSystemTime(Date.now() + jump * 1000)
    return { waitStatus: 0, stdout: 'OK' }
  })

  nagios.write(`job_id=0\0type=0\0command=check_vip_ping\0timeout=60\0${messageEnd}`)
  const response: string = String(await once(nagios, 'data'))
  await worker.close()
  const age: number = Date.now() / 1000 - Number(/\0start=([\d.]+)/.exec(response)?.[1])
  expect(age).toBeGreaterThanOrEqual(0)
  expect(age).toBeLessThan(60)
})
