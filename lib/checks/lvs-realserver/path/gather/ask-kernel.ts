import { familyOf } from '../../../../core/address.ts'
import { effective } from '../../../../parsers/host/arp-settings.ts'
import { type Interface, isRunning } from '../../../../parsers/host/interface.ts'
import { parseRouteGet, type Route } from '../../../../parsers/host/route.ts'
import type { Deadline } from '../../../../probe/deadline.ts'
import { askIp } from '../../../../probe/host/iproute.ts'
import { readNeighbours } from '../../../../probe/host/neighbours.ts'
import type { Outcome } from '../../../../probe/outcome.ts'
import type { Probes } from '../../../../probe/probes.ts'
import { readSetting } from '../../../kernel/gather.ts'
import type { Way } from '../facts.ts'
import type { Question } from './choose-clients.ts'

/** States of neighbours that have answered, or that need not. `FAILED` may be from last week. */
const present = ['REACHABLE', 'STALE', 'DELAY', 'PROBE', 'NOARP']

/** Asks the kernel what it does with the packets of clients, and with the answers. */
export function makeAsker(
  interfaces: readonly Interface[],
  probes: Probes,
  deadline: Deadline,
): (question: Question) => Promise<Way> {
  const asked = new Map<string, Promise<string | undefined>>()
  let first: ReturnType<typeof readNeighbours> | undefined
  const get = (words: readonly string[]): Promise<Outcome<Route>> =>
    askIp(['-j', 'route', 'get', ...words], parseRouteGet, probes, deadline)

  /**
   * The state of a neighbour. If it is not known to be there, ping makes the kernel look for it. The kernel never looks for a
   * permanent entry, so there only an answer counts.
   */
  const findNeighbour = async (address: string, device: string): Promise<string | undefined> => {
    const find = async (all: ReturnType<typeof readNeighbours>) => {
      const neighbours = await all
      if (!neighbours.ok) return undefined
      return neighbours.value.find(each => each.address === address && each.device === device)?.state
    }
    first ??= readNeighbours(probes, deadline)
    const state = await find(first)
    if (state !== undefined && present.includes(state)) return state
    const target = address.startsWith('fe80') ? `${address}%${device}` : address
    const reply = await probes.ping({ target, packets: 1, interval: 1, seconds: 1, size: 56 }, deadline)
    if (reply.ok && reply.value.received > 0) return 'REACHABLE'
    return find(readNeighbours(probes, deadline))
  }

  return async question => {
    const { client, served, link, isKnown, isTunnelled, waitsFor } = question
    const vrf = interfaces.find(({ name }) => name === link)?.vrf
    const setting = familyOf(served) === 6 ? undefined : await readSetting(link, 'rp_filter', probes)
    const rpFilter = setting?.ok === true && effective(setting.value) > 0 ? setting.value : undefined
    const isAsked = isKnown && isTunnelled !== true && (vrf !== undefined || rpFilter !== undefined)
    const [answer, arrival] = await Promise.all([
      get([client, 'from', served]),
      isAsked ? get([served, 'from', client, 'iif', link]) : undefined,
    ])
    const way = { ...question, arrival, rpFilter, vrf, answer }
    const { device, gateway, type } = answer.ok ? answer.value : {}
    if (device === undefined || type !== 'unicast') return way
    const leaving = interfaces.find(({ name }) => name === device)
    if (leaving !== undefined && (!isRunning(leaving) || leaving.kind === 'dummy'))
      return { ...way, isDead: true }
    // The client is there: its packets have just arrived. But if it waits, its MAC address may be wrong.
    if (gateway === undefined && device === link && waitsFor === undefined) return way
    const [hop, key] = [gateway ?? client, `${gateway ?? client} ${device}`] as const
    const state = asked.get(key) ?? findNeighbour(hop, device)
    asked.set(key, state)
    return { ...way, nextHop: await state }
  }
}
