import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { systems } from '../../lib/host/system/systems.ts'
import { root } from '../build/bundle.ts'
import { machines } from '../build/node-runtime.ts'
import { type Content, docs, listContent, type Places, readText } from './content.ts'
import { type PackageOptions, pack } from './options.ts'
import { maintainer, namePackages, packageName } from './release.ts'
import { stage } from './stage.ts'

const { plugins, nagios } = systems.redhat
const licences = `/usr/share/licenses/${packageName}`
const places: Places = {
  plugins,
  nagios: nagios.folder,
  zsh: '/usr/share/zsh/site-functions',
  units: '/usr/lib/systemd/system',
  licence: `${licences}/LICENSE`,
}
const aboutInclude = `# Nagios reads this file only if ${nagios.main} has the line cfg_dir=${nagios.folder}\n`

/** Makes a package for Red Hat, Fedora and their relatives, and returns its name. */
export async function makeRpm({
  binary,
  arch,
  release,
  fast,
  work,
  output,
}: PackageOptions): Promise<string> {
  const tree = join(work, 'tree')
  const content = await listContent(binary, places)
  content.set(`${docs}/CHANGELOG.md`, { text: readText('CHANGELOG.md') })
  content.set(`${nagios.folder}/lvs.cfg`, { text: aboutInclude + readText('nagios-cfg/nagios/commands.cfg') })
  stage(content, tree)
  const fileList: string = join(work, 'files')
  writeFileSync(fileList, listFiles(content))
  const [weekday = '', day, month, year] = release.date.toUTCString().split(/,? /)
  const macros = {
    _topdir: join(work, 'rpmbuild'),
    _rpmdir: output,
    _build_name_fmt: '%%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm',
    tree,
    file_list: fileList,
    deb_scripts: join(root, 'packaging/deb'),
    maintainer,
    payload: fast ? 'w1.gzdio' : 'w6T2.xzdio',
    release_version: release.version,
    release_date: [weekday, month, day, year].join(' '),
  }
  const defines = Object.entries(macros).flatMap(([name, value]) => ['--define', `${name} ${value}`])
  const spec = join(root, 'packaging/rpm/nagios-plugins-lvs.spec')
  await pack('rpmbuild', ['-bb', '--target', `${machines[arch]}-linux`, ...defines, spec], release)
  return namePackages(release.version, arch).rpm
}

/**
 * The section %files. rpm refuses two packages that own a folder with different modes, so this package owns only the
 * folders with its name. All others belong to Nagios, Icinga 2 and the shells.
 */
function listFiles(content: Content): string {
  const isOwn = (path: string): boolean =>
    [docs, licences].some(directory => path.startsWith(`${directory}/`))
  const others: readonly string[] = [...content.keys()].filter(path => !isOwn(path))
  return [
    '%defattr(-,root,root)',
    ...others.map(path => `${path.startsWith('/etc/') ? '%config(noreplace) ' : ''}"${path}"`),
    `%doc ${docs}`,
    `%license ${licences}`,
    '',
  ].join('\n')
}
