import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readRecording } from '../recording.ts'
import { listBootedProblems } from './expect.ts'
import type { Scene } from './scene.ts'
import { bootedNames, listDirectors, loadBooted, locateBooted } from './shape.ts'
import { renderBootedShape } from './transcript.ts'

describe.each(bootedNames)('%s', async name => {
  const shape = await loadBooted(name)
  const recording = readRecording<Scene>(name)

  test(`has its recordings: npm run lab -- gallery --write ${name}`, () => {
    const ofDirectors: string[] = listDirectors(shape).flatMap(host => [`fail-${host}`, `stop-${host}`])
    const declared: string[] = Object.keys({ ...shape.tasks, ...shape.faults, ...shape.knownMistakes })
    expect(Object.keys(recording)).toEqual(expect.arrayContaining(['healthy', ...ofDirectors, ...declared]))
  })

  test.each(Object.entries(recording))("%s: today's code agrees with the clients", async (each, scene) => {
    const problems: string[] = await listBootedProblems(shape, each, scene)
    if (shape.knownMistakes?.[each] === undefined) expect(problems).toEqual([])
    else expect(problems, 'remove this scene from knownMistakes').not.toEqual([])
  })

  test('output.txt shows these answers: vitest run test/gallery/booted/gallery.test.ts -u', async () => {
    await expect(await renderBootedShape(shape, recording)).toMatchFileSnapshot(
      join(locateBooted(name), 'output.txt'),
    )
  })
})
