import { createHash } from 'node:crypto'
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Content, compress, docs, listContent, type Places, readText } from './content.ts'
import { type PackageOptions, pack } from './options.ts'
import { debianArchitectures, maintainer, namePackages, packageName, type Release } from './release.ts'
import { stage } from './stage.ts'

const places: Places = {
  plugins: '/usr/lib/nagios/plugins',
  nagios: '/etc/nagios-plugins/config',
  zsh: '/usr/share/zsh/vendor-completions',
  units: '/lib/systemd/system',
  licence: `${docs}/copyright`,
}
/** Bytes that users have to download at most. A test demands it before each release, but it must not stop the build of a user. */
export const largestDeb = 34e6

/** Makes a package for Debian, Ubuntu and their relatives, and returns its name. */
export async function makeDeb({
  binary,
  arch,
  release,
  fast,
  work,
  output,
}: PackageOptions): Promise<string> {
  const version = `${release.version}-1`
  const architecture = debianArchitectures[arch]
  const content = await listContent(binary, places)
  content.set(`${docs}/changelog.gz`, { text: compress(readText('CHANGELOG.md')) })
  content.set(`${docs}/changelog.Debian.gz`, { text: compress(renderChangelog(version, release)) })
  const overrides = readText('packaging/deb/lintian-overrides')
  content.set(`/usr/share/lintian/overrides/${packageName}`, { text: overrides })
  stage(content, work)
  writeControl(content, work, { version, architecture, maintainer })
  const name = namePackages(release.version, arch).deb
  const compression = fast ? ['-Zgzip', '-z1'] : ['-Znone', '--no-uniform-compression']
  await pack('dpkg-deb', [...compression, '--root-owner-group', '--build', work, join(output, name)], release)
  if (!fast) await compressData(join(output, name), { arch, release, work })
  return name
}

/**
 * dpkg-deb cannot use the filter of xz for x86 code, which saves 3 %, but every dpkg reads it. That for arm64 needs xz 5.4.
 * The usual level of xz exceeds the limit of the size.
 */
async function compressData(
  deb: string,
  order: Pick<PackageOptions, 'arch' | 'release' | 'work'>,
): Promise<void> {
  const { arch, release, work } = order
  const data: string = join(work, 'data.tar')
  await pack('ar', ['x', `--output=${work}`, deb, 'data.tar'], release)
  await pack(
    'xz',
    [...(arch === 'x64' ? ['--x86'] : []), '--lzma2=preset=9,nice=273', '--threads=1', data],
    release,
  )
  await pack('ar', ['dD', deb, 'data.tar'], release)
  await pack('ar', ['qSD', deb, `${data}.xz`], release)
}

function renderChangelog(version: string, release: Release): string {
  return `${packageName} (${version}) stable; urgency=medium

  * Release ${release.version}. changelog.gz lists the changes.

 -- ${maintainer} <>  ${release.date.toUTCString().replace('GMT', '+0000')}
`
}

/** Writes the files that describe the package to dpkg. */
function writeControl(content: Content, tree: string, values: Readonly<Record<string, string>>): void {
  const paths = [...content].filter(([, item]) => !('linkTo' in item)).map(([path]) => path)
  const files = paths.map(path => ({ path, bytes: readFileSync(join(tree, path)) }))
  const size = Math.ceil(files.reduce((sum, { bytes }) => sum + bytes.length, 0) / 1024)
  const known: Readonly<Record<string, string>> = { ...values, size: String(size) }
  const control = readText('packaging/deb/control').replace(
    /\$\{(\w+)\}/g,
    (_, key: string) => known[key] ?? '',
  )
  const sums = files.map(({ path, bytes }) => {
    return `${createHash('md5').update(bytes).digest('hex')}  ${path.slice(1)}\n`
  })
  // dpkg asks before it replaces one of these files, if the administrator has changed it.
  const config = paths.filter(path => path.startsWith('/etc/')).map(path => `${path}\n`)
  mkdirSync(join(tree, 'DEBIAN'))
  writeFileSync(join(tree, 'DEBIAN/control'), control)
  writeFileSync(join(tree, 'DEBIAN/md5sums'), sums.join(''))
  writeFileSync(join(tree, 'DEBIAN/conffiles'), config.join(''))
  for (const name of ['preinst', 'postinst', 'prerm', 'postrm']) {
    writeFileSync(join(tree, 'DEBIAN', name), readText(`packaging/deb/${name}`))
    chmodSync(join(tree, 'DEBIAN', name), 0o755)
  }
}
