/** Follows up on errors in the log of keepalived: collects what the host and its network show about them. */

import { familyOf } from '@lvs/host/addresses'
import { findSoughtProgram, type Script } from '@lvs/host/keepalived-conf'
import type { LogError } from '@lvs/host/log'
import { parseVrrpSockets } from '@lvs/host/network'
import { formats, type Probes, readKernelFile } from '@lvs/host/probes'
import { singlePing } from '@lvs/host/requests'
import {
  explainHiddenProcesses,
  findBootStartBlocker,
  hasUnitFile,
  listProcesses,
  readServiceState,
} from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import type { ExpectedFacts, ExpectedInstance, NetworkFacts } from '../../facts.ts'
import type { LogFacts } from '../../log/facts.ts'
import type { StoppedProgram, StuckInstance, VipElsewhere } from '../facts.ts'
import { failedScriptsOf, findOtherVips } from '../vip-locations.ts'

/** Maximum number of VIPs to ping. If many instances track the same script, a few of them show what happened. */
const maxVips = 8
/**
 * Seconds to wait for a ping.
 * The kernel looks for a neighbour for three seconds before ping reports that the host is unreachable.
 */
const pingWaitSeconds = 4

/**
 * Pings VIPs to find out whether another host has them: one VIP of each instance whose tracked scripts fail, and all VIPs of
 * instances whose MASTER has other VIPs. A VIP on this host, also one on lo, always answers, so it is skipped.
 */
export async function pingVipsElsewhere(
  { instances }: Pick<ExpectedFacts, 'instances'>,
  { holdings }: NetworkFacts,
  log: LogFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<VipElsewhere[]> {
  const vips = instances.flatMap(instance => {
    const isHere = instance.vips.some(({ address }) => holdings.some(holding => holding.address === address))
    if (isHere) return []
    // A link-local address also needs an interface.
    const asked = instance.vips.flatMap(({ address }) => (address.startsWith('fe80:') ? [] : [address]))
    if (findOtherVips(instance, log) !== undefined) return asked
    return failedScriptsOf(instance, log).length > 0 ? asked.slice(0, 1) : []
  })
  return Promise.all(vips.slice(0, maxVips).map(address => pingVip(address, probes, deadline)))
}

async function pingVip(address: string, probes: Probes, deadline: Deadline): Promise<VipElsewhere> {
  const request = singlePing(address, pingWaitSeconds)
  const ping = await probes.ping(request, deadline)
  if (!ping.ok) return { address, answeredBy: 'unknown' }
  if (ping.value.received > 0) return { address, answeredBy: 'another host' }
  // A firewall on the director that has the VIP may report the same, but from the VIP itself.
  const isMissing = ping.value.notices.some(
    ({ from, text }) =>
      from !== address && /^Destination (?:Host Unreachable|unreachable: Address unreachable)/.test(text),
  )
  return { address, answeredBy: isMissing ? 'nobody' : 'unknown' }
}

const maxScripts = 5

/**
 * Returns the programs that failed scripts look for, if they really do not run.
 * Such a script also fails if its user may not send the signal, or if the name is wrong.
 */
export async function findStoppedPrograms(
  scripts: readonly Script[],
  lasting: readonly LogError[],
  probes: Probes,
  deadline: Deadline,
): Promise<StoppedProgram[] | undefined> {
  const failed = new Set(lasting.flatMap(({ id, subject }) => (id === 'script-failed' ? subject : [])))
  const found: StoppedProgram[] = []
  const asked = scripts.filter(({ name }) => failed.has(name)).slice(0, maxScripts)
  for (const { name: script = '', words } of asked) {
    const sought = findSoughtProgram(words)
    const program: string | undefined = sought?.kind === 'process' ? sought.name : undefined
    const unit: string | undefined = sought?.kind === 'unit' ? sought.name : undefined
    if (program !== undefined && (await isAbsent(program, probes)))
      found.push({ script, program, hasUnit: await hasUnitFile(`${program}.service`, probes) })
    const state = unit === undefined ? undefined : await readServiceState(`${unit}.service`, probes, deadline)
    if (unit !== undefined && state?.ok && ['inactive', 'failed'].includes(state.value))
      found.push({ script, program: unit, hasUnit: true })
  }
  const withUnits = found.map(async program => {
    const unstarted = program.hasUnit
      ? await findBootStartBlocker(`${program.program}.service`, false, probes, deadline)
      : undefined
    return { ...program, ...(unstarted && { unstarted }) }
  })
  return found.length === 0 ? undefined : Promise.all(withUnits)
}

async function isAbsent(program: string, probes: Probes): Promise<boolean> {
  const processes = await listProcesses(probes)
  if (!processes.ok || (await explainHiddenProcesses(probes)) !== undefined) return false
  // The kernel keeps 15 characters of a name.
  return !processes.value.some(({ name, state }) => state !== 'Z' && name.includes(program.slice(0, 15)))
}

/** Milliseconds that keepalived gets to open its sockets. The log is exact to a second. */
const socketGraceMs = 2_000

/** Finds instances that are BACKUP on an interface that was deleted and created again, but that have no socket for adverts. */
export async function findStuckInstances(
  instances: readonly ExpectedInstance[],
  log: LogFacts,
  now: number,
  probes: Probes,
): Promise<StuckInstance[]> {
  const deletions = (log.lasting ?? []).filter(({ id }) => id === 'link-deleted')
  const stuck: StuckInstance[] = []
  for (const { name, interface: device, ownInterface, source, group, peers = [] } of instances) {
    const deleted =
      deletions.find(({ subject }) => subject === device) ??
      deletions.find(({ subject }) => subject === ownInterface)
    const { last } = log.instances.find(({ instance }) => instance === name) ?? {}
    if (deleted?.subject === undefined || last?.to !== 'BACKUP' || now - last.time < socketGraceMs) continue
    const file: string = familyOf(group ?? peers[0] ?? '') === 6 ? 'raw6' : 'raw'
    const table = await readKernelFile(`/proc/net/${file}`, 1_000_000, formats.sockets, probes)
    if (table.ok && lacksSocket(parseVrrpSockets(table.value), group === undefined ? source : undefined))
      stuck.push({ instance: name, device: deleted.subject, deleted: deleted.time })
  }
  return stuck
}

/**
 * True if the instance has no socket for adverts.
 * The socket table does not show interfaces, so only unicast_src_ip distinguishes the sockets of different instances.
 */
function lacksSocket(addresses: readonly string[], source: string | undefined): boolean {
  const isBound = (address: string): boolean => address !== '0.0.0.0' && address !== '::'
  return (
    addresses.length === 0 || (source !== undefined && addresses.some(isBound) && !addresses.includes(source))
  )
}
