/**
 * The agent of a lab host. Like the agent of a monitoring system, it runs as nobody. It runs our checks in its own
 * process, because in a guest the start of the built binary takes ten times as long as the check.
 *
 * Each line on fd 3 is an ID. /share/ID.sh contains the words of the command line as JSON, starting with the name of the
 * check. The agent writes the output to /share/ID.stdout, and `ID EXIT-CODE` to fd 4, the console of the guest. Instead of a check,
 * `status` is that of lvs-checks, and `director` waits until a director has what it must.
 */
import { readFileSync, writeFileSync, writeSync } from 'node:fs'
import { Socket } from 'node:net'
import { createInterface } from 'node:readline'
import { runStatus } from '../../../lib/commands/status/command.ts'
import { world } from '../../../lib/runtime/real-probes.ts'
import { runCheck } from '../../../plugins/index.ts'
import { parts } from '../../../plugins/parts.ts'
import { waitForDirector } from './director.ts'

// The shim is for this process only, not for its children: see fork.c.
delete process.env.LD_PRELOAD

const never = new AbortController().signal

createInterface({ input: new Socket({ fd: 3, readable: true, writable: false }) }).on('line', async id => {
  const words = JSON.parse(readFileSync(`/share/${id}.sh`, 'utf8'))
  const { exitCode, stdout } = await run(words)
  writeFileSync(`/share/${id}.stdout`, stdout)
  writeSync(4, `${id} ${exitCode}\n`)
})

function run(words: readonly string[]) {
  if (words[0] === 'status')
    return runStatus(words.slice(1), never, { checks: parts, probes: world, colour: false })
  return words[0] === 'director' ? wait(words) : runCheck(words, never)
}

async function wait([, expected = '', seconds]: readonly string[]) {
  const missing = await waitForDirector(JSON.parse(expected), Number(seconds))
  return { exitCode: missing === undefined ? 0 : 1, stdout: missing ?? '' }
}
