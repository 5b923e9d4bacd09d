import type { Scenarios } from '../../support/scenario.ts'
import { kernel, onDirector, real, virtual, withTable } from './situations.ts'

const hosts = ['192.0.2.11', '192.0.2.12', '192.0.2.13'] as const
const [first, second, third] = hosts
const ports = [80, 81, 82, 83]

/** Six virtual servers of three kinds, each with these real servers. */
const six = (servers: readonly string[], ...lines: string[]) =>
  [
    ...ports.map(port =>
      virtual(`192.0.2.10 ${port}`, ...lines, ...servers.map(host => real(`${host} ${port}`))),
    ),
    virtual('192.0.2.10 53', 'protocol UDP', ...lines, ...servers.map(host => real(`${host} 53`))),
    virtual('fwmark 5', ...lines, ...servers.map(host => real(`${host} 0`))),
  ].join('')

/** Their table. Each real server has options: `-g -w 1`. */
const table = (servers: Readonly<Record<string, string>>, scheduler = 'rr') => {
  const having = (port: number) =>
    Object.entries(servers).map(([host, options]) => `${host}:${port} ${options}`)
  return [
    ...ports.map(port => kernel(`-t 192.0.2.10:${port} -s ${scheduler}`, ...having(port))),
    kernel(`-u 192.0.2.10:53 -s ${scheduler}`, ...having(53)),
    kernel(`-f 5 -s ${scheduler}`, ...having(0)),
  ].join('')
}
const up = '-g -w 1'

const eight = [1, 2, 3, 4, 5, 6, 7, 8]

const failures: Scenarios = {
  'eight hosts are down behind eight virtual servers': {
    ...onDirector(
      eight
        .map(port => virtual(`192.0.2.10 ${port}`, ...eight.map(host => real(`192.0.2.2${host} ${port}`))))
        .join(''),
      eight.map(port => kernel(`-t 192.0.2.10:${port} -s rr`)).join(''),
    ),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['8 virtual servers', 'and 3 more are down'],
  },
  'a host is down behind six virtual servers': {
    ...onDirector(six([first, second]), table({ [first]: up })),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: [`${second} is down`, '6 virtual servers'],
    hints: [second],
  },
  'two of three hosts are down behind six virtual servers': {
    ...onDirector(six(hosts), table({ [first]: up })),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: [`${second} and ${third}`, '6 virtual servers'],
  },
  'the IPv4 and IPv6 address of a host are down': {
    ...onDirector(
      six([first, second]) +
        ports
          .map(port =>
            virtual(`2001:db8::10 ${port}`, real(`2001:db8::11 ${port}`), real(`2001:db8::12 ${port}`)),
          )
          .join(''),
      table({ [first]: up }) +
        ports.map(port => kernel(`-t [2001:db8::10]:${port} -s rr`, `[2001:db8::11]:${port}`)).join(''),
    ),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: [`${second} and 2001:db8::12 are down`, '10 virtual servers'],
  },
  'a host is down: some virtual servers remove it, others set its weight to 0': {
    ...onDirector(
      six([first, second]) +
        virtual('192.0.2.10 8080', real(`${first} 8080`), real(`${second} 8080`, 'inhibit_on_failure')),
      table({ [first]: up }) + kernel('-t 192.0.2.10:8080 -s rr', `${first}:8080`, `${second}:8080 -g -w 0`),
    ),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: [`${second} is down`, '6 virtual servers', 'weight 0 in 1'],
  },
  'a host is down, and one of its virtual servers has no other': {
    ...onDirector(
      six([first, second]) + virtual('192.0.2.10 8080', real(`${second} 8080`)),
      table({ [first]: up }) + kernel('-t 192.0.2.10:8080 -s rr'),
    ),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['192.0.2.10:8080 TCP', `${second} is down`],
  },
  'a host is down, and six virtual servers have no other': {
    ...onDirector(six([second]), table({})),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['6 virtual servers', `${second} is down`, '192.0.2.10:80 TCP'],
  },
  'everything behind two virtual servers is down': {
    ...onDirector(
      virtual('192.0.2.10 80', real(`${first} 80`), real(`${second} 80`)) +
        virtual('2001:db8::10 80', real('2001:db8::11 80'), real('2001:db8::12 80')),
      kernel('-t 192.0.2.10:80 -s rr') + kernel('-t [2001:db8::10]:80 -s rr'),
    ),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['2 virtual servers', first, second, '2001:db8::11', '2001:db8::12'],
  },
  'a host is down, and six virtual servers have lost their quorum': {
    ...onDirector(six([first, second], 'quorum 2'), table({ [first]: up })),
    state: 'CRITICAL',
    rules: ['quorum-lost'],
    names: ['6 virtual servers', `${second} is down`],
  },
  'a service has failed on a host, whose other service still works': {
    ...onDirector(
      six([first, second]) + virtual('192.0.2.10 8080', real(`${first} 8080`), real(`${second} 8080`)),
      table({ [first]: up }) + kernel('-t 192.0.2.10:8080 -s rr', `${first}:8080`, `${second}:8080`),
    ),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: [second, '6 of 7 virtual servers', '192.0.2.10:80 TCP'],
  },
  'a host has weight 0, and six virtual servers send clients there': {
    ...onDirector(
      six([first, second], 'lb_algo sh', 'inhibit_on_failure'),
      table({ [first]: up, [second]: '-g -w 0' }, 'sh'),
    ),
    state: 'CRITICAL',
    rules: ['clients-refused', 'real-server-inhibited'],
    names: ['6 virtual servers', second, 'sh-fallback'],
  },
}

const others = (...numbers: number[]) =>
  numbers.map(port => kernel(`-t 198.51.100.10:${port} -s rr`, `198.51.100.11:${port}`)).join('')
const many = [1, 2, 3, 4, 5, 6, 7, 8, 9]

const tables: Scenarios = {
  'the table of another cluster': {
    ...onDirector(six([first]), others(...many)),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
    names: ['no virtual server', '/etc/keepalived/keepalived.conf', 'this file'],
  },
  'the saved table of another cluster, with two virtual servers in common': {
    ...withTable(
      six([first]),
      others(...many) + kernel('-f 5 -s wlc', '198.51.100.11:0') + kernel('-u 192.0.2.10:53 -s rr'),
    ),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
    names: ['only 2 of 11', 'this table'],
  },
  'other ports on the same VIP are not another cluster': {
    ...onDirector(
      virtual('192.0.2.10 80', real(`${first} 80`)) + virtual('192.0.2.10 443', real(`${first} 443`)),
      kernel('-t 192.0.2.10:8080 -s rr', `${first}:8080`) +
        kernel('-t 192.0.2.10:8443 -s rr', `${first}:8443`),
    ),
    state: 'CRITICAL',
    rules: ['virtual-server-missing', 'virtual-server-stray'],
    names: ['2 virtual servers', '192.0.2.10:80 TCP', '192.0.2.10:443 TCP'],
  },
  'somebody has changed six virtual servers': {
    ...onDirector(six([first]), table({ [first]: up, [third]: up }, 'wlc')),
    state: 'WARNING',
    rules: ['real-server-stray', 'scheduler-differs'],
    names: ['6 virtual servers', third],
  },
}

/** The same problem in several places is one finding. */
export const alike: Scenarios = { ...failures, ...tables }
