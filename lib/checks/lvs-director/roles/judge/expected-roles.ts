import { elsewhere, look } from '../../../../core/action.ts'
import type { Finding } from '../../../../core/finding.ts'
import { joinWords, withVerb } from '../../../../core/text.ts'
import { aboutInstances, type DirectorView, type InstanceView, namesOf } from '../../director-view.ts'
import type { ExpectedRole } from '../../option-types.ts'
import { readLog } from '../../words.ts'
import { report } from '../rules.ts'
import type { Role } from '../vip-locations.ts'
import { isExplained } from './faults.ts'
import { findLostVips } from './other-masters.ts'
import { isDelayed } from './start-delay.ts'

interface OtherRole {
  /** undefined if it is unknown. */
  readonly actual: Role | 'FAULT' | undefined
  readonly expected: ExpectedRole['role']
}

/** The role of an instance and the one that --role expects, if they differ and nothing else tells why. */
export function findOtherRole(view: DirectorView, instance: InstanceView): OtherRole | undefined {
  const { role, log: logged } = instance
  const named = view.options.role.find(each => each.instance === instance.expected.name)
  const expected = (named ?? view.options.role.find(each => each.instance === undefined))?.role
  const actual = role === 'unknown' ? logged?.last?.to : role
  if (expected === undefined || actual === expected || actual === 'partly') return undefined
  if (expected === 'MASTER' && isDelayed(view)) return undefined
  const isKnown = isExplained(instance) || findLostVips(view, instance).length > 0
  return expected === 'MASTER' && isKnown ? undefined : { actual, expected }
}

/** Compares the roles with --role. Instances that have moved together have one cause, so they are one statement. */
export function judgeRoles(view: DirectorView): Finding[] {
  const found = view.instances.flatMap(instance => {
    const other = findOtherRole(view, instance)
    return other === undefined ? [] : [{ instance, ...other }]
  })
  const alike = Map.groupBy(found, ({ actual, expected }) => `${actual} ${expected}`)
  return [...alike.values()].flatMap(all => {
    const [first] = all
    return first === undefined
      ? []
      : [
          reportRole(
            view,
            all.map(({ instance }) => instance),
            first,
          ),
        ]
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
  const actions =
    expected === 'MASTER'
      ? [look('Find out why it lost the election', readLog)]
      : [
          elsewhere(look('Check the other director', 'systemctl status keepalived')),
          elsewhere(look('If it is MASTER too, run on a third host', 'check_vip_conflict -H VIP')),
        ]
  return report('role-unexpected', `${withVerb(names)} ${actual}, expected ${expected}`, {
    about,
    values: { role: actual, expected },
    actions,
  })
}
