/** A cluster with steady clients, in a guest or on booted hosts. */
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { shell } from '../../lab/cluster.ts'
import { bootGuest } from '../../lab/machine/guest.ts'
import { Cluster } from '../booted/cluster.ts'
import { setUpMonitoring as setUpBySsh } from '../booted/monitoring.ts'
import { loadBooted, monitor } from '../booted/shape.ts'
import { startCluster } from '../cluster.ts'
import { setUpMonitoring as setUpByNrpe } from '../monitoring.ts'
import { router, type ShapeName } from './incident.ts'
import { manageByPipes, manageBySsh } from './management.ts'
import { startInGuest, writeJson } from './programs.ts'
import { startUnit } from './shapes/back-ends.ts'
import { prepareGuest } from './shapes/real-servers.ts'
import { parseSample, type Sample, usualStreams } from './traffic.ts'

/** One run of the built `lvs-checks status`. */
export interface Run {
  readonly output: string
  /** The text of `--save`. */
  readonly look: string
  readonly seconds: number
}

export interface Stage extends AsyncDisposable {
  shell(host: string, script: string): Promise<string>
  setUpMonitoring(): Promise<unknown>
  /** Call it after the setup. */
  addManagement(): Promise<void>
}

export const isInGuest = (shape: ShapeName): boolean => shape === 'dr' || shape === 'nat'

export async function openStage(shape: ShapeName): Promise<Stage> {
  await using stack = new AsyncDisposableStack()
  const folder: string = join(import.meta.dirname, 'shapes', shape)
  const writeStreams: string = writeJson('/run/usual.json', usualStreams[shape])
  const parts = await (isInGuest(shape) ? startGuest : startBooted)(stack, folder, writeStreams)
  const owned: AsyncDisposableStack = stack.move()
  return { ...parts, [Symbol.asyncDispose]: () => owned.disposeAsync() }
}

type Parts = Pick<Stage, 'shell' | 'setUpMonitoring' | 'addManagement'>

async function startGuest(stack: AsyncDisposableStack, folder: string, writeStreams: string): Promise<Parts> {
  const guest = stack.use(await bootGuest())
  const cluster = await startCluster(guest, folder, prepareGuest())
  await shell(guest, router, writeStreams + startInGuest('clients'))
  return {
    shell: (host, script) => shell(guest, host, script),
    setUpMonitoring: () => setUpByNrpe(cluster),
    addManagement: () => manageByPipes(cluster),
  }
}

async function startBooted(
  stack: AsyncDisposableStack,
  folder: string,
  writeStreams: string,
): Promise<Parts> {
  const cluster: Cluster = stack.use(new Cluster(folder, await loadBooted(folder)))
  const management = stack.use(new AsyncDisposableStack())
  await cluster.start()
  await cluster.host(router).shell(writeStreams)
  await startUnit(cluster, router, 'clients')
  return {
    shell: (host, script) => cluster.host(host).shell(script),
    setUpMonitoring: () => setUpBySsh(cluster),
    addManagement: () => manageBySsh(cluster, management),
  }
}

export async function askStatus(stage: Stage): Promise<Run> {
  const began: number = Date.now()
  const printed: string = await stage.shell(
    monitor,
    `rm -f /run/look.json
lvs-checks status --site /etc/lvs-checks/shop.yaml -t 70 --save /run/look.json || :
printf '\\0'
cat /run/look.json`,
  )
  const [output = '', look = ''] = printed.split('\0')
  return { output, look, seconds: Math.round((Date.now() - began) / 100) / 10 }
}

/** Counts the requests that end during `work`, but for at least these seconds. */
export async function measureClients(
  stage: Stage,
  seconds: number,
  work?: () => Promise<void>,
): Promise<Sample> {
  await stage.shell(router, ': >/run/clients.log')
  await Promise.all([sleep(seconds * 1000), work?.()])
  return parseSample(await stage.shell(router, 'cat /run/clients.log'))
}
