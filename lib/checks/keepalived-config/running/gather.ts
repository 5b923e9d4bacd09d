import type { ConfigLocation, Model, VrrpInstance } from '@lvs/host/keepalived-conf'
import { findAddressAssignments, readInterfaces } from '@lvs/host/network'
import { forFirstReading, type Probes } from '@lvs/host/probes'
import { readUptime } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import type { ConfigRemark } from '../file/facts.ts'
import { claims } from './claims.ts'
import type { LoadedConfigFacts } from './facts.ts'

/**
 * The minimum age of a process that counts as running, in seconds.
 * A process that ends on a mistake exists for a moment, again and again.
 */
const startUp: number = 2

/**
 * Reads the state of the running keepalived, which may contradict a remark (a mistake) such as "VRRP ends".
 * Returns undefined if no remark makes such a claim, or if keepalived does not run, or runs with an `other` file.
 */
export async function gatherRunning(
  { running, other }: ConfigLocation,
  { instances }: Model,
  remarks: readonly ConfigRemark[],
  probes: Probes,
  deadline: Deadline,
): Promise<LoadedConfigFacts | undefined> {
  if (running === undefined || other !== undefined || !remarks.some(({ rule }) => claims[rule]))
    return undefined
  const uptime = await readUptime(probes)
  const lasting = running.children.filter(
    ({ started, state }) => uptime.ok && state !== 'Z' && uptime.value - started >= startUp,
  )
  if (lasting.length === 0) return undefined
  const hasVrrp: boolean = lasting.some(({ role }) => role === 'vrrp')
  const masters: VrrpInstance[] =
    hasVrrp && running.network !== 'other' ? await selectMasters(instances, probes, deadline) : []
  // The failure of a script with weight 0 leads to FAULT, so on a MASTER such a script succeeds.
  const passingScripts: string[] = masters
    .flatMap(({ candidate }) => candidate?.trackers ?? [])
    .filter(
      tracker =>
        tracker.kind === 'script' && tracker.weight === 0 && !tracker.isReversed && !tracker.ignoredFor,
    )
    .map(({ name }) => name)
  const started: number = uptime.ok ? deadline.today() - (uptime.value - running.parent.started) * 1000 : 0
  const isUnchanged: boolean = !running.contained && (await areOlder(remarks, started, probes))
  return { hasVrrp, masters: masters.map(({ name }) => name), passingScripts, isUnchanged }
}

async function areOlder(remarks: readonly ConfigRemark[], time: number, probes: Probes): Promise<boolean> {
  const paths = new Set(remarks.flatMap(({ mark }) => mark?.file ?? []))
  const files = await Promise.all([...paths].map(path => probes.describeFile(path)))
  return files.every(file => file.ok && file.value.modified <= time)
}

/**
 * Returns the instances whose VIPs are all on their interfaces here. lo does not count: a director that is a real server too
 * always has the VIPs there.
 */
async function selectMasters(
  instances: readonly VrrpInstance[],
  probes: Probes,
  deadline: Deadline,
): Promise<VrrpInstance[]> {
  const interfaces = await readInterfaces(forFirstReading(probes), deadline)
  if (!interfaces.ok) return []
  const isHeld = ({ address, device }: VrrpInstance['vips'][number]): boolean =>
    findAddressAssignments(address, interfaces.value).some(
      // `below` is set for a macvlan, such as that of use_vmac.
      ({ interface: { name, below } }) => name === device || below !== undefined,
    )
  return instances.filter(({ vips }) => vips.length > 0 && vips.every(isHeld))
}
