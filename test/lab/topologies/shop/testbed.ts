/** A shop in which settings change, and which quickly forgets each scenario. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Snapshots } from '../../runner/recordings.ts'
import { monitor } from '../booted/shape.ts'
import { reloadKeepalived, startKeepalived } from '../lvs/cluster.ts'
import { configFile } from '../lvs/network.ts'
import { changeTraffic, router, type Change as Script, type ShapeName } from './changes.ts'
import { askStatus, isInGuest, openShop, type Run, type Shop } from './cluster.ts'
import { proxies, siteFile, threeServers, twoServers } from './hosts.ts'
import type { Burst } from './programs/clients.ts'

/** A program with its scripts. The reload of a proxy fails if its files are invalid. */
export type Daemon = Readonly<Record<'name' | 'files' | 'reload' | 'stop' | 'start', string>>

const nginxFiles: string = `/etc/nginx/nginx.conf /etc/nginx/proxy_params ${siteFile}`

const asUnit = (name: string, files: string, test: string = ''): Daemon => ({
  name,
  files,
  // After some mistakes in its file, keepalived never reports the end of its reload.
  reload: `${test}\ntimeout 20 systemctl reload ${name}`,
  // nginx would wait for its clients.
  stop: `${name === 'nginx' ? 'pkill -x nginx || :\n' : ''}systemctl stop ${name}`,
  start: `systemctl reset-failed\nsystemctl start ${name}`,
})

const inGuest = (name: string, files: string, reload: string, start: string): Daemon => ({
  name,
  files,
  reload,
  stop: `pkill -x ${name} || :\nwhile pgrep -r R,S,D -x ${name}; do sleep 0.3; done`,
  start,
})

export const restoreRoutes: string = 'ip -force -batch /run/routes'

/** Shorter timers let the health checks and VRRP react within `settleSeconds`. */
const prepare: string = `ip -4 route | sort | sed 's/^/route replace /' >/run/routes
for file in ${configFile} /etc/haproxy/haproxy.cfg; do
  [ ! -e $file ] || sed -i 's/advert_int 2/advert_int 1/; s/delay_loop 6/delay_loop 2/; s/connect_timeout 5/connect_timeout 2/; s/inter 5s/inter 1500/' $file
done`
const settleSeconds: number = 11

/** Shares of the usual traffic. In a guest, the clients take the processor from the agents. */
const rates = { none: 0.00001, few: 0.15, steady: 0.5 } as const

const forgetConnections: string = `echo 1 >/proc/sys/net/ipv4/vs/expire_nodest_conn
ipvsadm -C`

const forgetFiles: string = `if [ -d /run/systemd ]; then journalctl -q --rotate; rm -f /var/log/journal/*/*@* /run/log/journal/*/*@*; fi
for log in /var/log/messages /var/log/nginx/*.log; do [ ! -e $log ] || : >$log; done
rm -f /var/cache/lvs-checks*/* /var/cache/lvs-checks*/*/* /var/tmp/lvs-checks-*/* /run/calls/*.* || :`

const startAgent: string = `mkdir -p -m 777 /run/calls
mkfifo -m 666 /run/calls/todo
. /share/node-settings
nice -n 5 env $node_env /lab/node $node_options /share/agent.js --for-callers 3<>/run/calls/todo >/var/log/agent.log 2>&1 &`

export const listDirectors = (shape: ShapeName): readonly string[] =>
  isInGuest(shape) ? ['lvs1', 'lvs2'] : proxies

export class Testbed implements AsyncDisposable {
  readonly shape: ShapeName
  readonly shop: Shop
  /** The first one is active. */
  readonly directors: readonly string[]
  readonly servers: readonly string[]
  readonly hosts: readonly string[]
  /** The looks that a scenario takes on its way. */
  others: Snapshots | undefined
  private readonly applied: Script[] = []

  private constructor(shape: ShapeName, shop: Shop) {
    this.shape = shape
    this.shop = shop
    this.directors = listDirectors(shape)
    this.servers = shape === 'haproxy' ? threeServers : twoServers
    this.hosts = [...this.directors, ...this.servers]
  }

  static async open(shape: ShapeName): Promise<Testbed> {
    await using stack = new AsyncDisposableStack()
    const bed: Testbed = stack.use(new Testbed(shape, await openShop(shape)))
    await bed.setClients('none')
    await bed.run(bed.hosts, prepare)
    stack.move()
    return bed
  }

  shell(host: string, script: string): Promise<string> {
    return this.shop.shell(host, script)
  }

  /** On a busy machine, the programs of an agent miss their time limits. Then it asks once more. */
  async takeLook(): Promise<Run> {
    const run: Run = await askStatus(this.shop)
    return /did not finish within|is overloaded/.test(run.output) ? askStatus(this.shop) : run
  }

  async run(hosts: readonly string[], script: string): Promise<string> {
    const runs: Promise<string>[] = hosts.map(host => this.shop.shell(host, script))
    // A repair must not begin while another host still works.
    await Promise.allSettled(runs)
    return (await Promise.all(runs)).join('')
  }

  /** In the order of their start. */
  listDaemons(host: string): Daemon[] {
    const isDirector: boolean = this.directors.includes(host)
    if (isInGuest(this.shape))
      return [
        isDirector
          ? inGuest('keepalived', configFile, reloadKeepalived, startKeepalived)
          : inGuest('nginx', nginxFiles, 'nginx -qt\nnginx -s reload', 'nginx'),
      ]
    const proxy: Daemon =
      this.shape === 'nginx'
        ? asUnit('nginx', nginxFiles, 'nginx -qt')
        : asUnit('haproxy', '/etc/haproxy/*.*')
    return isDirector ? [proxy, asUnit('keepalived', configFile)] : []
  }

  /** In a guest, one process of root on each host then answers all calls of the program. */
  async setUpMonitoring(): Promise<void> {
    if (isInGuest(this.shape)) {
      await this.run([monitor], 'cat /share/call-agent >/usr/bin/lvs-checks')
      await this.run([...this.hosts, monitor], startAgent)
      // The first call loads the code, and `init` has a fixed time limit.
      await this.run(this.directors, 'check_lvs_cluster --agent --describe -t 60')
    }
    await this.shop.setUpMonitoring()
  }

  async setClients(rate: keyof typeof rates): Promise<void> {
    await this.run([router], changeTraffic({ factor: rates[rate] }).cause)
  }

  async sendBurst(): Promise<Burst> {
    return JSON.parse(
      await this.run(
        [router],
        '[ -p /run/burst ] || mkfifo /run/burst\nread -r pid </run/clients.pid || :\nkill -USR2 $pid\ncat /run/burst',
      ),
    )
  }

  /** Returns false if a host refuses one of them. */
  async apply(changes: readonly Script[]): Promise<boolean> {
    let isAccepted: boolean = true
    for (const change of changes) {
      this.applied.unshift(change)
      await this.run(change.on, change.cause).catch(() => {
        isAccepted = false
      })
    }
    if (isAccepted) await this.flushNeighbours()
    return isAccepted
  }

  /** The repair of a refused change may fail. Only the clients tell whether the cluster works again. */
  async undo(): Promise<void> {
    for (const { on, repair = '' } of this.applied.splice(0))
      await this.run(on, repair).catch(() => undefined)
  }

  settle(): Promise<void> {
    return sleep(settleSeconds * 1000)
  }

  async failOver(): Promise<void> {
    const [active = ''] = this.directors
    await this.run([active], this.listDaemons(active).at(-1)?.stop ?? '')
    await sleep(1500)
  }

  /** The number of lines with which keepalived itself objects to its files. */
  async countObjections(): Promise<number> {
    return (await this.run(this.directors, 'keepalived -t 2>&1 || :')).split('\n').length - 1
  }

  async listHolders(): Promise<string[]> {
    const script: string = 'case $(ip -4 -o address) in *" 192.0.2.10/"*) cat /proc/sys/kernel/hostname; esac'
    return (await this.run(this.directors, script)).match(/\S+/g) ?? []
  }

  /** Undoes all changes, and starts the programs again without their logs, connections and stores. */
  async reset(): Promise<void> {
    this.others = undefined
    await this.setClients('none')
    await this.undo()
    const balancers: readonly string[] = isInGuest(this.shape) ? this.directors : []
    const control = (host: string, verb: 'stop' | 'start'): Promise<string> =>
      this.run(
        [host],
        this.listDaemons(host)
          .map(each => each[verb])
          .join('\n'),
      )
    await this.run(balancers, forgetConnections)
    await Promise.all(this.hosts.map(host => control(host, 'stop')))
    await this.run(balancers, 'echo 0 >/proc/sys/net/ipv4/vs/expire_nodest_conn')
    await this.run([...this.hosts, monitor], forgetFiles)
    await this.flushNeighbours()
    for (const host of [...this.servers, ...this.directors]) await control(host, 'start')
    await sleep(2000)
    for (let round = 0; round < 15; round++) {
      await sleep(1000)
      if (await this.isServing()) return
    }
    throw new Error('the clients are not served after the repair')
  }

  async isServing(): Promise<boolean> {
    return `${await this.listHolders()}` === this.directors[0] && (await this.sendBurst()).failed === 0
  }

  /** Otherwise, a change of ARP would only hurt after minutes. */
  async flushNeighbours(): Promise<void> {
    await this.run([...this.hosts, router, monitor], 'exec ip -4 neighbour flush all')
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.shop[Symbol.asyncDispose]()
  }
}
