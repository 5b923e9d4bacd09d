/**
 * Reports instances that cannot become MASTER, with the cause: the FAULT state, an interface that is down, or a missing
 * socket for adverts.
 */

import { describeAge } from '@lvs/host/data'
import { type Action, daemon, inspect, joinCommands, placeholder, runCommand } from '@lvs/host/findings'
import { aboutFaultCause, type LogError } from '@lvs/host/log'
import { joinWords, type Phrase, plural, quoteWord, say, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { checkCable, linkRaising, restoreRoutes } from '#advice/kernel.ts'
import { keepNetwork } from '#advice/persistent-fixes.ts'
import type { ObservedFacts } from '#core/observed.ts'
import type { Finding } from '#findings.ts'
import {
  aboutInstances,
  allowForChange,
  type DirectorView,
  type InstanceView,
  isWorking,
  namesOf,
} from '../../director-view.ts'
import { judgeIpv6, judgeMisplacedVips } from '../../path/judge/ipv6.ts'
import { canStopSafely, reviveWhileStopped } from '../../revive-link.ts'
import { describeLastRole } from '../../sentences.ts'
import { report } from '../rules.ts'

/** True if the log shows the FAULT state, and no VIP contradicts it. */
export function isInFault({ role, lastRole }: InstanceView): boolean {
  return lastRole?.role === 'FAULT' && role !== 'MASTER'
}

/** True if another finding already names the reason why the instance cannot become MASTER. */
export function isExplained(instance: InstanceView): boolean {
  return hasVisibleCause(instance) || isInFault(instance)
}

function hasVisibleCause({ downInterfaces, withoutIpv6, failedScripts }: InstanceView): boolean {
  return downInterfaces.length > 0 || withoutIpv6 !== undefined || failedScripts.length > 0
}

/** `VI_1 and VI_2 are in FAULT state` */
export function describeFaults(instances: readonly InstanceView[]): string {
  return `${withVerb(namesOf(instances))} in FAULT state`
}

/**
 * Formats the duration of the FAULT state: ` (for 40 min)`. It is marked as `forecast`, so that a short form can omit it:
 * `lvs-checks status` then reports how long no director has been MASTER.
 */
export function describeFaultAge(instances: readonly InstanceView[]): Phrase {
  const ages = instances.flatMap(instance => (isInFault(instance) ? (instance.lastRole?.seconds ?? []) : []))
  return ages.length === 0 ? '' : placeholder('forecast', ` (for ${describeAge(Math.min(...ages))})`)
}

/** Reports why instances are in FAULT state, each cause once. Tracked scripts have their own findings. */
export function judgeFaults(view: DirectorView): Finding[] {
  const others = view.instances.filter(instance => isInFault(instance) && !hasVisibleCause(instance))
  const causes = Map.groupBy(others, other => findCause(view, other))
  return [
    ...judgeInterfaces(view),
    ...judgeIpv6(view),
    ...judgeMisplacedVips(view),
    ...[...causes].map(([cause, users]) => reportFault(cause, users)),
  ]
}

function reportFault(cause: LogError | undefined, users: readonly InstanceView[]): Finding {
  const pronoun = plural(users.length, 'it', 'they')
  const why =
    cause === undefined ? `, according to the log, so ${pronoun} cannot become MASTER` : say`: ${cause.text}`
  const actions = cause?.hint ?? [inspect('Find the interface or script that failed', daemon.log('-n 100'))]
  const details = users.flatMap(({ expected, lastRole }) =>
    lastRole === undefined ? [] : [describeLastRole(expected.name, lastRole)],
  )
  const about = { ...aboutInstances(users), ...(cause && aboutFaultCause(cause)) }
  const values = { cause: cause?.id === 'link-deleted' ? 'interface' : cause?.logged?.[0] }
  const text = say`${describeFaults(users)}${why}${describeFaultAge(users)}`
  return report('instance-fault', text, { about, values, actions, details })
}

/**
 * Maximum milliseconds between the log lines of a cause and of the FAULT state.
 * They are milliseconds apart, but the log is only exact to a second.
 */
const sameEventMs = 2_000

/**
 * Finds the logged cause of the FAULT state of an instance, or of another one in its sync group.
 * The log does not always name the instance.
 */
function findCause(
  { log, expected }: DirectorView,
  { expected: { name }, log: logged }: InstanceView,
): LogError | undefined {
  const members = expected?.groups?.find(group => group.members.includes(name))?.members ?? [name]
  const { time: began = 0 } = logged?.last ?? {}
  return log?.lasting?.find(
    ({ id, subject = '', time = 0 }) =>
      (id === 'fault-cause' && members.includes(subject)) ||
      ((id === 'tracking-lost' || id === 'link-deleted') && Math.abs(time - began) < sameEventMs),
  )
}

/**
 * Reports instances that are stuck in BACKUP because their interface was recreated.
 * If the interface is down, that is reported instead.
 */
export function judgeStuck({ facts: { stuck = [], now }, instances }: DirectorView): Finding[] {
  return [...Map.groupBy(stuck, ({ device }) => device)].flatMap(([device, same]) => {
    const users = instances.filter(
      view =>
        view.role !== 'MASTER' &&
        !hasVisibleCause(view) &&
        same.some(({ instance }) => instance === view.expected.name),
    )
    if (users.length === 0) return []
    const seconds: number = Math.round((now - (same[0]?.deleted ?? now)) / 1000)
    const text: string = `${withVerb(namesOf(users))} stuck in BACKUP, because ${device} was deleted and created again`
    return report('instance-stuck', text, {
      about: aboutInstances(users),
      values: { interface: device, seconds },
      observed: { stuck: namesOf(users) },
      details: [`keepalived logged the deletion ${describeAge(seconds)} ago, and has no socket for adverts`],
      actions: [runCommand(daemon.restart, 'Restart keepalived')],
    })
  })
}

/** Reports each interface that instances use or track, and that is missing, down or without a carrier. */
function judgeInterfaces(view: DirectorView): Finding[] {
  return uniq(view.instances.flatMap(instance => instance.downInterfaces)).map(device => {
    const users = view.instances.filter(instance => instance.downInterfaces.includes(device))
    const link = view.network?.interfaces.find(({ name }) => name === device)?.state ?? 'missing'
    const isLoaded = view.loaded === 'yes' || users.some(isInFault)
    // With dont_track_primary, an instance can be MASTER or BACKUP without its interface.
    const isFault = isLoaded && users.every(user => user.role === 'BACKUP' && !isWorking(user))
    const subject = isFault
      ? `${describeFaults(users)}: interface ${device}`
      : `interface ${device} of ${joinWords(namesOf(users))}`
    const about = { ...aboutInstances(users), interfaces: [device] }
    const observed: ObservedFacts = {
      failing: [{ kind: 'interface', name: device, instances: namesOf(users) }],
    }
    const facts = { about, values: { link, isFault }, observed }
    if (link === 'missing') {
      const text = `${subject} does not exist`
      const actions = [inspect('List the interfaces', 'ip -br link')]
      return report('interface-down', ...allowForChange(view, text, { ...facts, actions }))
    }
    const [problem, actions] =
      link === 'down'
        ? ['is down', adviseRaising(device, view)]
        : ['has no carrier', [checkCable(`ip -br link show ${quoteWord(device)}`)]]
    return report('interface-down', `${subject} ${problem}`, { ...facts, actions })
  })
}

function adviseRaising(device: string, view: DirectorView): Action[] {
  const { instances, network } = view
  // keepalived creates its own interfaces at each start, and removes them at a stop.
  const isOwn = (name: string): boolean => instances.some(({ expected }) => expected.ownInterface === name)
  if (isOwn(device)) return [runCommand(linkRaising(device))]
  if (!canStopSafely(view)) return [keepNetwork(runCommand(linkRaising(device))), restoreRoutes]
  // The cluster shows only one of several hints that stop keepalived, so each raises all interfaces.
  const all: string[] = (network?.interfaces ?? []).flatMap(({ name, state }) =>
    state === 'down' && !isOwn(name) && instances.some(instance => instance.downInterfaces.includes(name))
      ? name
      : [],
  )
  const lost: string = `the routes and IPv6 addresses of ${joinWords(all.map(quoteWord))}`
  const [revive, restore] = reviveWhileStopped(joinCommands(all.map(linkRaising)), lost)
  return [keepNetwork(revive), restore]
}
