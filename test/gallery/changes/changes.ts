/** npm run lab -- changes */
import { parseArgs } from 'node:util'
import { bootNeeds } from '../../support/hosts/systemd.ts'
import { describeMissing } from '../../support/requirements.ts'
import type { ShapeName } from '../incidents/incident.ts'
import { findScenes } from './find.ts'
import { addScenes, type Played, readScenes, shapes } from './plan.ts'
import { playScenes } from './play.ts'
import { renderScene, renderTotals, type Scored, scoreScene, scoreSeed } from './report.ts'

export async function playChanges(words: readonly string[], say: (text: string) => void): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...words],
    allowPositionals: true,
    options: {
      seed: { type: 'string', default: '1' },
      harmful: { type: 'string', default: '24' },
      harmless: { type: 'string', default: '4' },
      shape: { type: 'string', multiple: true },
      quick: { type: 'boolean', default: false },
      missing: { type: 'boolean' },
      management: { type: 'boolean', default: false },
      recorded: { type: 'boolean' },
    },
  })
  const [step, ...names] = values.recorded ? ['recorded', ...positionals] : positionals
  const seed: number = parseCount(values.seed)
  const chosen: ShapeName[] = shapes.filter(shape => values.shape?.includes(shape) ?? true)
  if (chosen.length === 0) throw new Error(`changes: expected one of the shapes ${shapes.join(', ')}`)
  const isChosen = (name: string): boolean => names.length === 0 || names.includes(name)
  if (step === 'recorded') {
    const some: Scored[] = scoreRecorded(seed).filter(
      ({ shape, name }) => chosen.includes(shape) && isChosen(name),
    )
    say([...some.map(renderScene), renderTotals(some)].join('\n'))
    return 0
  }
  if (step !== 'find' && step !== 'play') throw new Error('changes: expected find, play or --recorded')
  const missing: string | undefined = describeMissing([...bootNeeds, 'galleryRoot'])
  if (missing !== undefined) throw new Error(missing)

  const share = (text: string): number => Math.ceil(parseCount(text) / shapes.length)
  const find = (shape: ShapeName): Promise<boolean> =>
    findScenes(shape, {
      seed,
      harmful: share(values.harmful),
      harmless: share(values.harmless),
      isQuick: values.quick,
      say,
    })
  const play = async (shape: ShapeName): Promise<boolean> => {
    const recorded = readScenes('looks', seed, shape)
    const isDone = (name: string, played?: Played): boolean =>
      played !== undefined && scoreScene(shape, name, played).isValid
    const scenes = Object.entries(readScenes('plan', seed, shape)).filter(
      ([name]) => isChosen(name) && !(values.missing && isDone(name, recorded[name])),
    )
    if (scenes.length === 0) return true
    let kept: number = 0
    const keep = (name: string, played: Played): void => {
      addScenes('looks', seed, shape, { [name]: played })
      kept++
      say(renderScene(scoreScene(shape, name, played)))
    }
    await playScenes(shape, scenes, say, keep, values.management)
    say(`${shape}: ${kept} of ${scenes.length} scenes played`)
    return kept === scenes.length
  }
  const ends: boolean[] = await Promise.all(chosen.map(step === 'find' ? find : play))
  if (step === 'play') say(renderTotals(scoreRecorded(seed)))
  return ends.every(Boolean) ? 0 : 2
}

function parseCount(text: string): number {
  if (!/^\d+$/.test(text)) throw new Error(`changes: expected a number, but got ${text}`)
  return Number(text)
}

function scoreRecorded(seed: number): Scored[] {
  const all: Scored[] = scoreSeed(seed)
  if (all.length === 0) throw new Error(`changes: no scene of seed ${seed} is recorded`)
  return all
}
