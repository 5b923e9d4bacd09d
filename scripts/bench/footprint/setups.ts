/** The ways to monitor the hosts. Each leaves its objects in /etc/nagios4/conf.d. */
import { readFileSync, writeFileSync } from 'node:fs'
import { allowKey } from '../../../test/support/sshd.ts'
import { addresses, type Hosts, measuredPair, type Pair, standInPair } from './hosts.ts'

const siteFile = (cluster: string): string => `/etc/lvs-checks/${cluster}.yaml`

const connect = ({ names }: Pair, cluster: string): string =>
  `lvs-checks init ${names.join(' ')} --ssh --cluster ${cluster}
  lvs-checks ssh-setup --site ${siteFile(cluster)} --run`

const writeObjects = (cluster: string): string =>
  `lvs-checks objects nagios --site ${siteFile(cluster)} -o /etc/nagios4/conf.d`

/** Steps 3 and 4 of docs/setup.md, by ssh. */
export async function followSetup({ monitor }: Hosts): Promise<void> {
  await monitor.shell(`${connect(measuredPair, 'shop')}\n${writeObjects('shop')}`)
}

/** Each further cluster has its own site file, names and services, but one pair answers for all of them. */
export async function addClusters({ monitor }: Hosts, count: number): Promise<void> {
  await monitor.shell(connect(standInPair, 'site0'))
  const site: string = readFileSync(monitor.path(siteFile('site0')), 'utf8')
  for (let number = 1; number <= count; number++) {
    const cluster: string = `site${number}`
    const renamed: string = standInPair.names.reduce(
      (text, name) => text.replace(new RegExp(`^  - .*\\b${name}\\b.*`, 'm'), writeDirector(cluster, name)),
      site.replace('site0', cluster),
    )
    writeFileSync(monitor.path(siteFile(cluster)), renamed)
    await monitor.shell(writeObjects(cluster))
  }
}

function writeDirector(cluster: string, name: keyof typeof addresses): string {
  return `  - { name: ${cluster}-${name}, address: ${addresses[name]} }`
}

/** The plugins of monitoring-plugins: ping for each host, a request for each service, and the process of keepalived. */
export async function followHandbook({ monitor, directors }: Hosts): Promise<void> {
  const key: string = await monitor.shell(`install -d -o nagios /etc/nagios4/ssh; cd /etc/nagios4/ssh
    runuser -u nagios -- ssh-keygen -q -t ed25519 -N '' -f key
    cp ~/.ssh/known_hosts /etc/ssh/ssh_known_hosts; cat key.pub`)
  for (const host of directors) await allowKey(host, 'monitor', key.trim())
  const ping: string = 'check_ping -H $HOSTADDRESS$ -w 100,20% -c 500,60%'
  const procs: string = '/usr/lib/nagios/plugins/check_procs -C keepalived -c 1:'
  const bySsh: string = `check_by_ssh -H $HOSTADDRESS$ -t 30 -l monitor -i /etc/nagios4/ssh/key -C '${procs}'`
  const host = (name: string, address: string): string =>
    define('host', `host_name ${name}\naddress ${address}`, `${ping} -p 1`)
  const service = (hostName: string, name: string, call: string): string =>
    define('service', `host_name ${hostName}\nservice_description ${name}`, call)
  const objects: string[] = [
    'define command {\ncommand_name plugin\ncommand_line $USER1$/$ARG1$\n}',
    ...directors.flatMap(({ name, address }) => [host(name, address), service(name, 'keepalived', bySsh)]),
    host('vip', measuredPair.vip),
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
