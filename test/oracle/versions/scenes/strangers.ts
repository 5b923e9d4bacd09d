import { block, password, vrrp } from '../config.ts'
import type { Scenes } from '../scene.ts'

const others = block('192.0.2.20')
const pair = { d1: vrrp(), d2: vrrp({ priority: 100 }) }

/** Another cluster uses the same virtual_router_id. `x` has another VIP. */
export const strangers: Scenes = {
  'stranger-higher': { configs: { ...pair, x: vrrp({ priority: 200, virtual_ipaddress: others }) } },
  'stranger-lower': { configs: { ...pair, x: vrrp({ priority: 50, virtual_ipaddress: others }) } },
  'stranger-between': { configs: { ...pair, x: vrrp({ priority: 120, virtual_ipaddress: others }) } },
  'stranger-with-password': {
    configs: {
      ...pair,
      x: vrrp({ priority: 200, virtual_ipaddress: others, authentication: password('other') }),
    },
  },
}
