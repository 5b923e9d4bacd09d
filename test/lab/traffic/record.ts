/** Records the kernel's lists of connections, with slow and failing real servers. */
import { setTimeout } from 'node:timers/promises'
import { readOptions } from '../../../scripts/options.ts'
import { stayOffline } from '../../support/offline.ts'
import { buildGuest } from '../machine/build.ts'
import { bootGuest } from '../machine/guest.ts'
import { showStatus } from '../runner/answers.ts'
import { openSnapshot, readTexts, writeTexts } from '../runner/snapshot-files.ts'
import { perform } from '../runner/work.ts'
import { type Cluster, startCluster } from '../topologies/shape/cluster.ts'
import { saveSnapshot, setUpMonitoring } from '../topologies/shape/monitoring.ts'
import { loadShape } from '../topologies/shape/shape.ts'
import { nameRecording, recordings } from './recording.ts'
import { scenesOfShapes } from './scenes.ts'

/** As many as an agent may read. */
const readLists: string = `cat /proc/net/ip_vs
for each in 0 1 2 3 4 5 6; do
  read now rest </proc/uptime
  echo "@ $now"
  cat /proc/net/ip_vs_conn_sync
  sleep 0.9
done`

const say = (text: string): void => void process.stdout.write(`${text}\n`)
const keep = (name: string, text: string): void =>
  writeTexts(recordings, readTexts(recordings).set(name, text))

const usage: string = 'npm run record -- traffic [--status] [SHAPE...]'
const { values, positionals } = readOptions(usage, { status: 'flag' }, Infinity)
await buildGuest(say)
stayOffline()
for (const shape of positionals.length > 0 ? positionals : Object.keys(scenesOfShapes)) {
  const scenes = scenesOfShapes[shape]
  if (scenes === undefined) throw new Error(`traffic: unknown shape ${shape}`)
  await using guest = await bootGuest()
  const cluster: Cluster = await startCluster(guest, await loadShape(shape))
  if (values.status) await setUpMonitoring(cluster)
  for (const { name: scene, steps, seconds, hasLook } of scenes) {
    const name: string = nameRecording(shape, scene)
    for (const step of steps) await perform(cluster, step)
    await setTimeout(seconds * 1000)
    keep(name, JSON.stringify(await cluster.host('lvs1').shell(readLists)))
    say(name)
    if (!values.status) continue
    const look: string = await saveSnapshot(cluster, 'nrpe')
    if (hasLook) keep(`look:${name}`, look)
    say(showStatus(openSnapshot(look)))
  }
}
say('To judge the recordings, run: vitest run test/lab/traffic')
