import { expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { galleryNeeds } from './cluster.ts'
import { playBooted } from './gallery.ts'
import { bootedNames } from './shape.ts'

need(...galleryNeeds)('the booted shapes of the gallery, with our package', () => {
  test.each(bootedNames)('%s', { timeout: 3_600_000 }, async name => {
    const lines: string[] = []
    const problems: string[][] = await playBooted([name], { lanes: 2 }, line => lines.push(line))
    expect(problems.flat(), lines.join('\n')).toEqual([])
  })
})
