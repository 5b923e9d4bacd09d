import { quoteWord } from '@lvs/plugin/text'
import {
  type Action,
  cutting,
  daemon,
  fix,
  type Hint,
  listCutOff,
  runAfter,
  type Steps,
  splitWarning,
} from '#core/action.ts'
import { formatService } from '#core/service.ts'
import type { Finding } from '#findings.ts'
import { putServer, removeServer } from '#shared/ipvs-commands.ts'
import {
  countPairs,
  hasQuorum,
  nameOf,
  type ServerInService,
  type ServerPair,
  type ServiceDrift,
} from './compare/compare.ts'
import { isPossibleWeight } from './compare/differences.ts'

/** The commands that give a real server all that keepalived has set. */
export function restoreServer({ drift, pair: { expected, found, status } }: ServerInService): Steps {
  const { service } = drift.expected
  const { name, real } = expected
  if (found === undefined) return [putServer('-a', service, name, real)]
  // The command must not overrule a health check.
  const keepsWeight = status === 'inhibited' || (status === 'up' && isPossibleWeight(real, found.weight))
  const settings = keepsWeight ? { ...real, weight: found.weight } : real
  if (found.port !== expected.port)
    return [putServer('-a', service, name, settings), removeServer(service, found)]
  const edit: string = putServer('-e', service, name, settings)
  const drainsLast: boolean = settings.weight === 0 && found.weight > 0 && countPairs(drift, staysInUse) === 0
  return [drainsLast ? cutting(edit, formatService(service)) : edit]
}

/** True if the real server has a weight, and is configured with one. */
function staysInUse({ expected, status }: ServerPair): boolean {
  return status === 'up' && expected.real.weight > 0
}

/** The commands that give a sorry server all that keepalived has set. */
export function restoreSorry(drift: ServiceDrift): Steps {
  const { service, sorry: expected } = drift.expected
  const { sorry: found } = drift
  if (expected === undefined) return []
  const name = found === undefined ? expected.name : nameOf(found)
  const isNeeded = (found?.weight ?? 0) > 0 && !hasQuorum(drift)
  if (found && !isNeeded && !expected.real.inhibitOnFailure) return [removeServer(service, found)]
  const settings = { ...expected.real, weight: isNeeded ? 1 : 0 }
  return [putServer(found === undefined ? '-a' : '-e', service, name, settings)]
}

/** If more commands than these undo a change, a restart is shorter. */
export const commandLimit = 3

export const reloadIfChanged: Action = adviseReload([])

/** If the file has changed, a reload does the same as these commands, and cuts off the same clients. */
export function adviseReload(commands: Steps, lead = 'If keepalived.conf has changed,'): Action {
  const cutsOff: string[] = listCutOff(commands.filter(each => each !== daemon.restart))
  return runAfter(lead, { ...daemon.reload, cutsOff })
}

/** For a whole virtual server. The edit that has added or removed it has often done the same with its VIP. */
export function adviseReloadOrUndo(commands: Steps): Hint {
  return [
    adviseReload(commands, `${splitWarning} Otherwise, if keepalived.conf has changed,`),
    undo(commands),
  ]
}

/** A reload does not undo what somebody did with ipvsadm. */
export function undo(commands: Steps): Action {
  const cutsOff: string[] = listCutOff([daemon.restart, ...commands])
  const all = commands.length > commandLimit ? { ...daemon.restart, cutsOff } : commands
  return fix('If somebody used ipvsadm, undo it', all)
}

/** For a difference between keepalived.conf and the table of this host. */
export function adviseUndo(...commands: Steps): Hint {
  return [adviseReload(commands), undo(commands)]
}

/** ipvsadm only changes the table of its own network namespace. */
export function enterNamespace(finding: Finding, enter: readonly string[] = []): Finding {
  if (enter.length === 0) return finding
  const program = `${enter.map(quoteWord).join(' ')} ipvsadm `
  const actions = finding.actions?.map(action => ({
    ...action,
    command: action.command?.replace(/(?<=^|; )ipvsadm /g, () => program),
  }))
  const children = finding.children.map(child => enterNamespace(child, enter))
  return { ...finding, ...(actions && { actions }), children }
}
