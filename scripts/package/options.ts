import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { findProgram } from '../../lib/host/probes/programs/command.ts'
import { type Architecture, BuildProblem } from '../build/node-runtime.ts'
import type { Release } from './release.ts'

/** One package to make. */
export interface PackageOptions {
  readonly release: Release
  readonly arch: Architecture
  /** The built program for this processor. */
  readonly binary: string
  /** Compress quickly instead of well. */
  readonly fast: boolean
  /** An empty folder for this package. */
  readonly work: string
  /** The folder of finished packages. */
  readonly output: string
}

/** Runs a program that makes packages. The same release always gives the same bytes. */
export async function pack(program: string, argv: readonly string[], release: Release): Promise<void> {
  const path = findProgram(program)
  if (path === undefined) throw new BuildProblem(`${program} is not installed, see CONTRIBUTING.md`)
  const env = {
    PATH: '/usr/sbin:/usr/bin:/sbin:/bin',
    LC_ALL: 'C',
    // xz searches hundreds of megabytes at random. With huge pages it needs a quarter less time, and writes the same bytes.
    GLIBC_TUNABLES: 'glibc.malloc.hugetlb=1',
    SOURCE_DATE_EPOCH: String(release.date.getTime() / 1000),
  }
  await promisify(execFile)(path, argv, { env })
}
