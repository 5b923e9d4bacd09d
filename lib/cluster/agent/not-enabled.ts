import type { ProgramFacts } from '../../balancers/program.ts'
import type { LocalFacts } from '../../checks/lvs-director/facts.ts'
import { runCommand } from '../../core/action.ts'
import type { Finding } from '../../core/finding.ts'
import { unique } from '../../core/lists.ts'
import { say, thisHost } from '../../core/phrase.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { keepalivedUnit } from '../../core/systems.ts'
import { findUnstarted } from '../../probe/host/systemd.ts'
import { report } from '../rules/cluster.ts'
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
