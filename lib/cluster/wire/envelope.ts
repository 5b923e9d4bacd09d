/** Unpacks the responses of agents. Each is one line of JSON. A long one is compressed, in the key `packed`. */

import { inflateSync } from 'node:zlib'
import { fix } from '@lvs/host/findings'
import { type Failure, failure, type Outcome, success } from '@lvs/host/probes'
import { formatSize } from '@lvs/plugin/text'
import * as z from 'zod'
import { describeExcess } from './excess.ts'
import { actions, longText } from './fields.ts'
import { clusterLimits } from './limits.ts'
import type { MoreAnswers } from './write-answer.ts'

/** Returns the JSON in the last line of the output. The shell of an ssh user may print something first. */
export function findLine(output: string): string {
  const line: string = lastLine(output)
  return line.slice(Math.max(0, line.indexOf('{"')))
}

/** The format number of a kind of response. A later agent may add keys. Any other change needs a new number. */
interface AnswerFormat {
  /** The key that contains the number. */
  readonly key: string
  readonly number: number
  /** What an error message calls the response. */
  readonly noun: string
}

const refusal = z.object({ text: longText, actions: actions.optional() }).optional()

/**
 * Returns the content of a response, which its own schema must still check, or undefined if the output is not a response.
 * With `format`, it fails for another format number, and if the agent has sent a `problem` instead of the content.
 * The results of checks pass no `format`: they have both keys inside of `packed`, so their own schema reads them.
 */
export function readEnvelope(output: string, format?: AnswerFormat): Outcome<unknown> | undefined {
  try {
    const sent = JSON.parse(findLine(output))
    if (format !== undefined) {
      const number: number = z.int().parse(sent[format.key])
      if (number !== format.number) return refuseFormat(format.noun, number)
      const problem = refusal.parse(sent.problem)
      if (problem !== undefined) return failure('missing', problem.text, problem.actions)
    }
    if (typeof sent.packed !== 'string') return success(sent)
    const bytes = inflateSync(Buffer.from(sent.packed, 'base64'), {
      maxOutputLength: clusterLimits.unpackedAnswer,
    })
    return success(JSON.parse(bytes.toString()))
  } catch (error) {
    return explainExcess(error)
  }
}

export function refuseFormat(noun: string, number: number): Failure {
  return failure('missing', `its ${noun} has the unknown format ${number}`, [
    fix('Upgrade nagios-plugins-lvs on the monitoring host'),
  ])
}

/**
 * Returns the failure for a response that exceeds a size limit, so that it does not look like a damaged one.
 * Returns undefined for any other error.
 */
export function explainExcess(error: unknown): Failure | undefined {
  if (Object(error).code === 'ERR_BUFFER_TOO_LARGE')
    return failure(
      'missing',
      `its answer unpacks to more than the limit of ${formatSize(clusterLimits.unpackedAnswer)}`,
    )
  const excess: string | undefined = describeExcess(error)
  return excess === undefined ? undefined : failure('missing', `in its answer, ${excess}`)
}

/** Extracts the responses that addAnswers() has put beside the results. Each still needs its own parser. */
export function splitAnswers(output: string): MoreAnswers {
  try {
    const { describe, services, outputs, settings } = JSON.parse(findLine(output))
    return {
      describe: JSON.stringify(describe),
      services: JSON.stringify(services),
      outputs: JSON.stringify(outputs),
      settings: JSON.stringify(settings),
    }
  } catch {
    return {}
  }
}

export function lastLine(output: string): string {
  return output.trimEnd().split('\n').at(-1) ?? ''
}
