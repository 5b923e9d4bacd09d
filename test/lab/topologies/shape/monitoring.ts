/** Sets the monitoring up as the guide does, and asks it. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseNrpeConfig } from '../../../../lib/cluster/agent/nrpe-config.ts'
import { helperWorkerUser } from '../../../../lib/host/system/privileged-helper.ts'
import { splitWords } from '../../../../lib/plugin/text/shell-word.ts'
import type { PublishedFinding } from '../../../support/published.ts'
import type { Answer, User } from '../../runner/recordings.ts'
import { shell, write } from '../lvs/cluster.ts'
import { configFile } from '../lvs/network.ts'
import { type Cluster, readServers } from './cluster.ts'
import { findAddress, findMonitor, listHosts, type Shape } from './shape.ts'

/** `nrpe`: the site file of `init`, and agents that run as nagios. `ssh`: only the names of the directors, as root. */
export type Way = 'nrpe' | 'ssh'

const readShipped = (file: string): string =>
  readFileSync(join(import.meta.dirname, '../../../../nagios-cfg', file), 'utf8')

const commands: Readonly<Record<string, string>> = parseNrpeConfig(readShipped('nrpe/lvs.cfg')).commands

/** The commands of lvs.cfg that print the result of a check. The others answer the monitoring host. */
function listCommands(shape: Shape, host: string): string[] {
  const roles = shape.hosts[host]?.roles ?? []
  return Object.keys(commands)
    .filter(name => name.startsWith('check_'))
    .filter(name => roles.includes(name === 'check_lvs_realserver' ? 'real server' : 'director'))
    .filter(name => name !== 'check_keepalived_config' || !shape.hosts[host]?.lacksKeepalived)
}

/** The watches on the directors and real servers. Each is a command of lvs.cfg: `web1: check_lvs_realserver`. */
export function listAgentWatches(shape: Shape): string[] {
  return listHosts(shape, 'director', 'real server').flatMap(host =>
    listCommands(shape, host).map(command => `${host}: ${command}`),
  )
}

/** On the monitoring host, a watch is a whole call. */
export function listWatches(shape: Shape): string[] {
  return [...listAgentWatches(shape), ...shape.fromOutside.map(call => `${findMonitor(shape)}: ${call}`)]
}

/** The edits of lvs.cfg for real servers with rules, for a standby that a script sets up, and for a director without keepalived. */
function fitLine({ hosts, assumedRule, isSetUpAtFailover }: Shape, host: string, line: string): string {
  if (assumedRule !== undefined && /check_lvs_realserver --config/.test(line))
    return `${line} --assume-rule ${assumedRule}`
  // `objects nrpe` writes the options of the site file into such a call.
  const isServer: boolean = hosts[host]?.roles.includes('real server') === true
  const isOfAgent: boolean = /--agent -t \d+(?: --since \S+)?$/.test(line)
  if (assumedRule !== undefined && isServer && isOfAgent)
    return `${line} --call 'check_lvs_realserver --config ${configFile} --assume-rule ${assumedRule}'`
  if (isSetUpAtFailover && isOfAgent) return `${line} --call 'check_lvs_director${declaration}'`
  return hosts[host]?.lacksKeepalived ? `${line.replace(/ --config \S+/, '')} --no-keepalived` : line
}

/** Root logs in everywhere. NRPE runs as nagios, with the privileged helper. The guest has no useradd for its reader. All hosts share these files. */
const users: string = `echo nagios:x:102:102::/:/bin/sh >>/etc/passwd
echo nagios:x:102: >>/etc/group
echo ${helperWorkerUser}:x:103:103::/:/usr/sbin/nologin >>/etc/passwd
echo ${helperWorkerUser}:x:103: >>/etc/group
echo /bin/bash >/etc/shells
chown -R 0:0 ~
mkdir -p -m 700 ~/.ssh /etc/dropbear
ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519
cp ~/.ssh/id_ed25519.pub ~/.ssh/authorized_keys
dropbearkey -t ed25519 -f /etc/dropbear/dropbear_ed25519_host_key
echo "* $(dropbearkey -y -f /etc/dropbear/dropbear_ed25519_host_key | grep ^ssh-)" >~/.ssh/known_hosts
`

const siteFile: string = '/etc/lvs-checks/shop.yaml'

/** The only edit of the site file: the agents of all hosts share one slow processor. */
const timeLimits: string = `nrpe: { timeout: 60 }
host-check: { timeout: "15" }
options:
  check_lvs_director: { timeout: "30" }
  check_ipvs_drift: { timeout: "30" }
  check_keepalived_config: { timeout: "30" }
  check_lvs_realserver: { timeout: "30" }
  check_vip_conflict: { timeout: "30" }`

/** This is enough for the way `ssh`. */
export async function allowLogins({ shape, guest, host }: Cluster): Promise<void> {
  await shell(guest, 'lab', users)
  await Promise.all(listHosts(shape, 'director', 'real server').map(name => host(name).shell('dropbear')))
}

/** Runs `init` and `objects nrpe`, and starts the agents with the generated files. Returns the site file. */
export async function setUpMonitoring(cluster: Cluster): Promise<string> {
  const { shape, host } = cluster
  const monitor: string = findMonitor(shape)
  const agents: string[] = listHosts(shape, 'director', 'real server')
  await allowLogins(cluster)
  const written: string = await host(monitor).shell(
    `lvs-checks init ${listHosts(shape, 'director').join(' ')} --ssh --nrpe --cluster shop >&2
cat ${siteFile}
${shape.isSetUpAtFailover ? `grep -q '^# set-up-at' ${siteFile}; sed -i 's/^# set-up-at/set-up-at/' ${siteFile}` : ''}
echo '${timeLimits}' >>${siteFile}
mkdir -p /lab/agents
lvs-checks objects nrpe --site ${siteFile} --ssh -o /lab/agents >&2`,
    300,
  )
  const startAgent = (name: string): Promise<string> => {
    const settings: string = `pid_file=/tmp/nrpe.pid
nrpe_user=nagios
nrpe_group=nagios
disable_syslog=1
allowed_hosts=${findAddress(shape, monitor)}
include=/run/lvs.cfg
`
    // The file of a real server has its address as its name, unless `init` has found a name.
    return host(
      name,
    ).shell(`cat /lab/agents/${name}.cfg /lab/agents/${findAddress(shape, name)}.cfg >/run/lvs.cfg || :
mount -t tmpfs -o mode=755 none /var/cache
lvs-checks door --open --user nagios
${write('/run/nrpe.cfg', settings)}nrpe -c /run/nrpe.cfg -f >/var/log/nrpe.log 2>&1 &
until grep -q ':1622 .* 0A ' /proc/net/tcp; do sleep 0.2; done`)
  }
  // The hosts share /etc, so two of them must not write the file of the privileged helper at the same time.
  for (const name of agents) await startAgent(name)
  return written
}

const declaration: string = ' --state takeover-unproven=ok'

/** The edits of lvs.cfg for a cluster that a notify script sets up. */
function declare({ isSetUpAtFailover, service }: Shape, line: string): string {
  if (isSetUpAtFailover && /\/check_(?:lvs_director|ipvs_drift)$/.test(line)) return line + declaration
  return service === undefined ? line : line.replace(/(?<=check_lvs_realserver )--config \S+/, service)
}

/** The words that name the cluster for `status` and `what-if`. */
export function nameCluster(shape: Shape, way: Way): string {
  const directors: string[] = listHosts(shape, 'director')
  const kind: string = directors.every(name => shape.hosts[name]?.lacksKeepalived) ? ' --no-keepalived' : ''
  return way === 'ssh'
    ? `${directors.join(' ')} --ssh${kind}${shape.isSetUpAtFailover ? declaration : ''}`
    : ''
}

/** The text of the look that `status` saves. */
export async function saveSnapshot({ shape, host }: Cluster, way: Way): Promise<string> {
  return host(findMonitor(shape)).shell(`rm -f /run/look.json
lvs-checks status ${nameCluster(shape, way)} -t 70 --save /run/look.json >/run/status.txt || :
cat /run/look.json || cat /run/status.txt >&2
test -e /run/look.json`)
}

export async function runCall(cluster: Cluster, by: string, user: User): Promise<Answer> {
  const [, host = '', call = ''] = /^(.+?): (.*)/.exec(by) ?? []
  const line: string = fitLine(cluster.shape, host, declare(cluster.shape, commands[call] ?? call))
  const { stdout, stderr } = await runLine(cluster, host, user, `${line} -t 30 --output json -vvv`)
  if (!stdout.startsWith('{') || stderr !== '') throw new Error(`${host}: ${call}: ${stdout}${stderr}`)
  const { finding, facts }: { finding: PublishedFinding; facts: unknown } = JSON.parse(stdout)
  return { by, host, user, words: splitWords(line.replace(/^".*"\//, '')), finding, facts }
}

/** The commands for the monitoring host must answer too. Returns those that fail. */
export async function tryAgent(cluster: Cluster, host: string, user: User): Promise<string[]> {
  const isDirector: boolean = listHosts(cluster.shape, 'director').includes(host)
  const failures: string[] = []
  for (const [name, line] of Object.entries(commands)) {
    if (name.startsWith('check_') || (name === 'lvs_describe' && !isDirector)) continue
    const { exitCode, stdout, stderr } = await runLine(
      cluster,
      host,
      user,
      fitLine(cluster.shape, host, line),
    )
    if (exitCode !== 0)
      failures.push(`${name} as ${user} on ${host} ends with ${exitCode}: ${stdout}${stderr}`)
  }
  return failures
}

/** lvs.cfg asks for a copy of a director's file on each real server. `status` must work without one, so it does not stay. */
async function runLine({ shape, host }: Cluster, on: string, user: User, line: string) {
  const [first = '', ...others] = listHosts(shape, 'director')
  const needsCopy: boolean = listHosts(shape, 'real server').includes(on) && ![first, ...others].includes(on)
  if (needsCopy) await host(on).shell(write(configFile, readServers(shape, first)))
  const run = await host(on).run(['sh', '-c', line], user === 'root' ? {} : { user })
  if (needsCopy) await host(on).shell(`rm ${configFile}`)
  return run
}
