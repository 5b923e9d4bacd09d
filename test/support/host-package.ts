import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { globSync, mkdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { hashSources } from '../../scripts/build/sources.ts'
import { hostRoot, hostRootStamp } from './host-root.ts'

/** Our package for the booted hosts. */
export interface HostPackage {
  readonly deb: string
  /** The files that dpkg adds to the shared root, or changes there, when it installs the package. */
  readonly layer: string
}

const project: string = fileURLToPath(new URL('../..', import.meta.url))
const cache: string = join(project, 'node_modules/.cache/host-package')

/** The package contains these files besides the program. */
const packaged: readonly string[] = ['{packaging,nagios-cfg,docs/man,scripts/package}/**', 'CHANGELOG.md']

const install = `[ ! -d "$KEY" ] || exit 0
rm -rf ./*
mkdir new memory
"$NODE" "$PROJECT/scripts/package.ts" --to new --format deb --arch ${process.arch} --fast
mount -t tmpfs none memory
mkdir memory/upper memory/work memory/root
mount -t overlay -o "lowerdir=$ROOT,upperdir=memory/upper,workdir=memory/work" overlay memory/root
mount --rbind /dev memory/root/dev
mount --bind new memory/root/mnt
chroot memory/root sh -c 'dpkg --install /mnt/*.deb'
cp -a memory/upper new/layer
mv new "$KEY"`

let made: Promise<HostPackage> | undefined

/** Builds and installs the package once for all test files, and again only if its content has changed. */
export function makeHostPackage(): Promise<HostPackage> {
  made ??= make()
  return made
}

async function make(): Promise<HostPackage> {
  const key: string = hashInputs()
  mkdirSync(cache, { recursive: true })
  await promisify(execFile)('flock', ['.', 'unshare', '--mount', 'sh', '-ec', install], {
    cwd: cache,
    env: { ...process.env, KEY: key, NODE: process.execPath, PROJECT: project, ROOT: hostRoot },
  })
  const [deb = ''] = globSync('*.deb', { cwd: join(cache, key) })
  return { deb: join(cache, key, deb), layer: join(cache, key, 'layer') }
}

function hashInputs(): string {
  const hash = createHash('sha256').update(`${hashSources(project)} ${statSync(hostRootStamp).mtimeMs}`)
  for (const name of globSync(packaged, { cwd: project }).sort()) {
    const path: string = join(project, name)
    if (statSync(path).isFile()) hash.update(name).update(readFileSync(path))
  }
  return hash.digest('hex').slice(0, 16)
}
