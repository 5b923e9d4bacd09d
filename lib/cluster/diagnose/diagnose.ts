import { type State, worst } from '../../core/state.ts'
import { count, joinWords } from '../../core/text.ts'
import { Atlas } from '../address-index.ts'
import { type Brief, summarizeConsequences } from '../describe/consequences.ts'
import { describeCause } from '../describe/sentence.ts'
import { isUnexplained, listSteps, type Step } from '../describe/steps.ts'
import type { ClusterFacts } from '../facts.ts'
import { Holders } from '../holders.ts'
import { findIncidents, type Incident } from './incidents.ts'
import type { Scene } from './link-causes.ts'
import { listStatements, type Statement } from './statements.ts'
import { conclude } from './vip-ownership.ts'

/** What is wrong with a cluster. */
export interface Diagnosis {
  readonly state: State
  /** The first cause, or a description of the healthy cluster. */
  readonly sentence: string
  readonly causes: readonly Cause[]
  /** The number of checks that are not OK. */
  readonly alarms: number
  /** What else the reader should know, each a sentence. */
  readonly remarks: readonly string[]
  readonly scene: Scene
}

export interface Cause extends Incident {
  readonly sentence: string
  /** The consequence that the sentence names. */
  readonly headline: Brief | undefined
  /** All other consequences. */
  readonly follows: readonly Brief[]
  readonly steps: readonly Step[]
}

/**
 * Tells causes from their consequences.
 * @param states from --state
 */
export function diagnose(facts: ClusterFacts, states: ReadonlyMap<string, State> = new Map()): Diagnosis {
  const { layout, reports, problem } = facts
  const scene = { layout, atlas: new Atlas(layout), holders: new Holders(facts) }
  const statements =
    problem === undefined
      ? conclude(listStatements(facts, scene.atlas, states), layout.vips, scene.holders)
      : [reportUnreadable(problem)]
  const causes = findIncidents(statements, scene).map(each => explain(each, scene))
  return {
    state: worst(['OK', ...causes.map(({ state }) => state)]),
    sentence: causes[0]?.sentence ?? describeHealthy(facts, scene),
    causes,
    alarms: reports.filter(({ state }) => state !== 'OK').length,
    remarks: [...describeServices(facts, causes), ...describeSkipped(facts)],
    scene,
  }
}

function reportUnreadable({ text, hint }: NonNullable<ClusterFacts['problem']>): Statement {
  const subjects = { servers: new Set<never>(), services: new Set<never>(), vips: new Set<never>() }
  const place = { host: '', check: 'check_lvs_cluster', place: 'monitoring host' } as const
  return { rule: 'cluster-unreadable', state: 'UNKNOWN', text, hint, ...place, ...subjects }
}

function explain(incident: Incident, scene: Scene): Cause {
  const { cause: first } = incident
  const briefs = summarizeConsequences(incident.consequences, scene)
  // The sentence about a service already says what clients get.
  const headline = first.place === 'service' ? undefined : briefs.find(({ isHeadline }) => isHeadline)
  const whole = first.host === '' ? first.text : describeCause(incident, scene)
  // A check says what clients would get. The headline says what they do get.
  const cause = headline === undefined ? whole : whole.replace(/: (?:clients|the kernel drops) [^()]*$/, '')
  // After a colon or a "so", another "so" would belong to the wrong part.
  const joint = /: |, so |, but |\)$/.test(cause) ? '. As a result, ' : ', so '
  const doubt = isUnexplained(first) ? '. No check has found the cause' : ''
  return {
    ...incident,
    sentence: (headline === undefined ? cause : cause + joint + headline.text) + doubt,
    headline,
    follows: briefs.filter(each => each !== headline),
    steps: listSteps(incident, scene),
  }
}

function describeHealthy({ layout, views, reports }: ClusterFacts, { holders }: Scene): string {
  const { vips, services, realServers, directors, isOneHost } = layout
  const active = directors
    .filter(({ name }) => vips.some(vip => holders.of(vip).includes(name)))
    .map(({ name }) => name)
  const isStandby = isOneHost && active.length === 0 && (views[0]?.instances?.length ?? 0) > 0
  const held = count(vips.filter(vip => holders.of(vip).length > 0).length, 'VIP')
  const behind =
    directors.length > 0 && realServers.length > 0 ? ` on ${count(realServers.length, 'real server')}` : ''
  const parts = [
    ...(isStandby ? ['it is BACKUP'] : []),
    ...(active.length === 0
      ? []
      : [`${isOneHost ? 'it' : joinWords(active)} ${active.length === 1 ? 'holds' : 'hold'} ${held}`]),
    ...(services.length === 0
      ? []
      : [`${count(services.length, 'service')} ${services.length === 1 ? 'runs' : 'run'}${behind}`]),
  ]
  return parts.join(', and ') || `${count(reports.length, 'check')} found no problem`
}

/** At night, this decides how urgent it is. */
function describeServices({ reports }: ClusterFacts, causes: readonly Cause[]): string[] {
  const services = reports.filter(({ check }) => check === 'check_vip_service')
  const answer = services.every(({ problems }) => problems.every(({ rule }) => rule === 'realserver-failed'))
  if (causes.length === 0 || services.length === 0 || !answer || causes.some(({ hurtsUsers }) => hurtsUsers))
    return []
  return [
    services.length === 1
      ? 'the checked service still answers'
      : `all ${services.length} checked services still answer`,
  ]
}

function describeSkipped({ skipped }: ClusterFacts): string[] {
  if (skipped === undefined) return []
  return [`the agents of ${count(skipped, 'real server')} were not asked: use a larger --max-hosts`]
}
