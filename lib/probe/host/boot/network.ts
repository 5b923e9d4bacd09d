import { posix } from 'node:path'
import { networkFolders } from '../../../core/systems.ts'
import {
  connectionFields,
  listStanzas,
  parseConnections,
  parseNetworkd,
} from '../../../parsers/host/boot/network-files.ts'
import { type Line, listLines } from '../../../parsers/host/boot/script.ts'
import type { BootFiles } from './files.ts'
import type { Obstacle, Source } from './source.ts'
import type { Services } from './units.ts'

const profileFolder = '/etc/NetworkManager/system-connections'
const ifcfgFiles: readonly string[] = [
  '/etc/sysconfig/network',
  ...['ifcfg', 'route', 'route6'].map(each => `/etc/sysconfig/network-scripts/${each}-*`),
]
const ignored = /(?:~|\.(?:bak|old|orig|rpm\w+|dpkg-\w+))$/
const mostProfiles = 100

/** The settings of ifupdown, ifcfg, systemd-networkd, netplan and NetworkManager. */
export async function readNetworkSources(files: BootFiles, services: Services): Promise<Source[]> {
  // netplan starts it without enabling it.
  const hasNetplan: boolean = (await files.list(networkFolders.netplan)).length > 0
  const networkd = hasNetplan ? undefined : (await services.explain('systemd-networkd.service'))?.obstacle
  const ofNetworkd: string[] = ['/etc/systemd/network/*.network', '/etc/systemd/network/*.netdev']
  for (const folder of await files.expand('/etc/systemd/network/*.d')) ofNetworkd.push(`${folder}/*.conf`)
  const profiles = await askNetworkManager(files, services)
  const scripts = await services.explain('network.service')
  // NetworkManager shows the ifcfg files that it uses. It ignores others, such as ifcfg-lo:0.
  const usesIfcfg: boolean = profiles === undefined || scripts !== undefined
  return [
    ...(await readIfupdown(files, services)),
    ...(await readAll(ofNetworkd, files, () => networkd)),
    ...(await readNetplan(files)),
    ...(await readAll(usesIfcfg ? ifcfgFiles : [], files, (path, lines) => {
      // An alias such as lo:0 starts with its interface.
      const manual = findManual(path.includes(':') ? /^ONPARENT=no/i : /^ONBOOT=no/i, 'ifcfg')(path, lines)
      return manual ?? (profiles === undefined ? undefined : scripts?.obstacle)
    })),
    ...(profiles ??
      (await readAll([`${profileFolder}/*`], files, findManual(/^autoconnect=false/, 'NetworkManager')))),
  ]
}

function findManual(
  setting: RegExp,
  detail: string,
): (path: string, lines: readonly Line[]) => Obstacle | undefined {
  return (name, lines) =>
    lines.some(({ text }) => setting.test(text)) ? { reason: 'not automatic', name, detail } : undefined
}

async function readAll(
  patterns: readonly string[],
  files: BootFiles,
  findObstacle: (path: string, lines: readonly Line[]) => Obstacle | undefined,
): Promise<Source[]> {
  const sources: Source[] = []
  for (const pattern of patterns)
    for (const path of await files.expand(pattern, 'network')) {
      const text = ignored.test(path) ? undefined : await files.read(path, 'network')
      const lines: Line[] = listLines(text ?? '', path)
      if (lines.length > 0) sources.push({ kind: 'network', lines, obstacle: findObstacle(path, lines) })
    }
  return sources
}

async function readIfupdown(files: BootFiles, services: Services): Promise<Source[]> {
  const paths = new Set([`${networkFolders.ifupdown}/interfaces`])
  let lines: Line[] = []
  for (const path of paths) {
    const own: Line[] = listLines((await files.read(path, 'network')) ?? '', path)
    lines = lines.concat(own)
    for (const { text } of own) {
      const [, isFolder, name] = /^source(-directory)? (\S+)/.exec(text) ?? []
      if (name === undefined) continue
      const pattern: string = posix.resolve(posix.dirname(path), name, isFolder ? '*' : '')
      for (const each of await files.expand(pattern, 'network'))
        if (!isFolder || /\/[\w-]+$/.test(each)) paths.add(each)
    }
  }
  const stopped = (await services.explain('networking.service'))?.obstacle
  return listStanzas(lines).map(({ name, lines: own, isAutomatic }) => ({
    kind: 'network',
    lines: own,
    obstacle: isAutomatic ? stopped : { reason: 'not automatic', name, detail: 'ifupdown' },
  }))
}

/** Usually only root may read the files of netplan. But systemd-networkd shows what it has taken from them. */
async function readNetplan(files: BootFiles): Promise<Source[]> {
  const sources: Source[] = await readAll([`${networkFolders.netplan}/*.yaml`], files, () => undefined)
  const closed: string[] = [...files.unread.keys()].filter(path => path.startsWith(networkFolders.netplan))
  if (closed.length === 0) return sources
  const lines = parseNetworkd((await ask('networkctl', ['--json=short', 'list'], files)) ?? '')
  if (!lines?.length) return sources
  for (const path of closed) files.unread.delete(path)
  return [...sources, { kind: 'network', lines }]
}

/** Only root may read the files of NetworkManager, but every user may ask it. undefined if it does not answer. */
async function askNetworkManager(files: BootFiles, services: Services): Promise<Source[] | undefined> {
  const service = await services.explain('NetworkManager.service')
  if (service === undefined) return []
  const listed = await ask('nmcli', ['-t', '-e', 'no', '-f', connectionFields, 'connection', 'show'], files)
  if (listed === undefined) return service.obstacle === undefined ? undefined : []
  const fields =
    'connection.interface-name,ipv4.addresses,ipv4.gateway,ipv4.routes,ipv6.addresses,ipv6.gateway,ipv6.routes'
  const sources: Source[] = []
  const profiles = parseConnections(listed)
  if (profiles.length > mostProfiles) files.noteExcess('network', mostProfiles, 'profiles of NetworkManager')
  for (const { uuid, isAutomatic, file } of profiles.slice(0, mostProfiles)) {
    const shown = await ask('nmcli', ['-e', 'no', '-g', fields, 'connection', 'show', uuid], files)
    if (shown === undefined) return undefined
    sources.push({
      kind: 'network',
      lines: shown.split(/[\n,]/).map(text => ({ text, place: file })),
      obstacle: isAutomatic ? service.obstacle : { reason: 'not automatic', name: uuid, detail: 'nmcli' },
    })
  }
  return sources
}

async function ask(
  program: string,
  argv: readonly string[],
  { probes, deadline }: BootFiles,
): Promise<string | undefined> {
  const answer = await probes.command(program, argv, deadline)
  return answer.ok && answer.value.exitCode === 0 && !answer.value.cut ? answer.value.stdout : undefined
}
