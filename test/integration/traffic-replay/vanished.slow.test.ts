/** The notifications if clients stop coming, although each test request succeeds. The traffic ends at minute 20. */
import { describe, expect, test } from 'vitest'
import { emptyLayout } from '../../../lib/cluster/load/plan/layout.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { reportOf, show, withReports } from '../../cluster/support.ts'
import { generate, minute, type Request } from './generate.ts'
import { service } from './proxy.ts'
import { Replay, type ReplayOptions } from './replay.ts'

const end = 20 * minute
const busy = generate({ seed: 1, hours: 1, visitsPerHour: 1_500 })
const thin = generate({ seed: 2, hours: 1, visitsPerHour: 40 })
/** Six requests a minute. */
const quiet: Request[] = Array.from({ length: 360 }, (_, at) => ({
  time: 10_000 * at,
  visitor: 1 + (at % 19),
  path: '/',
  status: 200,
  ms: 5,
  server: at % 2,
}))
const sources = ['nginx', 'haproxy', 'counters'] as const

const without = (all: readonly Request[], from = end, until = 60 * minute) =>
  all.filter(({ time }) => time < from || time >= until)

async function start(requests: readonly Request[], options: Partial<ReplayOptions> = {}): Promise<Replay> {
  const replay = new Replay(requests, { source: 'nginx', ...options }, end - 6.5 * minute)
  await replay.playUntil(end - minute)
  replay.director.advance(end)
  return replay
}

/** The log of keepalived shows a takeover at this moment, and the proxy has no past. */
function failOver(replay: Replay): void {
  const { now } = replay.director
  replay.failOver()
  replay.director.advance(now + 25_000)
  replay.edit = snapshot => {
    const master = { kind: 'failover', since: snapshot.ended - (replay.director.now - now) } as const
    const views = snapshot.views.map(view => ({
      ...view,
      instances: view.instances?.map(each => ({ ...each, past: { ...each.past, master } })),
    }))
    return { ...snapshot, views } as Snapshot
  }
}

async function play(replay: Replay, minutes: number): Promise<string> {
  return (await replay.playUntil(minutes * minute)).map(({ state }) => state).join(' ')
}

const firstLine = async (replay: Replay) => show(await replay.takeSnapshot()).split('\n')[0]

describe('clients that vanish with a failover', () => {
  test.each(sources)('are an alarm until they are back, with %s', async source => {
    const replay = await start(without(busy, end, 40 * minute), { source })
    failOver(replay)
    expect(await firstLine(replay)).toMatch(
      /is CRITICAL: .* stopped coming .*That began with the failover to/,
    )
    expect(await play(replay, 23)).toBe('CRITICAL')
    expect(await play(replay, 40)).toBe('CRITICAL')
    expect(await play(replay, 43)).toBe('CRITICAL OK')
  })

  test('are back although the night has begun', async () => {
    const night = without(busy, 0, 30 * minute).filter(({ visitor }) => visitor % 5 === 0)
    const replay = await start([...without(busy), ...night])
    failOver(replay)
    expect(await play(replay, 29)).toBe('CRITICAL')
    expect(await play(replay, 45)).toBe('CRITICAL OK')
  })

  test('are not back if only a few neighbours still come', async () => {
    const neighbours = without(busy, 0, end).filter((_, at) => at % 20 === 0)
    const replay = await start([...without(busy), ...neighbours])
    failOver(replay)
    expect(await play(replay, 50)).toBe('CRITICAL')
    expect(replay.mails[0]?.text).toMatch(/CRITICAL: (?:Most|The) clients of/)
  })

  test('on purpose send one notification, which --confirm-repair ends', async () => {
    const replay = await start(without(busy))
    failOver(replay)
    expect(await play(replay, 30)).toBe('CRITICAL')
    expect(show(await replay.takeSnapshot())).toContain('--confirm-repair')
    await replay.takeSnapshot({ 'confirm-repair': true })
    expect(await play(replay, 45)).toBe('CRITICAL OK')
    expect(await firstLine(replay)).not.toContain('stopped')
  })

  test('stay an alarm during the downtime of a website', async () => {
    const replay = await start(without(busy))
    failOver(replay)
    expect(await play(replay, 25)).toBe('CRITICAL')
    replay.edit = snapshot => ({ ...snapshot, planned: ['shop.example.com'] })
    await play(replay, 30)
    replay.edit = snapshot => snapshot
    expect(await firstLine(replay)).toMatch(/is CRITICAL: .* stopped coming/)
  })

  test('are UNKNOWN if the source of their traffic is lost', async () => {
    const replay = await start(without(busy))
    failOver(replay)
    expect(await play(replay, 25)).toBe('CRITICAL')
    replay.edit = snapshot => ({
      ...snapshot,
      views: snapshot.views.map(view => ({ ...view, programs: [] })),
    })
    expect(await play(replay, 35)).toBe('CRITICAL UNKNOWN')
  })
})

describe('nothing is sent', () => {
  test.each(sources)('if the clients follow a failover, with %s', async source => {
    const replay = await start(busy, { source })
    failOver(replay)
    expect(await firstLine(replay)).toMatch(/is OK(?!.*stopped)/)
    expect(await play(replay, 30)).toBe('')
  })

  test('if a buffered log of the new director is still empty', async () => {
    const replay = await start(busy, { flush: 120 })
    failOver(replay)
    expect(await firstLine(replay)).toMatch(/is OK(?!.*stopped)/)
    expect(await play(replay, 30)).toBe('')
  })

  test('if only the test requests of a short check interval were steady', async () => {
    const replay = new Replay([], { source: 'counters' }, end)
    for (let run = 0; run < 60; run++) {
      replay.director.advance(end + 2_000 * run)
      await replay.takeSnapshot()
    }
    failOver(replay)
    expect(await play(replay, 30)).toBe('')
  })

  test('if a failover meets a pause of thin traffic', async () => {
    const replay = await start(without(thin))
    failOver(replay)
    expect(await play(replay, 30)).toBe('')
  })

  test.each(sources)('if a batch job ends, but status says so, with %s', async source => {
    const replay = await start(without(busy), { source })
    expect(await play(replay, 30)).toBe('')
    expect(await firstLine(replay)).toMatch(
      /is OK: .*\. But the clients of \S+ stopped coming (?:9|10) min ago/,
    )
    // A later failover is no suspect.
    failOver(replay)
    expect(await play(replay, 40)).toBe('')
  })
})

describe('after an outage', () => {
  const refusal = reportOf(
    { host: '192.0.2.10', check: 'check_vip_service', port: 80 },
    'connections-failed',
    'refused',
    {
      clients: 'all fail',
      about: { services: [service] },
      values: { reason: 'refused', symptom: 'connection refused', connections: 3 },
    },
  )
  const breakService = (snapshot: Snapshot) =>
    withReports(snapshot, { ...refusal, observed: { requests: [{ answers: false, servers: [] }] } })

  async function playOutage(requests: readonly Request[], options?: ReplayOptions): Promise<Replay> {
    const replay = await start(requests, options)
    replay.edit = breakService
    expect(await play(replay, 25)).toBe('CRITICAL')
    replay.edit = snapshot => snapshot
    return replay
  }

  test('a RECOVERY waits for the steady clients', async () => {
    const replay = await playOutage(without(busy, end, 40 * minute))
    expect(await play(replay, 38)).toBe('CRITICAL')
    expect(await firstLine(replay)).toMatch(/is CRITICAL: .* stopped coming/)
    expect(await play(replay, 43)).toBe('CRITICAL OK')
  })

  test('it also waits if the check was UNKNOWN in between', async () => {
    const replay = await playOutage(without(busy, end, 40 * minute))
    const problem = { text: 'the site file is unreadable', actions: [] }
    replay.edit = snapshot => ({ ...snapshot, problem, layout: emptyLayout('shop'), reports: [], views: [] })
    expect(await play(replay, 29)).toBe('CRITICAL UNKNOWN')
    replay.edit = snapshot => snapshot
    expect(await play(replay, 38)).not.toContain('OK')
    expect(await play(replay, 43)).toMatch(/OK$/)
  })

  test.each(['nginx', 'haproxy'] as const)(
    'it waits for the few regular clients of a quiet site, with %s',
    async source => {
      const neighbours = quiet
        .slice(0, 200)
        .map((each, at) => ({ ...each, time: end + 20_000 * at, visitor: 65_536 + (at % 5) }))
      const all = [...without(quiet, end, 45 * minute), ...neighbours].sort(
        (one, other) => one.time - other.time,
      )
      const replay = await playOutage(all, { source })
      expect(await play(replay, 44)).toBe('CRITICAL')
      expect(await play(replay, 47)).toBe('CRITICAL OK')
    },
  )

  test('it comes at once if they are back', async () => {
    expect(await play(await playOutage(without(busy, end, 24.5 * minute)), 26.5)).toBe('CRITICAL OK')
  })

  test('test requests are enough if a batch job had ended before it', async () => {
    expect(await play(await playOutage(without(busy, end - 3 * minute)), 26.5)).toBe('CRITICAL OK')
  })

  test('test requests are enough for a website without steady clients', async () => {
    expect(await play(await playOutage(without(thin)), 26.5)).toBe('CRITICAL OK')
  })
})

describe('after an UNKNOWN', () => {
  async function playPause(requests: readonly Request[], until: number): Promise<Replay> {
    const replay = await start(requests)
    const problem = { text: 'the monitoring host is cut off', actions: [] }
    replay.edit = snapshot => ({ ...snapshot, problem, layout: emptyLayout('shop'), reports: [], views: [] })
    expect(await play(replay, until)).toBe('UNKNOWN')
    replay.edit = snapshot => snapshot
    return replay
  }

  test.each([
    ['busy', busy, 25],
    ['busy', busy, 35],
    ['quiet', quiet, 35],
  ])('a RECOVERY waits for the clients of a %s site', async (_, requests, until) => {
    const replay = await playPause(without(requests, end + minute, 45 * minute), until)
    expect(await play(replay, 44)).toBe('UNKNOWN')
    expect(await play(replay, 47)).toBe('UNKNOWN OK')
  })

  test('--confirm-repair ends it', async () => {
    const replay = await playPause(without(busy), 35)
    expect(await play(replay, 38)).toBe('UNKNOWN')
    await replay.takeSnapshot({ 'confirm-repair': true })
    expect(await play(replay, 40)).toBe('UNKNOWN OK')
  })

  test.each([
    ['the clients are there', busy],
    ['the site has had no regular clients', without(thin)],
  ])('it ends at once if %s', async (_, requests) => {
    expect(await play(await playPause(requests, 35), 36.5)).toBe('UNKNOWN OK')
  })
})
