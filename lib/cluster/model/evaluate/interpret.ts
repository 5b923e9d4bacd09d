/** Reinterprets the finding of a single check, which sees only one host, with the facts of the other hosts. */

import { makeReporter, remoteRules, reportDirector as reportOfDirector } from '@lvs/checks/rules'
import { fix, thisHost } from '@lvs/host/findings'
import { type Phrase, say } from '@lvs/plugin/text'
import type { Finding } from '#rules/findings.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { Facts } from '../facts.ts'
import { toProblem } from '../normalize/findings.ts'
import type { FloatingRole } from '../normalize/floating-roles.ts'
import type { ClusterParts } from '../parts.ts'
import type { Problem } from '../problem.ts'
import { findFloatingRole, interpretForRole } from './floating-roles.ts'
import { findHandler } from './handler-index.ts'
import { limitToOwnServer } from './pinned-clients.ts'

/** Returns what a finding means for the cluster; undefined if it is the usual state of this cluster. */
export function interpretFinding(finding: Problem, facts: Facts): Problem | undefined {
  if (isOfUnloadedVip(finding, facts)) return undefined
  if (hasTrait(finding.rule, 'silent host')) return interpretSilence(finding, facts)
  const role: FloatingRole | undefined = findFloatingRole(finding, facts)
  if (role !== undefined) return interpretForRole(finding, role)
  const { isUsual, interpret } = findHandler(finding.rule)
  return isUsual?.(finding, facts)
    ? undefined
    : limitToOwnServer(interpret?.(finding, facts) ?? finding, facts)
}

/**
 * True if a finding is only about VIPs that keepalived has not loaded yet. The checks of a director read the edited file and miss
 * them, whereas the cluster still uses the earlier description of that director.
 */
function isOfUnloadedVip(
  { host, check, about: { vips = [] } }: Problem,
  { findDirector, index }: ClusterParts,
): boolean {
  const { from, loaded } = findDirector(host)?.origin ?? {}
  const hasUnloadedEdit: boolean = from === 'earlier answer' && loaded === 'no'
  return (
    hasUnloadedEdit &&
    check !== 'check_keepalived_config' &&
    vips.length > 0 &&
    !vips.some(vip => index.isVip(vip))
  )
}

/**
 * Rewrites the finding of a silent host whose agent has responded.
 * That host is up, although it may drop ping, or be behind a jump host.
 */
function interpretSilence(finding: Problem, facts: Facts): Problem {
  const { rule, variant, host, check, about, report } = finding
  if (variant === 'up' || !facts.snapshot.views.some(view => view.host === host)) return finding
  const text: Phrase = say`${thisHost} does not answer ping, but its agent answers, so it is up`
  const data = { about, actions: [fix('Allow ping from the monitoring host, also in firewalls on the path')] }
  const ofServer = {
    ...data,
    case: 'in check_lvs_cluster, if the agent of the server answers',
    variant: 'up',
  } as const
  const up: Finding =
    check === 'check_lvs_director'
      ? reportOfDirector('no-ping-reply', text, data)
      : makeReporter(remoteRules)(rule === 'unreachable' ? rule : 'no-reply', text, ofServer)
  return { ...toProblem(host, up, facts, check), report }
}
