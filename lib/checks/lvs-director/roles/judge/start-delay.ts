import { describeAge } from '../../../../core/days.ts'
import { type Finding, state } from '../../../../core/finding.ts'
import type { DirectorView } from '../../director-view.ts'

/** Seconds that an election takes after the delay. */
const election = 10

/** Seconds until the delay ends; undefined if no instance waits any more. Negative during the election after it. */
function findRemaining({ expected, age, facts }: DirectorView): number | undefined {
  const { startup = 0, afterBoot = 0 } = expected?.delays ?? {}
  if (age === undefined || !facts.uptime.ok || (startup === 0 && afterBoot === 0)) return undefined
  // keepalived compares the time since the boot only when it starts.
  const delay = Math.max(startup, afterBoot - (facts.uptime.value - age))
  return delay > 0 && age < delay + election ? delay - age : undefined
}

/** vrrp_startup_delay or vrrp_delay_after_boot still keeps all instances from becoming MASTER. */
export function isDelayed(view: DirectorView): boolean {
  return findRemaining(view) !== undefined
}

export function describeDelay(view: DirectorView): Finding[] {
  const remaining = findRemaining(view)
  if (remaining === undefined || remaining <= 0) return []
  const text = `keepalived waits another ${describeAge(remaining)} before an instance can become MASTER, as configured`
  return [state('OK', text)]
}
