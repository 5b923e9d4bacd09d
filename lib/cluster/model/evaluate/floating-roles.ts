/** An agent takes itself for the holder of an address that it has. That is wrong if all directors have the address, or none. */

import type { Readiness } from '../../../checks/lvs-realserver/on-director/readiness.ts'
import { fix } from '../../../core/action.ts'
import { say, spell, thisHost } from '../../../core/phrase.ts'
import { worst } from '../../../core/state.ts'
import { findRule } from '../../rules/rule-index.ts'
import type { Report, SentProblem, View } from '../../wire/answer.ts'
import { listSightings } from '../../wire/floating.ts'
import type { Snapshot } from '../../wire/look.ts'
import { toReport } from './statements.ts'

const check = 'check_lvs_realserver'

/** A service of one director on such an address. */
interface Corrected {
  readonly host: string
  readonly key: string
  readonly vip: string
  readonly port: number | undefined
  readonly isHeld: boolean
  readonly isBound: boolean
  /** A notify script may start the service only on the MASTER. */
  readonly hasScript: boolean
}

/** The facts, with the verdicts on local services for the role that each director really has. */
export function correctRoles(facts: Snapshot): Snapshot {
  const all = listCorrected(facts)
  if (all.length === 0) return facts
  const find = (host: string, keys: readonly string[] = []) =>
    all.find(each => each.host === host && keys.includes(each.key))
  const correctReport = (report: Report): Report => {
    if (report.check !== check) return report
    const problems = report.problems.flatMap(problem => {
      const own = find(report.host, problem.about?.services)
      return own === undefined ? problem : (correctProblem(problem, own) ?? [])
    })
    return { ...report, problems, state: worst(['OK', ...problems.map(({ state }) => state)]) }
  }
  const correctView = (view: View): View => ({
    ...view,
    services: view.services?.map(each => correctReadiness(each, find(view.host, [each.key]))),
  })
  const unstarted = all.filter(own => own.isHeld && findReadiness(own, facts)?.socket === 'not started')
  return {
    ...facts,
    reports: [...facts.reports.map(correctReport), ...unstarted.map(reportClosed)],
    views: facts.views.map(correctView),
  }
}

function listCorrected({ layout, views }: Snapshot): Corrected[] {
  return (layout.floating ?? []).flatMap(floating => {
    const { address: vip, bound } = floating
    if (bound === 'master') return []
    const services = layout.services.filter(each => each.vip === vip && each.scheduler === undefined)
    return listSightings(floating, views).flatMap(({ host, instance, isHeld }) => {
      if (isHeld === undefined) return []
      const [isBound, hasScript] = [bound === 'all', instance.standing?.notify !== undefined]
      return services.map(({ key, port }) => ({ host, vip, isHeld, isBound, hasScript, key, port }))
    })
  })
}

function findReadiness({ host, key }: Corrected, { views }: Snapshot): Readiness | undefined {
  return views.find(view => view.host === host)?.services?.find(each => each.key === key)
}

function correctReadiness(seen: Readiness, own: Corrected | undefined): Readiness {
  if (own === undefined) return seen
  const { isHeld, hasScript } = own
  if (seen.socket !== 'closed' && seen.socket !== 'not started') return { ...seen, isHeld }
  return { ...seen, isHeld, socket: hasScript && !isHeld ? 'not started' : 'closed' }
}

function correctProblem(
  problem: SentProblem,
  { isHeld, isBound, hasScript }: Corrected,
): SentProblem | undefined {
  const { rule, text, phrase = text, values = {} } = problem
  const reason = values.role === 'standby' ? (values.reason ?? rule) : rule
  // The cloud sends clients to another address of the director.
  if (!isBound && reason === 'service-not-on-vip') return undefined
  if (values.role === 'standby' && isHeld && values.symptom !== undefined) {
    const { state, clients } = findRule(check, reason) ?? {}
    const isTotal = values.blocks !== undefined || reason === 'service-down'
    return {
      ...problem,
      rule: reason,
      state: isTotal || state === 'CRITICAL' ? 'CRITICAL' : 'WARNING',
      text: `${values.symptom}`,
      phrase: undefined,
      clients: isTotal ? 'all fail' : clients,
      values: { ...values, role: 'holder' },
    }
  }
  if (values.role !== 'holder' || isHeld) return problem
  if (hasScript && rule === 'service-down') return undefined
  const later = say`${thisHost} would not serve after a failover: ${phrase}`
  return {
    ...problem,
    rule: 'standby-unready',
    variant: undefined,
    state: 'WARNING',
    text: spell(later),
    phrase: later,
    clients: 'nothing yet',
    values: { ...values, role: 'standby', reason },
  }
}

/** Its agent has waited for a notify script, although that has run already. */
function reportClosed({ host, key, vip, port }: Corrected): Report {
  return toReport(host, check, {
    rule: 'service-down',
    state: 'CRITICAL',
    text: `nothing listens on port ${port}`,
    mentions: [],
    about: { vips: [vip], services: [key] },
    clients: 'all fail',
    values: { role: 'holder' },
    actions: [fix('Start the service')],
  })
}
