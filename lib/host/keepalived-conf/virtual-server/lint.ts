import { count, listSome } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import { formatService } from '#addresses/service.ts'
import type { Checker, RealServer, VirtualServer } from '../model.ts'
import type { VirtualServerDraft } from './draft.ts'
import { suggestCheck } from './suggest-check.ts'

/**
 * Reports settings of a virtual server that keepalived accepts without a message, although nobody can have intended them.
 * `draft` has the settings as they are written, and `made` those that keepalived uses.
 */
export function lintVirtualServer(draft: VirtualServerDraft, made: VirtualServer): void {
  const { owner, report, engine, granularity } = draft
  reportUnchecked(draft, made)
  reportSlow(draft, made.realServers)
  reportCopied(draft, made.realServers)
  reportLowUpperThreshold(draft, made.realServers)
  for (const server of made.realServers) reportServer(server, draft)
  if (engine !== undefined && made.persistence === undefined) {
    const text = `persistence_engine has no effect: the virtual server is not persistent (${owner})`
    report('idle-engine', engine.mark, text, 'Add persistence_timeout')
  }
  const isLost = granularity !== undefined && made.persistence?.granularity !== granularity
  if (draft.group !== undefined && isLost) {
    const text = `persistence_granularity has no effect with a group: keepalived tells clients apart by their whole address (${owner})`
    const hint = 'Write a virtual_server for each address instead of the group'
    report('idle-granularity', draft.mark, text, hint)
  }
}

function reportUnchecked(
  { realServers, mark, owner, report }: VirtualServerDraft,
  { targets, protocol }: VirtualServer,
): void {
  const unchecked = realServers.filter(server => server.checkBlocks === 0)
  const [first, ...others] = unchecked
  if (first === undefined) return
  const isAll = unchecked.length === realServers.length
  const which = isAll
    ? 'the real servers have'
    : `${listSome(unchecked.map(({ name }) => name))} ${others.length > 0 ? 'have' : 'has'}`
  const text = `${which} no check: keepalived sends clients there even when the server is down (${owner})`
  const notes = isAll
    ? []
    : others.slice(0, 20).map(other => ({ mark: other.mark, text: 'not checked either' }))
  // Thousands of virtual servers may share a group with thousands of entries.
  const services: string[] = targets
    .slice(0, 20)
    .map(target =>
      formatService(
        target.kind === 'fwmark'
          ? { ...target, mark: target.fwmark }
          : { ...target, protocol, address: target.first },
      ),
    )
  const hint = `Add ${suggestCheck(services)} to each real_server block`
  report('unchecked', isAll ? mark : first.mark, text, hint, ...notes)
}

/**
 * Reports a real server that has only the health checks of another one.
 * Somebody has copied a real_server block, and has not changed its connect_ip.
 */
function reportCopied({ report, owner }: VirtualServerDraft, servers: readonly RealServer[]): void {
  const keyOf = ({ address, port, question }: Checker) => JSON.stringify([address, port, question])
  const elsewhere = servers.filter(({ address, checkers }) =>
    checkers.every(checker => (checker.address ?? address) !== address),
  )
  if (elsewhere.length === 0) return
  const own = new Set(
    servers.flatMap(({ address, checkers }) =>
      checkers.filter(checker => checker.address === address).map(keyOf),
    ),
  )
  const copied = elsewhere.filter(
    ({ checkers }) => checkers.length > 0 && checkers.every(checker => own.has(keyOf(checker))),
  )
  const check = copied[0]?.checkers[0]
  if (check === undefined) return
  const text = `the health check of ${listSome(copied.map(({ address }) => address))} asks another real server: connect_ip is ${check.address} (${owner})`
  report('copied-check', check.mark, text, 'Remove connect_ip')
}

/** The lowest plausible uthreshold. A browser opens six connections, and IPVS counts closed ones for two more minutes. */
const minUpperThreshold = 6

function reportLowUpperThreshold(
  { report, mark, owner }: VirtualServerDraft,
  servers: readonly RealServer[],
): void {
  if (servers.length === 0 || !servers.every(({ upper }) => upper > 0 && upper < minUpperThreshold)) return
  const max = sumBy(servers, ({ upper }) => upper)
  const text = `uthreshold limits all real servers together to ${count(max, 'connection')}: IPVS refuses further clients (${owner})`
  report('low-threshold', mark, text, 'Raise uthreshold, or remove it')
}

/** Maximum seconds for which a failed real server may get clients. The defaults of keepalived need less than five minutes. */
const maxDetectionSeconds = 900

function reportSlow(draft: VirtualServerDraft, servers: readonly RealServer[]): void {
  const checked = servers.filter(({ checkers }) => checkers.length > 0)
  const longest = Math.max(0, ...checked.map(({ checkers }) => Math.min(...checkers.map(timeToFail))))
  if (longest <= maxDetectionSeconds) return
  const minutes = Math.round(longest / 60)
  const text = `a real server that fails gets clients for up to ${minutes} minutes, because its health check runs too rarely (${draft.owner})`
  const hint = 'Write a shorter delay_loop, such as 6'
  draft.report('slow-check', draft.delayLoop?.mark ?? draft.mark, text, hint)
}

/** Returns the maximum seconds until keepalived removes a failed real server. */
function timeToFail({ delayLoop = 0, timeout = 0, retry = 0, delayBeforeRetry = 0 }: Checker): number {
  return delayLoop + timeout + retry * (delayBeforeRetry + timeout)
}

function reportServer(
  { address, port, lower, upper, mark, checkers }: RealServer,
  draft: VirtualServerDraft,
) {
  const owner = `real server ${port ? `${address} ${port}` : address} of ${draft.owner}`
  if (lower > upper) {
    const text = `lthreshold ${lower} is above uthreshold ${upper}: the kernel refuses the real server (${owner})`
    draft.report('reversed-thresholds', mark, text, 'Raise uthreshold above lthreshold, or remove both')
  }
  for (const check of checkers) {
    // A check uses the port of the real_server line, not the port that keepalived adds later.
    if (check.port !== 0 || check.type === 'PING_CHECK') continue
    const text = `${check.type} has no port to connect to: it always fails (${owner})`
    const hint = 'Add connect_port to the check, or a port to the real server'
    draft.report('portless-check', check.mark, text, hint)
  }
}
