import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { AnyMode } from '../../../../lib/checks/runtime/check.ts'
import { type Variant, variants } from '../../../support/contract.ts'
import { clusterScenes } from './cluster-scenes.ts'
import { hostScenes } from './host-scenes.ts'
import { now } from './observe.ts'
import { findIgnored, findUntried, type Scene } from './search.ts'
import { serviceScenes } from './service-scenes.ts'

// An option that a check accepts has its effect. If this test finds one without, give it its effect. Otherwise refuse the call
// in `validate` if its result would mislead, or else add it to `idle`. A new option may also need a sample or a world.

const scenes: Readonly<Record<string, Scene>> = { ...serviceScenes, ...hostScenes, ...clusterScenes }

function sceneOf({ title }: Variant): Scene {
  const scene = scenes[title]
  if (scene === undefined) throw new Error(`${title} needs a scene`)
  return scene
}

beforeAll(() => void vi.useFakeTimers({ now, toFake: ['setTimeout', 'clearTimeout', 'Date', 'hrtime'] }))
afterAll(() => void vi.useRealTimers())

test.each(variants)('$title: no pair of options hides one of them', { timeout: 300_000 }, async variant => {
  expect(await findIgnored(variant, sceneOf(variant))).toEqual([])
  // It always refuses this option.
  expect(findUntried(variant, sceneOf(variant))).toEqual(
    variant.title === 'check_lvs_cluster' ? ['strict'] : [],
  )
})

test('the search finds an option that another one hides, and a false declaration', async () => {
  const [ping] = variants.filter(({ title }) => title === 'check_vip_ping') as [Variant]
  const mode: AnyMode = {
    ...ping.mode,
    gather: (options, ...rest) =>
      ping.mode.gather(options.source ? { ...options, ttl: undefined } : options, ...rest),
    idle: [
      ...(ping.mode.idle ?? []),
      { options: ['bytes'], when: 'with -p', applies: ({ packets }) => packets !== undefined },
    ],
  }
  expect(
    await findIgnored({ ...ping, mode, check: { ...ping.check, modes: [mode] } }, sceneOf(ping)),
  ).toEqual([
    '--bytes has an effect, although it is declared in base 0: --packets',
    '--ttl is ignored in base 0: --source',
  ])
})
