/** Old C and C++ libraries from conda-forge, and a way to run the built program with them. */
import { execFile } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { findProgram } from '../../lib/host/probes/programs/command.ts'
import { buildFolder } from '../lab/machine/build.ts'
import type { Host } from './hosts/host.ts'

/** The versions of glibc in Red Hat 7, 8 and 9, each with the GCC whose libraries go with it. Red Hat 7 has an older GCC. */
const gccOfGlibc = { '2.17': '8.5.0', '2.28': '8.5.0', '2.34': '11.4.0' } as const
export type OldGlibc = keyof typeof gccOfGlibc

const directory: string = join(buildFolder, 'old-glibc')
const usualLoader: string = '/lib64/ld-linux-x86-64.so.2'
export const oldLoader: string = '/lib64/ld-old.so'

function locateLibraries(glibc: OldGlibc): string {
  return join(directory, `${glibc}-gcc-${gccOfGlibc[glibc]}`)
}

function listMissing(): OldGlibc[] {
  return (Object.keys(gccOfGlibc) as OldGlibc[]).filter(glibc => !existsSync(locateLibraries(glibc)))
}

export function hasOldGlibc(): boolean {
  return listMissing().length === 0
}

export async function downloadOldGlibc(): Promise<void> {
  if (findProgram('micromamba') === undefined) throw new Error('micromamba is not installed')
  const script = `rm -rf "$0.new"
    micromamba create -q -y -p "$0.new/conda" --override-channels -c conda-forge --no-deps \\
      "sysroot_linux-64=$1" "libstdcxx-ng=$2" "libgcc-ng=$2"
    cd "$0.new"
    cp -a conda/*/sysroot/lib64/*.so* conda/lib/libstdc++.so.* conda/lib/libgcc_s.so.* conda/lib/libatomic.so.* .
    mv ".$3" ".$4"
    rm -r conda
    chmod -R a+rX,go-w .
    mv "$0.new" "$0"`
  const names: string[] = [usualLoader, oldLoader].map(path => path.replace('/lib64', ''))
  for (const glibc of listMissing())
    await promisify(execFile)('sh', [
      '-ec',
      script,
      locateLibraries(glibc),
      glibc,
      gccOfGlibc[glibc],
      ...names,
    ])
}

/**
 * Copies a program, and changes only the name of its loader. Unlike a variable or a call of the loader, this also applies
 * when the program starts itself again, and never to its other children.
 */
export function copyWithOldLoader(program: string, copy: string): void {
  const bytes: Buffer = readFileSync(program)
  // The name follows the program headers.
  const at: number = bytes.subarray(0, 65_536).indexOf(`${usualLoader}\0`)
  if (at < 0) throw new Error(`${program} does not use ${usualLoader}`)
  bytes.write(oldLoader.padEnd(usualLoader.length, '\0'), at)
  writeFileSync(copy, bytes, { mode: 0o755 })
}

/**
 * Adds the old libraries to /lib64 of a host that has its own /etc. The old loader only searches there, and that of Debian
 * never does. Both would read the cache of ldconfig first, so this removes it.
 */
export async function installOldGlibc(host: Host, glibc: OldGlibc): Promise<void> {
  await host.shell(`rm /etc/ld.so.cache
    mount -t overlay overlay -o 'lowerdir=${locateLibraries(glibc)}:/lib64/' /lib64/`)
}
