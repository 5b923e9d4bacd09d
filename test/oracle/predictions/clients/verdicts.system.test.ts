import { expect, test } from 'vitest'
import { need } from '../../../support/need.ts'
import type { Design, Instance } from './design.ts'
import { playDesign } from './judge.ts'

const timeout = 600_000

const instance = (number: number): Instance => ({
  number,
  vips: [`198.51.100.${10 + number}`],
  favourite: 'd1',
  weight: 0,
  lines: [],
})

need(
  'netns',
  'keepalived',
  'busybox',
  'nft',
  'haproxy',
  'binaries',
)('real clients and the verdict of what-if', () => {
  test.concurrent('agree that a healthy pair survives the loss of its active director', {
    timeout,
  }, async () => {
    const result = await playDesign({
      instances: [instance(0)],
      prefix: 32,
      promoting: [],
      event: { kind: 'dies', on: 'd1' },
      edit: 'priority',
    })
    expect(result, result.report).toMatchObject({ verdict: 'safe', isHurt: false })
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

  test.concurrent('agree that a website dies with the standby that has its last server', {
    timeout,
  }, async () => {
    const result = await playDesign({
      proxy: 'haproxy',
      hasHealthChecks: true,
      servers: [
        { name: 'app1', host: 'r1', port: 8001 },
        { name: 'app2', host: 'r2', port: 8002 },
        { name: 'app3', host: 'd2', port: 8003 },
      ],
      pools: [
        { name: 'shop', servers: ['app1', 'app3'] },
        { name: 'wiki', servers: ['app2', 'app3'] },
      ],
      hasDefault: true,
      fault: { kind: 'unhealthy', server: 'app2', on: 'd1' },
      event: { kind: 'dies', on: 'd2' },
    })
    expect(result, result.report).toMatchObject({ verdict: 'not safe', isHurt: true })
    expect(result.report).toContain('not safe: if d2 dies, clients of wiki.example.com get no answer')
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
})
