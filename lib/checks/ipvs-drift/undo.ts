/** Builds the hints that bring the IPVS table back to its configuration, with ipvsadm or with a reload of keepalived. */

import { formatService } from '@lvs/host/addresses'
import {
  type Action,
  daemon,
  disruptiveStep,
  fix,
  type Hint,
  intent,
  listCutOff,
  runAfter,
  type Steps,
  splitWarning,
} from '@lvs/host/findings'
import { quoteWord } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import {
  countPairs,
  hasQuorum,
  nameOf,
  type ServerInService,
  type ServerPair,
  type ServiceDrift,
} from '#shared/drift/compare.ts'
import { isPossibleWeight } from '#shared/drift/differences.ts'
import { putServer, removeServer } from '#shared/ipvs-commands.ts'
import type { PendingEdit } from '#shared/loaded-config/pending-edit.ts'

/** Returns the commands that restore all settings that keepalived gave a real server. */
export function restoreServer({ drift, pair: { expected, found, status } }: ServerInService): Steps {
  const { service } = drift.expected
  const { name, real } = expected
  if (found === undefined) return [putServer('-a', service, name, real)]
  // The command keeps a weight that a health check may have set.
  const keepsWeight = status === 'inhibited' || (status === 'up' && isPossibleWeight(real, found.weight))
  const settings = keepsWeight ? { ...real, weight: found.weight } : real
  if (found.port !== expected.port)
    return [putServer('-a', service, name, settings), removeServer(service, found)]
  const edit: string = putServer('-e', service, name, settings)
  const drainsLast: boolean = settings.weight === 0 && found.weight > 0 && countPairs(drift, staysInUse) === 0
  return [drainsLast ? disruptiveStep(edit, formatService(service)) : edit]
}

/** True if the real server has a weight, and is configured with one. */
function staysInUse({ expected, status }: ServerPair): boolean {
  return status === 'up' && expected.real.weight > 0
}

/** Returns the commands that restore all settings that keepalived gave a sorry server. */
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

/** The maximum number of undo commands in a hint. With more, a restart is shorter. */
export const commandLimit = 3

export const reloadIfChanged: Action = adviseReload([])

/**
 * Advises a reload in case the file has changed.
 * The reload then does the same as these commands, and cuts off the same clients.
 */
export function adviseReload(commands: Steps, lead = 'If keepalived.conf has changed,'): Action {
  const cutsOff: string[] = listCutOff(commands.filter(command => command !== daemon.restart))
  return runAfter(lead, { ...daemon.reload, cutsOff })
}

/**
 * Advises a reload or an undo for a whole virtual server.
 * The edit that has added or removed it has often done the same with its VIP.
 */
export function adviseReloadOrUndo(commands: Steps): Hint {
  return [
    adviseReload(commands, `${splitWarning} Otherwise, if keepalived.conf has changed,`),
    undo(commands),
  ]
}

/** Returns the action that undoes a manual change with ipvsadm. A reload does not undo it. */
export function undo(commands: Steps): Action {
  const cutsOff: string[] = listCutOff([daemon.restart, ...commands])
  const all = commands.length > commandLimit ? { ...daemon.restart, cutsOff } : commands
  return fix(ifByHand, all)
}

const ifByHand: string = 'If somebody used ipvsadm, undo it'

/**
 * Turns the two hints of `adviseUndo` into one fix if the table was compared with what keepalived has loaded, because a reload
 * then repairs nothing. That is so without a pending edit, or if its `changes` are known. `intent` has the steps of an action.
 */
export function dropUselessReload(finding: Finding, edit: PendingEdit | undefined): Finding {
  const [reload, second, ...others] = finding.actions ?? []
  const { text, steps = [] } = second?.[intent] ?? {}
  const isKnown: boolean = edit === undefined || edit.changes !== undefined
  if (!isKnown || text !== ifByHand || reload?.command !== daemon.reload.usual) return finding
  return { ...finding, actions: [fix('Restore the table', steps), ...others] }
}

/** Returns the hint for a difference between keepalived.conf and the table of this host. */
export function adviseUndo(...commands: Steps): Hint {
  return [adviseReload(commands), undo(commands)]
}

/**
 * Prefixes each ipvsadm command of a finding so that it runs in the right network namespace. ipvsadm only changes the table
 * of its own.
 */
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
