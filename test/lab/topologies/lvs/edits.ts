import { reloadKeepalived, type Step } from './cluster.ts'
import { configFile, type DirectorName, type HostName } from './network.ts'

const before = '/run/keepalived.conf'

/** Changes keepalived.conf of a director with a sed script, and keeps the old file. */
export function edit(on: DirectorName, script: string): Step {
  return { [on]: `cp -p ${configFile} ${before}\nsed -i '${script}' ${configFile}` }
}

/** Reloads keepalived, and waits until it has read its files. */
export function reload(on: DirectorName): Step {
  return { [on]: `${reloadKeepalived}sleep 0.5` }
}

/** Restores the old file with its old time, and reloads keepalived. */
export function restore(on: DirectorName): readonly Step[] {
  return [{ [on]: `cp -p ${before} ${configFile}` }, reload(on)]
}

/** Copies both files to the monitoring host, like a backup job. */
export const copyToMonitor: Step = {
  lab: `read -r m </lab/m.pid
for name in d1 d2; do
    read -r pid </lab/$name.pid
    nsenter --target $pid --mount cat ${configFile} |
        nsenter --target $m --mount dash -c "cat >/run/lvs/$name.conf"
done`,
}

/** The packet filter refuses connections to a port, or accepts them again. */
export function refusePort(hosts: readonly HostName[], port: number): readonly Step[] {
  return hosts.map(on => ({ [on]: `iptables -I INPUT ${refusal(port)}` }))
}
export function openPort(hosts: readonly HostName[], port: number): readonly Step[] {
  return hosts.map(on => ({ [on]: `iptables -D INPUT ${refusal(port)}` }))
}

function refusal(port: number): string {
  return `-p tcp --dport ${port} -j REJECT --reject-with tcp-reset`
}
