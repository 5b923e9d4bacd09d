import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import type { Host } from '../../support/hosts/host.ts'
import { type Daemon, startDaemon } from '../monitoring-systems/daemon.ts'

const run = promisify(execFile)

export const keepalivedConf = `vrrp_instance VI_1 {
  state BACKUP
  priority 100
  interface eth0
  virtual_router_id 51
  virtual_ipaddress {
    192.0.2.10
  }
}
`

const files: Readonly<Record<string, string>> = {
  '/etc/os-release': 'ID="rocky"\nID_LIKE="rhel centos fedora"\n',
  '/etc/passwd':
    'root:x:0:0::/:/bin/sh\nnagios:x:998:998::/:/sbin/nologin\nnrpe:x:997:997::/:/sbin/nologin\n',
  '/etc/group': 'root:x:0:\nnagios:x:998:nrpe\nnrpe:x:997:\n',
  '/etc/nsswitch.conf': 'passwd: files\ngroup: files\nhosts: files\n',
  '/etc/keepalived/keepalived.conf': keepalivedConf,
  '/etc/nagios/nrpe.cfg': `log_file=/run/nrpe/log
pid_file=/run/nrpe/pid
server_address=127.0.0.1
nrpe_user=nrpe
nrpe_group=nrpe
allowed_hosts=127.0.0.1
include_dir=/etc/nrpe.d/
`,
}

/** Copies the libraries of these programs from this host. */
export async function copyLibraries(root: string, ...programs: readonly string[]): Promise<void> {
  const { stdout } = await run('ldd', programs)
  const libraries = new Set<string>(stdout.match(/\/\S+(?= \()/g))
  await run('cp', ['--parents', '--dereference', ...libraries, root])
}

/** Copies these programs from this host, with their libraries. */
export async function copyPrograms(root: string, ...programs: readonly string[]): Promise<void> {
  mkdirSync(root, { recursive: true })
  await run('cp', ['--parents', '--dereference', ...programs, root])
  await copyLibraries(root, ...programs)
}

/** Gives a root the files and users of a Red Hat director, and the NRPE of this host. */
export async function layOutDirector(root: string): Promise<void> {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
  await run('install', ['-d', join(root, 'etc/nrpe.d')])
  await run('install', ['-d', '-o', '997', join(root, 'run/nrpe')])
  await copyPrograms(root, '/usr/sbin/nrpe', '/usr/bin/id', '/usr/bin/env')
}

export function startAgent(host: Host): Promise<Daemon> {
  const log: string = host.path('/run/nrpe/log')
  return startDaemon([...host.enter, 'nrpe', '-c', '/etc/nagios/nrpe.cfg', '-f'], {
    folder: dirname(host.path('')),
    ready: () => (existsSync(log) && readFileSync(log, 'utf8').includes('Listening for') ? true : undefined),
  })
}
