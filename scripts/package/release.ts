import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../build/bundle.ts'
import { type Architecture, machines } from '../build/node-runtime.ts'

export const packageName = 'nagios-plugins-lvs'
/** The project has no address for mail. */
export const maintainer = 'nagios-plugins-lvs authors'

/** The names that Debian uses. */
export const debianArchitectures = { x64: 'amd64', arm64: 'arm64' } as const

export const formats = ['deb', 'rpm', 'tar'] as const
export type Format = (typeof formats)[number]

/** The file name of each package. */
export function namePackages(version: string, arch: Architecture): Record<Format, string> {
  return {
    deb: `${packageName}_${version}-1_${debianArchitectures[arch]}.deb`,
    rpm: `${packageName}-${version}-1.${machines[arch]}.rpm`,
    tar: `${packageName}-${version}-linux-${arch}.tar.xz`,
  }
}

/** The release that this folder contains. */
export interface Release {
  readonly version: string
  readonly date: Date
}

export function readRelease(): Release {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string }
  return { version, date: new Date(1000 * Number(process.env.SOURCE_DATE_EPOCH ?? timeOfCommit())) }
}

function timeOfCommit(): string {
  return execFileSync('git', ['log', '-1', '--format=%ct'], { cwd: root, encoding: 'utf8' })
}
