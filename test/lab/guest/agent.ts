/**
 * The agent of a lab host. Like the agent of a monitoring system, it runs as nobody. It runs our checks in its own
 * process, because in a guest the start of the built binary takes ten times as long as the check.
 *
 * Each line on fd 3 is an ID. /share/ID.sh contains the words of the command line as JSON, starting with the name of the
 * check. The agent writes the output to /share/ID.stdout, and `ID EXIT-CODE` to fd 4, the console of the guest. Instead of a check,
 * `record` gathers like check_lvs_cluster and keeps all facts, and `director` waits until a director has what it must.
 *
 * With words on its own command line, it runs only these. The lab records as root in this way.
 */
import { readFileSync, writeFileSync, writeSync } from 'node:fs'
import { Socket } from 'node:net'
import { createInterface } from 'node:readline'
import { runCheck } from '../../../plugins/index.ts'
import { waitForDirector } from './director.ts'
import { record } from './record.ts'

// The shims are for this process only, not for its children: see fork.c and clock.c.
delete process.env.LD_PRELOAD

const never = new AbortController().signal

const given = process.argv.slice(2)
if (given.length > 0) void run(given).then(({ stdout }) => process.stdout.write(stdout))
else createInterface({ input: new Socket({ fd: 3, readable: true, writable: false }) }).on('line', answer)

async function answer(id: string): Promise<void> {
  const words = JSON.parse(readFileSync(`/share/${id}.sh`, 'utf8'))
  const { exitCode, stdout } = await run(words)
  writeFileSync(`/share/${id}.stdout`, stdout)
  writeSync(4, `${id} ${exitCode}\n`)
}

function run(words: readonly string[]) {
  if (words[0] === 'record') return record(words.slice(1), never)
  return words[0] === 'director' ? wait(words) : runCheck(words, never)
}

async function wait([, expected = '', seconds]: readonly string[]) {
  const missing = await waitForDirector(JSON.parse(expected), Number(seconds))
  return { exitCode: missing === undefined ? 0 : 1, stdout: missing ?? '' }
}
