import { parseStarter } from '../../parsers/host/cgroup.ts'
import { formats } from '../../parsers/host/formats.ts'
import { type Listener, parseListeners } from '../../parsers/host/parse-sockets.ts'
import { isStopped } from '../../parsers/host/processes.ts'
import type { Deadline } from '../deadline.ts'
import type { Probes } from '../probes.ts'
import { readProcess } from './processes.ts'
import { understandOutput } from './sources.ts'
import { readTextFile } from './text-file.ts'

type Asking = Pick<Probes, 'command' | 'readFile'>

/** The program that listens on a TCP port, as far as this user can see it. */
export interface ListeningProgram {
  readonly port: number
  readonly name?: string
  readonly unit?: string
  /** Those of its processes that a signal has suspended. */
  readonly suspended?: readonly number[]
}

/** The most processes that share a port. */
export const processLimit = 20

/** Empty if ss is missing or fails. */
export async function listListeners(
  ports: ReadonlySet<number>,
  probes: Pick<Probes, 'command' | 'noteGap'>,
  deadline: Deadline,
): Promise<Listener[]> {
  let answer = await probes.command('ss', ['-Hlntp', '--cgroup'], deadline)
  // Older versions do not know --cgroup.
  if (answer.ok && answer.value.exitCode !== 0) answer = await probes.command('ss', ['-Hlntp'], deadline)
  const output = understandOutput(['ss', '-Hlntp'], answer, formats.listeners, probes)
  return output.ok ? parseListeners(output.value).filter(({ port }) => ports.has(port)) : []
}

/** A port that different programs share has none. */
export async function findPrograms(
  ports: ReadonlySet<number>,
  probes: Asking,
  deadline: Deadline,
): Promise<ListeningProgram[]> {
  const byPort = Map.groupBy(await listListeners(ports, probes, deadline), ({ port }) => port)
  const found = [...byPort].map(async ([port, same]): Promise<ListeningProgram[]> => {
    const processes = same.flatMap(each => each.processes).slice(0, processLimit)
    const pids = [...new Set(processes.map(({ pid }) => pid))]
    const [name, ...otherNames] = new Set(processes.map(each => each.name))
    const [shown, ...otherUnits] = new Set(same.map(each => each.unit))
    const unit = shown ?? (await readUnit(pids[0], probes))
    if ((name ?? unit) === undefined || otherNames.length + otherUnits.length > 0) return []
    const states = await Promise.all(pids.map(pid => readProcess(pid, probes)))
    const suspended = states.flatMap(each => (each.ok && isStopped(each.value) ? each.value.pid : []))
    return [{ port, name, unit, ...(suspended.length > 0 && { suspended }) }]
  })
  return (await Promise.all(found)).flat()
}

async function readUnit(pid: number | undefined, probes: Asking): Promise<string | undefined> {
  const text = pid === undefined ? undefined : await readTextFile(`/proc/${pid}/cgroup`, 65_536, probes)
  const starter = text?.ok ? parseStarter(text.value) : undefined
  return starter?.endsWith('.service') ? starter : undefined
}
