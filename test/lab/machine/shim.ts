import { execFile } from 'node:child_process'
import { createHash, randomUUID } from 'node:crypto'
import { existsSync, readFileSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { findProgram } from '../../../lib/probe/programs/command.ts'
import { buildFolder } from './build.ts'
import { scripts } from './programs.ts'

const compilers = { gcc: ['-O2', '-fPIC', '-fno-builtin'], cc: ['-O2', '-fPIC'], tcc: ['-nostdlib'] }

/**
 * Compiles a library for LD_PRELOAD from a file in guest/, unless this has been done before. Returns its path.
 * @throws an error if this machine has no compiler
 */
export async function compileShim(name: 'ptrace' | 'fork' | 'clock'): Promise<string> {
  const source = join(scripts, `${name}.c`)
  const hash = createHash('sha256').update(readFileSync(source)).digest('hex').slice(0, 8)
  const library = join(buildFolder, `${name}-${hash}.so`)
  if (existsSync(library)) return library
  const found = Object.entries(compilers).find(([compiler]) => findProgram(compiler) !== undefined)
  if (found === undefined) throw new Error('the lab needs a C compiler: apt-get install tcc')
  const [compiler, flags] = found
  const output = `${library}.${randomUUID()}`
  await promisify(execFile)(compiler, [...flags, '-shared', '-o', output, source])
  renameSync(output, library)
  return library
}
