/** Reports the role of each VRRP instance on this director, split sync groups, and differences from --role. */

import { describeAge, groupAlike } from '@lvs/host/data'
import { daemon, elsewhere, fix, inspect, thisHost } from '@lvs/host/findings'
import { countMetric, type Metric, state } from '@lvs/plugin'
import { count, joinWords, say, withVerb } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import {
  aboutInstances,
  allowForChange,
  type DirectorView,
  type InstanceView,
  isWorking,
  namesOf,
} from '../../director-view.ts'
import type { ExpectedRole } from '../../options.ts'
import type { DirectorRule } from '../../rules.ts'
import { describeLocation } from '../../sentences.ts'
import { report } from '../rules.ts'
import { heldVipsOf, isSplit, type VipRole } from '../vip-locations.ts'
import { isExplained, judgeFaults, judgeStuck } from './faults.ts'
import { findLostVips } from './other-masters.ts'
import { judgeDuplicates, judgeOwnVips, judgeVips } from './vips.ts'

export function judgeInstances(view: DirectorView): Finding[] {
  const { facts, instances, absent } = view
  if (instances.length === 0) return [...judgeOwnVips(view), ...judgeUnknownNames(view)]
  // Without keepalived there are no roles.
  if (absent && facts.network.ok) return judgeUnknownNames(view)
  if (!facts.network.ok) {
    const { text, hint: actions, kind } = facts.network
    const problem = say`the addresses of ${thisHost} are unknown: ${text}`
    return [report('addresses-unreadable', problem, { values: { failure: kind }, actions })]
  }
  const found = instances.flatMap(instance => judgeInstance(view, instance))
  const isGroupExplained = found.some(({ rule }) => rule !== undefined && splitsGroup.has(rule))
  return [
    ...judgeFaults(view),
    ...judgeStuck(view),
    ...(isGroupExplained ? [] : judgeGroups(view)),
    ...found,
    ...judgeRoles(view),
    ...describeDelay(view),
    ...judgeUnknownNames(view),
  ]
}

/** The rules that already explain a split sync group: a missing or an extra VIP also makes its group look split. */
const splitsGroup: ReadonlySet<string> = new Set([
  'vip-partly-bound',
  'vip-missing-on-master',
  'vip-bound-on-backup',
] satisfies DirectorRule[])

function judgeGroups(view: DirectorView): Finding[] {
  return (view.expected?.groups ?? []).flatMap(({ name, members }) => {
    const instances = view.instances.filter(({ expected }) => members.includes(expected.name))
    if (!isSplit(instances.map(({ role }) => role))) return []
    const having = (expected: VipRole) => namesOf(instances.filter(({ role }) => role === expected))
    const text = `sync group ${name} is split: ${withVerb(having('MASTER'))} MASTER here, but ${withVerb(having('BACKUP'))} BACKUP`
    const actions = [
      elsewhere(fix('On the director that should be BACKUP, run', daemon.restart)),
      inspect('Find the cause', daemon.log('-n 100')),
    ]
    const values = { group: name, masters: joinWords(having('MASTER')) }
    const facts = { about: aboutInstances(instances), values, actions }
    return report('sync-group-torn', ...allowForChange(view, text, facts))
  })
}

function judgeInstance(view: DirectorView, instance: InstanceView): Finding[] {
  const problems = [...judgeVips(view, instance), ...judgeDuplicates(instance)]
  const isReported = isExplained(instance) || findRoleMismatch(view, instance) !== undefined
  if (problems.length > 0 || isReported) return problems
  return [state('OK', describeInstance(instance), { details: instance.locations.map(describeLocation) })]
}

/** Reports names in --role that keepalived.conf does not contain. */
function judgeUnknownNames({ options, expected, facts }: DirectorView): Finding[] {
  if (expected === undefined) return []
  const known = expected.instances.map(({ name }) => name)
  const unknown = options.role.flatMap(({ instance }) =>
    instance === undefined || known.includes(instance) ? [] : [instance],
  )
  if (unknown.length === 0) return []
  const text = `--role names ${joinWords(unknown)}, but ${facts.config} contains ${known.length === 0 ? 'no instance' : `only ${joinWords(known)}`}`
  return [report('no-such-instance', text, { about: { instances: unknown }, values: { file: facts.config } })]
}

/** `VI_1 is MASTER with its 3 VIPs` */
function describeInstance(instance: InstanceView): string {
  const { expected, locations, role } = instance
  const vips = locations.length === 1 ? 'its VIP' : `its ${locations.length} VIPs`
  return `${expected.name} is ${nameRole(instance)}${role === 'MASTER' ? ` with ${vips}` : ''}`
}

const shownInstances = 6

/** Summarizes the roles for the first line: `VI_1 MASTER`, `VI_2 2 of 3 VIPs`, or `8 instances BACKUP`. */
export function summarizeRoles({ instances, absent, network, facts }: DirectorView): string[] {
  if (facts.ownVips !== undefined) return ['no VRRP']
  if (network === undefined || absent) return []
  if (instances.length <= shownInstances) return instances.map(summarizeInstance)
  return [...Map.groupBy(instances, ({ role }) => role)].map(([role, alike]) => {
    const words = role === 'partly' ? 'with some of their VIPs' : role === 'unknown' ? 'without VIPs' : role
    return `${count(alike.length, 'instance')} ${words}`
  })
}

function summarizeInstance(instance: InstanceView): string {
  const { expected, locations, role } = instance
  if (role !== 'partly') return `${expected.name} ${nameRole(instance)}`
  return `${expected.name} ${heldVipsOf(locations).length} of ${locations.length} VIPs`
}

/**
 * Names the role for the output. `role` only shows where the VIPs are, so the log and the interfaces tell BACKUP from FAULT.
 * `standby`: only scripts of --leader-script fail, which they do on purpose.
 */
function nameRole(instance: InstanceView): string {
  const { role, downInterfaces, log, failedScripts, leaderScripts } = instance
  const isStandby = leaderScripts.length > 0 && leaderScripts.length === failedScripts.length
  if (role === 'BACKUP' && isStandby && downInterfaces.length === 0) return 'standby'
  // If a script has failed since the start, the instance is in FAULT state, but the log does not mention it.
  if (role === 'unknown' || (role === 'BACKUP' && failedScripts.length > 0))
    return log?.last?.to ?? 'without VIPs'
  const isDown: boolean = downInterfaces.length > 0 && !isWorking(instance)
  return role === 'BACKUP' && (isDown || log?.last?.to === 'FAULT') ? 'FAULT' : role
}

export function vipMetrics({ instances, network, expected, facts }: DirectorView): Metric[] {
  if (network === undefined || expected === undefined) return []
  const locations = instances.flatMap(instance => instance.locations)
  const { held = [], missing = [] } = facts.ownVips ?? {}
  const all: number = locations.length + held.length + missing.length
  return [
    countMetric('vips', all),
    { ...countMetric('vips_bound', heldVipsOf(locations).length + held.length), max: all },
  ]
}

interface RoleMismatch {
  /** undefined if it is unknown. */
  readonly actual: VipRole | 'FAULT' | undefined
  readonly expected: ExpectedRole['role']
}

/** Returns the role of an instance and the one that --role expects, if they differ and no other finding explains why. */
function findRoleMismatch(view: DirectorView, instance: InstanceView): RoleMismatch | undefined {
  const { role, log: logged } = instance
  const named = view.options.role.find(role => role.instance === instance.expected.name)
  const expected = (named ?? view.options.role.find(role => role.instance === undefined))?.role
  const actual = role === 'unknown' ? logged?.last?.to : role
  if (expected === undefined || actual === expected || actual === 'partly') return undefined
  const isDelayed = findRemainingDelay(view) !== undefined
  const isKnown = isDelayed || isExplained(instance) || findLostVips(view, instance).length > 0
  return expected === 'MASTER' && isKnown ? undefined : { actual, expected }
}

/** Compares the roles with --role. Instances that have moved together have one cause, so they get one finding. */
function judgeRoles(view: DirectorView): Finding[] {
  return groupAlike(view.instances, instance => JSON.stringify(findRoleMismatch(view, instance))).flatMap(
    instances => {
      const other = findRoleMismatch(view, instances[0])
      return other === undefined ? [] : reportRole(view, instances, other)
    },
  )
}

function reportRole(
  { facts }: DirectorView,
  instances: readonly InstanceView[],
  { actual, expected }: RoleMismatch,
): Finding {
  const names = namesOf(instances)
  const about = aboutInstances(instances)
  if (actual === undefined) {
    const log = facts.log === undefined ? '--no-log is set' : 'the log does not mention it'
    const subject =
      names.length === 1
        ? `the role of ${names[0]} is unknown: it has`
        : `the roles of ${joinWords(names)} are unknown: they have`
    return report('no-such-instance', `${subject} no VIPs, and ${log}`, { about })
  }
  const [vip] = about.vips ?? []
  const actions =
    expected === 'MASTER'
      ? [inspect('Find out why it lost the election', daemon.log('-n 50'))]
      : [
          elsewhere(inspect('Check the other director', daemon.status)),
          ...(vip === undefined
            ? []
            : [
                elsewhere(
                  inspect('If it is MASTER too, run on a third host', `check_vip_conflict -H ${vip}`),
                ),
              ]),
        ]
  const text = `${withVerb(names)} ${actual}, expected ${expected}`
  return report('role-unexpected', text, { about, values: { role: actual, expected }, actions })
}

/** Seconds that an election takes after the delay. */
const electionSeconds = 10

/**
 * Returns the seconds until vrrp_startup_delay or vrrp_delay_after_boot ends; undefined if no instance waits.
 * Negative during the election after the delay.
 */
function findRemainingDelay({ expected, age, facts }: DirectorView): number | undefined {
  const { startup = 0, afterBoot = 0 } = expected?.delays ?? {}
  if (age === undefined || !facts.uptime.ok || (startup === 0 && afterBoot === 0)) return undefined
  // keepalived compares the time since the boot only when it starts.
  const delay = Math.max(startup, afterBoot - (facts.uptime.value - age))
  return delay > 0 && age < delay + electionSeconds ? delay - age : undefined
}

function describeDelay(view: DirectorView): Finding[] {
  const remaining = findRemainingDelay(view)
  if (remaining === undefined || remaining <= 0) return []
  const text = `keepalived waits another ${describeAge(remaining)} before an instance can become MASTER, as configured`
  return [state('OK', text)]
}
