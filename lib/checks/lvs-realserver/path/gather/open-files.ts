import type { Deadline } from '../../../../probe/deadline.ts'
import { readTextFile } from '../../../../probe/host/text-file.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { Target } from '../../facts.ts'
import type { OpenFiles } from '../facts.ts'

/** The most open files that are counted, and the most processes that share a port. */
const [countLimit, processLimit] = [200_000, 20]

/** Processes of the service that have hardly any file descriptor left. Only root can see this. */
export async function findBusyProcesses(
  targets: readonly Target[],
  probes: Probes,
  deadline: Deadline,
): Promise<readonly OpenFiles[]> {
  const isRoot = (await probes.listFolder('/proc/1/fd', countLimit)).ok
  const answer = isRoot ? await probes.command('ss', ['-Hlntp'], deadline) : undefined
  if (answer?.ok !== true) return []
  const ports = new Set(targets.flatMap(({ service }) => (service?.protocol === 'TCP' ? service.port : [])))
  const found = new Map<number, string>()
  for (const line of answer.value.stdout.split('\n')) {
    const port = Number(/:(\d+)$/.exec(line.trim().split(/\s+/)[3] ?? '')?.[1])
    if (!ports.has(port)) continue
    for (const [, name = '', pid] of line.matchAll(/\("([^"]*)",pid=(\d+),/g)) found.set(Number(pid), name)
  }
  const counted = [...found].slice(0, processLimit).map(async ([pid, name]): Promise<OpenFiles[]> => {
    const [open, limits] = await Promise.all([
      probes.listFolder(`/proc/${pid}/fd`, countLimit),
      readTextFile(`/proc/${pid}/limits`, 65_536, probes),
    ])
    const most = Number(/^Max open files +(\d+)/m.exec(limits.ok ? limits.value : '')?.[1])
    return open.ok && open.value.length >= most * 0.9 ? [{ pid, name, open: open.value.length, most }] : []
  })
  return (await Promise.all(counted)).flat()
}
