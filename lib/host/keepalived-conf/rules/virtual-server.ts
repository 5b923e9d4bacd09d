import { atRunTime, type ConfigRules, notReported } from '../config-rule.ts'

const udpFlows = ['clients-would-stay:flows stay', 'clients-would-stay:flows wait'] as const

const passesTest = 'keepalived -t does not report it.'

/**
 * Problems of virtual servers: lib/host/keepalived-conf/virtual-server. `breaks` lists the cluster components that fail:
 * `entry` (a virtual server in the IPVS table), `member` (a real server in it), `choice` (clients go to the right servers).
 * With `breaks: []`, the problem cannot explain a symptom. `explains` lists rules that follow from it, as RULE or RULE:VARIANT.
 * `leavesBlock`: the effect may concern the whole file. `silence`: why the rule matters although `keepalived -t` is silent.
 */
export const virtualServerRules = {
  'invalid-virtual-server': {
    state: 'CRITICAL',
    breaks: ['entry'],
    when: 'a virtual_server has an invalid address, port or mark, so keepalived skips its whole block',
  },
  'invalid-real-server': {
    state: 'CRITICAL',
    breaks: ['member'],
    when: 'a real_server has an invalid address or port, so keepalived skips its whole block',
  },
  'invalid-sorry-server': {
    state: 'CRITICAL',
    breaks: [],
    when: 'a sorry_server has an invalid address or port, so keepalived ignores it',
  },
  'invalid-group-entry': {
    state: 'CRITICAL',
    breaks: ['entry'],
    when: 'keepalived ignores an entry of a virtual_server_group',
  },
  'invalid-setting': {
    state: 'WARNING',
    when: 'keepalived does not accept a value in a virtual server, real server, check or SSL block, and uses the default or the previous value',
  },
  'misread-number': {
    state: 'WARNING',
    when: 'a value in a virtual server only begins with a number, and keepalived ignores the rest',
  },
  'unknown-scheduler': {
    state: 'WARNING',
    breaks: [],
    when: 'keepalived does not know the scheduler in lb_algo',
  },
  'unknown-forwarding': {
    state: 'CRITICAL',
    breaks: ['forwarding'],
    explains: ['ip-forward-off'],
    when: 'keepalived does not know the method in lb_kind or lvs_method, and uses NAT or the method before',
  },
  'unknown-protocol': {
    explains: udpFlows,
    state: 'CRITICAL',
    breaks: ['entry'],
    when: 'protocol is not TCP, UDP or SCTP',
  },
  'no-protocol': {
    explains: udpFlows,
    state: 'WARNING',
    breaks: ['entry'],
    when: 'a virtual server has no protocol, so keepalived uses UDP',
  },
  'no-scheduler': {
    state: 'advice',
    when: 'a virtual server has no scheduler, so keepalived uses wlc',
  },
  'no-forwarding': {
    state: 'advice',
    when: 'a virtual server has no forwarding method, so keepalived uses NAT',
  },
  'no-real-servers': {
    state: 'CRITICAL',
    breaks: ['entry'],
    when: 'a virtual server has no real server, so keepalived ignores it',
  },
  'family-mismatch': {
    state: 'CRITICAL',
    breaks: ['member'],
    when: 'a real or sorry server has another address family than its virtual server, so keepalived ignores it',
  },
  'duplicate-real-server': {
    state: 'WARNING',
    breaks: [],
    when: 'a virtual server has the same real server twice',
  },
  'port-mismatch': {
    // The server may listen on both ports. Only checks that connect to it can show an outage.
    state: 'WARNING',
    breaks: ['health check', 'forwarding'],
    when: 'a real or sorry server with DR or TUN has another port than its virtual server, and no health check asks the port that gets the traffic',
  },
  'ignored-port': {
    state: 'advice',
    when: 'a real server with DR or TUN has a port that gets no traffic: its virtual server is a fwmark or a group with several ports, or a health check asks the right port',
  },
  'no-weight': {
    state: 'CRITICAL',
    basis: 'inferred',
    breaks: ['health check', 'forwarding'],
    when: 'all real servers of a virtual server have weight 0',
  },
  'quorum-reduced': {
    state: 'WARNING',
    breaks: ['pool'],
    when: 'a quorum is above the total weight of the real servers',
  },
  'hysteresis-reduced': { state: 'advice', when: 'hysteresis is not below the quorum' },
  'sorry-inhibit': {
    state: 'advice',
    when: 'a sorry server is also a real server, and only one of the two is to be inhibited',
  },
  'misplaced-sorry-setting': {
    state: 'WARNING',
    breaks: [],
    when: 'a line about the sorry server has no sorry_server above it',
  },
  'misplaced-flag': {
    state: 'WARNING',
    breaks: [],
    when: 'a flag of a scheduler is above lb_algo, so keepalived ignores it',
  },
  'cleared-ops': { state: 'advice', when: 'ops is set for TCP or SCTP' },
  'cleared-suspend': { state: 'advice', when: 'ha_suspend is set for a fwmark' },
  'suspended-group': {
    state: 'WARNING',
    breaks: [],
    explains: ['failure-would-go-unnoticed'],
    when: 'ha_suspend is set for a virtual_server_group, so keepalived 2.2.2 and later never start its health checks',
    silence: 'keepalived accepts the line, and waits for a VIP that it never recognizes.',
  },
  'forced-persistence': {
    state: 'advice',
    when: 'a virtual server has no port, so keepalived makes it persistent',
  },
  'ignored-protocol': { state: 'advice', when: 'a protocol is set for a fwmark' },
  'empty-group': {
    state: 'CRITICAL',
    breaks: ['entry'],
    when: 'a virtual_server_group has no usable entry',
  },
  'mixed-group': {
    state: 'CRITICAL',
    breaks: ['entry'],
    when: 'a virtual_server_group has IPv4, IPv6 and a fwmark without a family',
  },
  'dropped-checker': {
    state: 'CRITICAL',
    breaks: ['choice'],
    when: 'a check lacks what it needs (a url, a misc_path, a name), so keepalived removes it and its real server counts as up; without a url, versions before 2.2.8 may crash',
  },
  'endless-host': {
    state: 'CRITICAL',
    basis: 'inferred',
    breaks: ['keepalived', 'table'],
    leavesBlock: true,
    when: 'an SMTP_CHECK has a host block, which keepalived 2.3.0 to 2.3.3 reads in an endless loop',
  },
  'dropped-url': {
    state: 'WARNING',
    breaks: [],
    when: 'a url of HTTP_GET or SSL_GET has no path',
  },
  'check-always-fails': {
    state: 'CRITICAL',
    breaks: ['health check'],
    when: 'a UDP_CHECK expects a reply of a length that no reply can have',
  },
  'old-setting': { state: 'advice', when: 'a keyword of a check is deprecated' },
  'second-script': {
    state: 'WARNING',
    breaks: [],
    when: 'notify_up, notify_down, quorum_up or quorum_down is set twice, and keepalived runs only the first script',
  },
  'second-ssl': { state: 'WARNING', breaks: [], when: 'SSL or one of its lines is set twice' },
  'unreadable-script': {
    state: 'CRITICAL',
    breaks: ['tracker', 'keepalived'],
    leavesBlock: true,
    when: 'keepalived cannot read the program of a notify script or a misc_path, and crashes on such a misc_path',
  },
  'ignored-words': {
    state: 'WARNING',
    when: 'a line in a virtual server has words without an effect',
    silence:
      'keepalived does not report it: a check on the line of another keyword does not run, and alpha false means alpha.',
  },
  'repeated-setting': {
    state: 'WARNING',
    when: 'a keyword occurs twice in one block with different values',
    silence: notReported,
  },
  'foreign-flag': {
    state: 'WARNING',
    breaks: [],
    when: 'a flag of the mh scheduler is set for sh, or the other way round',
    silence: notReported,
  },
  'unknown-group': {
    state: 'CRITICAL',
    breaks: ['entry'],
    when: 'a virtual server names a group that does not exist, so keepalived ignores it',
    silence: atRunTime,
  },
  'group-family': {
    state: 'CRITICAL',
    breaks: ['entry'],
    when: 'the real servers of a virtual server have another address family than its group, so keepalived ignores it',
    silence: atRunTime,
  },
  'duplicate-group': {
    state: 'CRITICAL',
    breaks: ['entry'],
    when: 'a virtual_server_group is defined twice, and keepalived uses only the first one',
    silence: notReported,
  },
  'duplicate-virtual-server': {
    state: 'CRITICAL',
    breaks: ['choice'],
    when: 'two virtual servers are the same service',
    silence: 'keepalived mixes them, and -t does not report it.',
  },
  'collapsed-real-server': {
    state: 'WARNING',
    breaks: [],
    when: 'two real servers become the same, as keepalived gives them the same port',
    silence: atRunTime,
  },
  'endless-range': {
    state: 'CRITICAL',
    basis: 'inferred',
    breaks: ['keepalived', 'table'],
    leavesBlock: true,
    when: 'an IPv4 range of a group spans more than one /24',
    silence: passesTest,
  },
  'cut-range': {
    state: 'CRITICAL',
    breaks: ['entry'],
    when: 'an IPv6 range of a group spans more than its last group of digits',
    silence: notReported,
  },
  'zero-mark': {
    state: 'CRITICAL',
    breaks: ['entry'],
    when: 'a virtual_server has the fwmark 0',
    silence: 'keepalived reads it as a missing address, and creates a service for 255.255.255.255.',
  },
  unchecked: {
    state: 'advice',
    when: 'a real server has no check',
    silence: passesTest,
  },
  'portless-check': {
    state: 'CRITICAL',
    breaks: ['health check'],
    when: 'a check has no port to connect to',
    silence: 'keepalived connects to port 0.',
  },
  'reversed-thresholds': {
    state: 'CRITICAL',
    breaks: ['member'],
    when: 'lthreshold of a real server is above its uthreshold',
    silence: passesTest,
  },
  'odd-granularity': {
    state: 'CRITICAL',
    breaks: [],
    when: 'persistence_granularity is a mask with gaps, as 24 is in IPv4',
    silence: 'keepalived reads 24 as the mask 0.0.0.24.',
  },
  'copied-check': {
    state: 'WARNING',
    breaks: ['choice'],
    explains: ['failure-would-go-unnoticed'],
    when: 'because of connect_ip, a real server has only the health checks of another one',
    silence: notReported,
  },
  'low-threshold': {
    state: 'WARNING',
    breaks: ['forwarding'],
    when: 'uthreshold allows each real server of a virtual server fewer than six connections',
    silence: notReported,
  },
  'slow-check': {
    state: 'WARNING',
    breaks: ['choice'],
    when: 'health checks run so rarely that a failed real server gets clients for more than 15 minutes',
    silence: notReported,
  },
  'idle-granularity': {
    state: 'WARNING',
    breaks: [],
    when: 'persistence_granularity is set for a group',
    silence: 'keepalived uses the whole address instead for all services of a group.',
  },
  'idle-engine': {
    state: 'advice',
    when: 'persistence_engine is set without persistence',
    silence: notReported,
  },
} as const satisfies ConfigRules
