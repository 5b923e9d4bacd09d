/** Writes and reads the output of `check_ipvs_drift --agent`: one line of JSON, whose content is compressed. */

import { deflateSync, inflateSync } from 'node:zlib'
import { fix } from '@lvs/host/findings'
import { failure, type Outcome, success } from '@lvs/host/probes'
import { hasShape, type Shape } from '@lvs/host/state'
import { readSummary } from '#runtime/summary.ts'
import type { DirectorPools } from './facts.ts'

const maxBytes: number = 8_000_000

const problem: Shape = {
  rule: 'string',
  state: /^(?:WARNING|CRITICAL)$/,
  text: 'string',
  actions: [{ kind: /^(?:fix|look)$/, text: 'string', 'command?': 'string' }],
}
const counts: Shape = {
  virtualServers: 'amount',
  configured: 'amount',
  up: 'amount',
  'share?': 'amount',
  active: 'amount',
  inactive: 'amount',
}
const shape: Shape = {
  pools: [{ name: 'string', ...counts, 'problem?': problem }],
  servers: [{ address: 'string', 'problem?': problem }],
}

export function writePools(pools: DirectorPools): string {
  return `${JSON.stringify({ pools: deflateSync(JSON.stringify(pools)).toString('base64') })}\n`
}

/** Reads the output. Any other output is a failure, with its first line as the reason. */
export function readPools(output: string): Outcome<DirectorPools> {
  try {
    const packed: Buffer = Buffer.from(JSON.parse(output).pools, 'base64')
    const pools: DirectorPools = JSON.parse(`${inflateSync(packed, { maxOutputLength: maxBytes })}`)
    if (hasShape(pools, shape)) return success(pools)
  } catch {
    // The next line names the reason.
  }
  if (output.startsWith('{')) return failure('malformed', 'its answer is damaged or cut off')
  const upgrade = [fix('Upgrade this host: install the current package and its NRPE file there')]
  return failure(
    'malformed',
    readSummary(output),
    /unknown option|not defined/.test(output) ? upgrade : undefined,
  )
}
