import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { registry } from '../../lib/cluster/registry.ts'
import { root } from '../build/bundle.ts'
import { program } from '../build/output.ts'
import { renderCopyright } from './copyright.ts'
import { packageName } from './release.ts'
import { renderShellFiles, type ShellFiles } from './shell-files.ts'

/** A file in a package. */
export type Item =
  | { readonly text: string | Buffer }
  | { readonly copyOf: string }
  | { readonly linkTo: string }

/** The files of a package, by their path. */
export type Content = ReadonlyMap<string, Item>

/** Where a family of distributions has its files. */
export interface Places {
  readonly plugins: string
  /** The command definitions that its nagios.cfg includes. */
  readonly nagios: string
  readonly zsh: string
  readonly units: string
  readonly licence: string
}

export const docs = `/usr/share/doc/${packageName}`
const unit = `${program}@.service`
export const checks = Object.keys(registry)

export function readText(path: string): string {
  return readFileSync(join(root, path), 'utf8')
}

/**
 * The pages of the manual, as `files` of package.json lists them. They keep their paths, so that the links between them work.
 * Of the pages for developers, it only has those that a released `lvs-checks docs` has listed.
 */
export function listPages(): [string, Item][] {
  const { files } = JSON.parse(readText('package.json')) as { files: string[] }
  const patterns = files.filter(pattern => /^README|^docs\/(?!man)/.test(pattern))
  const paths = globSync(patterns, { cwd: root }).sort()
  return paths.map(path => [path, { text: readFileSync(join(root, path)) }])
}

/** The files that each installed package has. */
export async function listContent(binary: string, places: Places): Promise<Map<string, Item>> {
  const { man, completion }: ShellFiles = await renderShellFiles()
  const { plugins, nagios, zsh, units, licence } = places
  const bash = '/usr/share/bash-completion/completions'
  const icinga = '/usr/share/icinga2/include/plugins-contrib.d'
  const content = new Map<string, Item>([
    [`${plugins}/${program}`, { copyOf: binary }],
    [`${nagios}/lvs.cfg`, { text: readText('nagios-cfg/nagios/commands.cfg') }],
    [`${icinga}/lvs.conf`, { text: readText('nagios-cfg/icinga2/lvs-commands.conf') }],
    [`${bash}/${program}`, { text: completion['lvs-checks.bash'] }],
    [`${zsh}/_${program}`, { text: completion['_lvs-checks'] }],
    [`${docs}/examples/nrpe.cfg`, { text: readText('nagios-cfg/nrpe/lvs.cfg') }],
    [`${docs}/examples/sudoers`, { text: readText('nagios-cfg/sudoers.d/nagios-plugins-lvs') }],
    [`${units}/${unit}`, { text: readText(`packaging/systemd/${unit}`) }],
    [`/usr/lib/tmpfiles.d/${program}.conf`, { text: readText(`packaging/systemd/${program}.conf`) }],
    [licence, { text: renderCopyright() }],
  ])
  for (const path of globSync('ansible/**/*.{yml,j2}', { cwd: join(root, 'packaging') }).sort())
    content.set(`${docs}/examples/${path}`, { text: readText(`packaging/${path}`) })
  for (const path of globSync('{icinga-director,without-binary}/*', { cwd: join(root, 'nagios-cfg') }).sort())
    content.set(`${docs}/examples/${path}`, { text: readText(`nagios-cfg/${path}`) })
  for (const name of checks) {
    content.set(`${plugins}/${name}`, { linkTo: program })
    // bash looks for a file with the name of the command.
    content.set(`${bash}/${name}`, { linkTo: program })
  }
  for (const [path, item] of listPages()) content.set(`${docs}/${path}`, item)
  for (const name of [program, ...checks]) {
    // Hints name the checks without a folder.
    content.set(`/usr/bin/${name}`, { linkTo: `${plugins.replace('/usr', '..')}/${program}` })
  }
  for (const [name, text] of man) content.set(`/usr/share/man/man1/${name}.gz`, { text: compress(text) })
  return content
}

/** Compresses like `gzip -9n`: without the time, so the same text always becomes the same bytes. */
export function compress(text: string): Buffer {
  return gzipSync(text, { level: 9 })
}
