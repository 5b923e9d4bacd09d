import { execFile } from 'node:child_process'
import { globSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { release } from '../../../scripts/bench/footprint/release.ts'
import { root } from '../../../scripts/build/bundle.ts'

const cache: string = join(root, 'node_modules/.cache/release-package', release.commit)

/** It uses today's libraries. Node.js runs no TypeScript below node_modules, so the source needs another folder. */
const build: string = `[ ! -d done ] || exit 0
source=$(mktemp -d); trap 'rm -rf "$source"' EXIT
git -C "$PROJECT" archive ${release.commit} | tar -x -C "$source"
ln -s "$PROJECT/node_modules" "$source/node_modules"
export SOURCE_DATE_EPOCH=$(git -C "$PROJECT" log -1 --format=%ct ${release.commit})
"$NODE" "$source/scripts/package.ts" --to new --format deb --arch ${process.arch} --fast
mv new done`

/** Returns the path of the .deb of the release. The first call builds it from git. */
export async function makeReleasePackage(): Promise<string> {
  mkdirSync(cache, { recursive: true })
  await promisify(execFile)('flock', ['.', 'sh', '-ec', build], {
    cwd: cache,
    env: { ...process.env, PROJECT: root, NODE: process.execPath },
  })
  const [deb = ''] = globSync(join(cache, 'done/*.deb'))
  return deb
}
