import { execFile } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { root } from '../build/bundle.ts'

/** The targets compare with this release. */
export const release = { version: '0.13.0', commit: '0ee1efb7' } as const

const run = promisify(execFile)
const cache: string = join(root, 'node_modules/.cache/footprint', release.version)

/** It uses today's libraries. Node.js runs no TypeScript below node_modules, so the source needs another folder. */
const build: string = `source=$(mktemp -d); trap 'rm -rf "$source"' EXIT
git -C "$PROJECT" archive ${release.commit} | tar -x -C "$source"
ln -s "$PROJECT/node_modules" "$source/node_modules"
"$NODE" "$source/scripts/build.ts" --quiet
mv "$source/dist/lvs-checks" lvs-checks`

/**
 * Returns a folder with the program of the release, at its path on a host. It is on the disk, as today's program is.
 * @param given a built program; without one, the first call builds it from git
 */
export async function makeReleaseLayer(given: string | undefined): Promise<string> {
  const program: string = given ?? join(cache, 'lvs-checks')
  const layer: string = join(cache, 'layer')
  const copy: string = join(layer, 'usr/lib/nagios/plugins/lvs-checks')
  mkdirSync(dirname(copy), { recursive: true, mode: 0o755 })
  if (given === undefined && !existsSync(program))
    await run('sh', ['-ec', build], {
      cwd: cache,
      env: { ...process.env, PROJECT: root, NODE: process.execPath },
    })
  copyFileSync(program, copy)
  // The exit code of --version is not 0 in each release.
  const { stdout } = await run('sh', ['-c', '"$0" --version || true', copy])
  if (!stdout.split(/\s/).includes(release.version))
    throw new Error(`${program} is not release ${release.version}: it prints ${stdout.trim()}`)
  return layer
}
