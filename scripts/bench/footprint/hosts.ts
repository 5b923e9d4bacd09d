import { appendFileSync, writeFileSync } from 'node:fs'
import { type BootedHost, Network } from '../../../test/support/booted-host.ts'
import { allowLogins } from '../../../test/support/booted-ssh.ts'
import { makeIdentity } from '../../../test/support/certificate.ts'
import { hideLoad, until } from '../../../test/support/host.ts'

export const addresses = {
  monitor: '192.0.2.1',
  lvs1: '192.0.2.2',
  lvs2: '192.0.2.3',
  lvs3: '192.0.2.4',
  lvs4: '192.0.2.5',
  web: '192.0.2.21',
} as const

type Name = keyof typeof addresses

export interface Pair {
  /** The master first. */
  readonly names: readonly [Name, Name]
  readonly vip: string
  readonly routerId: number
}

export const measuredPair: Pair = { names: ['lvs1', 'lvs2'], vip: '192.0.2.10', routerId: 51 }
/** It answers for all further clusters, so its own cost means nothing. */
export const standInPair: Pair = { names: ['lvs3', 'lvs4'], vip: '192.0.2.11', routerId: 52 }

/** A network of its own, with a monitoring host, pairs of directors, and one host for their back ends. */
export class Hosts implements AsyncDisposable {
  private readonly network: Network<Name> = new Network(addresses)
  private ended: Promise<void> | undefined

  get monitor(): BootedHost {
    return this.network.find('monitor')
  }

  /** The master and the standby of the measured pair. */
  get directors(): BootedHost[] {
    return measuredPair.names.map(name => this.network.find(name))
  }

  /**
   * Returns when each VIP answers, and root of the monitoring host may log in to each director.
   * @param layer files that replace those of our package
   */
  async boot(pairs: readonly Pair[], layer?: string): Promise<void> {
    const names: Name[] = pairs.flatMap(pair => pair.names)
    const booting = (['monitor', 'web', ...names] as const).map(name => this.network.boot(name, { layer }))
    // All hosts of the benchmark share one load, which the checks would report.
    await Promise.all(booting.map(async host => hideLoad(await host)))
    const web: BootedHost = this.network.find('web')
    writeFileSync(web.path('/etc/nginx/sites-available/default'), backEnds)
    await web.shell('systemctl start nginx')
    await Promise.all(pairs.map(pair => this.start(pair)))
    await allowLogins(
      this.monitor,
      names.map(name => this.network.find(name)),
    )
  }

  /** A second call has no effect. */
  [Symbol.asyncDispose](): Promise<void> {
    this.ended ??= this.network[Symbol.asyncDispose]()
    return this.ended
  }

  private async start(pair: Pair): Promise<void> {
    const { cert, key } = makeIdentity({ name: 'shop.example.com', from: -10, until: 300 })
    for (const [at, name] of pair.names.entries()) {
      const host: BootedHost = this.network.find(name)
      writeFileSync(host.path('/etc/ssl/private/shop.pem'), `${cert}\n${key}`)
      appendFileSync(host.path('/etc/haproxy/haproxy.cfg'), services)
      writeFileSync(host.path('/etc/keepalived/keepalived.conf'), writeKeepalived(pair, at === 0))
      await host.shell(`SYSTEMCTL_SKIP_SYSV=1 systemctl enable -q haproxy
        systemctl start haproxy keepalived`)
    }
    const ask = () =>
      this.monitor.shell(`/usr/lib/nagios/plugins/check_http -I ${pair.vip} -t 2`).catch(() => undefined)
    await until(`${pair.vip} to answer`, ask, 120)
  }
}

const backEnds: string = 'server { listen 8081; listen 8082; access_log off; return 200 "well\\n"; }\n'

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
  server web1 ${addresses.web}:8081 check
  server web2 ${addresses.web}:8082 check
`

/** With unicast, the adverts of one pair cost the other pair nothing. */
function writeKeepalived({ names, vip, routerId }: Pair, isMaster: boolean): string {
  const [own, peer] = isMaster ? names : [names[1], names[0]]
  return `global_defs {
  router_id ${own}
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
  unicast_src_ip ${addresses[own]}
  unicast_peer {
    ${addresses[peer]}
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
