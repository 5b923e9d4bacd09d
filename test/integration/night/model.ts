import {
  type Change,
  type Condition,
  canHoldVip,
  canServe,
  type Director,
  type DirectorFault,
  directorFaults,
  directors,
  type Event,
  type OwnFault,
  ownFaults,
  type Port,
  ports,
  type Question,
  questions,
} from './events.ts'
import { pace } from './site.ts'

/** Something that clients feel, or something broken that they do not feel. */
export type Trouble =
  | { readonly own: OwnFault; readonly state: 'UNKNOWN' }
  | { readonly port: Port; readonly state: 'CRITICAL' | 'WARNING' }
  | { readonly director: Director; readonly fault: DirectorFault; readonly state: 'WARNING' | 'UNKNOWN' }

/** The troubles that have begun together. They get one PROBLEM and one RECOVERY. */
type Incident = readonly Trouble[]

export interface World {
  readonly conditions: ReadonlySet<Condition>
  readonly incidents: Readonly<Record<Question, readonly Incident[]>>
  readonly acknowledged: ReadonlySet<Question>
}

export interface ExpectedMail {
  readonly type: 'PROBLEM' | 'RECOVERY' | 'ACKNOWLEDGEMENT'
  readonly question: Question
  /**
   * `news` is a numbered service. `state` is the main service, if its state changes during an alarm that is not
   * acknowledged. If one incident replaces another, `either` service is correct.
   */
  readonly sender: 'main' | 'news' | 'state' | 'either'
  /** True if the first check must send it. */
  readonly isAtOnce?: boolean
  /** The incident that has begun or ended. */
  readonly incident: Incident
  /** The troubles that last. */
  readonly remaining: readonly Trouble[]
}

export interface Step {
  readonly event: Event
  readonly world: World
  /** The mails must come after so many checks, and no PROBLEM earlier unless it `isAtOnce`. */
  readonly checks: number
  readonly mails: readonly ExpectedMail[]
}

export const evening: World = {
  conditions: new Set(),
  incidents: { Clients: [], Redundancy: [] },
  acknowledged: new Set(),
}

/** The mails that an operator must get for some events. */
export function predict(events: readonly Event[], first: World = evening): Step[] {
  let world = first
  return events.map(event => {
    const step = predictStep(event, world)
    world = step.world
    return step
  })
}

export function predictStep(event: Event, before: World): Step {
  if (event.kind === 'reload') return { event, world: before, checks: 1, mails: [] }
  if (event.kind === 'acknowledge') {
    const { service: question } = event
    const world = { ...before, acknowledged: new Set([...before.acknowledged, question]) }
    const mail = { type: 'ACKNOWLEDGEMENT', question, sender: 'main', incident: [], remaining: [] } as const
    return { event, world, checks: 0, mails: [mail] }
  }
  const conditions = before.conditions.symmetricDifference(new Set(event.conditions))
  const clients = follow('Clients', before, listOutages(conditions))
  const redundancy = follow('Redundancy', before, listBroken(conditions, before))
  const incidents = { Clients: clients.incidents, Redundancy: redundancy.incidents }
  const acknowledged = new Set(
    questions.filter(each => before.acknowledged.has(each) && incidents[each].length > 0),
  )
  // The end of an outage may leave its cause as the only fault. A numbered service then reports the end of the former
  // one within two checks, so it must notify after the first. That is not too early, because this fault has lasted.
  const isRepair = !isServed(before.conditions) && isServed(conditions)
  const mails = [
    ...clients.mails,
    ...redundancy.mails.map(mail => ({
      ...mail,
      isAtOnce: isRepair && mail.sender === 'either' && mail.type === 'PROBLEM',
    })),
  ]
  return {
    event,
    world: { conditions, incidents, acknowledged },
    checks: countChecks(event, mails),
    mails,
  }
}

/**
 * One check ends the last alarm, or turns a WARNING into CRITICAL. Everything else takes all attempts, and so does the
 * proof that a fault is silent.
 */
function countChecks({ kind, conditions }: Change, mails: readonly ExpectedMail[]): number {
  if (mails.some(({ sender, incident }) => sender === 'state' && incident[0]?.state === 'CRITICAL')) return 1
  // The second check has started before the numbered service has notified, so only the third one lets it recover.
  if (mails.some(({ isAtOnce }) => isAtOnce)) return 1 + pace.attempts
  const isOver = mails.every(({ type, sender }) => type === 'RECOVERY' && sender === 'main')
  // One check has started before the event, so it still has the old downtimes.
  if (conditions.some(each => each.endsWith('has a downtime')))
    return mails.length === 0 ? 1 : 1 + (isOver ? 1 : pace.attempts)
  return isOver && kind === 'end' ? 1 : pace.attempts
}

function follow(question: Question, world: World, troubles: readonly Trouble[]): Course {
  const before = world.incidents[question]
  const lasts = (incident: Incident) => incident.some(each => contains(troubles, each))
  const lasting = before.filter(lasts)
  const remaining = lasting.flat()
  const begun = troubles.filter(each => !contains(remaining, each))
  const incidents = begun.length > 0 ? [...lasting, begun] : lasting
  const [old, worst] = [findWorst(before.flat()), findWorst(troubles)]
  if (old && worst && old.state !== worst.state && !world.acknowledged.has(question))
    return {
      incidents,
      mails: [{ type: 'PROBLEM', question, sender: 'state', incident: [worst], remaining }],
    }
  const changes = [
    ...before.filter(each => !lasts(each)).map(incident => ({ type: 'RECOVERY', incident }) as const),
    ...(begun.length > 0 ? [{ type: 'PROBLEM', incident: begun } as const] : []),
  ]
  const sender = lasting.length > 0 ? 'news' : changes.length > 1 ? 'either' : 'main'
  return { incidents, mails: changes.map(each => ({ ...each, question, sender, remaining })) }
}

interface Course {
  readonly incidents: readonly Incident[]
  readonly mails: readonly ExpectedMail[]
}

function findWorst(troubles: readonly Trouble[]): Trouble | undefined {
  return ['CRITICAL', 'WARNING', 'UNKNOWN'].flatMap(state => troubles.filter(each => each.state === state))[0]
}

function contains(troubles: readonly Trouble[], trouble: Trouble): boolean {
  return troubles.some(each => JSON.stringify(each) === JSON.stringify(trouble))
}

export function isServed(conditions: ReadonlySet<Condition>): boolean {
  return directors.some(each => canServe(each, conditions))
}

function listOutages(conditions: ReadonlySet<Condition>): Trouble[] {
  const own: OwnFault | undefined = ownFaults.find(each => conditions.has(each))
  if (own !== undefined) return [{ own, state: 'UNKNOWN' }]
  const failing = ports.filter(port => !isServed(conditions) || conditions.has(`port ${port} fails`))
  return [
    ...failing.map(port => ({ port, state: 'CRITICAL' }) as const),
    ...(conditions.has('port 8080 is slow') ? [{ port: 8080, state: 'WARNING' } as const] : []),
  ]
}

function listBroken(conditions: ReadonlySet<Condition>, before: World): Trouble[] {
  const serving = directors.filter(each => canServe(each, conditions))
  const known = directors.filter(each => !conditions.has(`the agent is silent on ${each}`))
  // A downtime does not cover the last director, and a silent one proves no reserve.
  const isLast = (director: Director) =>
    (serving.length === 1 && serving.includes(director)) ||
    (known.length === 1 && known.includes(director) && canHoldVip(director, conditions))
  const isPlanned = (director: Director) => conditions.has(`${director} has a downtime`) && !isLast(director)
  const broken = directors
    .filter(director => !isPlanned(director))
    .flatMap(director =>
      directorFaults
        .filter(fault => conditions.has(`${fault} on ${director}`))
        .map(
          fault =>
            ({ director, fault, state: fault === 'the agent is silent' ? 'UNKNOWN' : 'WARNING' }) as const,
        ),
    )
  // A fault that hurts clients from the start notifies only through Clients.
  return broken.filter(each => serving.length > 0 || contains(before.incidents.Redundancy.flat(), each))
}
