import type { Host } from './host.ts'
import { completePlan, makeBridges, type Plan, type Wiring } from './wiring.ts'

/** A way to make hosts: namespaces.ts, systemd.ts or kernel.ts. */
export interface Driver<Made extends Host, Options> {
  /** Makes the host that has the bridges. It sees the processes of all other hosts. */
  makeSwitch(): Promise<Host>
  /**
   * Starts a host, and returns when it has its cables and addresses. A start that fails leaves nothing running.
   * @param all the hosts of the network, also those that do not run
   */
  start(host: Wiring, hub: Host, all: readonly Wiring[], options?: Options): Promise<Made>
}

/**
 * The builder of test hosts. Its segments have no way to other networks, so several can exist at the same time.
 * `await using` ends all its hosts.
 * @example
 * await using network = new Network(namespaces, { lvs1: '192.0.2.2', monitor: '192.0.2.1' })
 * const { lvs1, monitor } = await network.bootAll()
 */
export class Network<Name extends string, Made extends Host, Options> implements AsyncDisposable {
  private readonly driver: Driver<Made, Options>
  private readonly plan: readonly Wiring[]
  private readonly starts: Promise<Made>[] = []
  private readonly hosts = new Map<Name, Made>()
  private hub: Promise<Host> | undefined
  private bridges: Promise<string> | undefined

  constructor(driver: Driver<Made, Options>, plan: Plan<Name>) {
    this.driver = driver
    this.plan = completePlan(plan)
  }

  /** The host with the bridges. A test pulls a cable there: `ip link set lan-lvs1 down`. */
  async getSwitch(): Promise<Host> {
    this.hub ??= this.driver.makeSwitch()
    const hub: Host = await this.hub
    this.bridges ??= hub.shell(makeBridges(this.plan), 120)
    await this.bridges
    return hub
  }

  async boot(name: Name, options?: Options): Promise<Made> {
    const wiring: Wiring | undefined = this.plan.find(wiring => wiring.name === name)
    if (wiring === undefined) throw new Error(`${name} is not in the plan of the network`)
    const start: Promise<Made> = this.getSwitch().then(hub =>
      this.driver.start(wiring, hub, this.plan, options),
    )
    this.starts.push(start)
    this.hosts.set(name, await start)
    return start
  }

  async bootAll(options?: Options): Promise<Record<Name, Made>> {
    const boots = this.plan.map(async ({ name }) => [name, await this.boot(name as Name, options)])
    return Object.fromEntries(await Promise.all(boots))
  }

  find(name: Name): Made {
    const host: Made | undefined = this.hosts.get(name)
    if (host === undefined) throw new Error(`${name} has not been booted`)
    return host
  }

  /** It also waits for hosts that are still starting, because another one has failed. */
  async [Symbol.asyncDispose](): Promise<void> {
    const end = async (start?: Promise<Host>) =>
      (await start?.catch(() => undefined))?.[Symbol.asyncDispose]()
    await Promise.all(this.starts.map(end))
    await end(this.hub)
  }
}

/** Boots all hosts of a plan, for a function that returns a network. `await using` ends them. */
export async function makeHosts<Name extends string, Made extends Host, Options>(
  driver: Driver<Made, Options>,
  plan: Plan<Name>,
  options?: Options,
): Promise<Record<Name, Made> & AsyncDisposable> {
  await using stack = new AsyncDisposableStack()
  const hosts: Record<Name, Made> = await stack.use(new Network(driver, plan)).bootAll(options)
  const owned: AsyncDisposableStack = stack.move()
  return { ...hosts, [Symbol.asyncDispose]: () => owned.disposeAsync() }
}
