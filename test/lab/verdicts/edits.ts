/** Edits of keepalived.conf, and what the real servers need for them. */
import { onEach, pause, type Work } from '../runner/work.ts'
import { reloadKeepalived, write } from '../topologies/lvs/cluster.ts'
import { configFile } from '../topologies/lvs/network.ts'
import { type Cluster, readConfig } from '../topologies/shape/cluster.ts'
import { findAddress, listHosts, type Shape } from '../topologies/shape/shape.ts'

export type Edit = (config: string) => string

/** server.c echoes datagrams here. The checks would expect a name server on port 53. */
export const echoPort: number = 7

/** The parts of a shape that an event names. */
export interface Site {
  readonly shape: Shape
  readonly active: string
  /** The active director again, if it is the only one. */
  readonly standby: string
  readonly servers: readonly string[]
  readonly vip: string
  /** A line of keepalived.conf, such as `lb_kind DR`. */
  readonly method: string
}

export function describeSite(shape: Shape): Site {
  const [active = '', standby = active] = listHosts(shape, 'director')
  const config: string = shape.hosts[active]?.lacksKeepalived ? '' : readConfig(shape, active)
  return {
    shape,
    active,
    standby,
    servers: listHosts(shape, 'real server'),
    vip: new URL(shape.urls[0] ?? '').hostname,
    method: /^\s*((?:lb_kind|lvs_method) [\w ]+)/m.exec(config)?.[1] ?? '',
  }
}

export function writeServer(address: string, port: number): string {
  return `    real_server ${address} ${port} {
        TCP_CHECK {
            connect_port ${port === echoPort ? 80 : port}
            connect_timeout 3
        }
    }
`
}

export function writeService({ shape, servers, method }: Site, vip: string, port: number): string {
  return `
virtual_server ${vip} ${port} {
    delay_loop 3
    lb_algo rr
    ${method}
    protocol ${port === echoPort ? 'UDP' : 'TCP'}
${servers.map(host => writeServer(findAddress(shape, host), port)).join('')}}
`
}

/** Matches each block of this real server. */
export function findServer(address: string): RegExp {
  return new RegExp(`^([ \\t]+)real_server ${RegExp.escape(address)} [^]*?^\\1}\\n`, 'gm')
}

/** Adds an address to the first instance. */
export function addVip(config: string, vip: string): string {
  const block: string = 'virtual_ipaddress_excluded'
  return config.includes(`${block} {`)
    ? config.replace(`${block} {`, `$&\n        ${vip}`)
    : config.replace('virtual_ipaddress {', `${block} {\n        ${vip}\n    }\n    $&`)
}

export function listen({ vip }: Site, hosts: readonly string[], port: number): Work {
  return onEach(hosts, `PORTS=${port} /share/server ${vip} 0.0.0.0 >/dev/null 2>&1 &`)
}

export function bindVip({ method }: Site, hosts: readonly string[], vip: string): Work {
  const script: string = `sysctl -qw net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2
ip address add ${vip}/32 dev lo`
  return method.includes('NAT') ? [] : onEach(hosts, script)
}

export async function editConfig({ shell }: Cluster, host: string, edit: Edit): Promise<string> {
  return edit(await shell(host, `cat ${configFile}`))
}

/** Reloads one director after the other. A person needs some seconds between them. */
export function reload(hosts: readonly string[], edit: Edit, seconds: number = 0): Work<Cluster> {
  return hosts.map(host => async cluster => {
    await cluster.shell(host, write(configFile, await editConfig(cluster, host, edit)) + reloadKeepalived)
    await pause(seconds)
  })
}
