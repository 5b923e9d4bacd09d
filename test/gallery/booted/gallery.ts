/** The part of `npm run lab -- gallery` for the booted shapes. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describeMissing } from '../../support/requirements.ts'
import { readRecording, writeRecording } from '../recording.ts'
import { Cluster, galleryNeeds } from './cluster.ts'
import { listBootedProblems } from './expect.ts'
import { listBootedScenes } from './predictions.ts'
import type { Scene } from './scene.ts'
import { type BootedShape, loadBooted, locateBooted } from './shape.ts'
import { Stage } from './stage.ts'
import { renderBootedScene, renderBootedShape } from './transcript.ts'

type Say = (text: string) => void

interface Settings {
  readonly isWritten?: boolean
  readonly isShown?: boolean
  /** Clusters at the same time. */
  readonly lanes: number
}

/**
 * Returns the problems of each scene.
 * @param words each is `SHAPE` or `SHAPE/SCENE`
 */
export async function playBooted(
  words: readonly string[],
  settings: Settings,
  say: Say,
): Promise<string[][]> {
  const problems: string[][] = []
  for (const [name, same] of Map.groupBy(words, word => word.split('/')[0] ?? '')) {
    requireMachine()
    const scenes: string[] | undefined = same.includes(name)
      ? undefined
      : same.map(word => word.slice(name.length + 1))
    problems.push(...(await playShape(name, scenes, settings, say)))
  }
  return problems
}

async function playShape(
  name: string,
  chosen: string[] | undefined,
  settings: Settings,
  say: Say,
): Promise<string[][]> {
  const shape: BootedShape = await loadBooted(name)
  const results: string[][] = []
  let all: Promise<string[]> | undefined = chosen && Promise.resolve(chosen)
  let taken: number = 0

  async function play(stage: Stage, scene: string, scenes: readonly string[]): Promise<void> {
    const played: Scene = await stage.play(scene)
    if (settings.isWritten) await keep(name, shape, { [scene]: played }, chosen ? undefined : scenes)
    if (settings.isShown) say(await renderBootedScene(shape, scene, played))
    report(scene, await listBootedProblems(shape, scene, played), shape.knownMistakes?.[scene])
  }

  function report(scene: string, problems: string[], mistake?: string): void {
    const result: string = problems.length === 0 ? 'ok  ' : mistake === undefined ? 'FAIL' : 'known'
    say([`${result} ${name}/${scene}`, ...problems].join('\nPROBLEM: '))
    results.push(mistake === undefined ? problems : [])
  }

  /** Plays scenes in a new cluster, as long as it can be repaired. Returns true if scenes are left. */
  async function useCluster(): Promise<boolean> {
    await using stage = await Stage.open(name, shape)
    all ??= listBootedScenes(shape, stage.look)
    const scenes: string[] = await all
    for (let scene = scenes[taken++]; scene !== undefined; scene = scenes[taken++]) {
      try {
        await play(stage, scene, scenes)
      } catch (error) {
        report(scene, [String(error)])
        break
      }
      if (taken >= scenes.length) break
      if (await stage.restore().catch(error => say(String(error)))) continue
      if (settings.isShown) say(`${name} gets a new cluster after ${scene}`)
      break
    }
    return taken < scenes.length
  }

  async function work(): Promise<void> {
    try {
      for (let hasMore = true; hasMore; ) hasMore = await useCluster()
    } catch (error) {
      report('start', [String(error)])
    }
  }

  await Promise.all(Array.from({ length: Math.min(settings.lanes, chosen?.length ?? Infinity) }, work))
  return results
}

/** @param scenes all scenes of the shape, if they are known. The recordings of others are removed. */
async function keep(
  name: string,
  shape: BootedShape,
  played: Record<string, Scene>,
  scenes?: readonly string[],
): Promise<void> {
  const all = Object.entries({ ...readRecording<Scene>(name), ...played })
  const recording = Object.fromEntries(all.filter(([each]) => scenes?.includes(each) ?? true))
  writeRecording(name, recording)
  writeFileSync(join(locateBooted(name), 'output.txt'), await renderBootedShape(shape, recording))
}

/** Begins a scene, and runs scripts in it. The scene `start` has no monitoring, and goes on if the start fails. */
export async function runInBooted(
  word: string,
  scripts: readonly (readonly [host: string, script: string])[],
  say: Say,
): Promise<number> {
  requireMachine()
  const [name = '', scene = 'healthy'] = word.split('/')
  const shape: BootedShape = await loadBooted(name)
  const stage: Stage | undefined = scene === 'start' ? undefined : await Stage.open(name, shape)
  await using cluster = stage?.cluster ?? new Cluster(name, shape)
  await (stage?.begin(scene) ?? cluster.start().catch(error => say(String(error))))
  for (const [host, script] of scripts) {
    const { stdout, stderr } = await cluster
      .host(host)
      .run(['bash', '-c', script], { env: { HOME: '/root' } })
    say(`${host}# ${script}\n${stdout}${stderr}`)
  }
  return 0
}

function requireMachine(): void {
  const missing: string | undefined = describeMissing(galleryNeeds)
  if (missing !== undefined) throw new Error(missing)
}
