/** A shop with an application and steady clients: behind IPVS with DR or NAT, or behind HAProxy or nginx. */
import { bootNeeds } from '../../../support/hosts/systemd.ts'
import type { NeedName } from '../../../support/requirements.ts'
import type { Clients, Snapshots } from '../../runner/recordings.ts'
import type { Stage, Topology } from '../../runner/topology.ts'
import { onEach, pause, perform } from '../../runner/work.ts'
import { changeTraffic, type ShapeName } from './changes.ts'
import { askStatus, isInGuest, isOk, measureClients, openShop, type Run, type Shop } from './cluster.ts'
import { makeConsole } from './console.ts'
import { Testbed } from './testbed.ts'
import { failsOften } from './traffic.ts'

const listNeeds = (shape: ShapeName): NeedName[] => [
  ...bootNeeds,
  'galleryRoot',
  ...(isInGuest(shape) ? (['lab'] as const) : []),
]

export interface MonitoredShop extends Shop {
  /** The last run in the healthy cluster. */
  good: Run
}

/** Ten seconds after the cause, `status` runs three times. Each run counts. */
export function inShop(shape: ShapeName): Topology<MonitoredShop> {
  return {
    key: `shop ${shape}`,
    needs: listNeeds(shape),
    perProcessor: isInGuest(shape) ? 1 : 2,
    maxRuns: 1,
    async start() {
      await using stack = new AsyncDisposableStack()
      const hosts: Shop = stack.use(await openShop(shape))
      // The setup needs the processor.
      const { on, cause, repair = '' } = changeTraffic({ factor: 0.05 })
      await perform(hosts, [onEach(on, cause), () => hosts.setUpMonitoring(), onEach(on, repair)])
      if (!(await isServing(hosts))) throw new Error('the healthy shop does not serve its clients')
      const good: Run = await askStatus(hosts)
      if (!isOk(good)) throw new Error(`status is not OK before the cause: ${good.output}`)
      stack.move()
      return { ...hosts, good }
    },
    enter: async (hosts, _, { isTrial }) => ({
      ...enterShop(hosts),
      console: isTrial ? makeConsole(hosts, shape) : undefined,
    }),
  }
}

function enterShop(hosts: MonitoredShop): Stage {
  let clients: Clients | undefined
  return {
    before: { status: hosts.good.look },
    settle: () => pause(10),
    async askStatus() {
      const looks: Record<string, string> = {}
      clients = await measureClients(hosts, 6, async () => {
        for (const run of ['first', 'second', 'third']) looks[run] = (await askStatus(hosts)).look
      })
      return looks
    },
    observe: async () => ({ clients }),
    async recover() {
      const end: number = Date.now() + 75_000
      for (let seconds = 2; Date.now() < end; seconds = Math.min(2 * seconds, 12)) {
        await pause(seconds)
        hosts.good = await askStatus(hosts)
        if (isOk(hosts.good)) break
      }
      if (!(await isServing(hosts))) throw new Error('the clients still suffer after the repair')
      return isOk(hosts.good)
    },
  }
}

/** Waits for half a minute. */
async function isServing(hosts: Shop): Promise<boolean> {
  for (let round = 0; round < 10; round++)
    if ((await measureClients(hosts, 3)).result === 'are served') return true
  return false
}

/**
 * The same shop with shorter timers. Each scenario begins with restarted programs, empty logs and stores, and one `status` that is OK.
 * @param hasManagement ssh and NRPE take a way that no change can cut
 */
export function testbed(shape: ShapeName, hasManagement: boolean): Topology<Testbed> {
  return {
    key: `testbed ${shape} ${hasManagement}`,
    needs: listNeeds(shape),
    perProcessor: isInGuest(shape) ? 1 : 2,
    maxRuns: 1,
    async start() {
      await using stack = new AsyncDisposableStack()
      const bed: Testbed = stack.use(await Testbed.open(shape))
      await bed.setUpMonitoring()
      if (hasManagement) await bed.shop.addManagement()
      await bed.reset()
      stack.move()
      return bed
    },
    enter: async (bed, _, { isTrial }) => ({
      ...(await enterTestbed(bed)),
      console: isTrial ? makeConsole(bed.shop, shape) : undefined,
    }),
  }
}

async function enterTestbed(bed: Testbed): Promise<Stage> {
  const before: Snapshots = { status: await takeGoodSnapshot(bed) }
  let clients: Clients | undefined
  return {
    before,
    async askStatus() {
      let status: string = ''
      const sample: Clients = await measureClients(bed.shop, 4, async () => {
        status = (await bed.takeLook()).look
      })
      clients = { ...sample, result: rateFailures(sample) }
      return { status }
    },
    observe: async () => ({ clients, others: bed.others }),
    // A repair can fail. Only the clients tell whether the cluster works again.
    recover: () =>
      bed.reset().then(
        () => true,
        () => false,
      ),
  }
}

/** The search for changes does not look for slow requests, so they do not count. */
export function rateFailures(sample: Omit<Clients, 'result'>): Clients['result'] {
  return sample.failed === 0 ? 'are served' : failsOften(sample) ? 'fail' : 'sometimes fail'
}

async function takeGoodSnapshot(bed: Testbed): Promise<string> {
  for (let round = 1; ; round++) {
    await bed.setClients(isInGuest(bed.shape) ? 'few' : 'steady')
    const run: Run = await bed.takeLook()
    if (isOk(run)) return run.look
    if (round === 3) throw new Error(`status is not OK before the cause: ${run.output}`)
    await bed.reset()
  }
}
