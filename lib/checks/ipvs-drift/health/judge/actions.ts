import { type Action, daemon, elsewhere, fix, type Hint, inspect, runAfter } from '@lvs/host/findings'
import { quoteWord } from '@lvs/plugin/text'
import { restoreOr } from '#advice/kernel.ts'
import { countUp, isFailed, type ServerInService, type ServerPair } from '#shared/drift/compare.ts'
import type { ServerStatus } from '#shared/drift/differences.ts'
import { hasOtherRole } from '#shared/drift/facts.ts'
import { putServer } from '#shared/ipvs-commands.ts'
import { adviseRoleChecks } from '#shared/role-checks.ts'
import { placeOf } from '../../names.ts'
import { adviseUndo, commandLimit, reloadIfChanged, restoreServer, undo } from '../../undo.ts'
import { adviseCorrection } from './blame.ts'
import { isOwnFault, isPassing } from './reasons.ts'

/**
 * Returns the hint for real servers that are down: `missing` from the table, `inhibited` (weight 0 from a health check),
 * `weightless` (weight 0 by hand) or `drained` (weight 0 as configured). It only covers one failure, because the others mostly
 * have the same cause. First comes a fault of this host, then a server that serves a client although its health check fails.
 * @param canRepair commands may change the table: it is that of this host, and no error hides what belongs there
 */
export function adviseDown(down: readonly ServerInService[], canRepair: boolean): Hint | undefined {
  const having = (status: ServerStatus) => down.filter(({ pair }) => pair.status === status)
  const failures = down.filter(({ pair }) => isFailed(pair))
  const [failed] = failures
  const missing = having('missing')
  if (failed !== undefined) {
    const ownFault = failures.find(({ pair }) => isOwnFault(pair))
    const served = failures.find(({ pair }) => pair.health?.client !== undefined)
    // A dead primary matters more than the answer of its standby.
    const broken = failures.find(({ pair }) => pair.health === undefined || !hasOtherRole(pair.health))
    const { drift, pair } = ownFault ?? served ?? broken ?? failed
    const cause = adviseCause(pair, countUp(drift) > 0)
    if (cause !== undefined) return cause
    const refused = missing.find(isRefusedWithSync)
    if (refused !== undefined) {
      const { mark } = refused.pair.expected.real
      const { family } = refused.drift.expected.service
      return [
        fix(
          `Use an IPv${family} address at ${placeOf(mark)}: with lvs_sync_daemon, IPVS refuses the other family`,
        ),
      ]
    }
    if (canRepair && failures.every(({ pair }) => isPassing(pair))) {
      return adviseUndo(...missing.flatMap(restoreServer), ...having('inhibited').map(enableServer))
    }
    const showLog = adviseInspection(failed.pair)
    if (!canRepair || missing.length === 0) return [showLog]
    // Nobody removes a real server from many virtual servers by hand, and a restart would move the VIPs.
    return [showLog, missing.length > commandLimit ? reloadIfChanged : undo(missing.flatMap(restoreServer))]
  }
  const emptied = having('weightless')
  if (emptied.length > 0) return canRepair ? adviseUndo(...emptied.flatMap(restoreServer)) : undefined
  const [drained] = down
  if (drained === undefined) return undefined
  const place = placeOf(drained.pair.expected.real.mark)
  return [runAfter(`Set a weight above 0 at ${place}, then`, daemon.reload)]
}

/**
 * True for a real server of the other address family while a sync daemon is configured.
 * The kernel cannot copy connections that change their family (ip_vs_genl_set_cmd in ip_vs_ctl.c).
 */
function isRefusedWithSync({ drift: { expected }, pair }: ServerInService): boolean {
  return expected.isSynced && pair.expected.real.family !== expected.service.family
}

function enableServer({ drift, pair: { expected } }: ServerInService): string {
  return putServer('-e', drift.expected.service, expected.name, expected.real)
}

/**
 * Returns the hint for a health check that was repeated and fails here, too. `isServed`: another real server is up.
 * `answersOthers`, `answersArp` and `passesOthers` each show that the host runs. `elsewhere` is the target of connect_ip.
 * `client` is set if a request like that of a client succeeds.
 */
function adviseCause(pair: ServerPair, isServed: boolean): Hint | undefined {
  const { expected, health } = pair
  if (health?.verdict.result !== 'failed') return undefined
  const { url, host, hint, kind, cause } = health.verdict
  const { address } = expected.real
  const findBlock = inspect(
    `${address} is running. Check its firewall and its switch port, and the firewall and the route of this director`,
    `ip route get ${address}`,
  )
  if (health.answersOthers) return [findBlock]
  const place = placeOf(
    expected.real.checkers.find(({ type }) => type === health.check)?.mark ?? expected.real.mark,
  )
  if (health.elsewhere !== undefined)
    return [restoreOr(`the service on ${health.elsewhere}`, `correct connect_ip at ${place}`)]
  if (cause === 'page' && hint !== undefined) return hint
  const correction: Action = adviseCorrection(health, address, place)
  if (health.client !== undefined && kind !== 'answer') return [correction]
  if (health.answersArp || (cause === 'silent' && health.passesOthers)) return [findBlock]
  // `silent`: the connection got no reply at all. That points to the host, because a service that only hangs would accept it.
  if (cause === 'silent')
    return [
      inspect(
        `Check whether ${address} is running, and whether a firewall blocks this director`,
        `ping ${address}`,
      ),
    ]
  if (kind !== 'answer' || url === undefined) return hint ?? [adviseInspection(pair)]
  const header = host === undefined ? '' : ` -H ${quoteWord(`Host: ${host}`)}`
  // A URL that ends in … has lost its secret part, so curl would get another page.
  const seeAnswer: Action = url.endsWith('…')
    ? adviseInspection(pair)
    : inspect('See what it answers', `curl -gi${header} ${quoteWord(url)}`)
  if (health.lacksOtherRole && isServed) return [seeAnswer, adviseRoleChecks('check_ipvs_drift')]
  return [
    seeAnswer,
    health.asksRole
      ? elsewhere(
          inspect(
            'Check which server has this role. Keep the health check: it keeps clients away from the other servers',
          ),
        )
      : correction,
  ]
}

/** Names the health checks of a real server, and what keepalived has logged about it. */
function adviseInspection({ expected: { real, port } }: ServerPair): Action {
  const checks = real.checkers.map(checker =>
    [0, port].includes(checker.port ?? 0) ? checker.type : `${checker.type} on port ${checker.port}`,
  )
  const names = checks.join(', ') || 'no health check'
  return inspect(`Check the service on ${real.address} (${names})`, daemon.log('', real.address))
}
