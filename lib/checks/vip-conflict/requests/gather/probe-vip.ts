/** Sends the ARP or neighbour discovery requests for a VIP, in one or two rounds. */

import { familyOf, isInSubnet } from '@lvs/host/addresses'
import {
  type ArpingRequest,
  type ArpRound,
  findNeighbourEntry,
  macsOf,
  probeArp,
  probeArpQuickly,
  probeNdisc,
  probeNdiscQuickly,
  readInterfaces,
  readNeighbours,
} from '@lvs/host/network'
import { type Outcome, pause, success } from '@lvs/host/probes'
import { singlePing } from '@lvs/host/requests'
import { remaining } from '@lvs/plugin'
import { instanceOf, type VipFacts, type VipPlace } from '../../facts.ts'
import type { RequestContext } from '../../gather-context.ts'
import { secondsOf, usualCount } from '../../plan.ts'
import { findPlace } from './place.ts'

/**
 * Probes which hosts hold a VIP. It sends a second round unless exactly one does, because the VIP may be moving.
 * `total` is the number of all VIPs.
 */
export async function probeVipOwners(
  vip: string,
  place: Outcome<VipPlace>,
  context: RequestContext,
  total: number,
): Promise<VipFacts> {
  const facts = { vip, family: familyOf(vip), place }
  if (!place.ok || !place.value.running) return facts
  const { interface: device, held, onLoopback } = place.value
  const oldEntry = findNeighbourEntry(context.neighbours, vip, device)
  const quickResult = mayUseQuickRound(total, context)
    ? await beginWithQuickRound(vip, place.value, context)
    : undefined
  if (quickResult !== undefined) return { ...facts, oldEntry, ...quickResult }
  const began = context.deadline.elapsed()
  const first = await sendRequests(vip, place.value, context)
  if (!first.ok) {
    const isKernelAsked = (first.kind === 'denied' || first.kind === 'missing') && !held && !onLoopback
    const byKernel = isKernelAsked ? await askKernel(vip, device, context) : undefined
    return { ...facts, oldEntry, problem: first, byKernel }
  }
  const hasTime = remaining(context.deadline) >= secondsOf(context.options.count) * 1000
  if (isClear(first.value, place.value) || !hasTime) return { ...facts, oldEntry, rounds: [first.value] }
  // `first-answer`: this arping has ended at the first reply, so the round was shorter than usual.
  if (first.value.gap === 'first-answer') await waitForFailover(began, context)
  return { ...facts, oldEntry, ...(await askAgain(vip, place.value, first.value, context)) }
}

/** Waits so that the second round begins as late as after a complete first one, if the time allows it. */
function waitForFailover(began: number, { options, deadline }: RequestContext): Promise<void> {
  const spare = remaining(deadline) - secondsOf(options.count) * 1000
  return pause(Math.max(0, Math.min(spare, began + options.count * 1000 - deadline.elapsed())), deadline)
}

/**
 * The maximum number of VIPs for a quick first round.
 * It needs a process for each request, and with more VIPs, starting them takes longer than it saves.
 */
const maxQuickRoundVips = 32

/** True if the requests may be sent all at once. That is for a check that is one of many in a run (`isHurried`). */
function mayUseQuickRound(total: number, { options, deadline }: RequestContext): boolean {
  const hasTime = remaining(deadline) >= 2 * secondsOf(usualCount) * 1000
  return deadline.isHurried === true && options.count === usualCount && total <= maxQuickRoundVips && hasTime
}

/** Probes a VIP with a quick round instead of the usual first one. Returns undefined if that does not work here. */
async function beginWithQuickRound(
  vip: string,
  place: VipPlace,
  context: RequestContext,
): Promise<Pick<VipFacts, 'place' | 'rounds'> | undefined> {
  const { options, instances, arping, probes, deadline } = context
  const began = deadline.elapsed()
  const request = makeRequest(vip, place, context)
  const first =
    familyOf(vip) === 6
      ? await probeNdiscQuickly(options.ndisc6, request, probes, deadline)
      : arping?.ok === true
        ? await probeArpQuickly(arping.value, request, probes, deadline)
        : undefined
  if (first === undefined) return undefined
  // More replies than requests are unclear too: two hosts may share a virtual MAC.
  if (isClear(first, place) && first.replies <= request.count)
    return { place: success(place), rounds: [first] }
  // Two MASTERs hear each other within one advert. A BACKUP takes over after 3.6 intervals, so before the second round ends.
  const { interval = 1 } = instanceOf(vip, instances) ?? {}
  const settleMs = interval > 1 ? 1000 * usualCount : 1_500
  await pause(Math.max(0, began + settleMs - deadline.elapsed()), deadline)
  return askAgain(vip, place, first, context)
}

/** True if exactly one host holds the VIP. This host does not reply to its own requests. */
function isClear(round: ArpRound, { held }: VipPlace): boolean {
  return macsOf(round).length === (held ? 0 : 1)
}

/**
 * Sends the second round.
 * It reads the addresses of this host again, because the VIP may move to or from this host before or during that round.
 */
async function askAgain(
  vip: string,
  earlier: VipPlace,
  first: ArpRound,
  context: RequestContext,
): Promise<Pick<VipFacts, 'place' | 'rounds'>> {
  const [before, now] = await findPlaceAgain(vip, earlier, context)
  const second = await sendRequests(vip, before, now)
  if (!second.ok) return { place: success(earlier), rounds: [first] }
  const rounds = [first, second.value]
  if (isClear(second.value, before)) return { place: success(before), rounds }
  const [after] = await findPlaceAgain(vip, before, context)
  return { place: success(isClear(second.value, after) ? after : before), rounds }
}

async function findPlaceAgain(
  vip: string,
  earlier: VipPlace,
  context: RequestContext,
): Promise<[VipPlace, RequestContext]> {
  const now = { ...context, interfaces: await readInterfaces(context.probes, context.deadline) }
  const found = await findPlace(vip, now)
  const isSame = found.ok && found.value.running && found.value.interface === earlier.interface
  return [isSame ? found.value : earlier, now]
}

/** The seconds to wait for the ping. The kernel itself gives up after three. */
const maxPingSeconds = 4

/** Pings the VIP, so that the kernel resolves it, and reads its neighbour entry. */
async function askKernel(
  target: string,
  device: string,
  { probes, deadline }: RequestContext,
): Promise<VipFacts['byKernel']> {
  const reply = await probes.ping(singlePing(target, maxPingSeconds), deadline)
  const table = await readNeighbours(probes, deadline)
  const entry = table.ok ? findNeighbourEntry(table.value, target, device) : undefined
  return { answered: reply.ok && reply.value.received > 0, entry }
}

/**
 * Builds the request for arping. It must not be sent from a VIP, because that would move the clients of that VIP to this host.
 * `quiet` sends from 0.0.0.0 instead.
 */
function makeRequest(vip: string, place: VipPlace, context: RequestContext): ArpingRequest {
  return {
    address: vip,
    interface: place.interface,
    count: context.options.count,
    quiet: place.held || place.onLoopback || findSender(vip, place, context) === undefined,
  }
}

/** The address that the kernel would send from; undefined if the interface has none, or if it is a VIP. */
function findSender(
  vip: string,
  place: VipPlace,
  { options, instances, interfaces }: RequestContext,
): string | undefined {
  const device = interfaces.ok ? interfaces.value.find(({ name }) => name === place.interface) : undefined
  const addresses = device?.addresses.filter(({ family, address }) => family === 4 && address !== vip) ?? []
  const sender = (addresses.find(({ address, prefix }) => isInSubnet(vip, address, prefix)) ?? addresses[0])
    ?.address
  if (sender === undefined || options.hostname.includes(sender)) return undefined
  return instanceOf(sender, instances) === undefined ? sender : undefined
}

/** Sends one round of requests for a VIP. If arping ends at the first reply, it may retry from an address of this host. */
export async function sendRequests(
  vip: string,
  place: VipPlace,
  context: RequestContext,
): Promise<Outcome<ArpRound>> {
  const { options, arping, interfaces, probes, deadline } = context
  const request = makeRequest(vip, place, context)
  if (familyOf(vip) === 6 || arping === undefined)
    return probeNdisc(options.ndisc6, request, probes, deadline)
  if (!arping.ok) return arping
  const round = await probeArp(arping.value, request, probes, deadline)
  if (!round.ok || round.value.gap !== 'first-answer') return round
  // On the VIP owner, one reply proves the conflict, unless it comes from another interface of this host.
  const isOwn = (mac: string) => interfaces.ok && interfaces.value.some(link => link.mac === mac)
  const sender = findSender(vip, place, context)
  if (sender === undefined || (place.held && !macsOf(round.value).every(isOwn))) return round
  const all = await probeArp(arping.value, { ...request, quiet: false, sender }, probes, deadline)
  return all.ok && (place.held || all.value.replies > 0) ? all : round
}
