import { type Change, load, remove } from '../topologies/lvs/changes.ts'
import { type Step, write } from '../topologies/lvs/cluster.ts'
import { directorConfig } from '../topologies/lvs/config.ts'
import { addressOf, configFile, type DirectorName, type HostName } from '../topologies/lvs/network.ts'

/** The real server that is removed and added again. */
export const replaced: HostName = 'r2'
export const rips = [addressOf(replaced), addressOf(replaced, 6)] as const

/** The VIP of the service that is added and removed again, and its real servers. */
export const newVip = '192.0.2.12'
export const servers = ['r1', 'r3'] as const satisfies readonly HostName[]

/** Without it, `sh` refuses clients whose real server has weight 0. */
const withFallback: Change = config =>
  config.replaceAll('    lb_algo sh\n', '    lb_algo sh\n    sh-fallback\n')

const headsOfReplaced = new RegExp(
  `^( {4}real_server (?:${rips.join('|').replaceAll('.', '\\.')}) \\d+ \\{\\n)(?: +weight \\d+\\n)?`,
  'gm',
)
/** The real server gets no new connections, and keeps the open ones. */
export const drained: Change = config =>
  withFallback(config).replaceAll(headsOfReplaced, '$1        weight 0\n')
/** The real server is in no virtual server. */
export const without: Change = config => remove(replaced)(withFallback(config))
/** With all real servers. */
export const complete: Change = withFallback

/** The lines of the new VIP in its instance. */
export const vipLines = `    virtual_ipaddress_excluded {
        ${newVip}/24
    }
`
const realServer = (host: HostName) => `    real_server ${addressOf(host)} 80 {
        TCP_CHECK {
            connect_timeout 1
        }
    }
`
/** The virtual server of the new service. */
export const serviceLines = `virtual_server ${newVip} 80 {
    delay_loop 2
    lb_algo rr
    lb_kind DR
    protocol TCP
${servers.map(realServer).join('')}}
`
const endOfVips = / {8}192\.0\.2\.11\/24\n {4}\}\n/
/** With the new service and its VIP. */
export const withService: Change = config =>
  withFallback(config).replace(endOfVips, lines => lines + vipLines) + serviceLines

/** With the new VIP where the adverts contain it. */
export const withAdvertisedVip: Change = config =>
  withFallback(config).replace(/ {8}192\.0\.2\.11\/24\n/, line => `${line}        ${newVip}/24\n`)

/** Each instance moves by itself. */
export const ungrouped: Change = config => config.replace(/vrrp_sync_group [\s\S]*?\n\}\n/, '')

/** No director takes the VIPs from a living MASTER. */
export const withNopreempt: Change = config =>
  withFallback(config).replaceAll(/ {4}state \w+\n/g, '    state BACKUP\n    nopreempt\n')

/** The standby director gets the higher priority. */
export const raised: Change = config => config.replaceAll('priority 100', 'priority 200')

/** Changes the file, but does not load it. */
export function edit(on: DirectorName, change: Change): Step {
  return { [on]: write(configFile, change(directorConfig(on))) }
}

/** Loads the file on a director, and copies it to the hosts whose checks read it. */
export function loadAndCopy(of: DirectorName, change: Change, to: readonly HostName[] = ['m']): Step[] {
  const copied = write(`/run/lvs/${of}.conf`, change(directorConfig(of)))
  return [load(of, change), ...to.map(on => ({ [on]: copied }))]
}

export const reloadKeepalived = 'systemctl reload keepalived'

/** The commands of an administrator for `loadAndCopy`. */
export function typedLoad(of: DirectorName, to: readonly HostName[] = ['m']): string[] {
  return [reloadKeepalived, ...to.map(host => `scp ${configFile} ${host}:/run/lvs/${of}.conf`)]
}

/** The command that lists open connections. */
export function listOpen(pattern: string): string {
  return `ipvsadm -Lnc | grep ESTABLISHED | grep -E '${pattern}'`
}

/** Waits on d1 until none of them has had a packet for five seconds. A client that disappears leaves its connection open for 15 minutes. */
export function untilSilent(pattern: string): Step {
  return { d1: `while ${listOpen(pattern)} | grep -E ' (15:00|14:5[5-9]) '; do sleep 0.5; done` }
}
