import { availableParallelism } from 'node:os'
import { expect, test } from 'vitest'
import { Turns } from '../../lib/probe/turns.ts'
import { bootGuest } from '../lab/machine/guest.ts'
import { need } from '../support/need.ts'
import { listProblems } from './expect.ts'
import { playScene } from './play.ts'
import { listScenes, loadShape, shapeNames } from './shape.ts'

need(
  'lab',
  'binaries',
  'ldirectord',
)('the gallery, with the built program', async () => {
  const turns = new Turns(availableParallelism())
  for (const name of shapeNames) {
    const shape = await loadShape(name)
    test.concurrent.each(listScenes(shape))(`${name}/%s`, { timeout: 1_800_000 }, scene =>
      turns.run(async () => {
        await using guest = await bootGuest()
        expect(await listProblems(shape, scene, await playScene(guest, name, scene, {}))).toEqual([])
      }),
    )
  }
})
