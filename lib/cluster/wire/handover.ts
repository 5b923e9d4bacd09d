/**
 * The output line in which a service hands its saved state over to another monitoring node. handover-content.ts reads its
 * content, which needs zod.
 */

import type { OptionValueType } from '@lvs/plugin'
import type { Finding } from '#rules/findings.ts'
import { maxMemoryBytes } from './alarm-state.ts'
import type { HandoverContent } from './handover-content.ts'
import { clusterLimits } from './limits.ts'
import type { AlarmTopic, Occurrences } from './occurrences.ts'

export const handoverLabel: string = 'for the next node: '

/** The handover line of the last output. Both keys are absent if that output has none. */
export interface Handover {
  /** The time at which a node has taken the service over. That node saves it too, and so recognizes its own lines. */
  readonly term?: number
  readonly packed?: string
}

const line: RegExp = new RegExp(String.raw`^${handoverLabel}(\d{1,13})\.([\w-]+)$`)

/** Parses the value of `--handover`. On a single node, Icinga 2 passes an empty text, which hands nothing over. */
export const handoverLine: OptionValueType<Handover | null> = {
  placeholder: 'LINE',
  expected: 'a line of the last output, or none',
  example: 'none',
  parse(text) {
    if (text === '') return null
    const [, term, packed] = line.exec(text) ?? []
    return packed === undefined ? {} : { term: Number(term), packed }
  },
}

interface HandoverOptions {
  readonly about?: AlarmTopic | undefined
  readonly handover?: Handover | null | undefined
}

/** True if this node has written the last result of the service, so its saved occurrences are current. Always so on one node. */
export function hasTakenOver(
  occurrences: Occurrences | undefined,
  { about, handover }: HandoverOptions,
): boolean {
  if (!handover || about === undefined) return true
  return handover.term !== undefined && handover.term === occurrences?.terms?.[about]
}

/** Appends the handover line to the `memory` of a finding: the lines that its output keeps for the next run. */
export function addHandover(finding: Finding, handover: Handover | null | undefined): Finding {
  if (handover?.packed === undefined) return finding
  const own: string = `${handoverLabel}${handover.term}.${handover.packed}`
  return { ...finding, memory: finding.memory === undefined ? own : `${finding.memory}\n${own}` }
}

/**
 * Compresses the content for the handover line, which returns in a command line.
 * If it gets too long, each list keeps its beginning.
 */
export function packHandover({ occurrences, answers, usedPools }: HandoverContent): string {
  const longest: number = Math.max(occurrences.length, answers.length, usedPools.length)
  for (let size: number = longest; ; size = Math.floor(size / 2)) {
    const json: string = JSON.stringify({
      format: 2,
      occurrences: occurrences.slice(0, size),
      answers: answers.slice(0, size),
      usedPools: usedPools.slice(0, size),
    })
    const packed: string = process.getBuiltinModule('node:zlib').deflateSync(json).toString('base64url')
    if (packed.length <= clusterLimits.handover && Buffer.byteLength(json) <= maxMemoryBytes) return packed
  }
}
