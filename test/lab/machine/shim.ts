import { execFile } from 'node:child_process'
import { createHash, randomUUID } from 'node:crypto'
import { existsSync, readFileSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { findProgram } from '../../../lib/host/probes/programs/command.ts'
import { buildFolder, built } from './build.ts'
import { scripts } from './programs.ts'

const compilers = { gcc: ['-O2', '-fPIC', '-fno-builtin'], cc: ['-O2', '-fPIC'], tcc: ['-nostdlib'] }

/** Compiles a library for LD_PRELOAD, and returns its path. */
export function compileShim(name: 'ptrace' | 'fork' | 'clock' | 'lose'): Promise<string> {
  return compile(name, '.so', ['-shared'])
}

/** Compiles a program with the libraries of the guest, and returns its path. */
export function compileProgram(name: 'server' | 'handshakes'): Promise<string> {
  const libraries = [
    'usr/lib/x86_64-linux-gnu/libssl.so.3',
    'usr/lib/x86_64-linux-gnu/libcrypto.so.3',
    'lib/x86_64-linux-gnu/libc.so.6',
  ]
  return compile(name, '', ['-nostdlib', ...libraries.map(each => join(built.root, each))])
}

/**
 * Compiles a file in guest/, unless this has been done before.
 * @throws an error if this machine has no compiler
 */
async function compile(name: string, extension: string, words: readonly string[]): Promise<string> {
  const source = join(scripts, `${name}.c`)
  const hash = createHash('sha256').update(readFileSync(source)).digest('hex').slice(0, 8)
  const compiled = join(buildFolder, `${name}-${hash}${extension}`)
  if (existsSync(compiled)) return compiled
  const found = Object.entries(compilers).find(([compiler]) => findProgram(compiler) !== undefined)
  if (found === undefined) throw new Error('the lab needs a C compiler: apt-get install tcc')
  const [compiler, flags] = found
  const output = `${compiled}.${randomUUID()}`
  await promisify(execFile)(compiler, [...flags, '-o', output, source, ...words])
  renameSync(output, compiled)
  return compiled
}
