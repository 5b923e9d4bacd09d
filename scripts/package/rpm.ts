import { join } from 'node:path'
import { root } from '../build/bundle.ts'
import { machines } from '../build/node-runtime.ts'
import { docs, listContent, type Places, readText } from './content.ts'
import { type Order, pack } from './order.ts'
import { maintainer, packageName } from './release.ts'
import { stage } from './stage.ts'

const places: Places = {
  plugins: '/usr/lib64/nagios/plugins',
  nagios: '/etc/nagios/conf.d',
  zsh: '/usr/share/zsh/site-functions',
  units: '/usr/lib/systemd/system',
  licence: `/usr/share/licenses/${packageName}/LICENSE`,
}

/** Makes a package for Red Hat, Fedora and their relatives, and returns its name. */
export async function makeRpm({ binary, arch, release, fast, work, output }: Order): Promise<string> {
  const tree = join(work, 'tree')
  const content = listContent(binary, places)
  content.set(`${docs}/CHANGELOG.md`, { text: readText('CHANGELOG.md') })
  stage(content, tree)
  const [weekday = '', day, month, year] = release.date.toUTCString().split(/,? /)
  const macros = {
    _topdir: join(work, 'rpmbuild'),
    _rpmdir: output,
    _build_name_fmt: '%%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm',
    tree,
    maintainer,
    payload: fast ? 'w1.gzdio' : 'w6T2.xzdio',
    release_version: release.version,
    release_date: [weekday, month, day, year].join(' '),
  }
  const defines = Object.entries(macros).flatMap(([name, value]) => ['--define', `${name} ${value}`])
  const spec = join(root, 'packaging/rpm/nagios-plugins-lvs.spec')
  await pack('rpmbuild', ['-bb', '--target', `${machines[arch]}-linux`, ...defines, spec], release)
  return `${packageName}-${release.version}-1.${machines[arch]}.rpm`
}
