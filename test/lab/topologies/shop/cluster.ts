/** A cluster with steady clients, in a guest or on booted hosts. */
import { setTimeout as sleep } from 'node:timers/promises'
import { bootGuest } from '../../machine/guest.ts'
import type { Console } from '../../runner/follow.ts'
import type { Clients } from '../../runner/recordings.ts'
import { Cluster } from '../booted/cluster.ts'
import { runAsRoot } from '../booted/console.ts'
import { setUpMonitoring as setUpBySsh } from '../booted/monitoring.ts'
import { type BootedShape, monitor } from '../booted/shape.ts'
import { shell } from '../lvs/cluster.ts'
import { startCluster } from '../shape/cluster.ts'
import { setUpMonitoring as setUpByNrpe } from '../shape/monitoring.ts'
import type { Shape } from '../shape/shape.ts'
import { router, type ShapeName } from './changes.ts'
import { manageByPipes, manageBySsh } from './management.ts'
import { startInGuest, writeJson } from './programs.ts'
import { startUnit } from './shapes/back-ends.ts'
import { shape as dr } from './shapes/dr/shape.ts'
import { shape as haproxy } from './shapes/haproxy/shape.ts'
import { shape as nat } from './shapes/nat/shape.ts'
import { shape as nginx } from './shapes/nginx/shape.ts'
import { prepareGuest } from './shapes/real-servers.ts'
import { parseSample, usualStreams } from './traffic.ts'

/** One run of the built `lvs-checks status`. */
export interface Run {
  readonly output: string
  /** The text of `--save`. */
  readonly look: string
}

export const isOk = ({ output }: Run): boolean => /^\S+ is OK\b/.test(output)

export interface Shop extends AsyncDisposable, Pick<Console, 'run'> {
  shell(host: string, script: string): Promise<string>
  setUpMonitoring(): Promise<unknown>
  /** Call it after the setup. */
  addManagement(): Promise<void>
}

export const isInGuest = (shape: ShapeName): shape is 'dr' | 'nat' => shape === 'dr' || shape === 'nat'

export async function openShop(shape: ShapeName): Promise<Shop> {
  await using stack = new AsyncDisposableStack()
  const writeStreams: string = writeJson('/run/usual.json', usualStreams[shape])
  const parts = await (isInGuest(shape)
    ? startGuest(stack, { dr, nat }[shape], writeStreams)
    : startBooted(stack, { haproxy, nginx }[shape], writeStreams))
  const owned: AsyncDisposableStack = stack.move()
  return { ...parts, [Symbol.asyncDispose]: () => owned.disposeAsync() }
}

type Parts = Pick<Shop, 'run' | 'shell' | 'setUpMonitoring' | 'addManagement'>

async function startGuest(stack: AsyncDisposableStack, shape: Shape, writeStreams: string): Promise<Parts> {
  const guest = stack.use(await bootGuest())
  const cluster = await startCluster(guest, shape, prepareGuest())
  await shell(guest, router, writeStreams + startInGuest('clients'))
  return {
    run: (host, script) => guest.run(host, script),
    shell: (host, script) => shell(guest, host, script),
    setUpMonitoring: () => setUpByNrpe(cluster),
    addManagement: () => manageByPipes(cluster),
  }
}

async function startBooted(
  stack: AsyncDisposableStack,
  shape: BootedShape,
  writeStreams: string,
): Promise<Parts> {
  const cluster: Cluster = stack.use(new Cluster(shape))
  const management = stack.use(new AsyncDisposableStack())
  await cluster.start()
  await cluster.host(router).shell(writeStreams)
  await startUnit(cluster, router, 'clients')
  return {
    run: (host, script) => runAsRoot(cluster, host, script),
    shell: (host, script) => cluster.host(host).shell(script),
    setUpMonitoring: () => setUpBySsh(cluster),
    addManagement: () => manageBySsh(cluster, management),
  }
}

export async function askStatus(shop: Shop): Promise<Run> {
  const printed: string = await shop.shell(
    monitor,
    `rm -f /run/look.json
lvs-checks status --site /etc/lvs-checks/shop.yaml -t 70 --save /run/look.json || :
printf '\\0'
cat /run/look.json`,
  )
  const [output = '', look = ''] = printed.split('\0')
  return { output, look }
}

/** Counts the requests that end during `work`, but for at least these seconds. */
export async function measureClients(
  shop: Shop,
  seconds: number,
  work?: () => Promise<void>,
): Promise<Clients> {
  await shop.shell(router, ': >/run/clients.log')
  await Promise.all([sleep(seconds * 1000), work?.()])
  return parseSample(await shop.shell(router, 'cat /run/clients.log'))
}
