import { copyConfigs, reloadKeepalived, type Step, startKeepalived, write } from './cluster.ts'
import { directorConfig } from './config.ts'
import { addressOf, configFile, type DirectorName, type HostName } from './network.ts'

/** Changes the text of a keepalived.conf. */
export type Change = (config: string) => string

/** Writes keepalived.conf of a director, and loads it with SIGHUP. */
export function load(on: DirectorName, change: Change = config => config): Step {
  return { [on]: write(configFile, change(directorConfig(on))) + reloadKeepalived }
}

/** Updates the copies of both files on a host, like a backup job. */
export function copy(on: HostName, change?: Change): Step {
  return { [on]: copyConfigs(change) }
}

/** Like systemctl stop: keepalived removes its VIPs, its IPVS table and its pid file, and ends a moment later. */
export const stopKeepalived = `parent=$(cat /run/keepalived.pid)
kill $parent
while [ -e /run/keepalived.pid ] || [ -e /proc/$parent/exe ]; do sleep 0.1; done
`

/** Like systemctl restart. */
export const restartKeepalived = stopKeepalived + startKeepalived

/**
 * Kills all its processes at once, so that it cannot clean up. Its parent is suspended first: otherwise it could start a child
 * again in the meantime.
 */
export const killKeepalived = `parent=$(cat /run/keepalived.pid)
kill -STOP $parent
kill -9 $(pidof keepalived)
while [ -e /proc/$parent/exe ]; do sleep 0.1; done
`

const realServer = (host: HostName, port: string | number, family: 4 | 6 = 4) =>
  `    real_server ${addressOf(host, family)} ${port} {\n`

/** Adds a real server to all virtual servers on a port that have another one, with the same settings. */
export function addBeside(known: HostName, added: HostName, port: number): Change {
  return config =>
    config.replaceAll(
      blocksOf(known, port),
      block => `${block}${block.replace(realServer(known, port), realServer(added, port))}`,
    )
}

/** Changes the weight of a real server, where it has one. */
export function reweigh(host: HostName, port: number, weight: number): Change {
  return config =>
    config.replaceAll(blocksOf(host, port), block => block.replace(/weight \d+/, `weight ${weight}`))
}

/** Removes a real server from all virtual servers. */
export function remove(host: HostName): Change {
  return config => config.replaceAll(blocksOf(host), '')
}

/** The blocks of a real server. Each ends with a brace that has the same indentation as its first line. */
function blocksOf(host: HostName, port: number | string = '\\d+'): RegExp {
  const address = ([4, 6] as const).map(family => addressOf(host, family).replaceAll('.', '\\.')).join('|')
  return new RegExp(`^    real_server (?:${address}) ${port} \\{\\n(?: {5,}.*\\n)+    \\}\\n`, 'gm')
}
