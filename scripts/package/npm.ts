/** Writes the files that the package for npm needs beside the program. packaging/npm/prepare calls it. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { machine } from 'node:os'
import { join } from 'node:path'
import { root } from '../build/bundle.ts'
import { renderCopyright } from './copyright.ts'
import { renderShellFiles, type ShellFiles } from './shell-files.ts'

/** Removes the older files, because npm packs the whole folder. */
function replaceDirectory(directory: string, files: Iterable<readonly [name: string, text: string]>): void {
  rmSync(join(root, directory), { recursive: true, force: true })
  mkdirSync(join(root, directory))
  for (const [name, text] of files) writeFileSync(join(root, directory, name), text)
}

const { man, completion }: ShellFiles = await renderShellFiles()
replaceDirectory('docs/man', man)
replaceDirectory('nagios-cfg/completion', Object.entries(completion))
writeFileSync(join(root, 'dist/LICENSE'), renderCopyright())
writeFileSync(join(root, 'dist/MACHINE'), `${machine()}\n`)
