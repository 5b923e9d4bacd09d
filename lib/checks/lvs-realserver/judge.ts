import { familyOf } from '#core/address.ts'
import type { Finding } from '#findings.ts'
import { valueIfOk } from '#probe/outcome.ts'
import { judgeLosses } from '#shared/kernel/judge.ts'
import { isFullyRead } from '#shared/packet-filter/facts.ts'
import { isAwaited, isBalancedHere, judgeDirectorLoop, spareClients } from './also-director/judge.ts'
import { judgeArp } from './arp/judge.ts'
import { reportLimits, reportNoEntry, reportStandby, reportUnreadable } from './expected/judge.ts'
import type { LocalFacts, RealServerFacts } from './facts.ts'
import { judgeRemote } from './from-outside/judge.ts'
import { type GatewayVerdict, judgeGateways } from './gateway/judge.ts'
import { isLoopbackDown, judgeInterfaces, judgeUnreadableAddresses } from './interfaces/judge.ts'
import { judgeLoad, loadMetrics } from './load/judge.ts'
import { judgeOnDirector } from './on-director/judge.ts'
import type { RealServerOptions } from './options.ts'
import { judgePacketFilter } from './packet-filter/judge.ts'
import { judgeHalfOpen } from './path/judge/client-paths.ts'
import { judgePath } from './path/judge/judge.ts'
import {
  joinServices,
  judgeBacklog,
  judgeClosedPorts,
  judgeQueues,
  judgeUnreadableSockets,
} from './service/judge.ts'
import { findListening } from './service/listening.ts'
import { summarize } from './summary.ts'
import { adviseOnTunnels, judgeTunnels } from './tunnel/judge.ts'
import { judgeScript } from './vip-script/judge.ts'
import { judgeMissingVips, judgeNetmasks } from './vips/judge.ts'
import { belongsHere, isInUse, listVips, type Vip } from './vips/vip-state.ts'

const noGateway: GatewayVerdict = { findings: [], words: [], details: [] }

export function judgeRealServer(facts: RealServerFacts, options: RealServerOptions): Finding {
  if (facts.local === undefined) return judgeRemote(facts.remote, options)
  return (facts.local.ownVips === undefined ? judgeLocal : judgeOnDirector)(facts.local, options)
}

function judgeLocal(facts: LocalFacts, options: RealServerOptions): Finding {
  const { expected, path } = facts
  if (!expected.ok) return reportUnreadable(expected, facts)
  const { targets, gateways, standbyScript } = expected.value
  if (targets.length === 0 && standbyScript !== undefined) return reportStandby(facts, standbyScript)
  if (targets.length === 0) return reportLimits(facts, expected.value)[0] ?? reportNoEntry(facts)
  const sockets = valueIfOk(facts.sockets)
  const ports = sockets === undefined ? [] : findListening(targets, sockets)
  const vips = listVips(targets, facts)
  // Without IPv6, or after lo was down, no IPv6 VIP can be here: that is one problem.
  const isWithoutLo = isLoopbackDown(facts)
  const possible = vips.filter(
    ({ address }) => !(familyOf(address) === 6 && isWithoutLo) && path?.ipv6?.vips.includes(address) !== true,
  )
  const awaited = vips.filter(vip => isAwaited(vip, facts))
  const isNeeded = (vip: Vip): boolean => !awaited.includes(vip)
  const inUse = vips.filter(vip => isInUse(vip) || !isNeeded(vip)).map(({ address }) => address)
  // Where the VIP is missing, that is the problem.
  const reachable = ports.filter(
    ({ target }) =>
      target.method === 'NAT' || target.redirect !== undefined || inUse.includes(target.vip ?? ''),
  )
  const closed = sockets === undefined ? [] : judgeClosedPorts(reachable, sockets, facts)
  const way = judgePath(path, targets)
  const serving = [...way.serving, ...judgeBacklog(path?.rises)]
  const isOwnGateway = targets.every(each => isBalancedHere(each, facts))
  const gateway = isOwnGateway ? noGateway : judgeGateways(targets, gateways, facts)
  const load = loadMetrics(facts, options)
  const problems = [
    ...judgeInterfaces(targets, vips, facts),
    ...judgeMissingVips(possible.filter(isNeeded), ports, facts),
    ...way.arriving,
    ...closed.map(each => spareClients(each, awaited)),
    ...serving,
    // Without file descriptors the service cannot accept connections: that is one problem.
    ...(sockets === undefined || serving.length > 0 ? [] : judgeQueues(targets, sockets, path?.rises)),
    ...way.leaving,
    ...judgeLosses(facts.losses, way.arriving),
    ...judgeUnreadableAddresses(facts),
    ...judgeUnreadableSockets(facts),
    ...judgeArp(vips, facts),
    ...judgeTunnels(targets, facts),
    ...reportLimits(facts, expected.value),
    ...judgeNetmasks(vips, path?.ways),
    ...gateway.findings,
    ...judgeDirectorLoop(vips, facts),
    ...judgePacketFilter(targets, facts, options),
    ...judgeLoad(facts, load),
  ]
  if (problems.length === 0 && isFullyRead(facts.firewall)) problems.push(...judgeHalfOpen(path?.ways))
  const script = judgeScript(facts.script, options)
  problems.push(...script.filter(({ state }) => state !== 'OK'))
  return summarize({
    facts,
    targets,
    vips: vips.filter(belongsHere).filter(isNeeded),
    ports,
    load,
    usesGatewayVip: gateway.usesVip,
    notes: { words: gateway.words, details: [...adviseOnTunnels(targets), ...gateway.details] },
    passed: script.filter(({ state }) => state === 'OK'),
    problems: joinServices(problems),
  })
}
