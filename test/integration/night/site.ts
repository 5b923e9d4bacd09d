import { mkdirSync, writeFileSync } from 'node:fs'
import type { Host } from '../../support/hosts/host.ts'
import { hosts, vips } from '../../support/lan.ts'
import { builtChecks } from '../monitoring-systems/nagios.ts'
import type { Director, Question } from './events.ts'

/** The pace of the services that notify. */
export const pace = { interval: 1, retry: 1, attempts: 2 } as const

/** The contacts of each question. Debian's own contact is in neither list. */
export const contacts: Readonly<Record<Question, readonly string[]>> = {
  Clients: ['admin', 'pager'],
  Redundancy: ['admin'],
}

export const clusterHost = 'shop-cluster'
export const monitoringAddresses = [hosts.m[4], hosts.x[4]]
export const siteFile = '/run/site/shop.yaml'

/** A slow server needs so long. The threshold is 2 s, so that the load of this machine does not decide. */
export const slowSeconds = 2.8

/** The real arping, but with one request. Three would make each check two seconds longer. */
export const quickArping = { file: '/run/arping', text: '#!/bin/sh\nexec arping "$@" -c 1\n' } as const

const site = `cluster: shop
mode: cluster
monitoring: [${monitoringAddresses}]
directors:
  - { name: lvs1, address: ${hosts.d1[4]} }
  - { name: lvs2, address: ${hosts.d2[4]} }
services:
  "${vips[4]}:80": { check: http }
  "${vips[4]}:443": { check: http }
  "${vips[4]}:8080": { check: http, options: { warning: 2 } }
nrpe: { plugins: ${builtChecks} }
contacts: { users: [${contacts.Redundancy}] }
# With one attempt, a silent service that could notify would do so. Each runs about once in the night.
check: { interval: 300, retry: 300, attempts: 1 }
notify:
  # No deploy of the night lasts so long, however busy the machine is.
  grace: 3600
  clients: { contacts: { users: [${contacts.Clients}] }, check: ${JSON.stringify(pace)} }
  # It runs each second too, because the other second is for the snapshot of Clients.
  redundancy: { check: ${JSON.stringify({ ...pace, interval: 2 })} }
options:
  check_vip_conflict: { arping: ${quickArping.file} }
`

/** On a busy machine, pgrep can take more than a second. With a shorter interval, keepalived would rightly complain. */
export function keepalivedConfig(director: Director): string {
  return `global_defs {
  router_id ${director}
  vrrp_version 3
  enable_script_security
  script_user nobody
}
vrrp_script haproxy {
  script "/usr/bin/pgrep -x haproxy"
  interval 3
  weight -60
}
vrrp_instance VI_SHOP {
  state BACKUP
  interface eth0
  virtual_router_id 51
  priority ${director === 'lvs1' ? 150 : 100}
  advert_int 0.2
  virtual_ipaddress {
    ${vips[4]}/24
  }
  track_script {
    haproxy
  }
}
`
}

export function writeSite(host: Host): void {
  mkdirSync(host.path('/run/site'))
  writeFileSync(host.path(siteFile), site)
}

/** No agent can describe a director before it has its file for NRPE. So the director writes this from its own keepalived.conf. */
export function writeOwnSite(host: Host, director: Director): void {
  mkdirSync(host.path('/run/site'))
  const own = `directors: [{ name: ${director}, config: /etc/keepalived/keepalived.conf }]\n`
  writeFileSync(host.path(siteFile), site.replace(/^directors:\n(?: .*\n)+/m, own))
}
