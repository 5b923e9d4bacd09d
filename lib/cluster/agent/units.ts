/** Finds the systemd units of a director that run, but are not enabled at boot. */

import { isDeepStrictEqual } from 'node:util'
import type { LocalDirectorFacts } from '@lvs/checks/facts'
import { adviseDeclaration, byNameServer, mayBeSetUp, takeoverDeclaration } from '@lvs/checks/rules'
import { uniqueBy } from '@lvs/host/data'
import { type Action, orElse, runCommand, thisHost } from '@lvs/host/findings'
import { findBootStartBlocker, keepalivedUnit } from '@lvs/host/system'
import { quoteWord, say } from '@lvs/plugin/text'
import { report } from '#rules/cluster.ts'
import type { Finding } from '#rules/findings.ts'
import { type CheckRun, type Context, listRealServerFacts } from './run-check.ts'

interface NeededUnit {
  readonly unit: string
  /** The notify script that may start the unit, although no run has seen that. */
  readonly script?: string
}

/** Reports keepalived and the units of the director's own services if they run, but are disabled. */
export async function judgeUnits(
  director: LocalDirectorFacts | undefined,
  checked: readonly CheckRun[],
  { probes, deadline }: Context,
): Promise<Finding[]> {
  const { keepalived, manager = { unit: keepalivedUnit } } = director ?? {}
  const own = keepalived?.ok && keepalived.value.running !== undefined ? manager.unit : undefined
  const units: NeededUnit[] = [...(own === undefined ? [] : [{ unit: own }]), ...listProgramUnits(checked)]
  const found = uniqueBy(units, ({ unit }) => unit).map(async ({ unit, script }): Promise<Finding[]> => {
    if ((await findBootStartBlocker(unit, true, probes, deadline)) !== 'disabled') return []
    const text = say`${unit} runs on ${thisHost}, but is not enabled: systemd does not start it after a reboot`
    const enable: Action = runCommand(`systemctl enable ${quoteWord(unit)}`)
    const actions: Action[] = script === undefined ? [enable] : [adviseDeclaration(script), orElse(enable)]
    const variant: string = unit.replace(/\W/g, '-').slice(0, 60)
    return [report('not-enabled', text, { variant, values: { unit }, actions })]
  })
  return Promise.all(found).then(lists => lists.flat())
}

/** Lists the units of the local services, except those that start at a failover according to a run or the user. */
function listProgramUnits(checked: readonly CheckRun[]): NeededUnit[] {
  const isDeclared: boolean = checked.some(({ report }) =>
    report.states?.some(given => isDeepStrictEqual(given, takeoverDeclaration)),
  )
  return listRealServerFacts(checked).flatMap(({ local }) => {
    // `ownConfig` is set if keepalived.conf is unreadable. Its scripts are then unknown, so no unit is reported.
    const { programs = [], takeover = {} } = local?.ownConfig === undefined ? (local ?? {}) : {}
    return programs.flatMap(({ unit, services }): NeededUnit[] => {
      const [evidence] = services.flatMap(key => takeover[key] ?? [])
      if (unit === undefined) return []
      // `evidence` names (`by`) a script that may start the service at a failover. Without one, the boot must start it.
      if (!mayBeSetUp(evidence) || evidence.by === byNameServer) return [{ unit }]
      return isDeclared || evidence.seen === 'at a failover' ? [] : [{ unit, script: evidence.by }]
    })
  })
}
