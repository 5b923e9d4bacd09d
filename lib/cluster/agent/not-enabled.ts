import type { ProgramFacts } from '@lvs/checks/balancers'
import { keepalivedUnit, runCommand, thisHost, unique } from '@lvs/checks/core'
import type { LocalDirectorFacts as LocalFacts } from '@lvs/checks/facts'
import { findUnstarted } from '@lvs/checks/probe'
import { quoteWord, say } from '@lvs/plugin/text'
import { report } from '#rules/cluster.ts'
import type { Finding } from '#rules/findings.ts'
import type { Context } from './run-check.ts'

/** The units of keepalived, and of the programs that no notify script may start. */
export function listUnits(director: LocalFacts | undefined, programs: readonly ProgramFacts[]): string[] {
  const { keepalived, manager = { unit: keepalivedUnit } } = director ?? {}
  const own = keepalived?.ok && keepalived.value.running !== undefined ? manager.unit : undefined
  return [own ?? [], ...programs.map(({ unit, isScripted }) => (isScripted ? [] : (unit ?? [])))].flat()
}

/** Reports those of these running units that no boot starts. */
export async function judgeUnits(
  units: readonly string[],
  { probes, deadline }: Context,
): Promise<Finding[]> {
  const found = unique(units).map(async (unit): Promise<Finding[]> => {
    if ((await findUnstarted(unit, true, probes, deadline)) !== 'disabled') return []
    const text = say`${unit} runs on ${thisHost}, but is not enabled: systemd does not start it after a reboot`
    const actions = [runCommand(`systemctl enable ${quoteWord(unit)}`)]
    return [
      report('not-enabled', text, {
        variant: unit.replace(/\W/g, '-').slice(0, 60),
        values: { unit },
        actions,
      }),
    ]
  })
  return (await Promise.all(found)).flat()
}
