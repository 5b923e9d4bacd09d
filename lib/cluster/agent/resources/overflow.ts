/** The full queue of a port drops new connections. The kernel counts that, so a look also sees a burst that has just ended. */

import { presentSeconds } from '@lvs/checks/balancers'
import { sumOf } from '@lvs/checks/core'
import type { LocalRealServerFacts as LocalFacts } from '@lvs/checks/facts'
import { formats } from '@lvs/checks/parsers'
import { askProgram, type Probes, type Rise, readKernelCounters, valueIfOk } from '@lvs/checks/probe'
import type { Deadline } from '@lvs/plugin'
import { parseListenQueues } from '#parsers/host/resources.ts'
import type { Shortages } from './facts.ts'

/** A client repeats a dropped packet after a second, so a few drops hurt little. */
const least = { drops: 20, share: 0.02 }
/** Seconds. After a longer pause between two looks, the burst may be old. */
const maxRiseSeconds: number = 660

/** Empty while another rule reports why connections wait. So its drops do not count after the repair. */
export async function readQueueCounters(
  checks: readonly LocalFacts[],
  probes: Probes,
): Promise<[name: string, value: number][]> {
  const isReported: boolean = checks.some(
    ({ sockets, path, programs = [] }) =>
      (sockets?.ok && sockets.value.sockets.some(({ waiting }) => waiting !== undefined)) ||
      path?.files !== undefined ||
      programs.some(({ full }) => full?.length),
  )
  const read = async (file: 'snmp' | 'netstat', name: string): Promise<[string, number][]> => {
    const value: number | undefined = (await readKernelCounters([file], probes)).get(name)
    return value === undefined ? [] : [[name, value]]
  }
  const overflows = isReported ? [] : await read('netstat', 'ListenOverflows')
  // The other counter always rises, so each look would have to write the file.
  return overflows[0]?.[1] ? [...overflows, ...(await read('snmp', 'PassiveOpens'))] : overflows
}

/** The counter is that of the whole host. Only ss shows which port has dropped connections. */
export async function findOverflow(
  rises: ReadonlyMap<string, Rise>,
  ports: readonly (number | undefined)[],
  probes: Probes,
  deadline: Deadline,
): Promise<Shortages['overflow']> {
  const [rise, accepted] = [rises.get('ListenOverflows'), rises.get('PassiveOpens')]
  if (rise === undefined || (rise.ago ?? 0) > presentSeconds || rise.seconds > maxRiseSeconds)
    return undefined
  const usual: number = accepted === undefined ? 0 : (accepted.by / accepted.seconds) * rise.seconds
  if (rise.by < Math.max(least.drops, usual * least.share)) return undefined
  const output = await askProgram(['ss', '-Hlntm'], formats.listenQueues, probes, deadline)
  const { own = [], others = [] } = Object.groupBy(parseListenQueues(valueIfOk(output) ?? ''), each =>
    ports.includes(each.port) ? 'own' : 'others',
  )
  const dropped: number = sumOf(own, each => each.dropped)
  const [worst] = own.toSorted((one, other) => other.dropped - one.dropped)
  if (worst === undefined || dropped < rise.by / 2 || others.some(each => each.waiting > each.backlog))
    return undefined
  return { ...rise, by: Math.min(rise.by, dropped), port: worst.port, backlog: worst.backlog }
}
