import { readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { root } from '../build/bundle.ts'
import { program } from '../build/output.ts'
import { checks, type Item, listPages, readText } from './content.ts'
import { renderCopyright } from './copyright.ts'
import { type PackageOptions, pack } from './options.ts'
import { namePackages } from './release.ts'
import { renderShellFiles, type ShellFiles } from './shell-files.ts'
import { stage } from './stage.ts'

/** Makes an archive for all other distributions, and returns its name. */
export async function makeTar({
  binary,
  arch,
  release,
  fast,
  work,
  output,
}: PackageOptions): Promise<string> {
  const name: string = namePackages(release.version, arch).tar
  const directory: string = basename(name, '.tar.xz')
  const content = new Map<string, Item>([
    [program, { copyOf: binary }],
    ['README', { text: readText('packaging/tar/README') }],
    ['LICENSE', { text: renderCopyright() }],
    ['CHANGELOG.md', { text: readText('CHANGELOG.md') }],
  ])
  for (const name of checks) content.set(name, { linkTo: program })
  for (const [path, item] of listPages()) content.set(path, item)
  const { man, completion }: ShellFiles = await renderShellFiles()
  for (const [name, text] of man) content.set(`man/${name}`, { text })
  for (const [name, text] of Object.entries(completion)) content.set(`completion/${name}`, { text })
  const copyDirectory = (from: string, to: string) => {
    for (const name of readdirSync(join(root, from)))
      content.set(`${to}/${name}`, { text: readText(`${from}/${name}`) })
  }
  copyDirectory('packaging/systemd', 'systemd')
  for (const name of ['icinga2', 'icinga-director', 'nagios', 'nrpe', 'sudoers.d', 'without-binary'])
    copyDirectory(`nagios-cfg/${name}`, name)
  stage(content, join(work, directory))
  const words = [
    ...['--create', '--file', join(output, name), `--use-compress-program=xz -T2 ${fast ? '-0' : '-6'}`],
    ...['--sort=name', '--owner=root:0', '--group=root:0', `--mtime=${release.date.toISOString()}`],
    ...['--directory', work, directory],
  ]
  await pack('tar', words, release)
  return name
}
