import { expect, test } from 'vitest'
import { Semaphore } from '../../../../lib/host/probes/semaphore.ts'
import { need } from '../../../support/need.ts'
import type { Design, Instance } from './design.ts'
import { describeResults, listDesigns, playDesign } from './judge.ts'
import { instance } from './plain-instance.ts'

const timeout = 600_000

need(
  'netns',
  'keepalived',
  'busybox',
  'nft',
  'haproxy',
  'nginx',
  'binaries',
)('real clients and the verdict of what-if', () => {
  test('agree in 40 random events', { timeout: 1_200_000 }, async () => {
    const seed = Number(process.env.TEST_SEED ?? 1)
    const turns = new Semaphore(8)
    const results = await Promise.all(listDesigns(seed, 40).map(each => turns.run(() => playDesign(each))))
    const summary = `TEST_SEED=${seed}\n${describeResults(results)}`
    const wrong = results.filter(({ judgement }) => judgement.startsWith('false'))
    expect(
      wrong.map(({ report }) => report),
      summary,
    ).toEqual([])
    // "Cannot tell" is never false, and neither is "safe" if no event hurts.
    const right = results.filter(({ judgement }) => judgement === 'right')
    expect(right.length, summary).toBeGreaterThan(24)
    expect(new Set(right.map(({ isHurt: isAffected }) => isAffected)), summary).toEqual(
      new Set([true, false]),
    )
  })

  test.concurrent('agree that the kernel removes a VIP with the first one of its subnet', {
    timeout,
  }, async () => {
    const design: Design = {
      // With its longer timer, the second instance adds its VIP later.
      instances: [instance(0), { ...instance(1), lines: ['advert_int 2'] }],
      prefix: 24,
      promoting: [],
      event: { kind: 'tracker', on: 'd1' },
      edit: 'priority',
    }
    const result = await playDesign(design)
    expect(result, result.report).toMatchObject({ verdict: 'not safe', isHurt: true })
    expect(result.report).toContain('together with the first one, 198.51.100.10')
  })

  test.concurrent('agree that a reload must not remove the only holder of a service', {
    timeout,
  }, async () => {
    const result = await playDesign({
      instances: [instance(0), instance(1)],
      prefix: 32,
      promoting: [],
      fault: { kind: 'no instance', on: 'd2' },
      event: { kind: 'reload', on: 'd1' },
      edit: 'no instance',
    })
    expect(result, result.report).toMatchObject({ verdict: 'not safe', isHurt: true })
  })

  test.concurrent.for<[string, Partial<Design>]>([
    [
      'the end of a split brain',
      { fault: { kind: 'adverts filtered', on: 'd2' }, event: { kind: 'dies', on: 'd1' } },
    ],
    [
      'an unchanged file, if that of the other director is unknown',
      { blindSpot: { kind: 'no file', on: 'd2' } },
    ],
  ])('cannot tell about %s', { timeout }, async ([, own]) => {
    const instances: Instance[] = [instance(0), { ...instance(1), favourite: 'd2' }]
    const usual = {
      prefix: 32,
      promoting: [],
      event: { kind: 'reload', on: 'd1' },
      edit: 'fewer VIPs',
    } as const
    const result = await playDesign({ instances, ...usual, ...own })
    expect(result.verdict, result.report).toBe('cannot tell')
  })

  test.concurrent('cannot tell about a lost link if that director may run a backend of an unread proxy', {
    timeout,
  }, async () => {
    const result = await playDesign({
      proxy: 'haproxy',
      hasHealthChecks: true,
      servers: [{ name: 'app4', host: 'd2', port: 8004 }],
      pools: [{ name: 'shop', servers: ['app4'] }],
      hasDefault: false,
      blindSpot: { kind: 'no proxy file', on: ['d1', 'd2'] },
      event: { kind: 'link', on: 'd2' },
    })
    expect(result, result.report).toMatchObject({ verdict: 'cannot tell', isHurt: true })
  })
})
