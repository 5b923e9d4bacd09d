import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { runProgram } from '../../../support/binary.ts'

const guarded = new URL('../../../../lib/host/probes/programs/kill-children.ts', import.meta.url)

/** Twelve programs wait, and short ones end between them. Then the process dies. */
const script = (begin: string, end: string) => `
  import { spawn } from 'node:child_process'
  import { once } from 'node:events'
  import { writeSync } from 'node:fs'
  import { guardSelf, startGuarded, withGuard } from '${guarded}'
  const start = seconds =>
    startGuarded(() => spawn('sleep', [seconds], { detached: true, stdio: 'ignore' }), 'SIGKILL')
  ${begin}
  await withGuard(async () => {
    for (let count = 0; count < 12; count++) {
      const short = start('0')
      writeSync(1, start('60').pid + ' ')
      await once(short, 'exit')
    }
    ${end}
  })`

function isSleeping(pid: string): boolean {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').startsWith('sleep')
  } catch {
    return false
  }
}

test.each([
  ['after SIGKILL, the guard', '', "process.kill(process.pid, 'SIGKILL')"],
  ['at its exit, a process that guards itself', 'guardSelf()', 'process.exit(3)'],
])('%s ends all programs that still run', async (_, begin, end) => {
  const { stdout } = await runProgram([process.execPath, '--input-type=module', '-e', script(begin, end)])
  const pids: string[] = stdout.trim().split(' ')
  expect(pids).toHaveLength(12)
  await expect.poll(() => pids.filter(isSleeping)).toEqual([])
})
