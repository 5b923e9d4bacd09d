import { appendFileSync, writeFileSync } from 'node:fs'
import { Semaphore } from '../../../lib/host/probes/semaphore.ts'
import { allowLogins } from '../../../test/support/booted-ssh.ts'
import { makeIdentity } from '../../../test/support/certificate.ts'
import { hideLoad } from '../../../test/support/hosts/host.ts'
import { Network } from '../../../test/support/hosts/network.ts'
import { type BootedHost, type BootedNetwork, systemd } from '../../../test/support/hosts/systemd.ts'
import { defaultSystem, type System } from '../../../test/support/systems.ts'
import { until } from '../../../test/support/until.ts'

export interface Pair {
  readonly cluster: string
  /** The master first. */
  readonly directors: readonly [Director, Director]
  readonly vip: string
  readonly routerId: number
}

interface Director {
  readonly name: string
  readonly address: string
}

/** The pair with the number 0 is measured. */
export function makePair(number: number): Pair {
  const cluster: string = `shop${number}`
  const director = (at: number): Director => ({
    name: `${cluster}-lvs${at}`,
    address: `192.0.2.${100 + 2 * number + at}`,
  })
  return {
    cluster,
    directors: [director(1), director(2)],
    vip: `192.0.2.${200 + number}`,
    routerId: 51 + number,
  }
}

const webAddress: string = '192.0.2.21'

/** More hosts at once would only make each other slow. */
export const pairsAtOnce: number = 5

/** A network of its own, with a monitoring host, pairs of directors, and one host for their back ends. */
export class Hosts implements AsyncDisposable {
  readonly pairs: readonly Pair[]
  private readonly network: BootedNetwork<string>
  private ended: Promise<void> | undefined

  constructor(clusters: number) {
    this.pairs = Array.from({ length: clusters }, (_, number) => makePair(number))
    const directors = this.pairs.flatMap(pair => pair.directors).map(({ name, address }) => [name, address])
    this.network = new Network(systemd, {
      monitor: '192.0.2.1',
      web: webAddress,
      ...Object.fromEntries(directors),
    })
  }

  get monitor(): BootedHost {
    return this.network.find('monitor')
  }

  get web(): BootedHost {
    return this.network.find('web')
  }

  /** The master and the standby of the measured pair. */
  get directors(): BootedHost[] {
    return makePair(0).directors.map(({ name }) => this.network.find(name))
  }

  /**
   * Returns when each VIP answers, and root of the monitoring host may log in to each director.
   * @param system that of the monitoring host
   * @param layer files that replace those of our package
   */
  async boot(system: System, layer?: string): Promise<void> {
    await settleAll([this.bootHost('web', layer), this.bootHost('monitor', layer, system)])
    writeFileSync(this.web.path('/etc/nginx/sites-available/default'), backends)
    await this.web.shell('systemctl start nginx')
    const turns = new Semaphore(pairsAtOnce)
    const directors = await settleAll(this.pairs.map(pair => turns.run(() => this.start(pair, layer))))
    await allowLogins(this.monitor, directors.flat())
    for (const { vip } of this.pairs) {
      const ask = () =>
        this.monitor.shell(`/usr/lib/nagios/plugins/check_http -I ${vip} -t 2`).catch(() => undefined)
      await until(`${vip} to answer`, ask, 120)
    }
  }

  /** A second call has no effect. */
  [Symbol.asyncDispose](): Promise<void> {
    this.ended ??= this.network[Symbol.asyncDispose]()
    return this.ended
  }

  private async bootHost(
    name: string,
    layer: string | undefined,
    system: System = defaultSystem,
  ): Promise<BootedHost> {
    const host: BootedHost = await this.network.boot(name, { layer, system })
    // All hosts of the benchmark share one load, which the checks would report.
    await hideLoad(host)
    return host
  }

  private async start(pair: Pair, layer: string | undefined): Promise<BootedHost[]> {
    const hosts: BootedHost[] = await settleAll(pair.directors.map(({ name }) => this.bootHost(name, layer)))
    const { cert, key } = makeIdentity({ name: 'shop.example.com', from: -10, until: 300 })
    for (const [at, host] of hosts.entries()) {
      writeFileSync(host.path('/etc/ssl/private/shop.pem'), `${cert}\n${key}`)
      appendFileSync(host.path('/etc/haproxy/haproxy.cfg'), services)
      writeFileSync(host.path('/etc/keepalived/keepalived.conf'), writeKeepalived(pair, at === 0))
      await host.shell(`SYSTEMCTL_SKIP_SYSV=1 systemctl enable -q haproxy
        systemctl start haproxy keepalived`)
    }
    return hosts
  }
}

/** Waits for all of them, so that no host is still booting when an error ends the others. */
export async function settleAll<T>(working: readonly Promise<T>[]): Promise<T[]> {
  await Promise.allSettled(working)
  return Promise.all(working)
}

const backends: string = 'server { listen 8081; listen 8082; access_log off; return 200 "well\\n"; }\n'

/** They follow Debian's own settings, which log each request. */
const services: string = `
frontend shop
  bind :80
  bind :443 ssl crt /etc/ssl/private/shop.pem
  default_backend web
frontend api
  bind :8080
  default_backend web
backend web
  server web1 ${webAddress}:8081 check
  server web2 ${webAddress}:8082 check
`

/** With unicast, the adverts of one pair cost the other pair nothing. */
function writeKeepalived({ directors, vip, routerId }: Pair, isMaster: boolean): string {
  const [own, peer] = isMaster ? directors : [directors[1], directors[0]]
  return `global_defs {
  router_id ${own.name}
  enable_script_security
  script_user nobody
}
vrrp_script chk_haproxy {
  script "/usr/bin/pgrep -x haproxy"
  interval 5
}
vrrp_instance VI_SHOP {
  state BACKUP
  interface eth0
  virtual_router_id ${routerId}
  priority ${isMaster ? 150 : 100}
  unicast_src_ip ${own.address}
  unicast_peer {
    ${peer.address}
  }
  virtual_ipaddress {
    ${vip}/24
  }
  track_script {
    chk_haproxy
  }
}
`
}
