import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { formats } from '#probes/formats.ts'
import type { Probes } from '#probes/probes.ts'
import type { CommandOutcome } from '#probes/programs/command.ts'
import { validateProgramOutput } from '#probes/sources.ts'
import { parseStarter } from '#system/parse/cgroup.ts'
import { isStopped } from '#system/parse/processes.ts'
import { readControlGroups, readProcess } from '#system/probe/processes.ts'
import { type Listener, parseListeners } from '../parse/parse-sockets.ts'

type NeededProbes = Pick<Probes, 'command' | 'readFile'>

/** The program that listens on a TCP port, as far as this user can see it. */
export interface ListeningProgram {
  readonly port: number
  readonly name?: string
  readonly unit?: string
  /** Those of its processes that a signal has suspended. */
  readonly suspended?: readonly number[]
}

/** Maximum number of processes of one port to examine. */
export const processLimit = 20

/** Returns the TCP sockets that listen on these ports. Empty if ss is missing or fails. */
export async function listListeners(
  ports: ReadonlySet<number>,
  probes: Pick<Probes, 'command' | 'noteGap'>,
  deadline: Deadline,
): Promise<Listener[]> {
  const answer = await runSsWithCgroups('-Hlntp', probes, deadline)
  const output = validateProgramOutput(['ss', '-Hlntp'], answer, formats.listeners, probes)
  return output.ok ? parseListeners(output.value).filter(({ port }) => ports.has(port)) : []
}

/** Returns the program that listens on each port. A port that different programs share is left out. */
export async function findPrograms(
  ports: ReadonlySet<number>,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<ListeningProgram[]> {
  const byPort = Map.groupBy(await listListeners(ports, probes, deadline), ({ port }) => port)
  const found = [...byPort].map(async ([port, same]): Promise<ListeningProgram[]> => {
    const processes = same.flatMap(listener => listener.processes).slice(0, processLimit)
    const pids = uniq(processes.map(({ pid }) => pid))
    const [name, ...otherNames] = new Set(processes.map(each => each.name))
    const [shown, ...otherUnits] = new Set(same.map(listener => listener.unit))
    const unit = shown ?? (await readUnit(pids[0], probes))
    if ((name ?? unit) === undefined || otherNames.length + otherUnits.length > 0) return []
    const states = await Promise.all(pids.map(pid => readProcess(pid, probes)))
    const suspended = states.flatMap(state => (state.ok && isStopped(state.value) ? state.value.pid : []))
    return [{ port, name, unit, ...(suspended.length > 0 && { suspended }) }]
  })
  return (await Promise.all(found)).flat()
}

async function readUnit(pid: number | undefined, probes: NeededProbes): Promise<string | undefined> {
  const starter = pid === undefined ? undefined : parseStarter(await readControlGroups(pid, probes))
  return starter?.endsWith('.service') ? starter : undefined
}

/** Runs ss, and lets it show the control group of each socket if it can. */
export async function runSsWithCgroups(
  options: string,
  probes: Pick<Probes, 'command'>,
  deadline: Deadline,
): Promise<CommandOutcome> {
  const answer = await probes.command('ss', [options, '--cgroup'], deadline)
  // Older versions do not know --cgroup.
  return answer.ok && answer.value.exitCode !== 0 ? probes.command('ss', [options], deadline) : answer
}
