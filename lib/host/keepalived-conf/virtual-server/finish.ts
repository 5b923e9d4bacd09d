/** Turns the draft of a virtual server into its model. Applies keepalived's defaults and corrections, and reports them. */

import { sumBy } from 'es-toolkit/math'
import type { Method, VirtualServer } from '../model.ts'
import { reportIgnored } from '../value.ts'
import { unsignedMax } from '../values/numbers.ts'
import type { Group, RealServerDraft, ServerDraft, SorryDraft, VirtualServerDraft } from './draft.ts'
import { tunnelOf } from './forwarding.ts'
import { dropDuplicates, finishRealServer, type PortRule, weightOf } from './real-server-finish.ts'

/**
 * Completes a virtual server after everything is read, like validate_check_config() of check_data.c.
 * `byMark` is true if nftables gives its group one firewall mark.
 */
export function finishVirtualServer(
  draft: VirtualServerDraft,
  byMark: boolean,
): Omit<VirtualServer, 'targets'> | undefined {
  const { front, group, owner, mark, report } = draft
  if (draft.realServers.length === 0) {
    const text = `${owner} has no real server: keepalived ignores it`
    report('no-real-servers', mark, text, 'Add a real_server block, or remove the virtual server')
    return undefined
  }
  const has = (kind: 'fwmark' | 'address') =>
    front.kind === kind || group?.entries.some(entry => entry.kind === kind) === true
  const haSuspend = finishSuspend(draft, has('fwmark'))
  const protocol = finishProtocol(draft, has('address'))
  const onePacket = finishOnePacket(draft, has('address') && protocol !== 'UDP')
  const timeout = finishPersistence(draft)
  if (draft.scheduler === undefined) {
    const text = `${owner} has no scheduler: keepalived uses wlc`
    report('no-scheduler', mark, text, 'Write: lb_algo wlc, or the scheduler that you need')
  }
  const scheduler = draft.scheduler?.value ?? 'wlc'
  const kept = dropDuplicates(draft)
  const method = finishMethod(draft, kept)
  const sorry = finishSorry(draft, kept)
  const portOf = choosePorts(draft, byMark)
  checkPorts(draft, kept, method)
  const weight = sumBy(kept, server => weightOf(server, draft))
  return {
    name: draft.name,
    mark,
    protocol,
    scheduler,
    flags: nameFlags(scheduler, draft.flags),
    method,
    onePacket,
    persistence: timeout === undefined ? undefined : describePersistence(draft, byMark, timeout),
    ...finishQuorum(draft, weight),
    haSuspend,
    ...(draft.virtualHost && { virtualHost: draft.virtualHost.value }),
    alpha: draft.alpha !== undefined,
    sorryServer: sorry === undefined ? undefined : describeSorry(sorry, method, draft, portOf),
    realServers: kept.map(server => finishRealServer(server, draft, server.method ?? method, portOf)),
  }
}

function finishSuspend({ haSuspend, group, owner, report }: VirtualServerDraft, isMarked: boolean): boolean {
  if (haSuspend === undefined) return false
  if (isMarked) {
    const text = `ha_suspend has no effect with a fwmark: keepalived has no address to watch (${owner})`
    report('cleared-suspend', haSuspend.mark, text, 'Remove ha_suspend')
    return false
  }
  // addr_matches() of keepalived's check_api.c finds no address in a group.
  if (group !== undefined && report.changes.has('suspendsGroups')) {
    const text = `keepalived never starts the health checks of ${owner}, because ha_suspend does not work with a group`
    report('suspended-group', haSuspend.mark, text, 'Remove ha_suspend')
  }
  return true
}

function finishProtocol(draft: VirtualServerDraft, isAddressed: boolean): VirtualServer['protocol'] {
  const { protocol, owner, mark, report } = draft
  if (isAddressed && protocol === undefined) {
    const text = `${owner} has no protocol: keepalived uses UDP`
    report('no-protocol', mark, text, 'Write: protocol TCP, or protocol UDP if you need that')
  } else if (!isAddressed && protocol !== undefined) {
    const text = `protocol has no effect with a fwmark, which covers packets of any protocol (${owner})`
    report('ignored-protocol', protocol.mark, text, 'Remove the line')
  }
  return protocol?.value ?? 'UDP'
}

function finishOnePacket(draft: VirtualServerDraft, isForbidden: boolean): boolean {
  const { onePacket, mark } = draft
  if (onePacket === undefined || !isForbidden) return onePacket !== undefined
  const problem = 'ops is only for UDP and fwmarks'
  reportIgnored(draft, 'cleared-ops', mark, problem, 'Remove ops')
  return false
}

function finishPersistence(draft: VirtualServerDraft): number | undefined {
  const { persistence, front, group, owner, mark, report } = draft
  const isOpen =
    (front.kind === 'address' && front.port === 0) ||
    group?.entries.some(entry => entry.kind === 'address' && entry.port === 0) === true
  if (persistence !== undefined || !isOpen) return persistence?.value
  const text = `${owner} has no port: keepalived makes it persistent for 360 seconds`
  report('forced-persistence', mark, text, 'Add the port, or persistence_timeout 360')
  return 360
}

/** Returns the method for servers that do not set one. The default is NAT. */
function finishMethod(draft: VirtualServerDraft, servers: readonly RealServerDraft[]): Method {
  const { method, sorry, owner, mark, report } = draft
  if (method !== undefined || draft.hasUnknownMethod) return method ?? 'NAT'
  if ([...servers, ...(sorry === undefined ? [] : [sorry])].some(server => server.method === undefined)) {
    const text = `${owner} has no forwarding method: keepalived uses NAT`
    report('no-forwarding', mark, text, 'Write: lb_kind NAT, or the method that you need')
  }
  return 'NAT'
}

function finishSorry(draft: VirtualServerDraft, servers: readonly RealServerDraft[]): SorryDraft | undefined {
  const { sorry } = draft
  if (sorry === undefined) return undefined
  let { inhibit } = sorry
  for (const server of servers) {
    const own = (server.inhibit ?? draft.inhibit)?.value === true
    if (server.address !== sorry.address || server.port !== sorry.port || own === inhibit) continue
    inhibit = own
    const text = `sorry server ${sorry.name} is also a real server: keepalived ${own ? 'sets' : 'clears'} sorry_server_inhibit to match it (${draft.owner})`
    const hint = 'Write both sorry_server_inhibit and inhibit_on_failure, or neither'
    draft.report('sorry-inhibit', sorry.mark, text, hint, { mark: server.mark, text: 'the real server' })
  }
  return { ...sorry, inhibit }
}

function describeSorry(
  sorry: SorryDraft,
  method: Method,
  draft: VirtualServerDraft,
  portOf: PortRule,
): NonNullable<VirtualServer['sorryServer']> {
  const { family, address, inhibit, mark } = sorry
  const own = sorry.method ?? method
  // keepalived gives the service's port to a real server without one, but not to a sorry server behind NAT.
  const port = own === 'NAT' && draft.front.kind === 'address' ? sorry.port : portOf(sorry, own)
  return { family, address, port, method: own, ...tunnelOf(sorry, draft), inhibit, mark }
}

/**
 * Returns the function that gives a server its port in the kernel. `front` is what the virtual_server line names.
 * With DR and TUN, that is the port of the service: 0 for a firewall mark, undefined if each entry of a group has its own.
 */
function choosePorts({ front, group, report }: VirtualServerDraft, byMark: boolean): PortRule {
  return (server, method) => {
    if (!report.changes.has('correctsPorts')) return server.port
    if (front.kind === 'address') return method === 'NAT' && server.port !== 0 ? server.port : front.port
    if (method === 'NAT') return server.port
    return group === undefined || byMark ? 0 : undefined
  }
}

function finishQuorum(
  draft: VirtualServerDraft,
  weight: number,
): Pick<VirtualServer, 'quorum' | 'hysteresis'> {
  const { owner, mark, report, sorry } = draft
  if (weight === 0) {
    const effect = sorry === undefined ? 'none takes a connection' : 'the sorry server takes all connections'
    const text = `all real servers have weight 0: ${effect} (${owner})`
    report('no-weight', mark, text, 'Raise the weight of at least one')
    return { quorum: 0, hysteresis: unsignedMax }
  }
  const given = { quorum: draft.quorum?.value ?? 1, hysteresis: draft.hysteresis?.value ?? 0 }
  const quorum = Math.min(given.quorum, weight)
  if (quorum < given.quorum) {
    const text = `quorum is ${given.quorum}, but the real servers have a total weight of ${weight}: keepalived uses ${quorum} (${owner})`
    const hint = 'quorum counts weights, not servers: lower it, or raise the weights'
    report('quorum-reduced', draft.quorum?.mark, text, hint)
  }
  if (given.hysteresis < quorum) return { quorum, hysteresis: given.hysteresis }
  const text = `hysteresis is ${given.hysteresis}, but must be below the quorum of ${quorum}: keepalived uses ${quorum - 1} (${owner})`
  report('hysteresis-reduced', draft.hysteresis?.mark ?? mark, text, 'Lower hysteresis or raise quorum')
  return { quorum, hysteresis: quorum - 1 }
}

/** Returns the names that ipvsadm uses. For sh and mh it shows only two of the three flags. */
function nameFlags(scheduler: string, bits: ReadonlySet<1 | 2 | 3>): readonly string[] {
  const isHash = scheduler === 'sh' || scheduler === 'mh'
  const names = isHash ? [`${scheduler}-fallback`, `${scheduler}-port`] : ['flag-1', 'flag-2', 'flag-3']
  return names.filter((_, at) => bits.has((at + 1) as 1 | 2 | 3))
}

function describePersistence(
  { family, group, granularity, engine }: VirtualServerDraft,
  byMark: boolean,
  timeout: number,
): NonNullable<VirtualServer['persistence']> {
  const all = family === 6 || (family === undefined && group?.has6 === true && !group.has4) ? 128 : 32
  // For a group, keepalived uses the whole address instead of the configured bits (ipvswrapper.c).
  const bits = group === undefined || byMark ? (granularity ?? all) : all
  return { timeout, granularity: bits, ...(engine === undefined ? {} : { engine: engine.value }) }
}

/**
 * Reports servers whose port differs from that of the virtual server.
 * DR and TUN cannot change ports, so the traffic does not go to the configured port.
 */
function checkPorts(draft: VirtualServerDraft, servers: readonly RealServerDraft[], method: Method): void {
  const { front, sorry, owner, report } = draft
  const servicePort: number | undefined = front.kind === 'address' ? front.port : portOfGroup(draft.group)
  const traffic: string = servicePort ? `port ${servicePort}` : 'the port it came to'
  const differs = (server: ServerDraft): boolean =>
    (server.method ?? method) !== 'NAT' && server.port !== 0 && server.port !== servicePort
  const reportIdlePort = (kind: string, server: ServerDraft, hint: string): void => {
    const text = `the port of ${kind} ${server.name} has no effect: with ${server.method ?? method} traffic keeps the port it came to (${owner})`
    report('ignored-port', server.mark, text, hint)
  }
  const removePort = 'Remove the port, and give the checks a connect_port'
  const writePort = `Write port ${servicePort}, or forward by NAT`

  for (const server of servers.filter(differs)) {
    const { port, mark, name, checkers } = server
    const checked: number[] = checkers.filter(({ kind }) => kind.connects).map(checker => checker.port.value)
    // With a check of the clients' port, the server is only in use while that port answers.
    if (front.kind !== 'address' || checked.includes(front.port))
      reportIdlePort('real server', server, removePort)
    else {
      const effect: string = checked.includes(port)
        ? `gets its checks on port ${port}, but traffic on ${traffic}`
        : `gets traffic on ${traffic}`
      const text = `${server.method ?? method} cannot change ports: real server ${name} ${effect} (${owner})`
      report('port-mismatch', mark, text, writePort)
    }
  }

  if (sorry === undefined || !differs(sorry)) return
  if (front.kind !== 'address') reportIdlePort('sorry server', sorry, 'Remove the port')
  else {
    const text = `${sorry.method ?? method} cannot change ports: sorry server ${sorry.name} would get traffic on ${traffic} (${owner})`
    report('port-mismatch', sorry.mark, text, writePort)
  }
}

/** Returns the port that all addresses of a group share. Real servers may repeat it, so it is not reported. */
function portOfGroup(group: Group | undefined): number | undefined {
  const ports = new Set(group?.entries.map(entry => (entry.kind === 'address' ? entry.port : undefined)))
  return ports.size === 1 ? [...ports][0] : undefined
}
