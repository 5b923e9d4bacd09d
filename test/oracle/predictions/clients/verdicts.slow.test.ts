import { expect, test } from 'vitest'
import { Turns } from '../../../../lib/probe/turns.ts'
import { need } from '../../../support/need.ts'
import { describeResults, listDesigns, playDesign } from './judge.ts'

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
    const turns = new Turns(8)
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
    expect(new Set(right.map(({ isHurt }) => isHurt)), summary).toEqual(new Set([true, false]))
  })
})
