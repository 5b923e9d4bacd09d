import { serviceFails } from '../../checks/symptoms.ts'
import { type State, severity, worst } from '../../core/state.ts'
import type { Holders } from '../holders.ts'
import type { Scene } from './link-causes.ts'
import { places, type Statement } from './statements.ts'
import { traceOrigins } from './trace.ts'

/** One fault, with everything that the checks report about it. */
export interface Incident {
  readonly cause: Statement
  /** The cause itself, and the same statement of other hosts or checks. */
  readonly alike: readonly Statement[]
  readonly consequences: readonly Statement[]
  readonly state: State
  readonly hurtsUsers: boolean
}

/** One incident for each independent fault. Those that hurt users come first, and what could not be checked comes last. */
export function findIncidents(statements: readonly Statement[], scene: Scene): Incident[] {
  const origins = traceOrigins(statements, scene)
  const causes = statements.filter(each => origins.get(each)?.has(each))
  const explained = statements.filter(each => !origins.get(each)?.has(each))
  const ranked = groupAlike(causes.toSorted(byState))
    .flatMap((alike): Incident[] => {
      const [cause] = alike
      const own = new Set(alike)
      const consequences = explained.filter(each => origins.get(each)?.isDisjointFrom(own) === false)
      const hurtsUsers = [...alike, ...consequences].some(each => doesHurt(each, scene.holders))
      return cause === undefined
        ? []
        : [{ cause, alike, consequences, state: stateOf(cause, consequences), hurtsUsers }]
    })
    .toSorted(
      (one, other) =>
        rankOf(one, scene) - rankOf(other, scene) ||
        countFailing(other) - countFailing(one) ||
        places.indexOf(one.cause.place) - places.indexOf(other.cause.place),
    )
  // A consequence of two faults is listed once.
  const listed = new Set<Statement>()
  return ranked.map(incident => {
    const consequences = incident.consequences.filter(each => !listed.has(each))
    for (const each of consequences) listed.add(each)
    return { ...incident, consequences, state: stateOf(incident.cause, consequences) }
  })
}

/** Statements with the same key are one fault. A VIP that does not answer ping belongs to the outage of its services. */
function groupAlike(causes: readonly Statement[]): Statement[][] {
  const outages = new Map(causes.filter(isOutage).map(each => [each.host, each]))
  const standsFor = (each: Statement) =>
    (each.check === 'check_vip_ping' && each.state === 'CRITICAL' ? outages.get(each.host) : undefined) ??
    each
  return [...Map.groupBy(causes, each => keyOf(standsFor(each))).values()]
}

function isOutage({ place, rule, isTotal }: Statement): boolean {
  return place === 'service' && isTotal === true && serviceFails.includes(rule)
}

function byState(one: Statement, other: Statement): number {
  // A service says more about clients than a ping.
  return (
    severity(one.state) - severity(other.state) || places.indexOf(other.place) - places.indexOf(one.place)
  )
}

/** A known fault does not become unknown because it blinds a check. */
function stateOf(cause: Statement, consequences: readonly Statement[]): State {
  return worst([cause.state, ...consequences.flatMap(({ state }) => (state === 'UNKNOWN' ? [] : state))])
}

function keyOf(statement: Statement): string {
  const { rule, variant, place, servers, text, check } = statement
  if (rule === 'agent-silent' || rule === 'not-checked') return `${rule} ${text.replace(/ for \w+/, '')}`
  if (place === 'real server') return `${place} ${rule}`
  const about = [...servers].toSorted().join()
  if (place === 'service' && serviceFails.includes(rule))
    return `${place} ${about === '' || isOutage(statement) ? reasonOf(text) : about}`
  // Two errors of a kind in one file are two places to correct, but one piece of work.
  return check === 'check_keepalived_config' ? rule : `${place} ${rule} ${variant} ${about}`
}

/** `connection refused`, from the sentence about one connection or about several. Addresses and times do not count. */
function reasonOf(text: string): string {
  const [, ofSeveral] = /failed \(([^()]*)/.exec(text) ?? []
  const [, ofOne = ''] = /: ([^,]*)/.exec(text) ?? []
  return (ofSeveral ?? ofOne).replace(/\S*\d\S*/g, '')
}

const forEverybody = [
  'split-brain',
  'vip-unanswered',
  'address-conflict',
  'realserver-answers',
  'duplicate-on-holder',
]
const ofRealServers = ['vip-not-bound', 'tunnel-down', 'rp-filter', 'no-route-back']
const ofHolders = [
  ...['virtual-server-missing', 'no-real-server', 'sorry-server-active', 'clients-refused', 'table-empty'],
  ...['clients-unanswered', 'nat-answers-lost', 'vip-partly-bound', 'ip-forward-off', 'mark-missing'],
]

function doesHurt({ rule, state, place, host, text }: Statement, holders: Holders): boolean {
  if (state === 'UNKNOWN' || rule === 'realserver-failed') return false
  if (place === 'service') return rule !== 'certificate-expires' || /expired/.test(text)
  if (place === 'director') return ofHolders.includes(rule) && holders.isActive(host)
  return [...forEverybody, ...ofRealServers].includes(rule)
}

function countFailing({ alike, consequences }: Incident): number {
  return [...alike, ...consequences].filter(({ place, state }) => place === 'service' && state === 'CRITICAL')
    .length
}

function rankOf({ alike, state, hurtsUsers }: Incident, { holders }: Scene): number {
  const isIdle =
    !hurtsUsers && alike.every(({ place, host }) => place === 'director' && !holders.isActive(host))
  const digits = [Number(!hurtsUsers), ['CRITICAL', 'WARNING', 'UNKNOWN'].indexOf(state), Number(isIdle)]
  return Number(digits.join(''))
}
