/** A directory that stands in for a director, with the script lvs-copy. */
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { findProgram } from '../../../lib/host/probes/programs/command.ts'
import { type Run, runProgram } from '../../support/binary.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'

export const project: string = fileURLToPath(new URL('../../..', import.meta.url))
export const scripts: string = join(project, 'nagios-cfg/without-binary')
export const savedTable: string = join(project, 'test/fixtures/drift/running/proc.txt')

/** Each awk of this machine. BusyBox acts as the program that its link names. */
export const awks: readonly string[] = ['mawk', 'gawk', 'original-awk', 'busybox'].flatMap(
  name => findProgram(name) ?? [],
)

export interface Settings {
  /** The path of keepalived.conf. Default: that in the directory. */
  readonly config?: string
  readonly table?: string
  readonly id?: string
  readonly version?: string
  readonly awk?: string | undefined
}

export interface Director extends TemporaryDirectory {
  /** The path of the script. */
  readonly script: string
  run(): Promise<Run>
}

/** Edits the settings at the top of the script, as an administrator would. */
export function makeDirector(files: Readonly<Record<string, string>>, settings: Settings = {}): Director {
  const folder: TemporaryDirectory = makeDirectory()
  const { config = join(folder.path, 'keepalived.conf'), table = savedTable, id = 'd1' } = settings
  const { version = '2.2.7', awk = awks[0] ?? 'awk' } = settings
  const bin: string = join(folder.path, 'bin')
  mkdirSync(bin)
  symlinkSync(awk, join(bin, 'awk'))
  folder.write('bin/keepalived', `#!/bin/sh\necho 'Keepalived v${version} (01/16,2022)' >&2\n`, 0o755)
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder.path, name)), { recursive: true })
    folder.write(name, text.replaceAll('DIRECTORY', folder.path))
  }
  const text: string = readFileSync(join(scripts, 'lvs-copy'), 'utf8')
    .replace(/^config=.*/m, `config='${config}'`)
    .replace(/^config_id=$/m, `config_id=${id}`)
    .replace(/^table=.*/m, `table=${table}`)
    .replace(/^PATH=/m, `PATH=${bin}:`)
  const script: string = folder.write('lvs-copy', text, 0o755)
  return { ...folder, script, run: () => runProgram(['sh', script]) }
}

/** The configuration in the output of the script. */
export function extractConfig({ stdout }: Run): string {
  return [...stdout.matchAll(/^config (.*\n)/gm)].map(([, line]) => line).join('')
}
