import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Host } from '../../support/drift.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { withTitle } from './connections.ts'
import { kernel, onHost, real, titles, virtual } from './situations.ts'

/** What keepalived's health checks of the real servers get, if the check repeats them. */
type Answers = NonNullable<Host['answers']>

const vip = '-t 192.0.2.10:80 -s rr'
const places = [11, 12, 13, 14].map(host => `192.0.2.${host}:80`)
const getHealth = ['HTTP_GET {', 'url {', 'path /health?key=hunter2', 'status_code 200', '}', '}']
const quick = ['delay_loop 0.01', 'retry 0']
const shop = (...lines: string[]) =>
  virtual('192.0.2.10 80', ...places.map(place => real(place.replace(':', ' '), ...lines)))
const answer = (status: string, body = '') => `HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n${body}`
const allOf = (reply: Answers[string]): Answers => Object.fromEntries(places.map(place => [place, reply]))
const denied = failure('denied', 'this host forbids the connection (firewall)')
const connection = { address: '192.0.2.11', port: 80, connectMs: 1 }
const silent = failure('timeout', 'no answer within 5 s')

/** Connections of the other director, before and after the health checks: the second time each real server has `added` more. */
const copies = (added: number): string[] =>
  [1, 1 + added, 1, 1 + added].map(max =>
    ['0B', '0C', '0D', '0E']
      .flatMap(host =>
        Array.from(
          { length: max },
          (_, at) => `C0000264 C8${host.slice(1)}${at} C000020A 0050 C00002${host}`,
        ),
      )
      .map(each => `TCP ${each} 0050 ESTABLISHED SYNC       899\n`)
      .join(''),
  )

/** The hosts of all real servers answer ARP. */
const nearby: NonNullable<Host['commands']> = {
  'ip -j neigh show': {
    stdout: JSON.stringify(
      places.map((place, at) => ({
        dst: place.replace(/:.*/, ''),
        dev: 'eth0',
        lladdr: `00:00:5e:00:53:1${at}`,
        state: ['REACHABLE'],
      })),
    ),
  },
  'arping -V': { stdout: 'arping from iputils 20221126' },
  'arping -h': { stdout: '  -D            duplicate address detection mode' },
  ...Object.fromEntries(
    places.map((place, at) => {
      const address = place.replace(/:.*/, '')
      const reply = `Unicast reply from ${address} [00:00:5E:00:53:1${at}]  0.7ms\n`
      return [
        `arping -b -c 1 -I eth0 ${address}`,
        { stdout: `${reply}Sent 1 probes (1 broadcast(s))\nReceived 1 response(s)\n` },
      ]
    }),
  ),
}

const unpinged = Object.fromEntries(
  places.map(place => [
    `ping -c 1 -W 1 ${place.replace(/:.*/, '')}`,
    { exitCode: 1, stdout: '1 packets transmitted, 0 received, 100% packet loss, time 0ms\n' },
  ]),
)

const ask = (
  config: string,
  table: string,
  answers: Answers,
  connections: readonly string[] = [''],
  more: Host['commands'] = {},
) => {
  const commands = { 'ipvsadm -Sn': { stdout: table }, ...more }
  const files = { '/proc/net/ip_vs': titles, '/proc/net/ip_vs_conn_sync': connections.map(withTitle) }
  return onHost({ config, files, commands, answers }, '--ipvsadm', '-t', '30')
}

/** 192.0.2.12 fails its health check and has weight 0. Its flow has these seconds left in each reading. */
const askAboutFlow = (...seconds: number[]) =>
  ask(
    virtual(
      '192.0.2.10 514',
      'protocol UDP',
      'inhibit_on_failure',
      real('192.0.2.11 514'),
      real('192.0.2.12 514'),
    ),
    kernel('-u 192.0.2.10:514 -s rr', '192.0.2.11:514', '192.0.2.12:514 -g -w 0'),
    { '192.0.2.11:514': '' },
    seconds.map(left => `UDP CB007105 9000 C000020A 0202 C000020C 0202 UDP         LOCAL      ${left}\n`),
  )

function askAboutRemoved(expires: string, ...clients: string[]) {
  const flows = clients.map(
    each => `UDP ${each} 9000 C000020A 0202 C000020C 0202 UDP         LOCAL      250\n`,
  )
  const files = {
    '/proc/net/ip_vs': titles,
    '/proc/net/ip_vs_conn_sync': withTitle(flows.join('')),
    '/proc/sys/net/ipv4/vs/expire_nodest_conn': `${expires}\n`,
  }
  const config = virtual('192.0.2.10 514', 'protocol UDP', real('192.0.2.11 514'), real('192.0.2.12 514'))
  const commands = { 'ipvsadm -Sn': { stdout: kernel('-u 192.0.2.10:514 -s rr', '192.0.2.11:514') } }
  return onHost({ config, files, commands, answers: { '192.0.2.11:514': '' } }, '--ipvsadm', '-t', '30')
}

/** The repeated health checks name the cause. */
export const health: Scenarios = {
  'the health page has moved': {
    ...ask(shop(...getHealth), kernel(vip), allOf(answer('404 Not Found'))),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['192.0.2.10:80 TCP', '/health answers 404 on all 4 real servers, expected 200'],
    hints: ['http://192.0.2.11:80/health', 'keepalived.conf:6'],
  },
  'the health page of one real server has an error': {
    ...ask(shop(...getHealth), kernel(vip, ...places.slice(1)), {
      ...allOf(answer('200 OK', 'ok')),
      '192.0.2.11:80': answer('500 Internal Server Error'),
    }),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['192.0.2.11:80', '/health answers 500, expected 200', '3 of 4'],
  },
  'two refuse connections, and two do not answer': {
    ...ask(shop(), kernel(vip), { '192.0.2.13:80': silent, '192.0.2.14:80': silent }),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: [
      'connection refused by 192.0.2.11:80 and 192.0.2.12:80',
      'no answer from 192.0.2.13:80 and 192.0.2.14:80',
    ],
  },
  'the real servers drop the packets of this director, but not those of the other one': {
    ...ask(shop(), kernel(vip), allOf(silent), copies(2)),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['no answer from all 4 real servers, although the other director reaches them'],
    hints: ['firewall', '192.0.2.11'],
  },
  'one more connection to each real server does not show that the other director reaches it': {
    ...ask(shop(), kernel(vip), allOf(silent), copies(1).slice(0, 2), { ...nearby, ...unpinged }),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['all 4 real servers', 'probably a firewall'],
  },
  'this host lacks the routes to two real servers, and a router to the others': {
    ...ask(shop(), kernel(vip), {
      ...allOf({ ...failure('unreachable', 'no route'), cause: 'no-route-at-router' }),
      ...Object.fromEntries(
        places
          .slice(0, 2)
          .map(place => [place, { ...failure('unreachable', 'no route'), cause: 'no-own-route' }]),
      ),
    }),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['this host has no route to 192.0.2.11:80 and', 'a router has no route to 192.0.2.13:80 and'],
  },
  'the hosts answer ARP, but no ping': {
    ...ask(shop(), kernel(vip), allOf(silent), [''], { ...nearby, ...unpinged }),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['all 4 real servers', 'probably a firewall'],
  },
  'one cause stops a virtual server, and leaves another to its sorry server': {
    ...ask(
      `${shop()}\n${virtual('192.0.2.10 81', 'sorry_server 192.0.2.99 81', real('192.0.2.11 81'))}`,
      kernel(vip) + kernel('-t 192.0.2.10:81 -s rr', '192.0.2.99:81'),
      {},
    ),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['connection refused'],
  },
  'the hosts are up, but something drops the packets of this director': {
    ...ask(shop(), kernel(vip), allOf(silent), [''], nearby),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['no answer from all 4 real servers, although ARP is answered'],
    hints: ['192.0.2.11 is running', 'switch port'],
  },
  'a clone has the MAC address of a real server': {
    ...ask(shop(), kernel(vip, ...places.slice(1)), { ...allOf(''), '192.0.2.11:80': silent }, [''], {
      ...nearby,
      'arping -c 3 -I eth0 192.0.2.11': {
        stdout: 'Sent 3 probes (1 broadcast(s))\nReceived 1 response(s)\n',
      },
    }),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['only broadcasts reach 00:00:5e:00:53:10'],
  },
  'a clone has the address of a real server, and a request like that of a client reaches the right host': {
    ...ask(
      shop('TCP_CHECK {', 'connect_port 81', '}'),
      kernel(vip, ...places.slice(1)),
      {
        ...allOf(''),
        ...Object.fromEntries(places.slice(1).map(place => [place.replace(':80', ':81'), ''])),
      },
      [''],
      {
        ...nearby,
        'arping -b -c 1 -I eth0 192.0.2.11': {
          stdout: `${['10', '99'].map(end => `Unicast reply from 192.0.2.11 [00:00:5E:00:53:${end}]  0.5ms\n`).join('')}Sent 1 probes (1 broadcast(s))\nReceived 2 response(s)\n`,
        },
      },
    ),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['2 hosts have this address'],
    hints: ['should not have 192.0.2.11'],
  },
  'one port of a real server behind a router is silent, but another one passes its health check': {
    ...ask(
      `${shop()}\n${virtual('192.0.2.10 81', real('192.0.2.11 81'))}`,
      kernel(vip, ...places.slice(1)) + kernel('-t 192.0.2.10:81 -s rr', '192.0.2.11:81'),
      { ...allOf(''), '192.0.2.11:80': silent, '192.0.2.11:81': '' },
    ),
    state: 'WARNING',
    rules: ['real-server-missing'],
    hints: ['is running. Check its firewall'],
  },
  'a real server is in the wrong VLAN': {
    ...ask(shop(), kernel(vip, ...places.slice(1)), { ...allOf(''), '192.0.2.11:80': silent }, [''], {
      ...nearby,
      'arping -b -c 1 -I eth0 192.0.2.11': {
        stdout: 'Sent 1 probes (1 broadcast(s))\nReceived 0 response(s)\n',
      },
    }),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['no host answers ARP', 'VLAN'],
  },
  'no real server answers, and no clients show why': {
    ...ask(shop(), kernel(vip), allOf(silent)),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['no answer from all 4 real servers'],
    hints: ['ping 192.0.2.11', 'firewall'],
  },
  'the service hangs: it accepts connections, so the network is well': {
    ...ask(shop(...getHealth), kernel(vip), allOf({ ...silent, connection }), copies(2)),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['no usable real server: /health does not answer on all 4 real servers'],
  },
  'a host refuses connections for two virtual servers': {
    ...ask(
      shop() + virtual('192.0.2.10 443', real('192.0.2.11 443'), real('192.0.2.12 443')),
      kernel(vip, ...places.slice(1)) + kernel('-t 192.0.2.10:443 -s rr', '192.0.2.12:443'),
      { ...allOf(''), '192.0.2.11:80': failure('refused', 'connection refused'), '192.0.2.12:443': '' },
    ),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['192.0.2.11 is down (connection refused)', '2 virtual servers'],
  },
  'the health check asks a port that nothing listens on': {
    ...ask(shop('TCP_CHECK {', 'connect_port 81', '}'), kernel(vip), {}),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['connection refused by all 4 real servers on port 81'],
    hints: ['TCP_CHECK on port 81'],
  },
  'the health checks ask a host that was replaced': {
    ...ask(shop('TCP_CHECK {', 'connect_ip 192.0.2.66', 'connect_port 8088', '}'), kernel(vip), {}),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['the health check of all 4 real servers asks 192.0.2.66:8088: connection refused'],
    hints: ['connect_ip at keepalived.conf:6'],
  },
  'somebody has removed a real server that works': {
    ...ask(shop(), kernel(vip, ...places.slice(1)), allOf('')),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['192.0.2.11:80', 'although the health check passes'],
    hints: ['ipvsadm -a -t 192.0.2.10:80 -r 192.0.2.11:80'],
  },
  'this user may not connect to any real server: nothing is known about the missing one': {
    ...ask(shop(), kernel(vip, ...places.slice(1)), allOf(denied)),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['192.0.2.11:80', '75 %'],
  },
  'somebody has set the weight of a real server that works to 0': {
    ...ask(
      shop('inhibit_on_failure', 'TCP_CHECK {', '}'),
      kernel(vip, `${places[0]} -g -w 0`, ...places.slice(1)),
      allOf(''),
    ),
    state: 'WARNING',
    rules: ['real-server-inhibited'],
    names: ['192.0.2.11:80', 'although the health check passes'],
    hints: ['ipvsadm -e -t 192.0.2.10:80 -r 192.0.2.11:80 -g -w 1'],
  },
  'a real server has just failed, and keepalived may not have noticed yet': {
    ...ask(shop(), kernel(vip, ...places), { '192.0.2.11:80': '' }),
    state: 'OK',
  },
  'this host has a blackhole route to a real server': {
    ...ask(shop(), kernel(vip, ...places.slice(1)), {
      ...allOf(''),
      '192.0.2.11:80': { ...denied, code: 'EINVAL' },
    }),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['192.0.2.11:80', 'blackhole route'],
    hints: ['ip route show type blackhole'],
  },
  'keepalived does not notice a wrong answer': {
    ...ask(
      virtual('192.0.2.10 80', ...quick, real('192.0.2.11 80', ...getHealth)),
      kernel(vip, '192.0.2.11:80'),
      allOf(answer('500 Oops')),
    ),
    state: 'WARNING',
    rules: ['failed-server-used'],
    names: ['192.0.2.11:80', '/health answers 500'],
  },
  'a UDP client keeps sending to a failed real server': {
    ...askAboutFlow(299, 299, 299),
    state: 'CRITICAL',
    rules: ['udp-clients-stay', 'real-server-inhibited'],
    names: ['192.0.2.12:514', 'weight 0', 'connection refused'],
    hints: ['inhibit_on_failure', 'expire_nodest_conn=1'],
  },
  'a removed real server still has UDP flows': {
    ...askAboutRemoved('0', 'CB007105', 'CB007106'),
    state: 'WARNING',
    rules: ['udp-clients-stay', 'real-server-missing'],
    names: ['192.0.2.12:514', 'expire_nodest_conn is 0'],
    hints: ['expire_nodest_conn=1'],
  },
  'IPVS ends the UDP flows of a removed real server': {
    ...askAboutRemoved('1', 'CB007105', 'CB007106'),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['192.0.2.12:514'],
  },
  'a removed real server only has the UDP flow of one client': {
    ...askAboutRemoved('0', 'CB007105'),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['192.0.2.12:514'],
  },
  'a failed real server only has an idle UDP flow': {
    ...askAboutFlow(299, 299, 297),
    state: 'WARNING',
    rules: ['real-server-inhibited'],
    names: ['192.0.2.12:514'],
  },
  'keepalived checks too rarely to wait for it': {
    ...ask(
      virtual('192.0.2.10 80', real('192.0.2.11 80', ...getHealth)),
      kernel(vip, '192.0.2.11:80'),
      allOf(answer('500 Oops')),
    ),
    state: 'OK',
    rules: ['failed-server-used'],
  },
  'keepalived does not notice that a real server has failed': {
    ...ask(
      `${virtual('192.0.2.10 80', ...quick, real('192.0.2.11 80'))}${virtual('192.0.2.10 81', ...quick, real('192.0.2.12 81'))}`,
      kernel(vip, '192.0.2.11:80') + kernel('-t 192.0.2.10:81 -s rr', '192.0.2.12:81'),
      { '192.0.2.12:81': '' },
    ),
    state: 'CRITICAL',
    rules: ['failed-server-used'],
    names: ['192.0.2.11:80', 'connection refused'],
  },
}
