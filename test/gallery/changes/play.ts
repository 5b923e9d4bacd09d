/** Plays the scenes of a plan with monitoring, one after the other in the same cluster. */

import { setTimeout as sleep } from 'node:timers/promises'
import { openLook } from '../../lab/status/look-files.ts'
import type { ShapeName } from '../incidents/incident.ts'
import { isOk } from '../incidents/judge.ts'
import { askStatus, isInGuest, measureClients, type Run } from '../incidents/stage.ts'
import { findHarmful, isStarved, type Played, type Scene } from './plan.ts'
import { Testbed } from './testbed.ts'

export async function playScenes(
  shape: ShapeName,
  scenes: readonly (readonly [string, Scene])[],
  say: (text: string) => void,
  keep: (name: string, played: Played) => void,
  hasManagement: boolean,
): Promise<boolean> {
  let begun: number = 0
  return Testbed.use(shape, say, async bed => {
    await bed.setUpMonitoring()
    if (hasManagement) await bed.stage.addManagement()
    for (const [name, scene] of scenes.slice(begun)) {
      const began: number = Date.now()
      const good: Run = await takeGoodLook(bed, say)
      // A scene that breaks the harness must not block the others.
      begun++
      // As in the search. Otherwise, the answers to clients would fill the caches of ARP again.
      await bed.setClients('none')
      await sleep(500)
      if (!(await bed.apply(scene.changes))) {
        say(`PROBLEM: a host has refused a change of ${name}`)
        continue
      }
      const seen = await watch(bed, scene, good)
      const onConsole: string | undefined = await askConsole(bed, scene, good, seen.changed)
      keep(name, { ...scene, ...seen, good, onConsole, seconds: Math.round((Date.now() - began) / 1000) })
    }
  })
}

async function askConsole(
  { stage }: Testbed,
  scene: Scene,
  good: Run,
  changed: Run,
): Promise<string | undefined> {
  const hasSent = ({ look }: Run, host: string): boolean =>
    openLook(look).views.some(each => each.host === host && each.settings)
  const host: string | undefined = findHarmful(scene)?.on.find(
    each => hasSent(good, each) && !hasSent(changed, each),
  )
  const [, command = 'lvs-checks status -v'] = /has changed there: sudo (.*)/.exec(changed.output) ?? []
  return host && stage.shell(host, `${command} -t 70 || :`)
}

async function takeLook({ stage }: Testbed): Promise<Run> {
  const run: Run = await askStatus(stage)
  return isStarved(run) ? askStatus(stage) : run
}

async function takeGoodLook(bed: Testbed, say: (text: string) => void): Promise<Run> {
  for (let round = 1; ; round++) {
    await bed.reset()
    await bed.setClients(isInGuest(bed.shape) ? 'few' : 'steady')
    const run: Run = await takeLook(bed)
    if (isOk(run.output)) return run
    say(`${bed.shape}, without a change: ${run.output.split('\n', 1)}`)
    if (round === 3) throw new Error('status is not OK')
  }
}

async function watch(
  bed: Testbed,
  { needsFailover, fault, areOlder }: Scene,
  good: Run,
): Promise<Pick<Played, 'beforeFailover' | 'changed' | 'clients'>> {
  await bed.setClients('steady')
  if (areOlder) await takeLook(bed)
  if (fault !== undefined) await bed.apply([fault])
  await bed.settle()
  const beforeFailover: Run | undefined = needsFailover ? await takeLook(bed) : undefined
  if (needsFailover) await bed.failOver().then(() => sleep(6000))
  let changed: Run = good
  const clients = await measureClients(bed.stage, 4, async () => {
    changed = await takeLook(bed)
  })
  return { beforeFailover, changed, clients }
}
