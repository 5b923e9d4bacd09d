/** npm run oracle -- changes */

import { readOptions } from '../../../scripts/options.ts'
import { bootNeeds } from '../../support/hosts/systemd.ts'
import { stayOffline } from '../../support/offline.ts'
import { describeMissing } from '../../support/requirements.ts'
import { shapes } from './change.ts'
import { findScenarios } from './find.ts'
import { scoreSeed } from './score.ts'

const usage: string = `npm run oracle -- changes --seed N [--harmful N] [--harmless N] [--shape NAME]... [--quick] [--management]
npm run oracle -- changes --seed N --score

Finds random changes of settings that hurt real clients, and writes them to test/scenarios/random-changes/. It continues a seed that exists.

  --quick       one trial for each change, mostly of settings that have hurt in other seeds
  --management  in these scenarios, ssh and NRPE take a way that no change can cut
  --score       counts the right answers of today's code for the recordings of this seed`

const { values } = readOptions(usage, {
  seed: 'string',
  harmful: 'string',
  harmless: 'string',
  shape: 'list',
  quick: 'flag',
  management: 'flag',
  score: 'flag',
})

const say = (text: string): void => void process.stdout.write(`${text}\n`)

if (values.seed === undefined) say(usage)
else if (values.score) say(scoreSeed(parseCount(values.seed)))
else process.exitCode = (await search(parseCount(values.seed))) ? 0 : 2

async function search(seed: number): Promise<boolean> {
  const chosen = shapes.filter(shape => values.shape?.includes(shape) ?? true)
  if (chosen.length === 0) throw new Error(`expected one of the shapes ${shapes.join(', ')}`)
  const missing: string | undefined = describeMissing([...bootNeeds, 'galleryRoot', 'lab'])
  if (missing !== undefined) throw new Error(missing)
  stayOffline()
  const share = (text: string): number => Math.ceil(parseCount(text) / shapes.length)
  const goal = {
    seed,
    harmful: share(values.harmful ?? '24'),
    harmless: share(values.harmless ?? '4'),
    isQuick: values.quick,
    hasManagement: values.management,
    say,
  }
  const ends: boolean[] = await Promise.all(chosen.map(shape => findScenarios(shape, goal)))
  say('To play the new scenarios, run: npm run lab -- --record --missing random-changes')
  return ends.every(Boolean)
}

function parseCount(text: string): number {
  if (!/^\d+$/.test(text)) throw new Error(`expected a number, but got ${text}`)
  return Number(text)
}
