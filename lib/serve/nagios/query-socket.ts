import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { readFile } from '../../probe/file.ts'

/** The main files of Debian, Red Hat, a build from source and Naemon, each with the socket that it uses by default. */
const installations = [
  ['/etc/nagios4/nagios.cfg', '/var/lib/nagios4/rw/nagios.qh'],
  ['/etc/nagios/nagios.cfg', '/var/spool/nagios/cmd/nagios.qh'],
  ['/usr/local/nagios/etc/nagios.cfg', '/usr/local/nagios/var/rw/nagios.qh'],
  ['/etc/naemon/naemon.cfg', '/var/lib/naemon/naemon.qh'],
] as const

/** The socket of the query handler of Nagios or Naemon; undefined if neither is installed. */
export function findQuerySocket(): string | undefined {
  const sockets = installations
    .filter(([config]) => existsSync(config))
    .map(([config, usual]) => {
      const read = readFile(config, 1_000_000)
      const [, named] = /^query_socket=(\S+)/m.exec(read.ok ? read.value.toString() : '') ?? []
      return named === undefined ? usual : resolve(dirname(config), named)
    })
  return sockets.find(existsSync) ?? sockets[0]
}
