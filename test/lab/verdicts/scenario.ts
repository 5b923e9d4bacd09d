/** A shape, a weakness or none, and an event make a scenario. */
import { basename } from 'node:path'
import type { Verdict } from '../runner/predictions.ts'
import type { Scenario } from '../runner/scenario.ts'
import type { Work } from '../runner/work.ts'
import type { Shape } from '../topologies/shape/shape.ts'
import { describeSite, type Site } from './edits.ts'
import { type Event, type Events, listFailures, listRestarts } from './events.ts'
import { listOperations } from './operations.ts'
import {
  type Conditions,
  type Judged,
  listWords,
  plainShapes,
  reloadInOrder,
  settle,
  underClients,
} from './topology.ts'

export interface Trial extends Conditions, Pick<Scenario<Judged>, 'clients'> {
  readonly shape: Shape
  readonly weakness?: Work<Judged>
  /** Its title in events.ts or operations.ts. */
  readonly event: string
  /** Default: any that the clients do not contradict. */
  readonly verdict?: Verdict
}

export function listEvents(shape: Shape): Events {
  const site: Site = describeSite(shape)
  const isPlain: boolean = plainShapes.includes(basename(shape.folder))
  return { ...listFailures(site), ...listRestarts(site), ...(isPlain && listOperations(site)) }
}

export function judgedByClients(trial: Trial): Scenario<Judged> {
  const { shape, weakness: risk, clients, verdict } = trial
  const title: string = `${basename(shape.folder)}: ${trial.event}`
  const event: Event | undefined = listEvents(shape)[trial.event]
  if (event === undefined) throw new Error(`unknown event: ${title}`)
  const { prepare, question, cause = [] } = event
  return {
    title,
    topology: underClients(describeSite(shape), event, trial),
    prepare: [prepare ? [prepare, settle] : [], risk ?? []],
    cause: [typeof question === 'function' ? cluster => reloadInOrder(cluster, question) : [], cause],
    clients,
    expect: { prediction: { question: listWords({ shape }, question), verdict } },
  }
}
