import { vrrp } from '../config.ts'
import { type Scenes, type Stage, seconds } from '../scene.ts'

const first = vrrp()
const second = vrrp({ priority: 100 })
const configs = { d1: first, d2: second }

/** A healthy pair at work. */
export const work: Scenes = {
  healthy: { configs, steps: workday },
  'healthy-brief': { configs, steps: workday, options: '' },
  'healthy-v3': { configs: { d1: vrrp({ version: 3 }), d2: vrrp({ version: 3, priority: 100 }) } },
}

async function workday({ d1, d2 }: Stage): Promise<void> {
  await seconds(5)
  await d1.stop()
  await seconds(3)
  await d1.start()
  await seconds(5)
  await d2.reload(vrrp({ priority: 101 }))
  await seconds(1)
  await d1.reload(vrrp({ priority: 151 }))
  await seconds(3)
  await Promise.all([d1.stop(), d2.stop()])
}
