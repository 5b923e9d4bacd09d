import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../build/bundle.ts'

export const packageName = 'nagios-plugins-lvs'
/** The project has no address for mail. */
export const maintainer = 'nagios-plugins-lvs authors'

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
