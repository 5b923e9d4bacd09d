import { deflateSync } from 'node:zlib'
import type { Deadline } from '../../../probe/deadline.ts'
import { failure, type Outcome, success } from '../../../probe/outcome.ts'
import type { Probes } from '../../../probe/probes.ts'
import { type BootAnswer, bootFormat } from '../../wire/boot.ts'
import { compareWithBoot } from './compare.ts'
import { readRoles } from './roles.ts'

/** NRPE silently cuts an answer at 64 KiB. */
const limit = 60_000

/**
 * What `check_lvs_cluster --agent --boot` prints: one line of JSON. wire/boot.ts reads it.
 * @param calls the command lines of the checks of this host
 */
export async function answerBoot(
  calls: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<string> {
  const roles = await readRoles(calls, probes, deadline)
  return writeBoot(roles.ok ? success(await compareWithBoot(roles.value, probes, deadline)) : roles)
}

export function writeBoot(answer: Outcome<BootAnswer>): string {
  if (!answer.ok)
    return `${JSON.stringify({ boot: bootFormat, problem: { text: answer.text, actions: answer.hint } })}\n`
  const plain: string = JSON.stringify({ boot: bootFormat, ...answer.value })
  if (Buffer.byteLength(plain) < limit) return `${plain}\n`
  const packed: string = deflateSync(plain).toString('base64')
  return packed.length < limit
    ? `${JSON.stringify({ boot: bootFormat, packed })}\n`
    : writeBoot(failure('malformed', `its answer is too long: the limit is ${limit} bytes`))
}
