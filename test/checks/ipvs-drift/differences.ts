import type { Scenarios } from '../../support/scenario.ts'

import {
  first,
  kernel,
  onDirector,
  onHost,
  real,
  refused,
  second,
  titles,
  vip,
  virtual,
  web,
  webUp,
  withTable,
} from './situations.ts'

const script: readonly string[] = ['MISC_CHECK {', 'misc_path "/bin/true"', 'misc_dynamic', '}']
const fileCheck = (weight: number): string[] => ['FILE_CHECK {', 'track_file load', `weight ${weight}`, '}']

/** The first real server has this weight in the table, and these lines in keepalived.conf. */
function withDynamic(weight: number, ...lines: readonly string[]) {
  const servers: string = virtual('192.0.2.10 80', real('192.0.2.11 80', ...lines), real('192.0.2.12 80'))
  return onDirector(
    `track_file load {\nfile /run/load\n}\n${servers}`,
    kernel(`-t ${vip} -s rr`, `${first} -g -w ${weight}`, second),
  )
}

export const differences: Scenarios = {
  'a real server is not configured': {
    ...onDirector(web, kernel(`-t ${vip} -s rr`, first, second, '192.0.2.13:80 -g -w 4')),
    state: 'WARNING',
    rules: ['real-server-stray'],
    names: [vip, '192.0.2.13:80', 'weight 4', 'keepalived.conf:1'],
    hints: [`ipvsadm -d -t ${vip} -r 192.0.2.13:80`],
  },
  'a real server is not configured, or hidden by an error': {
    ...onDirector(web + refused, kernel(`-t ${vip} -s rr`, first, second, '192.0.2.13:80')),
    state: 'UNKNOWN',
    rules: ['config-error', 'real-server-stray'],
  },
  'another forwarding method': {
    ...onDirector(web, kernel(`-t ${vip} -s rr`, first, `${second} -m -w 1`)),
    state: 'CRITICAL',
    rules: ['forward-differs'],
    names: [vip, second, 'NAT', 'DR'],
    hints: [`ipvsadm -e -t ${vip} -r ${second} -g -w 1`],
  },
  'a real server is the director itself': {
    ...withTable(
      virtual('192.0.2.10 80', real('192.0.2.11 80')),
      `${titles}TCP  C000020A:0050 rr\n  -> C000020B:0050      Local   1      2          3\n`,
    ),
    state: 'OK',
  },
  'another port': {
    ...onDirector(
      virtual('192.0.2.10 80', 'lb_kind NAT', real('192.0.2.11 8080'), real('192.0.2.12 8080')),
      kernel(`-t ${vip} -s rr`, '192.0.2.11:8080 -m -w 1', '192.0.2.12:8081 -m -w 1'),
    ),
    state: 'WARNING',
    rules: ['port-differs'],
    names: ['192.0.2.12', '8081', '8080'],
    hints: [`ipvsadm -a -t ${vip} -r 192.0.2.12:8080`, `ipvsadm -d -t ${vip} -r 192.0.2.12:8081`],
  },
  'DR uses the port of the virtual server, whatever is configured': {
    ...onDirector(virtual('192.0.2.10 80', real('192.0.2.11 8080'), real('192.0.2.12 80')), webUp),
    state: 'OK',
  },
  'another weight': {
    ...onDirector(web, kernel(`-t ${vip} -s rr`, first, `${second} -g -w 7`)),
    state: 'WARNING',
    rules: ['weight-differs'],
    names: [vip, second, '7', '1'],
  },
  'other weights of four real servers': {
    ...onDirector(
      virtual('192.0.2.10 80', ...[11, 12, 13, 14].map(host => real(`192.0.2.${host} 80`))),
      kernel(`-t ${vip} -s rr`, ...[11, 12, 13, 14].map(host => `192.0.2.${host}:80 -g -w 9`)),
    ),
    state: 'WARNING',
    rules: ['weight-differs'],
    names: ['192.0.2.14:80'],
    hints: ['systemctl restart keepalived'],
  },
  'another weight, which a health check may set': {
    ...onDirector(
      virtual(
        '192.0.2.10 80',
        real('192.0.2.11 80', 'MISC_CHECK {', 'misc_path "/bin/true"', 'misc_dynamic', '}'),
        real('192.0.2.12 80'),
      ),
      kernel(`-t ${vip} -s rr`, `${first} -g -w 77`, second),
    ),
    state: 'OK',
  },
  'the highest weight that one script can set': { ...withDynamic(253, ...script), state: 'OK' },
  'a weight that one script cannot set': {
    ...withDynamic(254, ...script),
    state: 'WARNING',
    rules: ['weight-differs'],
    names: ['254', 'at most 253'],
    hints: ['-g -w 1'],
  },
  'the highest weight that two scripts can set': { ...withDynamic(505, ...script, ...script), state: 'OK' },
  'a weight that two scripts cannot set': {
    ...withDynamic(506, ...script, ...script),
    state: 'WARNING',
    rules: ['weight-differs'],
    names: ['at most 505'],
  },
  'a high configured weight that a script has kept': {
    ...withDynamic(667, 'weight 667', ...script),
    state: 'OK',
  },
  'a weight between that of a script and the configured one': {
    ...withDynamic(400, 'weight 667', ...script),
    state: 'WARNING',
    rules: ['weight-differs'],
    names: ['667, or at most 253'],
  },
  'a FILE_CHECK can set any weight': { ...withDynamic(667, ...script, ...fileCheck(1)), state: 'OK' },
  'a FILE_CHECK with weight 0 sets no weight': {
    ...withDynamic(7, ...fileCheck(0)),
    state: 'WARNING',
    rules: ['weight-differs'],
    names: ['expected 1'],
  },
  'another scheduler': {
    ...onDirector(web, webUp.replace('-s rr', '-s wrr')),
    state: 'WARNING',
    rules: ['scheduler-differs'],
    names: [vip, 'wrr', 'rr'],
    hints: [`ipvsadm -E -t ${vip} -s rr`],
  },
  'persistence that is not configured': {
    ...onDirector(web, webUp.replace('-s rr', '-s rr -p 60')),
    state: 'WARNING',
    rules: ['persistence-differs'],
    names: [vip, '60 s'],
    hints: [`ipvsadm -E -t ${vip} -s rr`],
  },
  'persistence is missing': {
    ...onDirector(web.replace('lb_algo', 'persistence_timeout 60\nlb_algo'), webUp),
    state: 'WARNING',
    rules: ['persistence-differs'],
    names: [vip, '60 s'],
  },
  'another persistence timeout': {
    ...onDirector(
      web.replace('lb_algo', 'persistence_timeout 60\nlb_algo'),
      webUp.replace('-s rr', '-s rr -p 600'),
    ),
    state: 'WARNING',
    rules: ['persistence-differs'],
    names: ['600 s', '60 s'],
  },
  'another persistence engine': {
    ...onDirector(
      web.replace('lb_algo', 'persistence_timeout 60\npersistence_engine sip\nlb_algo'),
      webUp.replace('-s rr', '-s rr -p 60'),
    ),
    state: 'WARNING',
    rules: ['persistence-differs'],
    names: ['sip'],
  },
  'another netmask of persistence': {
    ...onDirector(
      web.replace('lb_algo', 'persistence_timeout 60\npersistence_granularity 255.255.255.0\nlb_algo'),
      webUp.replace('-s rr', '-s rr -p 60'),
    ),
    state: 'WARNING',
    rules: ['netmask-differs'],
    names: ['255.255.255.0', '255.255.255.255'],
  },
  'one-packet scheduling is configured but off': {
    ...onDirector(
      web.replace('lb_algo', 'protocol UDP\nops\nlb_algo').replace('protocol TCP\n', ''),
      webUp.replaceAll('-t ', '-u '),
    ),
    state: 'WARNING',
    rules: ['flags-differ'],
  },
  'one-packet scheduling is on but not configured': {
    ...onDirector(
      web.replace('protocol TCP', 'protocol UDP'),
      webUp.replaceAll('-t ', '-u ').replace('-s rr', '-s rr -o'),
    ),
    state: 'WARNING',
    rules: ['flags-differ'],
  },
  'other flags of the scheduler, which the command sets with all the rest': {
    ...onDirector(
      virtual(
        '192.0.2.10 80',
        ...['lb_algo sh', 'sh-port', 'persistence_timeout 60', 'persistence_granularity 255.255.255.0'],
        real('192.0.2.11 80', 'weight 3', 'uthreshold 100', 'lthreshold 50'),
      ),
      kernel(`-t ${vip} -s sh -p 60 -M 255.255.255.0`, `${first} -g -w 2`),
    ),
    state: 'WARNING',
    rules: ['flags-differ', 'weight-differs'],
    names: ['sh-port'],
    hints: [`ipvsadm -E -t ${vip} -s sh -b sh-port -p 60 -M 255.255.255.0`],
  },
}

/** `/proc/net/ip_vs`, which has persistence timeouts in jiffies: of ports 80, 81 and so on, one real server each. */
const inJiffies = (...timeouts: readonly number[]) =>
  titles +
  timeouts
    .map((jiffies, at) => {
      const port = (80 + at).toString(16).padStart(4, '0')
      return `TCP  C000020A:${port} rr persistent ${jiffies} FFFFFFFF\n  -> C000020B:${port}      Route   1      0          0\n`
    })
    .join('')
const persistent = (...timeouts: readonly number[]) =>
  timeouts
    .map((seconds, at) =>
      virtual(`192.0.2.10 ${80 + at}`, `persistence_timeout ${seconds}`, real(`192.0.2.11 ${80 + at}`)),
    )
    .join('')

export const jiffies: Scenarios = {
  'persistence timeouts that no kernel can have together': {
    ...onHost({ config: persistent(60, 120), files: { '/proc/net/ip_vs': inJiffies(6_000, 30_000) } }),
    state: 'WARNING',
    rules: ['persistence-differs'],
    names: ['192.0.2.10:80 TCP', '192.0.2.10:81 TCP'],
  },
  'a persistence timeout in jiffies, whose length the other virtual servers show': {
    ...onHost(
      { config: persistent(60, 120, 60), files: { '/proc/net/ip_vs': inJiffies(6_000, 12_000, 15_000) } },
      ...['--virtual-server', '192.0.2.10:82'],
    ),
    state: 'WARNING',
    rules: ['persistence-differs'],
    names: ['192.0.2.10:82 TCP', '150 s', '60 s'],
  },
}

/** Its health checks wait while its VIP is on another host: until then its real server is not in the table. */
