import { stopKeepalived } from './changes.ts'
import { type Step, startKeepalived, write } from './cluster.ts'
import { configFile } from './network.ts'

interface StrangerOptions {
  readonly version: 2 | 3
  readonly priority: number
}

const vip = '192.0.2.50'

/** Starts keepalived on a host outside the cluster, with the same VRID for IPv4 and another VIP, and waits until it is MASTER. */
export function startStranger({ version, priority }: StrangerOptions): Step {
  const config = `global_defs {
    router_id x
    vrrp_version ${version}
}

vrrp_instance VI_OTHER {
    state BACKUP
    interface eth0
    virtual_router_id 51
    priority ${priority}
    advert_int 1
    virtual_ipaddress {
        ${vip}/24
    }
}
`
  const untilMaster = `until ip -o address show | grep -qF ${vip}/; do sleep 0.2; done`
  return { x: `${write(configFile, config)}${startKeepalived}${untilMaster}` }
}

export const stopStranger: Step = { x: stopKeepalived }
