/** Faults of eight hours, from the afternoon into the night. TEST_SEED chooses other traffic. */
import { describe, expect, test } from 'vitest'
import { crawl, type Fault, faults, generate, hour, inject, minute, sortRequests } from './generate.ts'
import { Replay, type ReplayOptions } from './replay.ts'

const seed = Number(process.env.TEST_SEED ?? 1)
const from = 3 * hour
const until = 11 * hour

describe.each<[number, ReplayOptions]>([
  [30, { source: 'nginx' }],
  [100, { source: 'nginx', isBehindIpvs: true }],
  [300, { source: 'haproxy' }],
])('%d visits an hour, with %j', { timeout: 600_000 }, (visitsPerHour, options) => {
  const healthy = generate({ seed, hours: 20, visitsPerHour, pollers: 2 })

  test.each(Object.entries(faults))('%s: one PROBLEM in time, and one RECOVERY', async (_, fault) => {
    const all = inject(healthy, fault, from, until)
    const affected = new Set<number>()
    const tenth = all.find((each, at) => each !== healthy[at] && affected.add(each.visitor).size === 10)
    const mails = await new Replay(all, options, from - 15 * minute).playUntil(until + 3 * hour)
    expect(mails.map(({ state }) => state).join(' ')).toMatch(/^(?:WARNING|CRITICAL|WARNING CRITICAL) OK$/)
    expect(mails[0]?.time).toBeLessThan(Number(tenth?.time) + 4 * minute)
    expect(mails.at(-1)?.time).toBeGreaterThan(until)
  })

  test('a crawler sends no mail, although it changes its address for three hours', async () => {
    const all = sortRequests([...healthy, ...crawl(seed, from, from + 3 * hour)])
    expect(await new Replay(all, options, from - 15 * minute).playUntil(from + 4 * hour)).toEqual([])
  })
})

describe.each(['nginx', 'counters'] as const)('with %s', { timeout: 600_000 }, source => {
  const healthy = generate({ seed, hours: 4, visitsPerHour: 1_000 })

  test.each([0.06, 0.2])('a share of %d, near a limit, does not flap', async share => {
    const fault: Fault = (_, random) => random.chance(share) && { status: 500 }
    const mails = await new Replay(inject(healthy, fault, 10 * minute, 3 * hour), { source }).playUntil(
      3.5 * hour,
    )
    expect(mails.map(({ state }) => state).join(' ')).toMatch(/^(?:WARNING|CRITICAL|WARNING CRITICAL) OK$/)
    expect(mails.at(-1)?.time).toBeGreaterThan(3 * hour)
    expect(mails.at(-1)?.time).toBeLessThan(3 * hour + (share < 0.1 ? 15 : 5) * minute)
  })
})
