import { execFile } from 'node:child_process'
import { globSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { root } from '../../../scripts/build/bundle.ts'

const commits = {
  '0.12.0': 'aaa410be',
  '0.13.0': '0ee1efb7',
  '0.14.0': 'b9033d31',
} as const

export type Release = keyof typeof commits

/** It uses today's Node.js and libraries, but its own workspaces. Node.js runs no TypeScript below node_modules, so the source needs another folder. */
const build: string = `[ ! -d done ] || exit 0
source=$(mktemp -d); trap 'rm -rf "$source"' EXIT
git -C "$PROJECT" archive "$COMMIT" | tar -x -C "$source"
mkdir "$source/node_modules"
ln -s "$PROJECT"/node_modules/* "$source/node_modules"
rm "$source/node_modules/@lvs"; cp -a "$PROJECT/node_modules/@lvs" "$source/node_modules"
find "$source/lib" "$source/packaging" -name package.json -exec sed -i -E 's/("node-linux-.*": )".*"/\\1"${process.versions.node}"/' {} +
export SOURCE_DATE_EPOCH=$(git -C "$PROJECT" log -1 --format=%ct "$COMMIT")
"$NODE" "$source/scripts/package.ts" --to new --format deb --arch ${process.arch} --fast
mv new done`

/** Returns the path of the .deb of a release. The first call builds it from git. */
export async function makeReleasePackage(release: Release): Promise<string> {
  const commit: string = commits[release]
  const cache: string = join(root, 'node_modules/.cache/release-package', commit)
  mkdirSync(cache, { recursive: true })
  await promisify(execFile)('flock', ['.', 'sh', '-ec', build], {
    cwd: cache,
    env: { ...process.env, COMMIT: commit, PROJECT: root, NODE: process.execPath },
  })
  const [deb = ''] = globSync(join(cache, 'done/*.deb'))
  return deb
}
