import { groupAlike, type NonEmpty } from '@lvs/host/data'
import { type Action, fix, orElse, placeholder, runCommand } from '@lvs/host/findings'
import {
  follow,
  matchAll,
  type Packet,
  type PacketStop,
  type Ruleset,
  toTracedPacket,
} from '@lvs/host/firewall'
import { joinWords, type Phrase, quoteWord, say, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { thisDirector } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import { findZoneOf } from '#shared/firewall/owners.ts'
import { type BlockedPackets, findBlockedPackets } from '#shared/firewall/packet-to-follow.ts'
import {
  describeRule,
  hintToPass,
  isManagedByUfw,
  ruleOfStop,
  valuesOfStop,
} from '#shared/firewall/sentences.ts'
import { type DirectorView, type InstanceView, viewDirector } from '../../director-view.ts'
import type { LocalDirectorFacts } from '../../facts.ts'
import type { DirectorOptions } from '../../options.ts'
import {
  type AdvertJourney,
  type Direction,
  listAdverts,
  listAdvertsFrom,
  listPeers,
} from '../adverts-to-follow.ts'
import { forDroppedAdverts, report } from '../rules.ts'

/**
 * Which adverts the firewall drops. `by chance`: a random share.
 * `first`: unicast adverts only pass as replies, after an advert in the other direction has made a conntrack entry.
 */
type AdvertLossKind = 'all' | 'first' | 'by chance'

interface LostAdvert extends AdvertJourney {
  readonly direction: Direction
  readonly loss: AdvertLossKind
  readonly isMaster: boolean
}

/**
 * Reports adverts that the firewall drops.
 * A director that receives none becomes MASTER and stays MASTER, whatever the others do.
 */
export function judgeAdverts(view: DirectorView, ruleset: Ruleset): Finding[] {
  const lost = view.instances.flatMap(instance =>
    (['in', 'out'] as const).flatMap(direction =>
      listAdverts(instance.expected, direction, view.network).flatMap(
        journey => findLoss(journey, direction, instance, view, ruleset) ?? [],
      ),
    ),
  )
  return groupAlike(lost, ({ direction, loss, isMaster }) => `${direction} ${loss} ${isMaster}`)
    .flatMap(same => findBlockedPackets(ruleset, same, ({ instance, peer }) => `${instance} ${peer}`))
    .map(blockade => reportLoss(blockade, ruleset))
}

/** A problem that only exists if another director sends its adverts from one of these networks. */
interface SenderProblem {
  readonly instance: string
  readonly senders: readonly string[]
  readonly finding: Finding
}

/**
 * Lists the networks from which the firewall would drop multicast adverts.
 * A director does not know the addresses of the others, so the monitoring host decides whether that matters.
 */
export function judgeSenders(
  facts: LocalDirectorFacts,
  options: DirectorOptions,
  ruleset: Ruleset,
  senders: readonly string[],
): SenderProblem[] {
  const view = viewDirector(facts, options)
  return view.instances.flatMap(instance => {
    const { expected } = instance
    const isKnown = listAdverts(expected, 'in', view.network).some(advert => isStopped(advert, {}, ruleset))
    if (isKnown || receivesAdverts(instance, view)) return []
    const common = { direction: 'in', loss: 'all', isMaster: isMaster(instance) } as const
    const adverts = listAdvertsFrom(senders, expected).map(
      (journey): LostAdvert => ({ ...journey, ...common }),
    )
    return findBlockedPackets(ruleset, adverts, ({ packet }) => `${packet.source}`).map(blockade => ({
      instance: expected.name,
      senders: blockade.journeys.flatMap(({ packet }) => packet.source ?? []),
      finding: reportLoss(blockade, ruleset),
    }))
  })
}

/** Returns which adverts of this journey the firewall drops; undefined if it is not known to drop any. */
function findLoss(
  journey: AdvertJourney,
  direction: Direction,
  instance: InstanceView,
  view: DirectorView,
  ruleset: Ruleset,
): LostAdvert | undefined {
  const lost = { ...journey, direction, isMaster: isMaster(instance) }
  if (!isStopped(journey, {}, ruleset)) {
    // `isUnlucky` makes the rules match that select packets at random.
    const packet: Packet = { ...journey.packet, isUnlucky: true }
    return isStopped(journey, packet, ruleset) ? { ...lost, packet, loss: 'by chance' } : undefined
  }
  // Connection tracking takes a unicast advert for the answer to one in the other direction.
  const mayAnswer =
    journey.peer !== undefined &&
    !isStopped(journey, { states: ['established'] }, ruleset) &&
    listAdverts(instance.expected, direction === 'in' ? 'out' : 'in', view.network).some(
      other => other.peer === journey.peer && !isStopped(other, {}, ruleset),
    )
  if (mayAnswer) return { ...lost, loss: 'first' }
  return direction === 'in' && receivesAdverts(instance, view) ? undefined : { ...lost, loss: 'all' }
}

function isStopped({ hooks, packet }: AdvertJourney, change: Partial<Packet>, ruleset: Ruleset): boolean {
  return follow(ruleset, hooks, { ...packet, ...change }) !== undefined
}

function isMaster({ role, log }: InstanceView): boolean {
  return role === 'unknown' ? log?.last?.to === 'MASTER' : role !== 'BACKUP'
}

/**
 * True if the instance evidently receives adverts, whatever the rules seem to say: it could not stay BACKUP without them.
 * In a sync group, or with several peers, it could.
 */
function receivesAdverts(
  { expected, role, lastRole, failedScripts }: InstanceView,
  view: DirectorView,
): boolean {
  const isInGroup = view.expected?.groups?.some(({ members }) => members.includes(expected.name)) === true
  const isAlone = !isInGroup && listPeers(expected, view.network).length <= 1
  return isAlone && role !== 'MASTER' && lastRole?.role === 'BACKUP' && failedScripts.length === 0
}

function reportLoss({ stop, journeys }: BlockedPackets<LostAdvert>, ruleset: Ruleset): Finding {
  const [{ direction, loss, isMaster }] = journeys
  const instances = uniq(journeys.map(({ instance }) => instance))
  const forecast = placeholder('forecast', `: ${describeEffect(journeys[0], instances)}`)
  const text = say`the firewall drops ${describeAdverts(journeys)}${describeRule(stop)}${forecast}`
  const facts = {
    about: { instances },
    clients: 'nothing yet',
    values: { ...valuesOfStop(stop), direction },
    actions: hintForAdverts(stop, journeys, ruleset),
  } as const
  if (loss === 'first' && direction === 'in') return report('adverts-only-as-answers', text, facts)
  // If a MASTER can send no advert at all, another director becomes MASTER too. Any other loss gets the milder case.
  const isSplitting = direction === 'out' && loss === 'all' && isMaster
  return report(ruleOfStop(stop), text, {
    ...facts,
    variant: 'adverts',
    observed: { lostAdverts: [direction] },
    case: isSplitting ? undefined : forDroppedAdverts,
  })
}

function describeAdverts(journeys: NonEmpty<LostAdvert>): Phrase {
  const [{ direction, loss, packet }] = journeys
  const peers = joinWords(uniq(journeys.flatMap(({ peer }) => peer ?? [])), 3)
  const which = { all: 'the', first: 'the first', 'by chance': 'some' }[loss]
  const adverts = `${which} VRRP adverts${packet.protocol === 'ah' ? ' (protocol AH)' : ''}`
  if (direction === 'out') return say`${adverts} of ${thisDirector}${peers && ` to ${peers}`}`
  return `${adverts} of ${peers || (packet.source === undefined ? 'other directors' : 'another director')}`
}

function describeEffect({ direction, loss, isMaster }: LostAdvert, instances: readonly string[]): string {
  const names = joinWords(instances)
  if (loss === 'by chance') return `${names} may be MASTER on both from time to time`
  if (direction === 'out') return `${names} may be MASTER on both${isMaster ? '' : ' after a failover'}`
  if (loss === 'first') return `${names} may be MASTER on both for a moment after a start`
  return isMaster
    ? `${withVerb(instances, 'stays', 'stay')} MASTER here even if another director is MASTER too`
    : `${names} may become MASTER here although another director is MASTER`
}

/**
 * Returns the actions that let these adverts pass.
 * With firewalld and ufw they use their commands, because both would remove a rule that they do not know.
 */
function hintForAdverts(stop: PacketStop, adverts: NonEmpty<AdvertJourney>, ruleset: Ruleset): Action[] {
  const [{ packet, hooks, peer }] = adverts
  const isIncoming = hooks.includes('input')
  const endsAllOthers = stop.isMissing || stop.rule?.conditions.every(({ on }) => on === 'in') === true
  const zone = isIncoming && endsAllOthers ? findZone(stop, packet, ruleset) : undefined
  if (zone !== undefined) {
    const add = `--zone=${quoteWord(zone)} --add-protocol=${packet.protocol}`
    return [runCommand(`firewall-cmd ${add}; firewall-cmd --permanent ${add}`)]
  }
  if (stop.isMissing && isManagedByUfw(stop.chain)) return hintForUfw(adverts, isIncoming)
  // One rule must fit all these adverts, and stay right if the addresses of the directors change.
  const { family, protocol } = packet
  const isKnown = isIncoming && peer !== undefined
  const toAllow = (journey: AdvertJourney): Packet => ({
    family,
    protocol,
    source: isKnown ? journey.peer : undefined,
  })
  return hintToPass(stop, [toAllow(adverts[0]), ...adverts.map(toAllow)])
}

/** Returns the zone of firewalld that handles this packet; undefined without firewalld. */
function findZone({ chain: { table } }: PacketStop, packet: Packet, ruleset: Ruleset): string | undefined {
  const traced = toTracedPacket(packet)
  return ruleset
    .filter(chain => chain.table === table && /^(?:filter_)?INPUT_(?:ZONES|POLICIES)$/.test(chain.name))
    .flatMap(({ rules }) => rules)
    .filter(({ conditions }) => {
      const match = matchAll(conditions, traced)
      return match === 'yes' || (match === 'maybe' && conditions.every(({ on }) => on === 'in'))
    })
    .flatMap(({ actions }) => actions)
    .map(action => ('chain' in action ? findZoneOf({ name: action.chain }) : undefined))
    .find(zone => zone !== undefined)
}

/**
 * Returns the ufw commands that let these adverts pass. Older versions of ufw do not know the protocol vrrp, so unicast gets a
 * second command without a protocol. Multicast never needs one, because only adverts go to that group.
 */
function hintForUfw(adverts: NonEmpty<AdvertJourney>, isIncoming: boolean): Action[] {
  const [{ packet, peer: first }] = adverts
  const places = new Set(
    adverts.map(({ peer, packet: { address } }) =>
      isIncoming && peer !== undefined ? `from ${peer}` : `to ${address}`,
    ),
  )
  const allow = (protocol: string) =>
    [...places].map(place => `ufw allow ${isIncoming ? 'in' : 'out'} ${protocol}${place}`).join('; ')
  if (first === undefined) return [runCommand(allow(''))]
  return [
    runCommand(allow(`proto ${packet.protocol} `)),
    orElse(fix('Allow all protocols, if ufw does not know this one', allow(''))),
  ]
}
