/** npm run lab -- gallery */
import { writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { Turns } from '../../lib/probe/turns.ts'
import { bootGuest } from '../lab/machine/guest.ts'
import { playBooted, runInBooted } from './booted/gallery.ts'
import { bootedNames } from './booted/shape.ts'
import { perform } from './cluster.ts'
import { listProblems } from './expect.ts'
import { setUpMonitoring } from './monitoring.ts'
import { type Playing, playScene, startHealthy } from './play.ts'
import { readRecording, type Scene, writeRecording } from './recording.ts'
import { listScenes, loadShape, locateShape, type Shape, shapeNames } from './shape.ts'
import { renderScene, renderShape } from './transcript.ts'

type Say = (text: string) => void

export async function playGallery(words: readonly string[], say: Say): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...words],
    allowPositionals: true,
    options: {
      write: { type: 'boolean' },
      quick: { type: 'boolean' },
      run: { type: 'string', multiple: true },
    },
  })
  const asked: readonly string[] = positionals.length === 0 ? [...shapeNames, ...bootedNames] : positionals
  const { booted = [], inGuest = [] } = Object.groupBy(asked, word =>
    bootedNames.includes(word.split('/')[0] ?? '') ? 'booted' : 'inGuest',
  )
  const chosen = (await Promise.all(inGuest.map(choose))).flat()
  if (values.run !== undefined) {
    const scripts: Script[] = values.run.map(parseScript)
    return booted[0] === undefined ? runByHand(chosen[0], scripts, say) : runInBooted(booted[0], scripts, say)
  }
  const lanes: number = Number(process.env.LAB_GUESTS ?? availableParallelism())
  const turns = new Turns(lanes)
  const settings = { isQuick: values.quick, isWritten: values.write, isShown: positionals.length > 0 }
  const problems: string[][] = await Promise.all(
    chosen.map(each => turns.run(() => play(each, settings, say))),
  )
  problems.push(...(await playBooted(booted, { ...settings, lanes }, say)))
  say(`${problems.filter(({ length }) => length === 0).length} of ${problems.length} scenes are as declared`)
  return problems.flat().length === 0 ? 0 : 2
}

interface Chosen {
  readonly name: string
  readonly shape: Shape
  readonly scene: string
}

/** `SHAPE` or `SHAPE/SCENE` */
async function choose(word: string): Promise<Chosen[]> {
  const [name = '', one] = word.split('/')
  if (!shapeNames.includes(name))
    throw new Error(`unknown shape ${name}, expected one of ${[...shapeNames, ...bootedNames].join(', ')}`)
  const shape: Shape = await loadShape(name)
  const scenes: string[] = listScenes(shape)
  if (one !== undefined && !scenes.includes(one))
    throw new Error(`unknown scene ${one}, expected one of ${scenes.join(', ')}`)
  return (one === undefined ? scenes : [one]).map(scene => ({ name, shape, scene }))
}

interface Settings extends Playing {
  readonly isWritten?: boolean
  readonly isShown: boolean
}

async function play({ name, shape, scene }: Chosen, settings: Settings, say: Say): Promise<string[]> {
  await using guest = await bootGuest()
  const problems: string[] = []
  try {
    const played: Scene = await playScene(guest, name, scene, settings)
    if (settings.isWritten) await keep({ name, shape, scene }, played)
    if (settings.isShown) say(await renderScene(shape, scene, played))
    problems.push(...(await listProblems(shape, scene, played)))
  } catch (error) {
    problems.push(String(error))
  }
  say([`${problems.length === 0 ? 'ok  ' : 'FAIL'} ${name}/${scene}`, ...problems].join('\nPROBLEM: '))
  return problems
}

/** It also keeps a scene with problems: then the replay shows whether a change of a judge fixes them. */
async function keep({ name, shape, scene }: Chosen, played: Scene): Promise<void> {
  const all = Object.entries({ ...readRecording(name), [scene]: played })
  const recording = Object.fromEntries(all.filter(([each]) => listScenes(shape).includes(each)))
  writeRecording(name, recording)
  writeFileSync(join(locateShape(name), 'output.txt'), await renderShape(shape, recording))
}

type Script = readonly [host: string, script: string]

/** `HOST: SCRIPT` */
function parseScript(word: string): Script {
  const [, host = '', script = ''] = /^([\w-]+): *(.*)/s.exec(word) ?? []
  return [host, script]
}

/** Starts a scene, and runs scripts in it. */
async function runByHand(chosen: Chosen | undefined, scripts: readonly Script[], say: Say): Promise<number> {
  if (chosen === undefined) return 3
  await using guest = await bootGuest()
  const [cluster] = await startHealthy(guest, chosen.name)
  await setUpMonitoring(cluster)
  await perform(cluster, chosen.shape.faults[chosen.scene]?.cause)
  for (const [host, script] of scripts) {
    if (host !== 'lab') cluster.host(host)
    const { stdout, stderr } = await guest.run(host, `set +e\n${script}`, 300)
    say(`${host}# ${script}\n${stdout}${stderr}`)
  }
  return 0
}
