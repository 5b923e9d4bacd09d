/** Predicts whether a host comes back from a reboot as it is, from what its agent reports about the next boot. */

import { groupAlike, hasNamed, type NonEmpty } from '@lvs/host/data'
import { type Action, fix, orElse } from '@lvs/host/findings'
import type { DescribedModel } from '@lvs/host/keepalived-conf'
import type { Outcome } from '@lvs/host/probes'
import type { Gap } from '@lvs/plugin'
import { count, plural } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import type { BootAnswer, BootFact, ParsedBootAnswer } from '#wire/boot.ts'
import { simulateEvents } from '../moves.ts'
import { type PredictedChange, sortConcerns } from '../prediction.ts'
import { findServerOn } from '../services/places.ts'
import { makePermanent } from './actions.ts'
import { judgeConfiguration, judgeTable } from './configuration.ts'
import { describeLoss, explainBootLoss, nameFact } from './sentences.ts'

/** What a host is like after a reboot. The text of each concern follows "if you reboot HOST,". */
export interface RebootOutcome {
  readonly concerns: Concern[]
  readonly changes: PredictedChange[]
  readonly unseen: Gap[]
  /** Only false if keepalived certainly does not start. */
  readonly startsKeepalived: boolean
}

/**
 * Judges whether a host comes back as it is. `host` is its name in the layout, and `heard` the response of its agent.
 * Each fact in it is something that the cluster needs. A boot has it `restored` or `lost`, or nothing that restores it was found.
 */
export function judgeRebootOutcome(
  cluster: Cluster,
  host: string,
  heard: Outcome<ParsedBootAnswer>,
): RebootOutcome {
  const answer = heard.ok ? heard.value : undefined
  const facts: BootFact[] = (answer?.facts ?? []).filter(each => isRelevant(each, cluster, host))
  const ofConfiguration = judgeConfiguration(cluster, host, answer?.strict)
  const model = cluster.findDirector(host)?.model
  const rebooted: Rebooted = { cluster, host, model }
  // keepalived certainly does not start if the boot loses such a fact.
  const isVital = (fact: BootFact): boolean =>
    fact.kind === 'keepalived' || (isNeededForStart(fact, model) && !mayWaitForInterfaces(model))
  const startsKeepalived: boolean =
    !ofConfiguration.isFatal && !facts.some(each => each.effect === 'lost' && isVital(each))
  const ofTable = judgeTable(cluster, host, () => startsKeepalived && getsVips(rebooted))
  return {
    concerns: sortConcerns([
      ...ofConfiguration.concerns,
      ...(answer === undefined ? [] : judgeLosses({ ...answer, facts }, rebooted, startsKeepalived)),
      ...ofTable.concerns,
      ...adviseOnLinks(facts, rebooted),
      ...judgeSilence(heard, host),
    ]),
    changes: [...ofConfiguration.changes, ...facts.map(toChange), ...ofTable.changes],
    unseen: (answer?.gaps ?? []).map(gap => ({ ...gap, subject: `${gap.subject} on ${host}` })),
    startsKeepalived,
  }
}

/** False for an address of a real server that the directors do not use. Its agent cannot know that. */
function isRelevant({ kind, name }: BootFact, { findDirector, realServers }: Cluster, host: string): boolean {
  if (kind !== 'address' || findDirector(host) !== undefined) return true
  return realServers.some(server => server.name === host && server.addresses.includes(name))
}

function toChange(fact: BootFact): PredictedChange {
  const detail = fact.effect === 'restored' ? fact.place && `by ${fact.place}` : explainBootLoss(fact)
  return { effect: fact.effect, subject: nameFact(fact), ...(detail && { detail }) }
}

function judgeSilence(heard: Outcome<ParsedBootAnswer>, host: string): Concern[] {
  const text = 'nothing shows whether it comes back as it is'
  const concern = { rule: 'boot-unknown', state: 'UNKNOWN', text, about: { host } } as const
  if (!heard.ok) {
    const because = `its agent does not report its boot configuration: ${heard.text}`
    return [{ ...concern, because, actions: heard.hint ?? [] }]
  }
  if (heard.value.unknown === 0) return []
  const because = `this version does not understand ${count(heard.value.unknown, 'part')} of the answer of its agent`
  return [{ ...concern, because, actions: [fix('Upgrade nagios-plugins-lvs on the monitoring host')] }]
}

interface Rebooted {
  readonly cluster: Cluster
  readonly host: string
  /** undefined for a real server. */
  readonly model: DescribedModel | undefined
}

/** The kinds whose facts all have the same remedy, unless there is an obstacle. */
const kindsWithOneRemedy: readonly BootFact['kind'][] = ['setting', 'vip', 'mark', 'filter']

/**
 * Reports what a boot does not restore, with one concern for each cause: a script that cannot run loses the VIP and its settings.
 * `obstacle` is that cause, such as a disabled unit. Firewall rules that exist only at `run time` are grouped by kind and tool.
 */
function judgeLosses(answer: BootAnswer, rebooted: Rebooted, startsKeepalived: boolean): Concern[] {
  const unrestored = answer.facts.filter(({ effect }) => effect !== 'restored')
  if (unrestored.length === 0) return []
  const findImpact = makeImpactFinder(answer.facts, rebooted, startsKeepalived)
  return groupAlike(unrestored, ({ kind, name, effect, obstacle, hiddenBy }) =>
    JSON.stringify([
      effect,
      hiddenBy,
      obstacle?.reason === 'run time'
        ? [kind, obstacle.detail]
        : (obstacle ?? (kindsWithOneRemedy.includes(kind) ? kind : [kind, name])),
    ]),
  ).map(facts => judgeGroup(facts, facts.map(findImpact).find(Boolean), answer, rebooted))
}

/**
 * Returns the concern for facts with one cause. `impact` describes how their loss affects clients, if it does.
 * It is UNKNOWN if an unread source may restore them, CRITICAL for a certain loss with an impact, and otherwise WARNING.
 */
function judgeGroup(
  facts: NonEmpty<BootFact>,
  impact: string | undefined,
  answer: BootAnswer,
  { host, model }: Rebooted,
): Concern {
  const [first] = facts
  // `hiddenBy` is the index of an unread source that may restore the fact.
  const gap = first.hiddenBy === undefined ? undefined : answer.gaps[first.hiddenBy]
  const isHidden: boolean = gap !== undefined || first.obstacle?.reason === 'unknown restart policy'
  const isCertain: boolean = first.effect === 'lost'
  const noStart = `keepalived ${mayWaitForInterfaces(model) ? 'may' : 'does'} not start`
  const result = impact ?? (facts.some(each => isNeededForStart(each, model)) ? noStart : undefined)
  const cause: string =
    explainBootLoss(first) ??
    `no file or script was found that restores ${plural(facts.length, 'it', 'them')} at boot`
  const actions: Action[] = makePermanent(facts, answer.hasSystemd)
  const namesOf = (kind: BootFact['kind']): string[] =>
    facts.flatMap(each => (each.kind === kind ? each.name : []))
  return {
    rule: isHidden ? 'boot-unknown' : isCertain ? 'lost-at-boot' : 'not-found-at-boot',
    state: isHidden ? 'UNKNOWN' : isCertain && impact !== undefined ? 'CRITICAL' : 'WARNING',
    text: `${describeLoss(facts)}${result === undefined ? '' : `${isCertain ? ', and' : ': then'} ${result}`}`,
    because: gap === undefined ? cause : `${cause}. The agent has not seen everything: ${gap.reason}`,
    actions: gap?.actions.length ? [...gap.actions, ...actions.slice(0, 1).map(orElse)] : actions,
    about: { host, vips: namesOf('vip'), interfaces: namesOf('interface') },
    values: { kind: first.kind, name: first.name, reason: first.obstacle?.reason },
  }
}

/** Advises a startup delay, unless the file has one, if VRRP uses a bond or a bridge. It is often up before it passes adverts. */
function* adviseOnLinks(facts: readonly BootFact[], { cluster, host, model }: Rebooted): Generator<Concern> {
  if (model === undefined || cluster.directors.length < 2 || model.global.delays !== undefined) return
  const link = facts.find(
    ({ kind, name, type = '' }) =>
      kind === 'interface' &&
      /^(?:bond|team|bridge)$/.test(type) &&
      // `candidate` shows that the description is complete. A shortened one lacks the delays too.
      model.instances.some(
        instance => instance.candidate !== undefined && instance.interface?.value === name,
      ),
  )
  if (link !== undefined)
    yield {
      rule: 'deaf-at-boot',
      state: 'OK',
      text: 'it may be a second MASTER for some seconds',
      because: `${link.name} is a ${link.type}, which can be up before it passes adverts`,
      actions: [fix('Add vrrp_startup_delay 10 to global_defs')],
      about: { host, interfaces: [link.name] },
    }
}

/** Describes how a loss affects clients. Returns undefined if health checks or the other directors keep them away from it. */
type ImpactFinder = (fact: BootFact) => string | undefined

/**
 * Builds the `ImpactFinder` of a host. `all` are its facts: the impact of one loss depends on what else the boot restores.
 * The `name` of a fact is a sysctl, an interface, an address, or what a `filter` opens the firewall for.
 */
function makeImpactFinder(
  all: readonly BootFact[],
  rebooted: Rebooted,
  startsKeepalived: boolean,
): ImpactFinder {
  const { cluster, host, model } = rebooted
  const ofKind = Object.groupBy(all, ({ kind }) => kind)
  const mayReturn = ({ effect }: BootFact): boolean => effect !== 'lost'
  // Without its service, a real server fails its health checks.
  const getsClients: boolean = ofKind.service?.some(mayReturn) ?? true
  const mayGetVipBack: boolean = ofKind.vip?.some(mayReturn) ?? false
  const devicesOfVips = new Set(ofKind.vip?.map(({ device }) => device))
  const isDirector: boolean = ofKind.keepalived !== undefined
  const isRealServer: boolean =
    hasNamed(cluster.realServers, host) || findServerOn(host, cluster) !== undefined
  const isMaster: boolean = isDirector && startsKeepalived && getsVips(rebooted)
  const senders: string = isDirector && !isRealServer ? 'are sent' : 'the directors send'
  return ({ kind, name }) => {
    if (kind === 'filter' && name === 'VRRP')
      return startsKeepalived ? 'it becomes a second MASTER' : undefined
    if (name.endsWith('.arp_ignore'))
      return mayGetVipBack ? 'this host takes the VIP from the director by ARP' : undefined
    // A real server needs the interface of its VIP, such as a tunnel, and its rp_filter setting to accept the packets of clients.
    const isOnPath: boolean =
      (kind === 'interface' && devicesOfVips.has(name)) || (name.endsWith('.rp_filter') && !isDirector)
    if (kind === 'vip' || kind === 'gateway' || isOnPath)
      return getsClients ? `the clients that ${senders} there get no answer` : undefined
    // A program on a director does not start, or cannot bind to a VIP that it lacks.
    const isProgram: boolean = (kind === 'service' && !isRealServer) || name.endsWith('.ip_nonlocal_bind')
    // keepalived does not notice these losses. A `filter` named `TCP 80 to 192.0.2.10` opens the firewall for clients.
    const isUnnoticed: boolean =
      kind === 'mark' ||
      (kind === 'filter' && / (?:to|between) /.test(name)) ||
      name.includes('forward') ||
      (isProgram && !tracksPrograms(model))
    return isMaster && isUnnoticed ? 'clients get no answer once the VIPs are back' : undefined
  }
}

/** True if a director is MASTER again after its start. */
function getsVips({ cluster, host }: Rebooted): boolean {
  const events = (['dies', 'starts'] as const).map(kind => ({ kind, director: host }))
  return simulateEvents(cluster, events).vips.some(({ after }) => after.includes(host))
}

/** True if the file has, or may have, dynamic_interfaces. */
function mayWaitForInterfaces(model: Rebooted['model']): boolean {
  return model?.global.dynamicInterfaces !== false
}

/** True if keepalived tracks anything but interfaces, so that it may notice a program that has not started. */
function tracksPrograms(model: Rebooted['model']): boolean {
  const { instances = [], syncGroups = [] } = model ?? {}
  return (
    [...instances, ...syncGroups].some(({ trackScripts }) => trackScripts.length > 0) ||
    instances.some(({ candidate }) => candidate?.trackers.some(({ kind }) => kind !== 'interface'))
  )
}

/**
 * True for an interface that keepalived needs to start.
 * Without dynamic_interfaces, it exits if an interface of its file does not exist, and its unit does not start it again.
 */
function isNeededForStart({ kind, name }: BootFact, model: Rebooted['model']): boolean {
  if (kind !== 'interface' || model === undefined || model.global.dynamicInterfaces) return false
  return (
    model.instances.some(
      instance => instance.interface?.value === name || instance.vips.some(({ device }) => device === name),
    ) ||
    [...model.instances, ...model.syncGroups].some(each =>
      each.trackInterfaces.some(({ value }) => value === name),
    )
  )
}
