/** The two questions of the pager, in words that are short enough for a wall screen. */

import type { State } from '../../../core/state.ts'
import { count, withVerb } from '../../../core/text.ts'
import { Clients, type Harm } from '../../diagnose/clients.ts'
import type { Cause, Diagnosis } from '../../diagnose/diagnose.ts'
import type { Look } from '../../wire/look.ts'
import { describeReservation } from '../words/local-services.ts'
import { type Answer, askAboutClients, askAboutRedundancy } from './questions.ts'

export interface Verdict {
  /** That of `check_lvs_cluster --about`. */
  readonly state: State
  /** The pager is quiet, but this run cannot promise that all is well. */
  readonly isQualified: boolean
  readonly title: string
  readonly text: string
}

export interface Verdicts {
  readonly clients: Verdict
  readonly reserve: Verdict
  /** The faults, then the weaknesses of the next failover. */
  readonly causes: readonly Cause[]
}

const preventsTakeover: readonly string[] = [
  'standby-unready',
  'keepalived-not-running',
  'keepalived-stopped',
]

export function findVerdicts(facts: Look, diagnosis: Diagnosis): Verdicts {
  const aboutClients = askAboutClients(facts, diagnosis)
  const aboutReserve = askAboutRedundancy(facts, diagnosis, new Map(), facts.outlook?.command ?? '')
  const clients = judgeClients(aboutClients, facts, diagnosis)
  const weaknesses = aboutReserve.troubles.flatMap(({ cause }) => cause ?? [])
  return {
    clients,
    reserve: judgeReserve(aboutReserve, clients, facts, diagnosis),
    causes: [...new Set([...diagnosis.causes, ...weaknesses])],
  }
}

function judgeClients(answer: Answer, facts: Look, { graph }: Diagnosis): Verdict {
  const { troubles } = answer
  const state = answer.stateOf(answer.levels)
  const { asked } = new Clients(facts, graph)
  const text = answer.describeWho(troubles)[0]?.text ?? ''
  if (state === 'OK') {
    const isQualified = asked.size === 0
    const title = isQualified ? 'Clients are not tested' : 'Clients are served'
    return { state, isQualified, title, text: answer.allClear }
  }
  if (state === 'UNKNOWN') {
    const reason = troubles.some(({ cause }) => cause) ? text : answer.describeCause(undefined)
    return { state, isQualified: false, title: 'Clients: unknown', text: reason }
  }
  const harms = troubles.flatMap(({ harm }) => harm ?? [])
  return { state, isQualified: false, title: nameHarm(harms, [...asked]), text }
}

function nameHarm(harms: readonly Harm[], asked: readonly Harm['target'][]): string {
  const seen = harms.filter(({ isSeen }) => isSeen)
  if (seen.length === 0) return 'Clients are at risk'
  if (seen.every(({ statement }) => statement.clients === 'slow')) return 'Clients wait too long'
  const lost = new Set(
    seen.flatMap(({ statement, target }) => (statement.clients === 'all fail' ? [target] : [])),
  )
  return asked.every(each => lost.has(each)) ? 'Clients are not served' : 'Some requests fail'
}

function judgeReserve(answer: Answer, clients: Verdict, facts: Look, diagnosis: Diagnosis): Verdict {
  const { layout, planned = [], outlook, forecasts = [] } = facts
  const state = answer.stateOf(answer.levels)
  const say = (title: string, text: string, isQualified = state === 'OK'): Verdict => ({
    state,
    isQualified,
    title,
    text,
  })
  const faults = count(diagnosis.causes.length, 'fault')
  if (state === 'UNKNOWN') return say('Reserve: unknown', 'A part of the cluster was not checked')
  if (layout.isOneHost || layout.directors.length === 0)
    return state === 'OK'
      ? say('Reserve is not tested', 'This run has not seen all directors')
      : say('Reserve needs attention', `This run has found ${faults}`)
  const standbys = listStandbys(facts, diagnosis)
  const standing = `${withVerb(standbys, 'stands', 'stand', 3)} by`
  const isPair = layout.directors.length > 1
  if (state !== 'OK') {
    if (diagnosis.causes.length === 0) return say('Failover is not safe', 'Nothing is broken yet')
    if (standbys.length === 0 && isPair) return say('No reserve', 'No other director is ready to take over')
    const text = isPair ? `${standing}, but the cluster has ${faults}` : `The cluster has ${faults}`
    return say('Reserve needs attention', text)
  }
  if (!isPair) return say('No standby', `${layout.directors[0]?.name} is the only known director`)
  if (planned.length > 0) return say('In maintenance', answer.allClear)
  if (standbys.length === 0) return say('No reserve', 'No other director is ready to take over')
  if (clients.state !== 'OK') return say('Standby is running', `${standing}. ${answer.allClear}`)
  if (describeReservation(facts, diagnosis.graph) !== '' || outlook?.unseen.length)
    return say('Reserve is not tested', answer.allClear)
  const harmful = forecasts.reduce((sum, each) => sum + (each.state === 'CRITICAL' ? each.failures : 0), 0)
  const rest =
    harmful === 0
      ? answer.allClear
      : `${answer.allClear}, but ${count(harmful, 'single failure')} would hurt clients`
  return say('Reserve is ready', `${standing}. ${rest}`, false)
}

/** The directors that are BACKUP of an instance, and that no fault keeps from taking over. */
function listStandbys({ layout, views, planned = [] }: Look, { causes }: Diagnosis): string[] {
  const unready = causes
    .flatMap(({ alike, consequences }) => [...alike, ...consequences])
    .flatMap(({ rule, host }) => (preventsTakeover.includes(rule) ? host : []))
  const isStandby = (name: string): boolean => {
    const roles = views.find(({ host }) => host === name)?.instances?.map(({ role }) => role) ?? []
    return roles.includes('BACKUP') && !roles.includes('FAULT')
  }
  return layout.directors
    .map(({ name }) => name)
    .filter(name => isStandby(name) && !planned.includes(name) && !unready.includes(name))
}
