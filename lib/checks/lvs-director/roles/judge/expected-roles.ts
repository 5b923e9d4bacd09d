import { state } from '@lvs/plugin'
import { joinWords, withVerb } from '@lvs/plugin/text'
import { daemon, elsewhere, inspect } from '#core/action.ts'
import { describeAge } from '#core/days.ts'
import { groupAlike } from '#core/group-alike.ts'
import type { Finding } from '#findings.ts'
import { aboutInstances, type DirectorView, type InstanceView, namesOf } from '../../director-view.ts'
import type { ExpectedRole } from '../../options.ts'
import { report } from '../rules.ts'
import type { VipRole } from '../vip-locations.ts'
import { isExplained } from './faults.ts'
import { findLostVips } from './other-masters.ts'

interface OtherRole {
  /** undefined if it is unknown. */
  readonly actual: VipRole | 'FAULT' | undefined
  readonly expected: ExpectedRole['role']
}

/** The role of an instance and the one that --role expects, if they differ and nothing else tells why. */
export function findOtherRole(view: DirectorView, instance: InstanceView): OtherRole | undefined {
  const { role, log: logged } = instance
  const named = view.options.role.find(each => each.instance === instance.expected.name)
  const expected = (named ?? view.options.role.find(each => each.instance === undefined))?.role
  const actual = role === 'unknown' ? logged?.last?.to : role
  if (expected === undefined || actual === expected || actual === 'partly') return undefined
  const isDelayed = findRemaining(view) !== undefined
  const isKnown = isDelayed || isExplained(instance) || findLostVips(view, instance).length > 0
  return expected === 'MASTER' && isKnown ? undefined : { actual, expected }
}

/** Compares the roles with --role. Instances that have moved together have one cause, so they are one statement. */
export function judgeRoles(view: DirectorView): Finding[] {
  return groupAlike(view.instances, each => JSON.stringify(findOtherRole(view, each))).flatMap(instances => {
    const other = findOtherRole(view, instances[0])
    return other === undefined ? [] : reportRole(view, instances, other)
  })
}

function reportRole(
  { facts }: DirectorView,
  instances: readonly InstanceView[],
  { actual, expected }: OtherRole,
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
const election = 10

/**
 * Seconds until vrrp_startup_delay or vrrp_delay_after_boot ends; undefined if no instance waits any more. Negative during the
 * election after it.
 */
function findRemaining({ expected, age, facts }: DirectorView): number | undefined {
  const { startup = 0, afterBoot = 0 } = expected?.delays ?? {}
  if (age === undefined || !facts.uptime.ok || (startup === 0 && afterBoot === 0)) return undefined
  // keepalived compares the time since the boot only when it starts.
  const delay = Math.max(startup, afterBoot - (facts.uptime.value - age))
  return delay > 0 && age < delay + election ? delay - age : undefined
}

export function describeDelay(view: DirectorView): Finding[] {
  const remaining = findRemaining(view)
  if (remaining === undefined || remaining <= 0) return []
  const text = `keepalived waits another ${describeAge(remaining)} before an instance can become MASTER, as configured`
  return [state('OK', text)]
}
