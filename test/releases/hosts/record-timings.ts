/** A monitoring host times two real servers on its loopback. In a guest, the quick one would seem slow too. */
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { systemDirectory } from '../../../lib/host/state/state-directory.ts'
import { write } from '../../lab/topologies/lvs/cluster.ts'
import { makeHost } from '../../support/hosts/namespaces.ts'
import { prepareForSsh } from '../../support/sshd.ts'
import { siteFile } from '../stored/scene.ts'
import { copyFiles } from './copy-files.ts'

const site: string = `cluster: shop
directors: [{ name: lvs1, address: 127.0.0.2, config: lvs1.conf }]
services:
  "127.0.0.10:80": { check: http }
`
const config: string = `virtual_server 127.0.0.10 80 {
  lb_kind DR
  protocol TCP
  real_server 127.0.0.21 80 {
  }
  real_server 127.0.0.22 80 {
  }
}
`
const slowPage: string = `#!/bin/sh
sleep 5; printf 'Content-Type: text/plain\\r\\n\\r\\nwell\\n'
`

export async function recordTimings(folder: string): Promise<void> {
  await using host = await makeHost('monitor')
  await prepareForSsh(host)
  await host.shell(`mkdir -p /etc/lvs-checks /run/quick /run/slow/cgi-bin
${write(siteFile, site)}${write('/etc/lvs-checks/lvs1.conf', config)}${write('/run/slow/cgi-bin/index.cgi', slowPage)}
chmod +x /run/slow/cgi-bin/index.cgi; echo well >/run/quick/index.html
for last in 10 21; do busybox httpd -p 127.0.0.$last:80 -h /run/quick; done
busybox httpd -p 127.0.0.22:80 -h /run/slow`)
  await host.run(['/usr/local/bin/lvs-checks', 'status', '-t', '60', '--save', '/run/look.json'], {
    seconds: 90,
  })
  await copyFiles(host, ['/etc/lvs-checks', systemDirectory], join(folder, 'timing-monitor'))
  copyFileSync(host.path('/run/look.json'), join(folder, 'timing-monitor/look.json'))
}
