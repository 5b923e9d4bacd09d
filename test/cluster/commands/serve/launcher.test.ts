import { expect, onTestFinished, test } from 'vitest'
import type { Log } from '../../../../lib/cluster/commands/serve/log.ts'
import { Launcher } from '../../../../lib/cluster/commands/serve/runner/launcher.ts'
import { startDeadline } from '../../../../lib/plugin/run/clock.ts'

const launch: string = `import { launchPrograms } from '${import.meta.resolve('../../../../lib/cluster/commands/serve/runner/launcher.ts')}'
  await launchPrograms()`

function makeLauncher(words: readonly string[] = [process.execPath, '--input-type=module', '-e', launch]) {
  const logged: string[] = []
  const note = (text: string): void => void logged.push(text)
  const log: Log = { event: note, seldom: note }
  const launcher = new Launcher(words, log)
  const run = async (script: string, seconds: number = 60) => {
    using deadline = startDeadline(seconds, new AbortController().signal)
    return await launcher.run('sh', ['-c', script], deadline)
  }
  const findParent = async (before: string = ''): Promise<number> => {
    const outcome = await run(`${before}echo $PPID`)
    return Number(outcome.ok && outcome.value.stdout)
  }
  return { run, findParent, logged }
}

test('one launcher starts all programs, and kills one at its deadline', async () => {
  const { run, findParent, logged } = makeLauncher()
  const pid: number = await findParent()
  expect(pid).not.toBe(process.pid)
  onTestFinished(() => void process.kill(pid))
  expect(await run('echo begun; sleep 600', 2)).toMatchObject({
    kind: 'timeout',
    said: { stdout: 'begun\n' },
  })
  expect([await findParent(), logged]).toEqual([pid, []])
})

test('if the launcher dies, its program runs again in this process', async () => {
  const { findParent, logged } = makeLauncher()
  expect(await findParent(`[ $PPID = ${process.pid} ] || kill -KILL $PPID; `)).toBe(process.pid)
  expect(await findParent()).toBe(process.pid)
  expect(logged).toEqual(['the launcher of programs has failed: it has ended with SIGKILL'])
})

test('a launcher that cannot start costs no result', async () => {
  expect(await makeLauncher(['/nonexistent']).findParent()).toBe(process.pid)
})
