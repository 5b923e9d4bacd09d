import { type Host, makeHost } from '../../support/drift.ts'
import type { Scenario } from '../../support/scenario.ts'

/** A real server of keepalived.conf: `192.0.2.11 80`, and the lines of its block. */
export function real(place: string, ...lines: string[]): string {
  const check = lines.some(line => /_CHECK|_GET/.test(line)) ? [] : ['TCP_CHECK {', '}']
  return [`real_server ${place} {`, ...lines, ...check, '}'].join('\n')
}

const usual = ['lb_algo rr', 'lb_kind DR', 'protocol TCP']

/** A virtual server of keepalived.conf: round robin by DR over TCP, unless its lines say otherwise. */
export function virtual(place: string, ...lines: string[]): string {
  const missing = usual.filter(line => !lines.some(each => each.startsWith(line.split(' ')[0] ?? '')))
  return [`virtual_server ${place} {`, ...missing, ...lines, '}', ''].join('\n')
}

/** A virtual server of the kernel as `ipvsadm -Sn` shows it. Without options, a real server is one of DR with weight 1. */
export function kernel(virtualServer: string, ...realServers: string[]): string {
  const [target = ''] = virtualServer.split(' -s ')
  const servers = realServers.map(each => `-a ${target} -r ${each.includes(' ') ? each : `${each} -g -w 1`}`)
  return [`-A ${virtualServer}`, ...servers, ''].join('\n')
}

export const titles = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
`

type Situation = Pick<Scenario, 'argv' | 'probes'>

export function onHost(host: Host, ...argv: string[]): Situation {
  const made = makeHost(host)
  return { argv: [...made.argv, ...argv], probes: made.probes }
}

/** A director with this configuration and this table in its kernel. */
export function onDirector(config: string, table: string, ...argv: string[]): Situation {
  const files = { '/proc/net/ip_vs': titles }
  return onHost({ config, files, commands: { 'ipvsadm -Sn': { stdout: table } } }, '--ipvsadm', ...argv)
}

/** A configuration and a saved table. */
export function withTable(config: string, table: string, ...argv: string[]): Situation {
  return onHost({ config, files: { '/table': table } }, '--table', '/table', ...argv)
}

export const [vip, first, second] = ['192.0.2.10:80', '192.0.2.11:80', '192.0.2.12:80'] as const
export const web = virtual('192.0.2.10 80', real('192.0.2.11 80'), real('192.0.2.12 80'))
export const webUp = kernel(`-t ${vip} -s rr`, first, second)
export const inhibiting = virtual(
  '192.0.2.10 80',
  real('192.0.2.11 80', 'inhibit_on_failure'),
  real('192.0.2.12 80', 'inhibit_on_failure'),
)
export const withSorry = virtual(
  '192.0.2.10 80',
  'sorry_server 192.0.2.99 80',
  real('192.0.2.11 80'),
  real('192.0.2.12 80'),
)
export const secure = virtual('192.0.2.10 443', real('192.0.2.11 443'))
export const range = `virtual_server_group WEB {\n192.0.2.10-12 80\nfwmark 5\n}\n${virtual('group WEB', real('192.0.2.21 80'))}`
export const refused = virtual('192.0.2.300 80', real('192.0.2.11 80'))
export const vrrp = 'vrrp_instance VI_1 {\ninterface eth0\nvirtual_router_id 1\n}\n'
