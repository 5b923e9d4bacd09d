/** The ways to monitor the hosts. Each leaves its objects in the configuration of the monitoring system. */
import { readFileSync, writeFileSync } from 'node:fs'
import { Semaphore } from '../../../lib/host/probes/semaphore.ts'
import type { BootedHost } from '../../../test/support/hosts/systemd.ts'
import { allowKey } from '../../../test/support/sshd.ts'
import { type Hosts, makePair, type Pair, pairsAtOnce, settleAll } from './hosts.ts'
import type { MonitoringSystem } from './monitoring.ts'

const siteFile = ({ cluster }: Pair): string => `/etc/lvs-checks/${cluster}.yaml`

/** The default setup, with the restricted key for ssh. To save time, further clusters get a copy of the first site file. */
export async function followSetup({ monitor, pairs }: Hosts, system: MonitoringSystem): Promise<void> {
  const first: Pair = makePair(0)
  const names: string = first.directors.map(({ name }) => name).join(' ')
  await monitor.shell(`lvs-checks init ${names} --ssh --cluster ${first.cluster}`)
  await connect(monitor, first, system)
  const site: string = readFileSync(monitor.path(siteFile(first)), 'utf8')
  const turns = new Semaphore(pairsAtOnce)
  await settleAll(
    pairs.slice(1).map(pair => {
      const own: string = site.replaceAll(first.cluster, pair.cluster).replaceAll(first.vip, pair.vip)
      writeFileSync(monitor.path(siteFile(pair)), own)
      return turns.run(() => connect(monitor, pair, system))
    }),
  )
}

async function connect(monitor: BootedHost, pair: Pair, system: MonitoringSystem): Promise<void> {
  await monitor.shell(`lvs-checks ssh-setup --site ${siteFile(pair)} --run
    lvs-checks objects ${system.format} --site ${siteFile(pair)} -o ${system.objectFolder}`)
}

/**
 * The plugins of monitoring-plugins: ping for each host, a request for each service, and the process of keepalived.
 * @param isShared ssh keeps its connection for ever
 */
export async function followHandbook({ monitor, directors }: Hosts, isShared: boolean): Promise<void> {
  const key: string = await monitor.shell(`install -d -o nagios /etc/nagios4/ssh; cd /etc/nagios4/ssh
    runuser -u nagios -- ssh-keygen -q -t ed25519 -N '' -f key
    cp ~/.ssh/known_hosts /etc/ssh/ssh_known_hosts; cat key.pub`)
  for (const host of directors) await allowKey(host, 'monitor', key.trim())
  const ping: string = 'check_ping -H $HOSTADDRESS$ -w 100,20% -c 500,60%'
  const procs: string = '/usr/lib/nagios/plugins/check_procs -C keepalived -c 1:'
  const sharing: string = isShared
    ? ' -o ControlMaster=auto -o ControlPersist=yes -o ControlPath=/etc/nagios4/ssh/%h'
    : ''
  const bySsh: string = `check_by_ssh -H $HOSTADDRESS$ -t 30 -l monitor -i /etc/nagios4/ssh/key${sharing} -C '${procs}'`
  const host = (name: string, address: string): string =>
    define('host', `host_name ${name}\naddress ${address}`, `${ping} -p 1`)
  const service = (hostName: string, name: string, call: string): string =>
    define('service', `host_name ${hostName}\nservice_description ${name}`, call)
  const objects: string[] = [
    'define command {\ncommand_name plugin\ncommand_line $USER1$/$ARG1$\n}',
    ...directors.flatMap(({ name, address }) => [host(name, address), service(name, 'keepalived', bySsh)]),
    host('vip', makePair(0).vip),
    service('vip', 'Ping', ping),
    service('vip', 'HTTP', 'check_http -I $HOSTADDRESS$'),
    service('vip', 'HTTPS', 'check_http -I $HOSTADDRESS$ -S'),
    service('vip', 'TCP 8080', 'check_tcp -H $HOSTADDRESS$ -p 8080'),
  ]
  writeFileSync(monitor.path('/etc/nagios4/conf.d/handbook.cfg'), `${objects.join('\n')}\n`)
}

function define(type: 'host' | 'service', names: string, call: string): string {
  return `define ${type} {
use generic-${type}
${names}
check_command plugin!${call}
check_interval 1
max_check_attempts 3
contact_groups admins
}`
}
