import { listListeners, processLimit } from '@lvs/host/network'
import { formats, type Probes, readKernelFile } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { ForwardedService } from '../../facts.ts'
import type { ClientPathFacts, ListeningProcess, OpenFiles } from '../facts.ts'

/** Maximum number of open files to count. */
const countLimit: number = 200_000

/**
 * Finds processes of the service that use 90 % of their file descriptors. Only root and the privileged helper can see this.
 * `suspects` are the pids that may serve the ports. If none is near its limit, ss need not run: it examines each connection.
 */
export async function findProcessesNearFileLimit(
  targets: readonly ForwardedService[],
  suspects: Promise<readonly number[] | undefined> | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<ClientPathFacts, 'files' | 'listeners'>> {
  // The files of process 1 show whether this user may see those of other users.
  if (!(await probes.listDirectory('/proc/1/fd', countLimit)).ok) return {}
  const known: readonly number[] | undefined = await suspects
  if (known !== undefined && known.length <= processLimit) {
    const counts = await Promise.all(known.map(pid => readOpenFiles(pid, probes)))
    if (!counts.some(isNearFileLimit)) return {}
  }
  const ports = new Set(targets.flatMap(({ service }) => (service?.protocol === 'TCP' ? service.port : [])))
  const listeners: ListeningProcess[] = (await listListeners(ports, probes, deadline)).flatMap(
    ({ port, unit, processes }) => processes.slice(0, processLimit).map(each => ({ ...each, port, unit })),
  )
  const found = new Map(listeners.map(({ pid, name }) => [pid, name]))
  const counted = [...found].slice(0, processLimit).map(async ([pid, name]): Promise<OpenFiles[]> => {
    const files = await readOpenFiles(pid, probes)
    return files && isNearFileLimit(files) ? [{ pid, name, ...files }] : []
  })
  const files: OpenFiles[] = (await Promise.all(counted)).flat()
  return { ...(files.length > 0 && { files }), ...(listeners.length > 0 && { listeners }) }
}

type FileUse = Pick<OpenFiles, 'open' | 'most'>

function isNearFileLimit(files: FileUse | undefined): boolean {
  return files !== undefined && files.open >= files.most * 0.9
}

/** Returns how many files a process has open, and its limit. Returns undefined if this user may not see that. */
export async function readOpenFiles(pid: number, probes: Probes): Promise<FileUse | undefined> {
  const [open, limits] = await Promise.all([
    probes.listDirectory(`/proc/${pid}/fd`, countLimit),
    readKernelFile(`/proc/${pid}/limits`, 65_536, formats.limits, probes),
  ])
  const max = Number(/^Max open files +(\d+)/m.exec(limits.ok ? limits.value : '')?.[1])
  return open.ok && max > 0 ? { open: open.value.length, most: max } : undefined
}
