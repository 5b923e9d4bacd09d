/** Runs the timers of the simulated VRRP state machine until the roles have settled. */
import {
  type AdvertLink,
  deliver,
  expireTimer,
  isAccepted,
  isHolding,
  isLive,
  never,
  type SimulatedInstance,
  type VrrpMachine,
  yieldsTo,
} from './machine.ts'

/** If the roles have not settled after this many rounds of the slowest timer, they never do. */
const maxRounds = 16
/** The maximum number of timer evaluations for one election. */
const maxWork = 3_000_000

/** Runs the machine until a time in seconds, or with `never` (Infinity) until the roles have settled. False if it gives up. */
export function runMachine(machine: VrrpMachine, until: number): boolean {
  const { nodes } = machine
  const { interval, round, delay } = measure(nodes)
  // `notBefore` is the end of vrrp_startup_delay, and `due` is the time at which the timer of an instance expires.
  const started = nodes.reduce((latest, { notBefore }) => Math.max(latest, notBefore), -never)
  const maxWait = until === never ? maxRounds * (round + delay) : never
  let horizon = machine.now + maxWait
  for (let work = 0; work < maxWork; work += nodes.length) {
    deliver(machine)
    const earliestChange = findEarliestRoleChange(machine)
    if (earliestChange === never && until === never) return true
    if (machine.now < started) horizon = Math.max(horizon, Math.max(earliestChange, started) + maxWait)
    else
      skip(
        machine,
        Math.floor((Math.min(earliestChange, until) - machine.now - 2 * round) / interval) * interval,
      )
    const next = nodes.reduce((soonest, { due }) => Math.min(soonest, due), until)
    if (next > horizon) return false
    machine.now = next
    if (next === until) return true
    for (const node of nodes) {
      if (node.due > next) continue
      expireTimer(machine, node)
      deliver(machine)
    }
  }
  return false
}

/** Returns the longest advert interval and preempt_delay. `round` is an upper limit for the master down timer. */
function measure(nodes: readonly SimulatedInstance[]): { interval: number; round: number; delay: number } {
  let [interval, adverts, delay] = [0.01, 1, 0]
  for (const { settings } of nodes) {
    interval = Math.max(interval, settings.interval)
    adverts = Math.max(adverts, settings.downAdverts)
    delay = Math.max(delay, settings.preemptDelay)
  }
  return { interval, round: adverts * interval + Math.max(1, interval), delay }
}

/** Advances the clock without simulating. During a long delay, each advert is like the one before. */
function skip(machine: VrrpMachine, seconds: number): void {
  if (seconds <= 0) return
  machine.now += seconds
  for (const node of machine.nodes) if (node.due < machine.now) node.due += seconds
}

/** Returns the earliest time at which a role can change. */
export function findEarliestRoleChange(machine: VrrpMachine): number {
  let earliestChange = never
  for (const node of machine.nodes) {
    const { role, incoming, unit } = node
    if (
      role === 'MASTER' &&
      incoming.some(link => isLive(link) && isAccepted(link) && yieldsTo(machine, link))
    )
      return machine.now
    if (role !== 'BACKUP' || node !== unit[0]) continue
    let held = machine.now
    for (let at = 0; at < unit.length && held < never; at++)
      held = Math.max(held, findHeld(unit[at] as SimulatedInstance))
    earliestChange = Math.min(earliestChange, held)
  }
  return earliestChange
}

/** Returns the time until which a BACKUP keeps its sync group (`unit`) from taking over. With `wants`, it is ready already. */
function findHeld(node: SimulatedInstance): number {
  if (node.wants) return -never
  let held = node.due
  for (const link of node.incoming) {
    if (
      !isLive(link) ||
      !isAccepted(link) ||
      link.from.due >= node.due ||
      link.from.incoming.some(postponesAdverts)
    )
      continue
    if (isHolding(link)) return never
    held = Math.max(held, node.preemptsAt ?? held)
  }
  return held
}

/** True if a MASTER rejects the adverts of this link. Each rejected advert postpones its own next advert, perhaps for ever. */
export function postponesAdverts(link: AdvertLink): boolean {
  return isLive(link) && !isAccepted(link) && link.to.settings.answersLower
}
