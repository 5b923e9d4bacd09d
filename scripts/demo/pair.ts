import { writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** Writes the files of a pair whose tracked script can never move the VIP. Returns their paths. */
export function writePair(folder: string): string[] {
  return Object.entries({ lvs1: 150, lvs2: 100 }).map(([name, priority]) => {
    const path: string = join(folder, `${name}.conf`)
    writeFileSync(path, renderConfig(name, priority))
    return path
  })
}

function renderConfig(name: string, priority: number): string {
  return `global_defs {
  router_id ${name}
}
vrrp_script chk_haproxy {
  script "/usr/bin/pgrep -x haproxy"
  interval 2
  weight -20
}
vrrp_instance VI_SHOP {
  interface eth0
  virtual_router_id 51
  priority ${priority}
  virtual_ipaddress {
    192.0.2.10/24
  }
  track_script {
    chk_haproxy
  }
}
`
}
