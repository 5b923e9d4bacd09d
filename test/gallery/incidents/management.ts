/** A way to the agents that no change of a host's network can cut. Pings and requests still take the usual way. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { shell, write } from '../../lab/cluster.ts'
import type { Cluster as BootedCluster } from '../booted/cluster.ts'
import { monitor } from '../booted/shape.ts'
import type { Cluster } from '../cluster.ts'
import { findAddress, listHosts } from '../shape.ts'

/** Each login gets an sshd of the director, through a Unix socket. */
export async function manageBySsh(cluster: BootedCluster, stack: AsyncDisposableStack): Promise<void> {
  for (const name of cluster.directors) {
    const { enter, address } = cluster.host(name)
    const path: string = `/run/management-${name}`
    const server = createServer({ pauseOnConnect: true }, socket => {
      spawn('env', [...enter, '/usr/sbin/sshd', '-i'], { stdio: [socket, socket, 'ignore'] })
      socket.destroy()
    })
    await once(stack.use(server).listen(cluster.host(monitor).path(path)), 'listening')
    const settings: string = `Host ${name} ${address}\n  ProxyCommand socat - UNIX:${path}\n`
    await cluster.host(monitor).shell(write(`/etc/ssh/ssh_config.d/${name}.conf`, settings))
  }
}

const checkNrpe: string = '/usr/lib/nagios/plugins/check_nrpe'

/** A second NRPE of each host listens on the loopback of the monitoring host. It needs `call-agent`, which leaves the work to the host. */
export async function manageByNrpe({ shape, guest, host }: Cluster): Promise<void> {
  const cases: string[] = []
  for (const [at, name] of listHosts(shape, 'director', 'real server').entries()) {
    const address: string = `127.0.0.${at + 2}`
    cases.push(`${name}|${findAddress(shape, name)}) to=${address} ;;`)
    await host(name).shell(
      `sed 's/nrpe.pid/second.pid/; s/^allowed_hosts.*/server_address=${address}/' /run/nrpe.cfg >/run/second.cfg`,
    )
    await shell(
      guest,
      'lab',
      `nsenter -t $(cat /lab/${name}.pid) -m -p --net=/proc/$(cat /lab/${monitor}.pid)/ns/net nrpe -c /run/second.cfg -d`,
    )
  }
  const script: string = `#!/bin/sh
case $2 in ${cases.join(' ')} *) to=$2 ;; esac
shift 2
exec /run/check_nrpe -H $to "$@"
`
  await host(monitor).shell(`cp ${checkNrpe} /run\n${write(checkNrpe, script)}`)
}
