import { networkFolders } from '../../../core/systems.ts'
import { type Line, listLines, startsService } from '../../../parsers/host/boot/script.ts'
import type { Deadline } from '../../deadline.ts'
import type { Probes } from '../../probes.ts'
import { BootFiles } from './files.ts'
import { readNetworkSources } from './network.ts'
import { localFolders, Scripts } from './scripts.ts'
import type { Obstacle, Source } from './source.ts'
import { type KernelFiles, readKernelFiles } from './sysctl.ts'
import { Services, type Unit } from './units.ts'

/** What a host does at boot, as far as this user can read it. */
export interface Boot extends KernelFiles {
  readonly sources: readonly Source[]
  /** Those of them that run without keepalived. */
  readonly beforeKeepalived: readonly Source[]
  readonly services: Services
  readonly files: BootFiles
}

/** What the caller knows about the host. */
export interface Known {
  /** Commands that keepalived runs. */
  readonly commands: readonly Line[]
  /** Scripts that may be meant for the boot. */
  readonly scripts: readonly string[]
}

/** The files that a service reads although its command does not name them. */
const ruleFiles: Readonly<Record<string, readonly string[]>> = {
  nftables: ['/etc/nftables.conf', '/etc/sysconfig/nftables.conf', '/etc/nftables/*.nft'],
  'netfilter-persistent': ['/etc/iptables/rules.v4', '/etc/iptables/rules.v6'],
  iptables: ['/etc/sysconfig/iptables'],
  ip6tables: ['/etc/sysconfig/ip6tables'],
  firewalld: ['/etc/firewalld/direct.xml', '/etc/firewalld/zones/*.xml', '/etc/firewalld/policies/*.xml'],
  ufw: ['/etc/ufw/before.rules', '/etc/ufw/before6.rules', '/etc/ufw/after.rules', '/etc/ufw/sysctl.conf'],
  ferm: ['/etc/ferm/ferm.conf', '/etc/ferm/ferm.d/*'],
  ipvsadm: ['/etc/ipvsadm.rules', '/etc/sysconfig/ipvsadm'],
}

/** Programs that the start of an interface or of the host runs. */
const hooks: readonly string[] = [
  '/etc/rc.local',
  '/etc/local.d/*.start',
  `${networkFolders.ifupdown}/if-up.d/*`,
  `${networkFolders.ifupdown}/if-pre-up.d/*`,
  '/etc/NetworkManager/dispatcher.d/*',
  '/etc/networkd-dispatcher/routable.d/*',
  '/etc/sysconfig/modules/*.modules',
  '/sbin/ifup-local',
]

/** A VIP script is short. */
const mostLocal = { files: 300, bytes: 16_000 }

export async function readBoot(known: Known, probes: Probes, deadline: Deadline): Promise<Boot> {
  const files = new BootFiles(probes, deadline)
  const services: Services = await Services.read(files)
  const scripts = new Scripts(files)
  for (const source of await readNetworkSources(files, services)) await scripts.addLines(source, 'caller')
  for (const unit of services.started.values()) await addUnit(unit, undefined, scripts)
  for (const [path, isEnabled] of services.initScripts) if (isEnabled) await scripts.addScript(path, 'kernel')
  for (const pattern of hooks)
    for (const path of await files.expand(pattern, 'scripts')) await scripts.addScript(path, 'kernel')
  await addCronJobs(files, services, scripts)
  const beforeKeepalived: Source[] = [...scripts.sources]
  await scripts.addLines({ kind: 'script', lines: known.commands }, 'caller')
  await addDormant(known, files, services, scripts)
  const sources: Source[] = [...scripts.sources, ...(await readRuleFiles(files, services))]
  return {
    sources,
    beforeKeepalived,
    services,
    files,
    ...(await readKernelFiles(files, services.hasSystemd)),
  }
}

/** The line of a running script that starts this service. */
export function findStart(service: string, sources: readonly Source[]): Line | undefined {
  return sources
    .values()
    .flatMap(({ obstacle, lines }) => (obstacle === undefined ? lines : []))
    .find(line => startsService(line, service))
}

async function addUnit(
  { script, path }: Unit,
  obstacle: Obstacle | undefined,
  scripts: Scripts,
): Promise<void> {
  const lines: Line[] = listLines(script, path).map(({ text }) => ({ text, place: path }))
  if (lines.length > 0) await scripts.addLines({ kind: 'script', lines, obstacle }, 'kernel')
}

async function addCronJobs(files: BootFiles, services: Services, scripts: Scripts): Promise<void> {
  const service = (await services.explain('cron.service')) ?? (await services.explain('crond.service'))
  if (service === undefined) return
  const shared: string[] = ['/etc/crontab', ...(await files.expand('/etc/cron.d/*', 'cron'))]
  for (const path of [...shared, '/var/spool/cron/crontabs/root', '/var/spool/cron/root']) {
    // A folder that this user cannot enter would hide the other system's file too.
    if (path.endsWith('/cron/root') && (await files.list('/var/spool/cron')).includes('crontabs')) continue
    const job: RegExp = shared.includes(path) ? /^@reboot \S+ (.*)/ : /^@reboot (.*)/
    const lines: Line[] = listLines((await files.read(path, 'cron')) ?? '', path).flatMap(
      ({ text, place }) => {
        const command = job.exec(text)?.[1]
        return command === undefined ? [] : { text: command, place }
      },
    )
    await scripts.addLines({ kind: 'script', lines, obstacle: service.obstacle }, 'caller')
  }
}

/** Units and scripts that no boot starts. They show what somebody has started by hand. */
async function addDormant(
  known: Known,
  files: BootFiles,
  services: Services,
  scripts: Scripts,
): Promise<void> {
  for (const name of await services.listNames(['/etc/systemd/system'])) {
    const [unit, obstacle] = [await services.load(name), (await services.explain(name))?.obstacle]
    if (unit !== undefined && obstacle !== undefined)
      await addUnit(unit, findStart(name, scripts.sources) ? undefined : obstacle, scripts)
  }
  for (const name of services.initScripts.keys().filter(path => !scripts.has(path))) {
    const isCalled = findStart(name.slice('/etc/init.d/'.length), scripts.sources) !== undefined
    await scripts.addScript(name, 'kernel', isCalled ? undefined : { reason: 'init script disabled', name })
  }
  const local = await Promise.all(localFolders.map(folder => files.expand(`${folder}/*`)))
  for (const name of [...known.scripts, ...local.flat().slice(0, mostLocal.files)]) {
    const about = scripts.has(name) ? undefined : await files.probes.describeFile(name)
    if (about?.ok && about.value.size <= mostLocal.bytes)
      await scripts.addScript(name, 'caller', { reason: 'not called', name })
  }
}

async function readRuleFiles(files: BootFiles, services: Services): Promise<Source[]> {
  const sources: Source[] = []
  for (const [name, patterns] of Object.entries(ruleFiles)) {
    const service = await services.explain(`${name}.service`)
    if (service === undefined) continue
    const topic = service.obstacle === undefined ? 'firewall' : undefined
    for (const pattern of patterns)
      for (const path of await files.expand(pattern, topic)) {
        const lines: Line[] = listLines((await files.read(path, topic)) ?? '', path)
        sources.push({ kind: 'script', lines, obstacle: service.obstacle })
      }
  }
  return sources
}
