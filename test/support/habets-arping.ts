import { execFile } from 'node:child_process'
import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { buildFolder } from '../lab/machine/build.ts'

const directory = join(buildFolder, 'habets-arping')

/** The arping of Thomas Habets. Its package conflicts with the arping of iputils, so it is only unpacked. */
export const habetsArping: string = join(directory, 'usr/sbin/arping')

export async function downloadHabetsArping(): Promise<void> {
  rmSync(directory, { recursive: true, force: true })
  mkdirSync(directory, { recursive: true })
  const script = 'apt-get -qq -o APT::Sandbox::User=root download arping && dpkg-deb --extract arping_*.deb .'
  await promisify(execFile)('sh', ['-c', script], { cwd: directory })
}
