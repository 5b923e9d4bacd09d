/**
 * Asks a director by NRPE about its pools. All Nagios services share one answer through a file in the state directory, so
 * their number does not matter to the director. A claim in that file lets only one call ask at a time.
 */

import { checksum } from '@lvs/host/data'
import { failure, type Outcome, type Probes, pause } from '@lvs/host/probes'
import { nrpePort, runNrpe } from '@lvs/host/requests'
import { openStored, storedFiles } from '@lvs/host/state'
import { type Deadline, remaining } from '@lvs/plugin'
import { readPools } from '../answer.ts'
import type { DirectorPools } from '../facts.ts'
import { type DirectorOption, poolsCommand } from '../options.ts'

interface SavedAnswer {
  readonly last?: { readonly time: number; readonly answer: Outcome<DirectorPools> }
  /** The call that is asking the director. The others wait for its answer. */
  readonly claim?: { readonly time: number; readonly id: number }
}

/**
 * Returns an answer that was at most `maxAge` seconds old when this check began.
 * @param program the path of check_nrpe
 */
export async function askDirector(
  { host, port = nrpePort }: DirectorOption,
  program: string,
  maxAge: number,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<DirectorPools>> {
  // A question gets half of the time, so that a call can wait for an abandoned claim, and then still ask itself.
  const seconds: number = deadline.seconds / 2
  const file = openStored<SavedAnswer>(
    storedFiles.directorPools,
    checksum(`${host} ${port}`).toString(16),
    probes,
  )
  const isWithin = (time: number, limit: number): boolean =>
    time <= deadline.today() && time >= deadline.today() - limit * 1000
  const id: number = Math.random()
  for (let hasClaimed = false; ; ) {
    const { last, claim } = (await file.load()) ?? {}
    if (last !== undefined && isWithin(last.time, maxAge + deadline.elapsed() / 1000)) return last.answer
    const isTaken: boolean = claim !== undefined && claim.id !== id && isWithin(claim.time, seconds + 1)
    if (!isTaken) {
      if (hasClaimed || !(await file.save({ last, claim: { time: deadline.today(), id } }))) break
      hasClaimed = true
    }
    if (remaining(deadline) < 2_000) return failure('timeout', 'no answer in time')
    // A new claim is read back after 30 ms. Of two calls that claim at the same time, only the later one finds its id.
    await pause(isTaken ? 250 : 30, deadline)
  }
  const run = await runNrpe(
    program,
    { address: host, port, command: poolsCommand, seconds },
    probes,
    deadline,
  )
  // check_nrpe reports a failed connection only on stderr.
  const answer: Outcome<DirectorPools> = run.ok ? readPools(run.value.stdout || run.value.stderr) : run
  await file.save({ last: { time: deadline.today(), answer } })
  return answer
}
