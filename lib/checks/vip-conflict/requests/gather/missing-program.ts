import { familyOf } from '@lvs/host/addresses'
import { noteGap } from '@lvs/host/probes'
import { missingProgramsFile } from '@lvs/host/system'
import type { VipFacts } from '../../facts.ts'
import type { RequestContext } from '../../gather-context.ts'

const maxFileBytes: number = 1_000

/**
 * Turns a missing arping or ndisc6 into a gap ("not checked") if the setup of this host has listed it in `missingProgramsFile`.
 * The setup has already reported that it could not get the program, and an alarm would only repeat that for ever.
 */
export async function acceptKnownMissingProgram(
  facts: VipFacts,
  { options, probes }: RequestContext,
): Promise<VipFacts> {
  if (facts.problem?.kind !== 'missing') return facts
  const program: string = familyOf(facts.vip) === 4 ? options.arping : options.ndisc6
  const listed = await probes.readFile(missingProgramsFile, maxFileBytes)
  if (!listed.ok || !listed.value.toString().split('\n').includes(program)) return facts
  noteGap('other owners of the VIPs', facts.problem, probes)
  return { ...facts, isExcused: true }
}
