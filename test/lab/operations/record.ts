/** npm run record -- operations: plays docs/reference/operations.md with real clients, and writes that page. */
import { writeFileSync } from 'node:fs'
import { readOptions } from '../../../scripts/options.ts'
import { stayOffline } from '../../support/offline.ts'
import { buildGuest } from '../machine/build.ts'
import { bootGuest } from '../machine/guest.ts'
import { startCluster } from '../topologies/lvs/cluster.ts'
import { renderOperationsPage } from './page.ts'
import { describeAnswer, everything, type Walk, walk } from './walk.ts'

const say = (text: string): void => void process.stdout.write(`${text}\n`)

readOptions('npm run record -- operations', {})
await buildGuest(say)
stayOffline()
await using guest = await bootGuest()
const seen: Walk = await walk(await startCluster(guest), everything, {
  step: title => say(`\n${title}`),
  answer: (by, verdict) => say(describeAnswer(by, verdict)),
  prediction: text => say(`\n${text}`),
})
for (const [{ title }, { count, slowest, failed }] of seen.requests) {
  say(`\n${title}: ${count} requests, ${failed.length} failed, at most ${slowest} ms`)
  for (const { url, failure } of failed.slice(0, 5)) say(`${url}: ${failure}`)
}
for (const problem of seen.problems) say(`PROBLEM: ${problem}`)
if (seen.problems.length > 0) process.exitCode = 2
else
  writeFileSync(new URL('../../../docs/reference/operations.md', import.meta.url), renderOperationsPage(seen))
