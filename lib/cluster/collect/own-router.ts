/**
 * Finds out whether the monitoring host itself is cut off.
 * If no host responds, its own link and router show on which side the fault is.
 */
import { familyOf } from '@lvs/host/addresses'
import { inspect } from '@lvs/host/findings'
import {
  isRunning,
  isUnanswered,
  matchRoute,
  probeNeighbourMacs,
  readDefaultRoutes,
  readInterfaces,
  readNeighbours,
} from '@lvs/host/network'
import { quoteWord } from '@lvs/plugin/text'
import { type Context, secondsLeft, type UntimedSnapshot } from '#agent/run-check.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { Report } from '#wire/report.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { describeFailure } from '#wire/summarize.ts'

/** Each ping takes a second, and the kernel needs up to 8 s to give up an old neighbour entry. */
const maxPings: number = 10

/**
 * Returns the problem if the monitoring host is proven to be cut off: no agent (`views`) and no host has responded, and the
 * interface towards the first VIP has no link, or its router does not answer ARP.
 * Otherwise it returns undefined, and an outage of the whole cluster stays CRITICAL.
 */
export async function findOwnOutage(
  { layout, views, reports }: UntimedSnapshot,
  context: Context,
): Promise<Snapshot['problem']> {
  const { deadline } = context
  // No verdict depends on these sources, so their gaps are not reported.
  const probes: Context['probes'] = { ...context.probes, noteGap: () => undefined }
  const [vip] = layout.vips
  if (vip === undefined || views.length > 0 || reports.some(hasAnswer)) return undefined
  const [path, defaults] = await Promise.all([
    matchRoute(vip, probes, deadline),
    readDefaultRoutes(familyOf(vip), probes, deadline),
  ])
  if (!path.ok || !defaults.ok) return undefined
  const { device } = path.value
  if (device === undefined) return undefined
  const links = await readInterfaces(probes, deadline)
  if (links.ok && links.value.some(link => link.name === device && !isRunning(link)))
    return describeCutOff(`${device} has no link`, device)
  const router: string | undefined =
    path.value.gateway ?? defaults.value.find(route => route.device === device)?.gateway
  // If the router is a director or a VIP, its silence is a part of the outage of the cluster.
  const ofCluster: string[] = [...layout.vips, ...layout.directors.flatMap(({ addresses }) => addresses)]
  if (
    router === undefined ||
    ofCluster.includes(router) ||
    !(await isGone(router, device, { ...context, probes }))
  )
    return undefined
  return describeCutOff(`even its router ${router} does not answer`, device)
}

function describeCutOff(reason: string, device: string): Snapshot['problem'] {
  const text: string = `the monitoring host is cut off: ${reason}`
  const action = inspect('Check the link of the monitoring host', `ip -s link show ${quoteWord(device)}`)
  return { ...describeFailure(text, [action]), isCutOff: true }
}

/**
 * True if this report shows that some host of the cluster has responded. A refusal is a response too, and UNKNOWN shows nothing.
 * `values.reason` is the id of the rule behind a summarizing problem, such as that of most failed connections.
 */
function hasAnswer({ check, problems }: Report): boolean {
  const asksHost: boolean = ['check_vip_ping', 'check_lvs_director', 'check_vip_service'].includes(check)
  const isSilent: boolean = problems.some(
    ({ rule, state, values }) =>
      state === 'UNKNOWN' ||
      hasTrait(rule, 'silent host') ||
      ['no-answer', 'unreachable'].includes(values?.reason ?? rule),
  )
  return asksHost && !isSilent
}

/**
 * True if the router does not answer ARP. Many routers drop ping, but each one answers ARP.
 * The pings make the kernel test its neighbour entry. In DELAY and PROBE it still does. FAILED and INCOMPLETE mean no response.
 */
async function isGone(router: string, device: string, { probes, deadline }: Context): Promise<boolean> {
  const request = { target: router, source: device, packets: 1, interval: 1, seconds: 1, size: 56 }
  for (let count = 0; count < maxPings && secondsLeft(deadline) > 2; count++) {
    const reply = await probes.ping(request, deadline)
    if (!reply.ok || reply.value.received > 0) return false
    const all = await readNeighbours(probes, deadline)
    const { state = '' } =
      (all.ok && all.value.find(neighbour => neighbour.address === router && neighbour.device === device)) ||
      {}
    // The kernel trusts a REACHABLE entry for up to 45 s, so ask the router directly.
    if (state === 'REACHABLE')
      return (await probeNeighbourMacs({ address: router, device }, probes, deadline))?.length === 0
    if (!/DELAY|PROBE/.test(state)) return isUnanswered(state)
  }
  return false
}
