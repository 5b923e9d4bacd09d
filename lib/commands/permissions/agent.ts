import { readProcess, readProcessStatus } from '../../probe/host/processes.ts'
import { readTextFile } from '../../probe/host/text-file.ts'
import type { Probes } from '../../probe/probes.ts'
import type { Account } from './account.ts'

/** A running daemon that starts the checks. */
export interface Agent {
  readonly name: string
  /** Its unit in systemd. */
  readonly unit: string | undefined
  /** Its user has joined a group since it started. */
  readonly isStale: boolean
}

const fileLimit = 4_000_000
const nameLimit = 200_000
const daemons = ['nrpe', 'icinga2']

/** The running agents of a user. */
export async function findAgents(account: Account, probes: Probes): Promise<readonly Agent[]> {
  const names = await probes.listFolder('/proc', nameLimit)
  const pids = names.ok ? names.value.filter(name => /^\d+$/.test(name)).map(Number) : []
  const agents = await Promise.all(pids.map(pid => readAgent(pid, account, probes)))
  return agents.filter(agent => agent !== undefined)
}

async function readAgent(pid: number, account: Account, probes: Probes): Promise<Agent | undefined> {
  const found = await readProcess(pid, probes)
  if (!found.ok || !daemons.includes(found.value.name)) return undefined
  const { effectiveUser, groups } = await readProcessStatus(pid, probes)
  if (effectiveUser !== account.uid) return undefined
  const place = await readTextFile(`/proc/${pid}/cgroup`, fileLimit, probes)
  const [, unit] = /\/([^/\n]+)\.service$/m.exec(place.ok ? place.value : '') ?? []
  const isStale = account.groups.some(group => group !== account.gid && !groups.includes(group))
  return { name: found.value.name, unit, isStale }
}
