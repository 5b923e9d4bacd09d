/** The configuration of the directors: three levels of files, which only root may read. */
import { type Name, plan, vip } from './plan.ts'

export interface Pool {
  readonly port: number
  readonly servers: readonly Name[]
  readonly sorry?: Name
}

export const firstPools: readonly Pool[] = [{ port: 80, servers: ['app1', 'app2', 'app3'] }]

const folder: string = '/etc/keepalived'
const serverFile: string = 'pools/web.inc'
const hasInclude = ({ port }: Pool): boolean => port === 80

/** A script for a director. It writes into files that exist, so they keep their permissions. */
export function writeConfiguration(director: string, pools: readonly Pool[]): string {
  const files: [path: string, text: string][] = [
    ['keepalived.conf', renderMain(director)],
    ['conf.d/vrrp.conf', renderInstance(director)],
    ['conf.d/shop.conf', pools.map(renderVirtualServer).join('')],
    [serverFile, pools.filter(hasInclude).map(renderRealServers).join('')],
  ]
  const commands: string[] = files.map(([path, text]) => `cat >${folder}/${path} <<'END'\n${text}END`)
  return ['umask 077', `mkdir -p ${folder}/conf.d ${folder}/pools`, ...commands].join('\n')
}

const renderMain = (director: string): string => `global_defs {
    router_id SHOP_${director === 'lb-a' ? 'PRIMARY' : 'SECONDARY'}
}
include ${folder}/conf.d/*.conf
`

/** With the long interval, a busy machine causes no failover. */
const renderInstance = (director: string): string => `vrrp_instance SHOP {
    state BACKUP
    interface eth0
    virtual_router_id 80
    priority ${director === 'lb-a' ? 120 : 90}
    advert_int 2
    virtual_ipaddress {
        ${vip}
    }
}
`

const renderVirtualServer = (pool: Pool): string => `virtual_server ${vip} ${pool.port} {
    delay_loop 3
    lb_algo wlc
    lb_kind DR
    protocol TCP
    ${pool.sorry === undefined ? '' : `sorry_server ${plan[pool.sorry]} ${pool.port}`}
    ${hasInclude(pool) ? `include ${folder}/${serverFile}` : renderRealServers(pool)}
}
`

const renderRealServers = ({ port, servers }: Pool): string =>
  servers.map(name => renderRealServer(name, port)).join('')

const renderRealServer = (name: Name, port: number): string => `real_server ${plan[name]} ${port} {
    weight 1
    HTTP_GET {
        url {
            path /health
            status_code 200
        }
        connect_timeout 10
        retry 2
        delay_before_retry 1
    }
}
`
