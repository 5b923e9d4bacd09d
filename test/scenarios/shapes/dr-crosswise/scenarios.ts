// After section 5.3 of the blog post "keepalived服务" (2021), whose hosts are in zhangzhuo.org. The stored copy names no author.
// As there, the sorry server is the director itself, which has no web server.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { write } from '../../../lab/topologies/lvs/cluster.ts'
import { director, monitor, realServer, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

function installInclude(file: string): string {
  const text: string = readFileSync(join(import.meta.dirname, file), 'utf8')
  return `mkdir /etc/keepalived/conf.d\n${write('/etc/keepalived/conf.d/shop.conf', text)}`
}

// The copy of keepalived.conf on a real server needs its included file too.
const setup: string = `${installInclude('lvs1-shop.conf')}bind_vip
ifconfig lo:2 192.0.2.11/32`

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Direct routing with two VIPs crosswise, unicast VRRP and an included file',
  hosts: {
    lvs1: director('192.0.2.2', { setup: installInclude('lvs1-shop.conf') }),
    lvs2: director('192.0.2.3', { setup: installInclude('lvs2-shop.conf') }),
    web1: realServer('192.0.2.21', { setup }),
    web2: realServer('192.0.2.22', { setup }),
    monitor: monitor('192.0.2.100'),
  },
  urls: ['http://192.0.2.10/', 'http://192.0.2.11/'],
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_ping 192.0.2.11',
    'check_vip_service -I 192.0.2.10',
    'check_vip_service -I 192.0.2.11',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3 --owner lvs1',
    'check_vip_conflict 192.0.2.11 --director lvs1=192.0.2.2,lvs2=192.0.2.3 --owner lvs2',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.21 -p 80',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'second-vip-lost': {
    title: 'web2 loses the VIP that was added by hand, as after a reboot',
    topology: inGuest(shape),
    cause: { web2: 'ifconfig lo:2 down' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'vip-not-bound',
      on: 'web2',
      alarms: [{ by: 'web2: check_lvs_realserver', state: 'CRITICAL', rule: 'vip-not-bound' }],
    },
  },
}
