/** A copy of the usual root of the booted hosts, with more packages. */
import { execFile } from 'node:child_process'
import { copyFileSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { hasHostRoot, hostRootOf, hostRootStampOf, makeHostRoot } from './host-root.ts'
import { enterRoot, runApt } from './root-template.ts'
import type { System } from './systems.ts'

const run = promisify(execFile)

export interface ExtendedRoot {
  readonly system: System
  readonly path: string
  /** The names of the additional packages. */
  readonly installed: readonly string[]
  /** A script that runs in the root after the installation. */
  readonly finish: string
}

const stampOf = ({ path }: ExtendedRoot): string => `${path}.recipe`

const describeRecipe = ({ system, installed, finish }: ExtendedRoot): string =>
  JSON.stringify({ base: readFileSync(hostRootStampOf(system), 'utf8'), installed, finish })

export function hasExtendedRoot(root: ExtendedRoot): boolean {
  const stamp: string = stampOf(root)
  return hasHostRoot(root.system) && existsSync(stamp) && readFileSync(stamp, 'utf8') === describeRecipe(root)
}

export async function makeExtendedRoot(root: ExtendedRoot): Promise<void> {
  const { system, path, installed, finish } = root
  if (!hasHostRoot(system)) await makeHostRoot(system)
  const partial: string = `${path}.new`
  rmSync(partial, { recursive: true, force: true })
  await run('cp', ['-a', '--reflink=auto', hostRootOf(system), partial])
  // Without this file, a package could start its daemon on this machine.
  writeFileSync(join(partial, 'usr/sbin/policy-rc.d'), '#!/bin/sh\nexit 101\n', { mode: 0o755 })
  // The usual root has no name server, and only shortened lists.
  copyFileSync('/etc/resolv.conf', join(partial, 'etc/resolv.conf'))
  await run('find', [join(partial, 'var/lib/apt/lists'), '-type', 'f', '-delete'])
  await runApt(partial, 'update')
  await runApt(partial, 'install', '--no-install-recommends', ...installed)
  const [command = '', ...argv] = [...enterRoot(partial), 'sh', '-ec', finish]
  await run(command, argv)
  for (const each of [stampOf(root), path]) rmSync(each, { recursive: true, force: true })
  renameSync(partial, path)
  writeFileSync(stampOf(root), describeRecipe(root))
}
