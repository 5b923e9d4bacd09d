/** A way to the agents that no change of a host's network can cut. Pings and requests still take the usual way. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import type { Cluster as BootedCluster } from '../booted/cluster.ts'
import { monitor } from '../booted/shape.ts'
import { write } from '../lvs/cluster.ts'
import type { Cluster } from '../shape/cluster.ts'
import { findAddress, listHosts } from '../shape/shape.ts'

/** The checks give up on an agent whose port is silent. */
const answerAt = (port: number): string =>
  `iptables -A OUTPUT -p tcp --dport ${port} -j REJECT --reject-with tcp-reset`

/** Each login gets an sshd of the director, through a Unix socket. */
export async function manageBySsh(cluster: BootedCluster, stack: AsyncDisposableStack): Promise<void> {
  await cluster.host(monitor).shell(answerAt(22))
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

/** It runs the generated commands of NRPE, and cuts their output as NRPE does. */
const listen = (pipe: string): string => `mkfifo ${pipe}
while read -r answer name; do
  sed -n "s/[$][$]/$/g; s/^command.$name.=//p" /run/lvs.cfg | sh | head -c 65535 >$answer &
done <>${pipe} >/dev/null 2>&1 &`

/** In a guest, a script with pipes replaces check_nrpe. */
export async function manageByPipes({ shape, host }: Cluster): Promise<void> {
  const names: string[] = listHosts(shape, 'director', 'real server')
  for (const name of names) await host(name).shell(listen(`/lab/${name}.management`))
  const script: string = `#!/bin/sh
case $2 in ${names.map(name => `${findAddress(shape, name)}) to=${name} ;;`).join(' ')} *) to=$2 ;; esac
[ -p /lab/answer-$$ ] || mkfifo /lab/answer-$$
echo /lab/answer-$$ $8 >/lab/$to.management
exec cat /lab/answer-$$
`
  await host(monitor).shell(`${write(checkNrpe, script)}chmod 755 ${checkNrpe}\n${answerAt(5666)}`)
}
