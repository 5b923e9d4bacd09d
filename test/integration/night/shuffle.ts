import fc from 'fast-check'
import {
  type Condition,
  deploys,
  directorFaults,
  directors,
  type Event,
  ownFaults,
  ports,
  questions,
} from './events.ts'
import { evening, isServed, predictStep, type World } from './model.ts'
import { noHaproxy } from './script.ts'

/** Random events after a quiet evening. The same seed gives the same events. */
export function shuffle(length: number, seed: number): Event[] {
  let world = evening
  return fc.sample(fc.noBias(fc.nat()), { seed, numRuns: length }).map(number => {
    const possible = listEvents(world).filter(each => isClear(each, world))
    const event = possible[number % possible.length] as Event
    world = predictStep(event, world).world
    return event
  })
}

const causes: readonly (readonly Condition[])[] = [
  ...ports.map(port => [`port ${port} fails`] as const),
  ['port 8080 is slow'],
  noHaproxy,
  ...[...deploys, ...ownFaults].map(each => [each]),
  ...directors.map(director => [`${director} has a downtime`] as const),
  ...directors.flatMap(director => directorFaults.map(fault => [`${fault} on ${director}`] as const)),
]

function listEvents({ conditions, incidents, acknowledged }: World): Event[] {
  const absent = causes.filter(cause => cause.every(each => !conditions.has(each)))
  const present = causes.filter(cause => cause.every(each => conditions.has(each)))
  const ends = present.map((cause): Event => ({ kind: 'end', conditions: cause }))
  return [
    ...absent.map((cause): Event => ({ kind: 'start', conditions: cause })),
    // An end is more probable than a start. Otherwise nearly everything would be broken all night.
    ...ends,
    ...ends,
    ...questions
      .filter(each => incidents[each].length > 0 && !acknowledged.has(each))
      .map((service): Event => ({ kind: 'acknowledge', service })),
    { kind: 'reload' },
  ]
}

/** False if the mails for this event are a matter of opinion, or if another fault hides it. */
function isClear(event: Event, before: World): boolean {
  if (event.kind === 'reload' || event.kind === 'acknowledge') return true
  const { world, mails } = predictStep(event, before)
  const { conditions, incidents } = world
  // A monitoring host that sees nothing cannot tell what happens meanwhile.
  const isBlind = (all: World['conditions']): boolean => ownFaults.some(each => all.has(each))
  if (isBlind(before.conditions)) return !isBlind(conditions)
  if (isBlind(conditions)) return before.incidents.Clients.length === 0
  // The main service then has two incidents, and it depends on their order which service reports an end.
  if (mails.some(({ sender }) => sender === 'state')) return false
  // While no director serves, a fault hurts clients. So a downtime need not end its alarm.
  if (!isServed(conditions) && mails.some(({ type }) => type === 'RECOVERY')) return false
  const isHidden = (each: Condition) =>
    (each.startsWith('port') && !isServed(conditions)) ||
    (each === 'port 8080 is slow' && conditions.has('port 8080 fails'))
  const isMixed = directors.some(
    director =>
      directorFaults.filter(fault => conditions.has(`${fault} on ${director}`)).length > 1 ||
      (conditions.has(`keepalived.conf has a mistake on ${director}`) &&
        conditions.has(`${director} has a downtime`)),
  )
  // Each question has three services.
  return !event.conditions.some(isHidden) && !isMixed && incidents.Clients.length <= 3
}
