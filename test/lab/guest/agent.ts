/**
 * The agent of a lab host. Like the agent of a monitoring system, it runs as nobody. It runs our checks in its own
 * process, because in a guest the start of the built binary takes ten times as long as the check.
 *
 * Each line on fd 3 is an ID. /share/ID.sh contains the words of the command line as JSON, starting with the name of the
 * check. The agent writes the output to /share/ID.stdout, and `ID EXIT-CODE` to fd 4, the console of the guest. Instead of a check,
 * `status` is the command of lvs-checks, and `director` waits until a director has what it must.
 * `ipvs` prints the IPVS table, and `request` the URLs that fail.
 *
 * With words on its own command line, it runs only these. The lab runs an agent as root in this way.
 * With `--for-callers`, it answers the script `call-agent` instead of the lab. That script sends a path instead of an ID.
 */
import { readFileSync, writeFileSync, writeSync } from 'node:fs'
import { Socket } from 'node:net'
import { createInterface } from 'node:readline'
import { parts } from '../../../lib/checks/registry.ts'
import { runStatus } from '../../../lib/cluster/commands/status/command.ts'
import { siteDirectory } from '../../../lib/cluster/load/file/site-directory.ts'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { readIpvs, waitForDirector } from './director.ts'
import { listFailures } from './requests.ts'

// The shims are for this process only, not for its children: see fork.c and clock.c.
delete process.env.LD_PRELOAD

const never = new AbortController().signal

const given = process.argv.slice(2)
const isForCallers: boolean = given[0] === '--for-callers'
if (given.length > 0 && !isForCallers) void run(given).then(({ stdout }) => process.stdout.write(stdout))
else
  createInterface({ input: new Socket({ fd: 3, readable: true, writable: false }) }).on('line', line =>
    line.startsWith('/') ? answerCaller(line) : answer(line),
  )

async function answerCaller(base: string): Promise<void> {
  const { exitCode, stdout } = await run(readFileSync(`${base}.words`, 'utf8').split('\0').slice(0, -1))
  writeFileSync(`${base}.stdout`, stdout)
  // With r+, the FIFO does not block if the caller has given up.
  writeFileSync(`${base}.end`, `${exitCode}\n`, { flag: 'r+' })
}

async function answer(id: string): Promise<void> {
  const words = JSON.parse(readFileSync(`/share/${id}.sh`, 'utf8'))
  const { exitCode, stdout } = await run(words)
  writeFileSync(`/share/${id}.stdout`, stdout)
  writeSync(4, `${id} ${exitCode}\n`)
}

async function run(words: readonly string[]) {
  if (words[0] === 'ipvs') return { exitCode: 0, stdout: JSON.stringify(readIpvs()) }
  if (words[0] === 'request')
    return { exitCode: 0, stdout: JSON.stringify(await listFailures(words.slice(1))) }
  if (words[0] === 'status') return askStatus(words.slice(1))
  return words[0] === 'director' ? wait(words) : runCheck(words, never)
}

/** A real monitoring host does not share its processor with the cluster. So the time of the other hosts counts as its own here. */
async function askStatus(words: readonly string[]) {
  const { threadCpuUsage } = process
  process.threadCpuUsage = () => ({ user: process.uptime() * 1e6, system: 0 })
  try {
    return await runStatus(words, never, {
      checks: parts,
      probes: realProbes,
      siteDirectory,
      colour: false,
    })
  } finally {
    process.threadCpuUsage = threadCpuUsage
  }
}

async function wait([, expected = '', seconds]: readonly string[]) {
  const missing = await waitForDirector(JSON.parse(expected), Number(seconds))
  return { exitCode: missing === undefined ? 0 : 1, stdout: missing ?? '' }
}
