import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { renderLine } from '../../core/render.ts'
import { exitCodes } from '../../core/state.ts'
import { quote } from '../../core/text.ts'
import type { Result } from '../../runtime/run.ts'

/** The places of the manual, by the way of installing. The nearest one belongs to this version of the program. */
export function listManualFolders(program: string): string[] {
  return [
    // The unpacked archive.
    join(dirname(program), 'docs'),
    // npm, and a checkout.
    join(dirname(program), '../docs'),
    // The .deb and the .rpm.
    '/usr/share/doc/nagios-plugins-lvs/docs',
  ]
}

/** `lvs-checks docs [PAGE]`: prints a page of the installed manual, or lists the pages. */
export function showDocs(words: readonly string[], folders = listManualFolders(process.execPath)): Result {
  const [word, ...rest] = words
  if (rest.length > 0) return refuse('docs accepts one page: lvs-checks docs PAGE')
  const folder = folders.find(each => existsSync(join(each, 'site.schema.json')))
  if (folder === undefined) return refuse(`the manual is not installed, expected in ${folders.join(' or ')}`)
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(file => /\.(?:md|json|txt)$/.test(file))
    .sort()
  if (word === undefined) return { exitCode: 0, stdout: renderList(folder, files) }
  if (word === '--help' || word === '-h')
    return { exitCode: exitCodes.UNKNOWN, stdout: renderList(folder, files) }
  // A link in a page works too: `site-file.md#red-hat`.
  const page = word.replace(/#.*/, '')
  const file = files.find(each => each === page || nameOf(each) === page)
  if (file === undefined) return refuse(`unknown page ${quote(word)}, list the pages with: lvs-checks docs`)
  return { exitCode: 0, stdout: readFileSync(join(folder, file), 'utf8') }
}

function renderList(folder: string, files: readonly string[]): string {
  const pages = files.filter(file => !file.includes('/')).map(file => `  ${nameOf(file)}\n`)
  return `The manual is in ${folder}. To print a page: lvs-checks docs PAGE\n\n${pages.join('')}`
}

function nameOf(file: string): string {
  return file.replace(/\.(?:md|json|txt)$/, '')
}

function refuse(text: string): Result {
  return { exitCode: exitCodes.UNKNOWN, stdout: renderLine('LVS', 'UNKNOWN', text) }
}
