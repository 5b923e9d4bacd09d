/** A call that fills a code cache during the build. */
export interface WarmCall {
  /**
   * The name of a check or a command, and its arguments. The words after < come from a client of ssh.
   * PORT is a web server, MAIL a server that greets, ECHO one for UDP, CONFIG a keepalived.conf, LOG its log,
   * TABLE a copy of /proc/net/ip_vs, SITE a site file, and NRPE a check_nrpe that starts an agent here.
   */
  readonly words: string
  /** Its output if it has done its work, on each machine with ping, ip and ss. */
  readonly output: RegExp
}

/** The time limit also ends computing, which the simulated clock of the warm-up cannot prevent. */
const limit: string = '-t 900'
const call = (words: string, output: RegExp): WarmCall => ({ words: `${words} ${limit}`, output })

const director: string = '--config CONFIG --config-id lvs1'
const realServer: string = 'check_lvs_realserver --vip 127.0.0.2 -p PORT'

/** What the monitoring host asks of the agents of a director with IPVS, of one with a proxy, and of a real server. */
const agentCalls: readonly (readonly string[])[] = [
  [
    `check_lvs_director ${director} --log LOG`,
    `check_ipvs_drift ${director} --table TABLE`,
    `check_keepalived_config ${director}`,
    'check_vip_conflict --config warm-loopback.conf',
  ],
  [
    'check_lvs_director --config warm-pair.conf --log LOG --firewall',
    'check_keepalived_config --config warm-pair.conf',
    'check_vip_conflict -H 127.0.0.1 -I lo',
  ],
  [`check_lvs_realserver --local-service 127.0.0.1:PORT ${director}`],
]

/** Without --with, an agent also makes a diagnosis. Each director would then read that code in vain. */
function askBySsh(calls: readonly string[]): WarmCall {
  const files: string[] = ['CONFIG', 'warm-loopback.conf', 'warm-pair.conf'].map(file => `config=${file}`)
  const allowed: string[] = [...files, 'log=LOG', 'table=TABLE', 'hostname=127.0.0.1']
  const asked: string = `${calls.map(each => `--call '${each}'`).join(' ')} --with '${realServer}'`
  const reports: string[] = calls.map(each => `(?=.*"check":"${each.split(' ', 1)}")`)
  return call(
    `ssh-command --allow ${allowed.join(' --allow ')} < check_lvs_cluster --agent ${asked}`,
    new RegExp(`^\\{"format"${reports.join('')}`),
  )
}

/** The agent behind NRPE. It answers each command with everything. */
export const warmAgent: string = [
  `--agent ${limit}`,
  "--call 'check_lvs_director --no-log --config warm-loopback.conf'",
  "--call 'check_keepalived_config --config warm-loopback.conf'",
  "--with 'check_lvs_director --no-log --config warm-loopback.conf'",
].join(' ')

const previous: string = '--previous HARD,0,OK,OK,OK,'
const site: string = '--site SITE --check-nrpe NRPE'
const cluster: string = `check_lvs_cluster ${site}`
const relay: string =
  'check_lvs_cluster --relay --site SITE --on 127.0.0.1 --check-nrpe NRPE --nrpe lvs_director --call check_lvs_director'
/** Only the agent can have reported this mistake. */
const fromAgent: RegExp = /is the loopback interface/
const newSnapshot: WarmCall = call(`${cluster} --about clients --shared 900,new ${previous}`, fromAgent)

/**
 * The calls for each code cache. Its key is the name of a script, and for another mode also the option that selects it.
 * A larger cache takes longer to read, so each has only the usual calls. They only ask this machine.
 */
export const warmCalls: Readonly<Record<string, readonly WarmCall[]>> = {
  'lvs-checks': [
    newSnapshot,
    call(`${cluster} --about redundancy --shared 900 --generated nagios:0a1b ${previous}`, /generated files/),
    call(`${relay} --shared 0`, /^LVS DIRECTOR /),
    call(`check_lvs_failover ${site} --shared 900`, /only lvs1 is known/),
    call(`status ${site}`, /^warm is CRITICAL.*is the loopback interface/s),
  ],
  agent: agentCalls.map(askBySsh),
  'quick-snapshot': [
    newSnapshot,
    call(
      `${cluster} --about redundancy --shared 900,HARD,OK --generated nagios:0a1b ${previous}`,
      /generated files/,
    ),
    call(`${cluster} --shared 900 --downtimes '0 lvs1'`, fromAgent),
    call(`${cluster} --shared 900 --configuration`, /lvs1 has 1 VIP/),
  ],
  'quick-result': [
    call(`check_lvs_cluster --alarm 2 --about clients ${previous}`, /No further alarm/),
    call(`${relay} --shared 900,HARD,OK`, /^LVS DIRECTOR /),
  ],
  check_ipvs_drift: [
    call(`check_ipvs_drift ${director}`, /\| virtual_servers=/),
    call(`check_ipvs_drift ${director} --table TABLE`, /is missing from the IPVS table/),
  ],
  check_keepalived_config: [call(`check_keepalived_config ${director}`, /has no closing brace/)],
  check_lvs_director: [call(`check_lvs_director ${director} --log LOG`, /\| vips=3/)],
  'check_lvs_director -H': [call('check_lvs_director -H localhost -p PORT', /answers ping/)],
  check_lvs_realserver: [
    call(`${realServer} --method DR`, /listens on port/),
    call(`check_lvs_realserver ${director}`, /has no real server/),
    call('check_lvs_realserver -H 127.0.0.1 -n 1 -p PORT', /answers in/),
  ],
  // The loopback does not use ARP: nothing is sent.
  check_vip_conflict: [
    call('check_vip_conflict -H 127.0.0.1 -I lo --director lvs1=127.0.0.2', /does not support ARP/),
  ],
  check_vip_ping: [call('check_vip_ping -H 127.0.0.1 -p 1', /VIP PING OK/)],
  check_vip_service: [
    call('check_vip_service -H 127.0.0.1 -p PORT -w 1 -c 2 -s hello', /answers 200/),
    call('check_vip_service -H 127.0.0.1 -p PORT -u /missing -e 200', /answers 404/),
    call('check_vip_service --dns -H 127.0.0.1 -p ECHO -l example.com', /with no record/),
    call('check_vip_service --udp -H 127.0.0.1 -p ECHO -s hello', /udp answers/),
  ],
  'check_vip_service --tcp': [
    call('check_vip_service --tcp -H 127.0.0.1 -p PORT', /accepts a connection/),
    call('check_vip_service --tcp -H 127.0.0.1 -p MAIL -w 1 -c 2 -e 220 -q bye', /answers '220/),
  ],
}
