import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { globSync, mkdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { hashSources } from '../../scripts/build/sources.ts'
import { hostRootOf } from './host-root.ts'
import { defaultSystem, type System } from './systems.ts'

/** Our package for the booted hosts. */
export interface HostPackage {
  readonly deb: string
  /** The files that dpkg adds to the shared root, or changes there, when it installs the package. */
  readonly layer: string
}

const project: string = fileURLToPath(new URL('../..', import.meta.url))
const cache: string = join(project, 'node_modules/.cache/host-package')

/** The package contains these files besides the program. */
const packaged: readonly string[] = [
  '{packaging,nagios-cfg,scripts/generate,scripts/package}/**',
  'CHANGELOG.md',
]

/** All roots share the .deb. Each has its own layer. */
const install = `if [ ! -d "$KEY" ]; then
  rm -rf ./*
  mkdir new
  "$NODE" "$PROJECT/scripts/package.ts" --to new --format deb --arch ${process.arch} --fast
  mv new "$KEY"
fi
cd "$KEY"
[ ! -d "$LAYER" ] || exit 0
rm -rf memory new
mkdir memory
mount -t tmpfs none memory
mkdir memory/upper memory/work memory/root
mount -t overlay -o "lowerdir=$ROOT,upperdir=memory/upper,workdir=memory/work" overlay memory/root
mount --rbind /dev memory/root/dev
mount --bind . memory/root/mnt
chroot memory/root sh -c 'dpkg --install /mnt/*.deb'
cp -a memory/upper new
mv new "$LAYER"`

const made = new Map<string, Promise<HostPackage>>()

/** Builds and installs the package once for all test files, and again only if its content has changed. */
export function makeHostPackage(
  system: System = defaultSystem,
  root: string = hostRootOf(system),
): Promise<HostPackage> {
  const hostPackage: Promise<HostPackage> = made.get(root) ?? make(system, root)
  made.set(root, hostPackage)
  return hostPackage
}

async function make(system: System, root: string): Promise<HostPackage> {
  const key: string = hashInputs()
  const layer: string = `${system}-${statSync(`${root}.recipe`).mtimeMs}`
  const settings = {
    KEY: key,
    LAYER: layer,
    NODE: process.execPath,
    PROJECT: project,
    ROOT: root,
  }
  mkdirSync(cache, { recursive: true })
  await promisify(execFile)('flock', ['.', 'unshare', '--mount', 'sh', '-ec', install], {
    cwd: cache,
    env: { ...process.env, ...settings },
  })
  const [deb = ''] = globSync('*.deb', { cwd: join(cache, key) })
  return { deb: join(cache, key, deb), layer: join(cache, key, layer) }
}

function hashInputs(): string {
  const hash = createHash('sha256').update(hashSources(project))
  for (const name of globSync(packaged, { cwd: project }).sort()) {
    const path: string = join(project, name)
    if (statSync(path).isFile()) hash.update(name).update(readFileSync(path))
  }
  return hash.digest('hex').slice(0, 16)
}
