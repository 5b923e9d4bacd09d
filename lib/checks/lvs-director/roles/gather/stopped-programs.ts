import type { Script } from '../../../../parsers/keepalived/model.ts'
import type { Trouble } from '../../../../parsers/log/event.ts'
import type { Deadline } from '../../../../probe/deadline.ts'
import { explainHiding, listProcesses } from '../../../../probe/host/processes.ts'
import { findUnstarted, hasUnitFile, readServiceState } from '../../../../probe/host/systemd.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { StoppedProgram } from '../facts.ts'

const mostScripts = 5

/** Commands that only ask whether a program runs. */
const forProcess = /^(?:killall -0|pkill -0(?: -x)?|pgrep(?: -x)?|pidof(?: -[sq])*) (\w[\w.-]{0,39})$/
const forUnit = /^systemctl(?: -q| --quiet)? is-active(?: -q| --quiet)? (\w[\w.@-]{0,59}?)(?:\.service)?$/

/**
 * The programs that failed scripts look for, if they really do not run. Such a script also fails if its user may not send
 * the signal, or if the name is wrong.
 */
export async function findStoppedPrograms(
  scripts: readonly Script[],
  lasting: readonly Trouble[],
  probes: Probes,
  deadline: Deadline,
): Promise<StoppedProgram[] | undefined> {
  const failed = new Set(lasting.flatMap(({ id, subject }) => (id === 'script-failed' ? subject : [])))
  const found: StoppedProgram[] = []
  for (const { name: script = '', words } of scripts
    .filter(({ name }) => failed.has(name))
    .slice(0, mostScripts)) {
    const command = [words[0]?.split('/').at(-1), ...words.slice(1)].join(' ')
    const [, program] = forProcess.exec(command) ?? []
    const [, unit] = forUnit.exec(command) ?? []
    if (program !== undefined && (await isAbsent(program, probes)))
      found.push({ script, program, hasUnit: await hasUnitFile(`${program}.service`, probes) })
    const state = unit === undefined ? undefined : await readServiceState(`${unit}.service`, probes, deadline)
    if (unit !== undefined && state?.ok && ['inactive', 'failed'].includes(state.value))
      found.push({ script, program: unit, hasUnit: true })
  }
  const withUnits = found.map(async each => {
    const unstarted = each.hasUnit
      ? await findUnstarted(`${each.program}.service`, false, probes, deadline)
      : undefined
    return { ...each, ...(unstarted && { unstarted }) }
  })
  return found.length === 0 ? undefined : Promise.all(withUnits)
}

async function isAbsent(program: string, probes: Probes): Promise<boolean> {
  const processes = await listProcesses(probes)
  if (!processes.ok || (await explainHiding(probes)) !== undefined) return false
  // The kernel keeps 15 characters of a name.
  return !processes.value.some(({ name, state }) => state !== 'Z' && name.includes(program.slice(0, 15)))
}
