import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { buildFolder } from '../lab/machine/build.ts'

/** These packages are only unpacked: their installation would start daemons, and replace the mail server of this machine. */
const packages: readonly string[] = [
  ...['mariadb-server-core', 'mariadb-client-core', 'postgresql-15', 'redis-server', 'redis-tools'],
  ...['postfix', 'fail2ban'],
]

export const librariesOfBackends: readonly string[] = [
  ...['libaio1', 'libnuma1', 'liburing2', 'libedit2', 'libncurses6', 'libpq5', 'libxml2', 'libicu72'],
  ...['libjemalloc2', 'liblzf1', 'libdb5.3', 'libnsl2', 'libsasl2-2', 'netbase', 'python3'],
]

export const backendDirectory: string = join(buildFolder, 'back-ends')
const stamp: string = join(backendDirectory, 'complete')

export function hasBackends(): boolean {
  return existsSync(stamp) && readFileSync(stamp, 'utf8') === packages.join(' ')
}

export async function downloadBackends(): Promise<void> {
  rmSync(backendDirectory, { recursive: true, force: true })
  mkdirSync(backendDirectory, { recursive: true })
  const script = `apt-get -qq -o APT::Sandbox::User=root download ${packages.join(' ')}
    for each in *.deb; do dpkg-deb --extract "$each" .; rm "$each"; done`
  await promisify(execFile)('sh', ['-ec', script], { cwd: backendDirectory })
  writeFileSync(stamp, packages.join(' '))
}
