import type { Scenarios } from '../../support/scenario.ts'
import {
  first,
  kernel,
  onDirector,
  onHost,
  real,
  second,
  titles,
  vip,
  virtual,
  web,
  webUp,
} from './situations.ts'

const server = (host: string, active: number, inactive = 0, port = '0050') =>
  `  -> C00002${host}:${port}      Route   1      ${active}          ${inactive}\n`
const webInProc = `${titles}TCP  C000020A:0050 rr\n${server('0B', 2)}${server('0C', 2)}`
const withProc = (table: string) => onHost({ config: web, files: { '/proc/net/ip_vs': table } })
const stray = { state: 'WARNING', rules: ['virtual-server-stray'] } as const
const notifying = virtual('192.0.2.10 80', real('192.0.2.11 80', 'notify_down /usr/local/bin/udp-down'))

/** Virtual servers that are not configured, but that somebody probably needs. */
export const keptEntries: Scenarios = {
  'a virtual server is not configured, but has open connections': {
    ...withProc(
      `${webInProc}TCP  C000020A:01BB rr\n${server('0B', 450, 80, '01BB')}${server('0C', 450, 80, '01BB')}`,
    ),
    ...stray,
    hints: ['Clients use it', '--ignore'],
  },
  'a virtual server for UDP is not configured, but has flows': {
    ...withProc(`${webInProc}UDP  C000020A:0035 rr\n${server('0B', 0, 8, '0035')}`),
    ...stray,
    hints: ['Clients use it'],
  },
  'a notify script may keep a virtual server of a standby': {
    ...onDirector(notifying, kernel(`-t ${vip} -s rr`, first) + kernel(`-u ${vip} -s rr`, first)),
    ...stray,
    hints: ['--ignore'],
  },
  'many virtual servers are not configured': {
    ...onDirector(web, webUp + [81, 82, 83, 84].map(port => kernel(`-t 192.0.2.10:${port} -s rr`)).join('')),
    ...stray,
    hints: ['--ignore'],
  },
}

export const removals: Scenarios = {
  ...keptEntries,
  'a real server is not configured, but has open connections': {
    ...withProc(webInProc + server('0D', 450)),
    state: 'WARNING',
    rules: ['real-server-stray'],
    hints: ['192.0.2.13:80 with 450 connections): ipvsadm -d'],
  },
  'the only real server with a weight is configured without one': {
    ...onDirector(
      virtual('192.0.2.10 80', real('192.0.2.11 80', 'weight 0'), real('192.0.2.12 80', 'weight 0')),
      kernel(`-t ${vip} -s rr`, first, `${second} -g -w 0`),
    ),
    state: 'WARNING',
    rules: ['weight-differs'],
    hints: [`cuts off the clients of TCP ${vip}): ipvsadm -e`],
  },
}
