import { makeLan } from '../../support/lan.ts'
import { normalize } from './normalize.ts'
import { makeRunning, writeConfig } from './running.ts'
import { type Scene, type Stage, seconds, type Who } from './scene.ts'

const everybody: readonly Who[] = ['d1', 'd2', 'x']

/** Plays a scene with a keepalived, and returns the log of all its hosts. */
export async function record(scene: Scene, program: string): Promise<string> {
  await using lan = await makeLan()
  const [d1, d2, x] = everybody.map(name => makeRunning(lan[name], program)) as [
    Stage['d1'],
    Stage['d2'],
    Stage['x'],
  ]
  const stage: Stage = { lan, d1, d2, x }
  for (const name of everybody) {
    const config = scene.configs[name]
    if (config !== undefined) writeConfig(lan[name], config)
    if (scene.prepare !== undefined) await lan[name].shell(scene.prepare)
  }
  const actors = everybody.filter(name => scene.configs[name] !== undefined)
  // The log has whole seconds: each recording begins at the same part of one.
  await seconds(1 - (Date.now() % 1000) / 1000)
  await Promise.all(actors.map(name => stage[name].start(scene.options)))
  await (scene.steps ?? (() => seconds(8)))(stage)
  return normalize(actors.map(name => stage[name].log()))
}
