/** Calls with a threshold or a pattern. A text has the words after the option: its value, and maybe further options. */
export interface Cases {
  /** Each gets a note about the option. */
  readonly never?: readonly string[]
  /** Each gets no note. They lie next to those of `never`. */
  readonly triggers: readonly string[]
  /** Each is UNKNOWN, because an OK would be wrong. */
  readonly refused?: readonly string[]
  /** Words that all these calls need. */
  readonly beside?: string
  /** Only a run can know what the value selects. */
  readonly needsRun?: true
}

/** By the long name of an option. A text says why each value that the option accepts can trigger. */
export type CasesByOption = Readonly<Record<string, Cases | string>>

const count: Cases = { never: ['0:', '~:', '-5:', '@~:-1'], triggers: ['0:1000000', '1:', '@0:0', '@5:'] }
const percent: Cases = { never: ['100', '150', '0:', '@101:'], triggers: ['99.9', '1:150', '@100:'] }
const time: Cases = {
  never: ['10', '2000', '0:', '~:', '@11:', '3 -t 3', "''"],
  triggers: ['9.9', '20 -t 30', '0.1:20', '@5:20'],
}
const text: Cases = { never: ["''"], triggers: ['a'] }
const status: Cases = {
  never: ['HTTP', 'HTTP/1.', 'HTTP/1.1', '1', '200,HTTP', '2,3,4,5'],
  triggers: ['200', '2,3', 'HTTP/1.0', 'OK'],
}
const regex: Cases = {
  never: [
    ...[
      "''",
      '.*',
      '^',
      '$',
      '^.*',
      '^.*$',
      'a*',
      '[0-9]*',
      '(ok)?',
      'up|',
      '|up',
      '(a|)b?',
      '((a*))+',
      'a{0,3}',
    ],
    ...['$5 --invert-regex', 'a^b --invert-regex'],
  ],
  triggers: [
    ...[
      '.',
      '.+',
      '^$',
      '^a*$',
      'a+?',
      'a*b',
      'up|ok',
      'a\\|',
      '\\*',
      '[*]',
      '[|]',
      '(^|a)($|b)',
      '(?!a*)',
      '\\b',
    ],
    ...['.*', '\\$5', '[$]5', 'a$b?', '$5|a', '^a$', '[a^]'].map(each => `${each} --invert-regex`),
    // Running this expression would not end.
    `${'(|)'.repeat(300)}x`,
  ],
}
const age: Cases = { never: ['0:', '~:h'], triggers: ['7', '26h'] }
const load: Cases = { never: ['0:', '0:,~:,0:'], triggers: ['1000', '0:,0:,2'] }
const share: Cases = {
  never: ['0:', '~:', '0:100', '@101:'],
  triggers: ['75:', '0.5:', '50:100'],
  refused: ['75', '100', '200', '75.5', '75%', '0:75', '~:75', '@75:100'],
}
const serversUp: Cases = {
  never: ['0:', '0:5', '@6:'],
  triggers: ['2:', '0:4', '2:10', '@5:'],
  refused: ['2', '2.5', '+2'],
  needsRun: true,
}
const loss: Cases = { never: ['500,101%', '500,999%'], triggers: ['500,100%'] }
const tracker: Cases = { never: ['chk_typo'], triggers: ['chk_haproxy'], needsRun: true }
const ofCluster: string = 'the check refuses a name that the cluster does not have'
const maintenance: CasesByOption = {
  preference: ofCluster,
  'leader-script': ofCluster,
  planned: ofCluster,
  downtimes: 'it lists all hosts of a host group, also those of other clusters',
}
const certificate: string = 'an expired certificate triggers it'
const service: CasesByOption = {
  warning: time,
  critical: time,
  'failed-warning': {
    ...percent,
    triggers: ['99.9'],
    never: ['100', '150'],
    beside: '--connections 4 --failed-critical 200',
  },
  'failed-critical': {
    ...percent,
    triggers: ['99.9'],
    never: ['100', '150', '0:'],
    beside: '--connections 4',
  },
}

/** The first entry of each mode is a valid call. */
export const casesByMode: Readonly<Record<string, readonly [call: string, CasesByOption]>> = {
  check_lvs_cluster: ['', maintenance],
  'check_lvs_cluster --relay': ['', {}],
  check_lvs_failover: ['', maintenance],
  check_keepalived_config: [
    '--peer /peer.conf --backup /backup.conf',
    { preference: tracker, 'backup-age': age },
  ],
  'check_ipvs_drift --remote': [
    '--director lvs1 --pool 192.0.2.10:80',
    {
      pool: 'the check reports a pool that no director has',
      'max-age': 'it is no threshold here',
      warning: share,
      critical: share,
      // Only the directors know the size of the pool.
      'up-warning': { ...serversUp, never: ['0:'] },
      'up-critical': { ...serversUp, never: ['0:'] },
    },
  ],
  check_ipvs_drift: [
    '',
    {
      warning: { ...share, triggers: [...share.triggers, '0', '@0:75', '150:'] },
      critical: { ...share, beside: '-w 100:100' },
      'up-warning': serversUp,
      'up-critical': serversUp,
      'connections-warning': count,
      'connections-critical': count,
      'server-connections-warning': count,
      'server-connections-critical': count,
      'virtual-server': {
        triggers: ['192.0.2.10:80', '192.0.2.0/24'],
        refused: [
          '192.0.2.99',
          ...['192.0.2.99', '192.0.2.10:81', 'fwmark:5'].map(each => `${each} --virtual-server 192.0.2.10`),
        ],
        needsRun: true,
      },
      ignore: {
        never: ['192.0.2.99', '198.51.100.0/24'],
        triggers: ['192.0.2.11 --table /saved'],
        refused: ['0.0.0.0/0'],
        needsRun: true,
      },
    },
  ],
  check_lvs_director: [
    '',
    {
      role: 'a name that keepalived.conf does not have is the problem no-such-instance',
      'leader-script': tracker,
      'errors-warning': count,
      'errors-critical': { never: ['0:', '~:'], triggers: ['1000000'] },
      'transitions-warning': count,
      'transitions-critical': { never: ['0:', '~:'], triggers: ['1000000'] },
      'conntrack-warning': { never: ['100', '150'], triggers: ['99.9'], beside: '--conntrack-critical 200' },
      'conntrack-critical': { never: ['100', '150', '0:'], triggers: ['99.9'] },
    },
  ],
  check_lvs_realserver: [
    '',
    {
      'unused-pool': {
        never: ['typo'],
        triggers: [],
        beside: '--local-service 192.0.2.10:80',
        needsRun: true,
      },
      'backup-age': { ...age, beside: '--vip 192.0.2.10 --vip-script /a --backup /b' },
      warning: { ...load, beside: '--vip 192.0.2.10' },
      critical: { ...load, beside: '--vip 192.0.2.10' },
      expect: { ...status, beside: '-H web1 -u /' },
      string: { triggers: ['a'], refused: ["''"], beside: '-H web1 -u /' },
    },
  ],
  check_vip_conflict: ['', { owner: 'the check refuses the name of an unknown director' }],
  check_vip_ping: [
    '192.0.2.10',
    {
      warning: { ...loss, beside: '-c 500,999%' },
      critical: { ...loss, refused: ['10000,80% -t 10', '60000,80%'] },
      'min-alive': { triggers: ['1 192.0.2.11'], refused: ['0', '2'] },
    },
  ],
  check_vip_service: [
    '192.0.2.10',
    {
      ...service,
      expect: {
        never: [...(status.never ?? []), 'HTTP/2 --http-version 2'],
        triggers: [...status.triggers, 'HTTP/1. --http-version 2'],
      },
      string: text,
      'not-string': { triggers: ['a'], refused: ["''", 'a -N'] },
      'header-string': text,
      regex,
      eregi: regex,
      // Without -t, it extends the timeout.
      critical: { never: ['50', '2000', '0:', '10 -t 10', "''"], triggers: ['9.9', '10', '49'] },
      pagesize: { never: ['0'], triggers: ['1', '0:100', '0:5000000'] },
      'max-age': 'a page without Last-Modified triggers it',
      certificate,
    },
  ],
  'check_vip_service --tcp': ['192.0.2.10:25', { ...service, expect: text, certificate }],
  'check_vip_service --dns': [
    '192.0.2.10 -l example.com',
    {
      ...service,
      answer: { never: ['0.0.0.0/0', '::/0'], triggers: ['192.0.2.0/24', 'a'], refused: ["''"] },
      rcode: 'it accepts only some of the codes',
    },
  ],
  'check_vip_service --udp': [
    '192.0.2.10:7000 -s ping',
    {
      ...service,
      warning: { ...time, never: [...(time.never ?? []), '1 --no-reply-needed'] },
      expect: text,
      'expect-hex': { never: ['xx'], triggers: ['7x', 'xxxx'] },
      size: { never: ['0:', '70000'], triggers: ['48', '48:'] },
    },
  ],
}

/** The options with a value that is neither a threshold nor a pattern: they name a target or a file, or shape a request. */
export const otherOptions: readonly string[] =
  `timeout extra-opts help output config config-id skip-copy site cluster ssh-option check-nrpe about previous memory handover alarm
  certificates generated shared max-hosts call with since on nrpe keepalived-version peer peer-id backup table pid-file
  loaded-within log hostname port vip method tunnel gateway health-port service-of interface assume-rule local-service vip-script url vhost packets director
  realserver neighbour count listen arping ndisc6 number interval bytes ttl source target-interval IP-address
  proxy-protocol connections query-file post content-type header useragent authorization auth-file auth-env bearer-file
  bearer-env proxy-authorization max-body onredirect max-redirs ssl ca-cert client-cert private-key server-name
  http-version protocol user database send quit refuse mismatch maxbytes delay sni transport query type send-hex
  certificate-server certificate-name regenerate health-check nrpe-port`.split(/\s+/)
