import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { replacedParts, root } from '../build/bundle.ts'

interface Locked {
  readonly version: string
  readonly license?: string
  readonly link?: boolean
  readonly dev?: boolean
}

/** They have their own authors. */
const partsOfUndici = { 'node_modules/undici/lib/web/fetch': 'MIT', 'node_modules/undici/lib/milo': 'ISC' }

/** Libraries need these packages, but the program does not contain them. */
const absent = [...Object.keys(replacedParts), 'is-property', 'safer-buffer', '@types/node', 'undici-types']

/** A package from npm whose code is in the program. */
export interface Library {
  readonly name: string
  readonly version: string
  readonly license: string
  /** Its directory, relative to the project. */
  readonly path: string
}

/** The libraries in the program, without Node.js. A test compares them with the inputs of the bundler. */
export function listLibraries(): Library[] {
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')) as {
    packages: Readonly<Record<string, Locked>>
  }
  return Object.entries(packages)
    .filter(([path, { link, dev }]) => path.includes('node_modules/') && !link && !dev)
    .map(([path, { version, license = 'other' }]) => {
      return { name: path.replace(/.*node_modules\//, ''), version, license, path }
    })
    .filter(({ name }) => !absent.includes(name) && !name.startsWith('node-linux-'))
}

/** The licences of this project and of everything that its program contains, in Debian's machine-readable format. */
export function renderCopyright(): string {
  return [
    'Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/\n',
    describe('*', 'MIT', '.'),
    ...listLibraries().map(({ path, license }) => describe(`${path}/*`, license, path)),
    ...Object.entries(partsOfUndici).map(([path, license]) => describe(`${path}/*`, license, path)),
    describe('node_modules/node-linux-*', 'Node.js', `node_modules/node-linux-${process.arch}`),
  ].join('\n')
}

/** @param folder contains the text of the licence */
function describe(files: string, licence: string, directory: string): string {
  const text = readLicence(join(root, directory)).trim()
  const [, owner = 'the authors'] = /^copyright (?:\(c\) )?(.+)/im.exec(text) ?? []
  const lines = text.split('\n').map(line => ` ${line.trimEnd() || '.'}\n`)
  return `Files: ${files}\nCopyright: ${owner}\nLicense: ${licence}\n${lines.join('')}`
}

/** Some packages have it at the end of their README. */
function readLicence(directory: string): string {
  const name = readdirSync(directory).find(each => /^(?:un)?license/i.test(each))
  if (name !== undefined) return readFileSync(join(directory, name), 'utf8')
  const [, text] = readFileSync(join(directory, 'README.md'), 'utf8').split(/^## license$/im)
  if (text === undefined) throw new Error(`${directory} has no file with its licence`)
  return text
}
