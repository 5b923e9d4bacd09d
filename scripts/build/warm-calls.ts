/** What the monitoring host asks of the agents of a director and of a real server. */
const agentCalls: readonly string[] = [
  [
    "--agent -t 5 --call 'check_lvs_director --config CONFIG --config-id lvs1 --log LOG'",
    "--call 'check_ipvs_drift --config CONFIG --config-id lvs1 --table TABLE'",
    "--call 'check_keepalived_config --config CONFIG --config-id lvs1'",
    "--call 'check_vip_conflict -H 127.0.0.1 -I lo'",
    "--call 'check_vip_conflict --config warm-loopback.conf'",
    "--with 'check_lvs_director --config CONFIG --config-id lvs1 --no-log'",
  ].join(' '),
  "--agent -t 5 --call 'check_lvs_realserver --vip 127.0.0.2 -p PORT'",
  "--agent -t 5 --call 'check_lvs_realserver --local-service 127.0.0.1:PORT --config CONFIG --config-id lvs1'",
]

/** The same for a director without virtual servers. */
const proxyDirectorCall: string = [
  "--agent -t 5 --call 'check_lvs_director --config warm-pair.conf --log LOG --firewall'",
  "--call 'check_keepalived_config --config warm-pair.conf'",
  "--call 'check_vip_conflict -H 127.0.0.1 -I lo'",
  "--call 'check_vip_conflict --config warm-pair.conf'",
  "--with 'check_lvs_director --config warm-pair.conf --no-log'",
].join(' ')

/** Without --with, an agent also makes a diagnosis. Each director would then read that code in vain. */
function askBySsh(call: string): string {
  const files: string[] = ['CONFIG', 'warm-loopback.conf', 'warm-pair.conf'].map(file => `config=${file}`)
  const allowed: string[] = [...files, 'log=LOG', 'table=TABLE', 'hostname=127.0.0.1']
  const more: string = "--with 'check_lvs_realserver --vip 127.0.0.2 -p PORT'"
  return `ssh-command --allow ${allowed.join(' --allow ')} < check_lvs_cluster ${call} ${more}`
}

const previous: string = '--previous HARD,0,OK,OK,OK,'
const site: string = '--site SITE --check-nrpe NRPE -t 5'

/** The agent behind NRPE. It answers each command with everything. */
export const warmAgent: string = [
  '--agent -t 3',
  ...['check_lvs_director --no-log', 'check_keepalived_config'].map(
    call => `--call '${call} --config warm-loopback.conf'`,
  ),
  "--with 'check_lvs_director --no-log --config warm-loopback.conf'",
].join(' ')

/**
 * The calls that fill the code caches during the build, by the name of the check, or by its name and the option
 * that selects another path through it. Larger caches take longer to read, so each contains only the code of its calls. The
 * calls ask only this machine. PORT is a web server, MAIL a server that greets, CONFIG a keepalived.conf, LOG its log,
 * TABLE a copy of /proc/net/ip_vs, SITE a site file, NRPE a check_nrpe that starts an agent here.
 * A call that begins with `CHECK: ` runs that check, in its own script. The words after < come from a client of ssh.
 */
export const warmCalls: Readonly<Record<string, readonly string[]>> = {
  check_ipvs_drift: ['--config CONFIG --config-id lvs1', '--config CONFIG --config-id lvs1 --table TABLE -v'],
  check_keepalived_config: ['CONFIG --config-id lvs1 -v'],
  check_lvs_cluster: agentCalls,
  'check_lvs_cluster --site': [
    `${site} --about clients --shared 600,new ${previous}`,
    `${site} --about redundancy --shared 600 --generated nagios:0a1b ${previous}`,
    '--relay --site SITE --on 127.0.0.1 --nrpe lvs_director --shared 0 -t 1',
    `check_lvs_failover: ${site} --shared 600`,
  ],
  'quick-snapshot': [
    `check_lvs_cluster: ${site} --about clients --shared 600,new`,
    `${site} --about redundancy --shared 600,HARD,OK --generated nagios:0a1b ${previous}`,
    `${site} --shared 600 --downtimes '0 lvs1'`,
    `${site} --shared 600 --configuration`,
  ],
  'quick-result': [
    `--alarm 2 --about clients ${previous}`,
    '--relay --site SITE --on 127.0.0.1 --shared 600,HARD,OK --call check_lvs_director',
  ],
  check_lvs_director: ['--config CONFIG --config-id lvs1 --log LOG -v'],
  'check_lvs_director -H': ['-H 127.0.0.1 -p PORT -t 5', '-H localhost -p PORT -t 5'],
  check_lvs_realserver: [
    '--vip 127.0.0.2 -p PORT -w 100 -c 200 -v',
    '--config CONFIG --config-id lvs1',
    '-H 127.0.0.1 -n 1 -p PORT -t 5',
  ],
  // The loopback does not use ARP: nothing is sent.
  check_vip_conflict: ['-H 127.0.0.1 -I lo --director lvs1=127.0.0.2 -v'],
  check_vip_ping: ['-H 127.0.0.1 -p 1 -t 3'],
  check_vip_service: [
    '-H 127.0.0.1 -p PORT -w 1 -c 2 -s hello -t 5',
    '-H 127.0.0.1 -p PORT -u /missing -e 200 -t 5',
  ],
  'check_vip_service --tcp': [
    '--tcp -H 127.0.0.1 -p PORT',
    '--tcp -H 127.0.0.1 -p MAIL -w 1 -c 2 -t 5',
    '--tcp -H 127.0.0.1 -p MAIL -e 220 -q bye -t 5',
  ],
  'check_vip_service --dns': ['--dns -H 127.0.0.1 -p PORT -l example.com --transport both -t 0.5'],
  'check_vip_service --udp': ['--udp -H 127.0.0.1 -p PORT -s hello -t 0.5'],
  'lvs-checks status': [`status ${site}`],
  // The build has no privileged helper, so the ranges compile this script.
  'ssh-command': ['ssh-command --help'],
  agent: [proxyDirectorCall, ...agentCalls.slice(1)].map(askBySsh),
  'agent with IPVS': agentCalls.map(askBySsh),
}

/** Each look at a director runs much of these files. No call of the build does, because it has no daemons, no journal and no privileged helper. */
export const unreachedByWarmCalls: readonly string[] = [
  'lib/checks/balancers/haproxy/',
  'lib/checks/balancers/nginx/',
  'lib/checks/balancers/proxy/',
  'lib/checks/balancers/traffic/pages/',
  'lib/checks/balancers/traffic/requests.ts',
  'lib/checks/balancers/tree.ts',
  'lib/checks/lvs-director/daemon/',
  'lib/checks/lvs-director/log/judge/log.ts',
  'lib/checks/lvs-director/roles/',
  'lib/checks/lvs-realserver/path/gather/choose-clients.ts',
  'lib/checks/lvs-realserver/path/gather/gather.ts',
  'lib/checks/lvs-realserver/proxy/',
  'lib/checks/vip-conflict/requests/',
  'lib/cluster/agent/settings/',
  'lib/cluster/agent/election-state.ts',
  'lib/cluster/balancers/proxy/',
  'lib/cluster/commands/door/',
  'lib/checks/parsers/arp/',
  'lib/checks/parsers/log/parse-journal.ts',
  'lib/checks/probe/untrusted-source.ts',
  'lib/checks/probe/host/quick-neighbour-probe.ts',
  'lib/checks/probe/host/journal.ts',
  'lib/checks/probe/host/keepalived',
  'lib/checks/probe/host/saved-log-lines.ts',
  'lib/checks/probe/host/keepalived-log.ts',
  'lib/checks/probe/host/log-silence.ts',
  'lib/checks/probe/net/haproxy-statistics.ts',
]

/** A cache for the help of these large scripts would make the .deb too large. Their help uses the usual cache. */
const withoutHelp: readonly string[] = ['check_lvs_cluster', 'check_lvs_director', 'check_lvs_realserver']

/** The caches of these checks: one for each, one for its help, and those above. */
export function listCaches(names: readonly string[]): Map<string, readonly string[]> {
  const caches = new Map<string, readonly string[]>()
  for (const name of names) {
    caches.set(name, warmCalls[name] ?? ['--help'])
    if (!withoutHelp.includes(name)) caches.set(`${name} --help`, ['--help', '-h'])
  }
  for (const [key, calls] of Object.entries(warmCalls)) {
    if (
      [...names, 'lvs-checks', 'agent', 'ssh-command', 'quick-snapshot', 'quick-result'].includes(
        key.split(' ', 1)[0] ?? '',
      )
    )
      caches.set(key, calls)
  }
  return caches
}
