import { parseNrpeConfig } from '../../../../lib/cluster/agent/nrpe-config.ts'
import { renderAgentFiles } from '../../../../lib/cluster/commands/objects/write/agent-commands.ts'
import { nrpeLine } from '../../../../lib/objects/write/escape.ts'
import { quoteWord, splitWords } from '../../../../lib/plugin/text/shell-word.ts'
import type { Run } from '../../../support/binary.ts'
import { checks, planOf, siteOf, sourceOf } from '../../../support/plan.ts'
import { plugins } from '../../machine/guest.ts'
import { type Cluster, shell, write } from './cluster.ts'
import { directorConfig } from './config.ts'
import { addressOf, type DirectorName, directors, type HostName, markPort, vips } from './network.ts'
import type { Watch } from './watches.ts'

const realServers = ['r1', 'r2', 'r3', 'r4', 'n1'] as const
const page =
  '{ check: http, options: { url: /, string: [Welcome], warning: "3.5", critical: "6", timeout: "7" } }'
export const pages: readonly string[] = [
  ...[80, 8080, 8000, 8081, 8082].map(port => `${vips.web}:${port}`),
  ...[80, 8081, 8082].map(port => `[${vips.web6}]:${port}`),
]

/** A site file, and the generated files of its agents by their hosts. */
interface LabSite {
  readonly yaml: string
  readonly agentFiles: ReadonlyMap<string, string>
  readonly withAgent: readonly HostName[]
}

/** The site file has the time that a guest needs. A guest has no sudo for the packet filter. */
export function makeSite(
  configOf: (name: DirectorName) => string,
  servers: readonly HostName[],
  sections: string,
): LabSite {
  const addressesOf = (name: HostName) =>
    [addressOf(name), addressOf(name, 6)].filter(address =>
      configOf('d1').includes(`real_server ${address} `),
    )
  const yaml = `cluster: shop
monitoring: [${addressOf('m')}]
firewall: false
nrpe: { port: 5667, timeout: 60, plugins: ${plugins} }
directors:
${directors.map(name => `  - { name: ${name}, address: ${addressOf(name)} }`).join('\n')}
real-servers:
${servers.map(name => `  ${name}: ${JSON.stringify(addressesOf(name))}`).join('\n')}
${sections}host-check: { timeout: "15" }
options:
  check_lvs_director: { timeout: "30", no-ping: true }
  check_ipvs_drift: { timeout: "30" }
  check_keepalived_config: { timeout: "30" }
  check_lvs_realserver: { timeout: "30" }
  check_vip_conflict: { timeout: "30" }
`
  const sources = directors.map(name => sourceOf(configOf(name), { name, address: addressOf(name) }))
  const agentFiles = renderAgentFiles(planOf(sources, yaml), siteOf(yaml), checks)
  return { yaml, agentFiles, withAgent: [...directors, ...servers] }
}

/** It has the limits of the watches. Like them, it does not ask the echo: name-servers.ts does. */
const usualSite: LabSite = makeSite(
  directorConfig,
  realServers,
  `vips:
  ${vips.gateway}: { ping: false }
  "${vips.gateway6}": { ping: false }
services:
${pages.map(key => `  "${key}": ${page}`).join('\n')}
  "${vips.web}:443":
    check: https
    options: { hostname: www.example.com, ca-cert: /run/lvs/ca.pem, certificate: "30,14", string: [Welcome] }
  "${vips.web}:53/udp": { check: none }
  fwmark 1: { address: ${vips.mark}, port: ${markPort} }
  fwmark 2 IPv6: { address: "${vips.mark6}", port: ${markPort} }
`,
)

export const siteYaml: string = usualSite.yaml

/** What a scene needs beyond the site file. */
export interface Extras {
  /** Checks with options that nobody sets by default, such as --role. */
  readonly watches: readonly Watch[]
  /** Their agents may read the packet filter. The guest has no sudo, so they run as root. */
  readonly privileged: readonly HostName[]
  /** For directors with another keepalived.conf. */
  readonly site?: LabSite
}

/**
 * `binary`: NRPE starts the built program on each host, which takes a guest half a minute in all. `agent`: the same checks run in
 * the agents of the lab, and NRPE only delivers their answers.
 */
export type As = 'binary' | 'agent'

/** The generated command of each host, with the calls of a scene. */
function commandOf(name: string, { watches, site = usualSite }: Extras, command = 'lvs_status'): string[] {
  const line = parseNrpeConfig(site.agentFiles.get(name) ?? '').commands[command] ?? ''
  return [...splitWords(line), ...callsOn(name, watches)]
}

const describe = ['--agent', '--describe']
const prepared = new WeakSet<Cluster>()

/** Writes the site file, and starts a real NRPE on each director and real server. With `binary`, a cluster serves only one scene. */
export async function setUp(cluster: Cluster, extras: Extras, as: As): Promise<void> {
  if (prepared.has(cluster)) return
  prepared.add(cluster)
  const { yaml, agentFiles, withAgent } = extras.site ?? usualSite
  const routes = `ip route add 198.51.100.0/24 via ${vips.web}\nip route add 2001:db8:1::/64 via ${vips.web6}\n`
  await cluster.hosts.m.shell(
    `mkdir /run/site\ninstall -d -m 1777 /var/cache/lvs-checks\n${write('/run/site/shop.yaml', yaml)}${routes}`,
  )
  const start = (name: HostName) => {
    const asRoot = extras.privileged.includes(name)
      ? ['/run/setpriv', '--reuid=0', '--regid=0', '--clear-groups']
      : []
    const wordsOf = (command: string) =>
      as === 'agent'
        ? ['cat', `/lab/${name}.answer`]
        : [...asRoot, ...gently, ...commandOf(name, extras, command)]
    // --save and --html ask a director with this command.
    const history = agentFiles.get(name)?.includes('command[lvs_history]') ? ['lvs_history'] : []
    const commands = ['lvs_status', ...history].map(each => `command[${each}]=${nrpeLine(wordsOf(each))}\n`)
    const describing =
      as === 'agent'
        ? ['cat', `/lab/${name}.description`]
        : [...gently, `${plugins}/check_lvs_cluster`, ...describe]
    const config = `server_port=5667
pid_file=/tmp/nrpe.pid
nrpe_user=nobody
nrpe_group=nogroup
disable_syslog=1
allowed_hosts=${addressOf('m')}
command[lvs_describe]=${nrpeLine(describing)}
${commands.join('')}`
    return cluster.hosts[name].shell(`install -m 4755 /usr/bin/setpriv /run/setpriv
${write('/run/nrpe.cfg', config)}nrpe -c /run/nrpe.cfg -f >/var/log/nrpe.log 2>&1 &
until grep -q ':1623 .* 0A ' /proc/net/tcp; do sleep 0.2; done`)
  }
  await Promise.all(withAgent.map(start))
}

/** A monitoring host has seen the healthy cluster before each fault. */
export async function learnCluster(cluster: Cluster, as: As): Promise<void> {
  if (as === 'agent') await prepareDescriptions(cluster)
  await cluster.hosts.m.agent.check('check_lvs_cluster', ['--site', '/run/site/shop.yaml', '--configuration'])
}

async function prepareDescriptions({ guest, hosts }: Cluster): Promise<void> {
  const lines = await Promise.all(
    directors.map(async name => {
      const { stdout } = await hosts[name].agent.check('check_lvs_cluster', describe)
      return `printf %s ${quoteWord(stdout)} >/lab/${name}.description\n`
    }),
  )
  await shell(guest, 'lab', lines.join(''))
}

/** keepalived and the services need the only processor first. guest/fork.c explains the library. */
export const gently = ['/usr/bin/nice', '-n', '15', 'env', 'LD_PRELOAD=/share/fork.so']

function callsOn(host: string, watches: readonly Watch[]): string[] {
  return watches.flatMap(({ on, check, argv }) =>
    on === host ? ['--call', [check, ...argv].map(quoteWord).join(' ')] : [],
  )
}

const snapshotFile = '/var/cache/lvs-checks/look.json'

/** Runs `lvs-checks status --save` for the whole cluster, as nobody on the monitoring host. Returns the text of the look. */
export async function saveSnapshot(cluster: Cluster, extras: Extras, as: As): Promise<string> {
  const { m } = cluster.hosts
  const words = [
    '--site',
    '/run/site/shop.yaml',
    '-t',
    '70',
    '--save',
    snapshotFile,
    ...callsOn('m', extras.watches),
  ]
  const [nice = '', ...rest] = gently
  if (as === 'agent') {
    await prepareDescriptions(cluster)
    await prepareAnswers(cluster, extras)
  }
  const run = await (as === 'agent'
    ? m.agent.check('status', words)
    : m.check(nice, [...rest, `${plugins}/lvs-checks`, 'status', ...words]))
  const saved = await m.check('/bin/sh', ['-c', `cat ${snapshotFile} && rm ${snapshotFile}`])
  if (saved.stdout === '') throw new Error(`lvs-checks status has saved nothing: ${run.stdout}${run.stderr}`)
  return saved.stdout
}

/** The text of the built `lvs-checks status` on the monitoring host. The other hosts answer from their agents. */
export async function showStatus(cluster: Cluster, extras: Extras): Promise<string> {
  await prepareDescriptions(cluster)
  await prepareAnswers(cluster, extras)
  const [nice = '', ...words] = [...gently, `${plugins}/lvs-checks`, 'status']
  return (await cluster.hosts.m.check(nice, [...words, '--site', '/run/site/shop.yaml', '-t', '70'])).stdout
}

/** Runs the checks of each host, and leaves their answer for its NRPE. */
async function prepareAnswers({ guest, hosts }: Cluster, extras: Extras): Promise<void> {
  const ask = async (name: HostName) => {
    const words = commandOf(name, extras).slice(1)
    const run = extras.privileged.includes(name)
      ? hosts[name].root.check('/lab/node', ['/share/agent.js', 'check_lvs_cluster', ...words])
      : hosts[name].agent.check('check_lvs_cluster', words)
    return `printf %s ${quoteWord(expectJson(await run))} >/lab/${name}.answer\n`
  }
  const lines = await Promise.all((extras.site ?? usualSite).withAgent.map(ask))
  await shell(guest, 'lab', lines.join(''))
}

function expectJson({ stdout, stderr }: Run): string {
  if (!stdout.startsWith('{')) throw new Error(`expected JSON, but got: ${stdout}${stderr}`)
  return stdout
}
