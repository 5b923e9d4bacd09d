import { failure } from '../../../lib/host/probes/outcome.ts'
import type { TcpRequest } from '../../../lib/host/requests/tcp.ts'
import type { Host } from '../../support/drift.ts'
import type { Scenario, Scenarios } from '../../support/scenario.ts'
import { first, kernel, onHost, real, second, titles, vip, virtual } from './situations.ts'

const page = (status: number) => `HTTP/1.1 ${status} Status\r\n\r\nhello`
const get = (url: readonly string[], lines: readonly string[] = [], type = 'HTTP_GET') => [
  `${type} {`,
  ...['url {', ...url, '}'],
  ...lines,
  '}',
]
const health = ['path /health', 'status_code 200']
const sends = ({ send }: TcpRequest, text: string) => String(send).includes(text)
const connection = { address: '192.0.2.11', port: 80, connectMs: 1 }
const tlsAlert = failure('refused', 'TLS handshake failed', undefined, connection)

/** keepalived has removed the first real server, which has this health check and this answer. */
function removed(
  check: readonly string[],
  answer: NonNullable<Host['answers']>[string],
  ...names: string[]
): Scenario {
  const config = virtual('192.0.2.10 80', real('192.0.2.11 80', ...check), real('192.0.2.12 80'))
  const commands = { 'ipvsadm -Sn': { stdout: kernel(`-t ${vip} -s rr`, second) } }
  const answers = { [first]: answer, [second]: '' }
  const host = onHost(
    { config, files: { '/proc/net/ip_vs': titles }, commands, answers },
    '--ipvsadm',
    '-t',
    '60',
  )
  return { ...host, state: 'WARNING', rules: ['real-server-missing'], names }
}

/** keepalived uses both real servers, but the first one rejects our SSL_GET. */
function kept(globals: string, answer: NonNullable<Host['answers']>[string]): Scenario {
  const servers = ['192.0.2.11 80', '192.0.2.12 80'].map(place => real(place, ...get(health, [], 'SSL_GET')))
  const config =
    globals +
    ['192.0.2.10 80', '192.0.2.20 80'].map((place, at) => virtual(place, servers[at] ?? '')).join('')
  const stdout = kernel(`-t ${vip} -s rr`, first) + kernel('-t 192.0.2.20:80 -s rr', second)
  const [commands, answers] = [{ 'ipvsadm -Sn': { stdout } }, { [first]: answer, [second]: page(200) }]
  const host = onHost({ config, files: { '/proc/net/ip_vs': titles }, commands, answers }, '--ipvsadm')
  return { ...host, state: 'OK' }
}

/** A health check fails, but a request like that of a client succeeds. */
export const blamed: Scenarios = {
  'the health check uses another port than clients': {
    ...removed(['TCP_CHECK {', 'connect_port 81', '}'], '', 'accepts connections on port 80', 'uses port 81'),
    hints: ['TCP_CHECK on port 81', 'keepalived.conf:6'],
  },
  'the health check asks another host': removed(
    get(health, ['connect_ip 192.0.2.66']),
    page(200),
    'the health check asks 192.0.2.66:80',
  ),
  'the health check uses another port and another path': removed(
    get(health, ['connect_port 81']),
    request => page(sends(request, 'GET / ') ? 200 : 404),
    'uses port 81 and asks for another path',
  ),
  'only the page of the health check is missing': removed(
    get(health),
    request => page(sends(request, 'GET / ') ? 200 : 404),
    'answers a request for /: the health check asks for another path',
  ),
  'only the page of the health check has an error: the server may know why': removed(
    get(health),
    request => page(sends(request, 'GET / ') ? 200 : 503),
    'answers a request for /: the health check asks for another path',
  ),
  'the health check sends an old Host name': removed(
    get(health, ['virtualhost old.example.com']),
    request => page(sends(request, 'old.example.com') ? 404 : 200),
    'sends the Host name old.example.com',
  ),
  'the health check lacks TLS': removed(
    get(health),
    ({ target }) => page(target.tls === undefined ? 400 : 200),
    'uses no TLS',
  ),
  'the health check uses TLS, but the service does not': removed(
    get(health, [], 'SSL_GET'),
    ({ target }) =>
      target.tls ? failure('refused', 'TLS handshake failed', undefined, connection) : page(200),
    'uses TLS on a port without TLS',
  ),
  'the server rejects TLS without SNI': {
    ...removed(
      get(health, ['virtualhost www.example.com'], 'SSL_GET'),
      ({ target }) => (target.tls?.serverName === 'www.example.com' ? page(200) : tlsAlert),
      'sends no server name in TLS (SNI)',
    ),
    hints: ['enable_sni and virtualhost www.example.com'],
  },
  'without SNI, the default website answers': {
    ...removed(
      get(health, ['virtualhost www.example.com'], 'SSL_GET'),
      ({ target }) => page(target.tls?.serverName === 'www.example.com' ? 200 : 421),
      'answers 421',
    ),
    hints: ['enable_sni'],
  },
  'the server also rejects TLS with SNI': {
    ...removed(get(health, ['virtualhost www.example.com'], 'SSL_GET'), tlsAlert, 'TLS handshake failed'),
    hints: ['journalctl'],
  },
  'the server rejects TLS, and the health check has no name to try': {
    ...removed(get(health, [], 'SSL_GET'), tlsAlert, 'TLS handshake failed'),
    hints: ['If it only works with -servername NAME', 'openssl s_client -connect 192.0.2.11:80'],
  },
  'only keepalived has the client certificate that the server needs': kept(
    'SSL {\ncertificate /etc/client.pem\n}\n',
    page(400),
  ),
  'only the TLS library of keepalived accepts the server': kept('', tlsAlert),
  'the health check expects another good status': removed(get(health), page(204), 'not accept status 204'),
  'the health check has an old digest': removed(
    get([...health, `digest ${'0'.repeat(32)}`]),
    page(200),
    'expects another digest',
  ),
  'the server refuses HTTP/1.0': removed(
    get(health),
    request => page(sends(request, 'HTTP/1.0') ? 426 : 200),
    'uses HTTP/1.0',
  ),
  'the server refuses the address of bindto': removed(
    ['TCP_CHECK {', 'bindto 192.0.2.2', '}'],
    ({ target }) => (target.source === undefined ? '' : failure('refused', 'connection refused')),
    'comes from 192.0.2.2',
  ),
  'the page needs more time than connect_timeout': removed(
    get(health, ['connect_timeout 1']),
    (() => {
      let requests = 0
      const late = failure('timeout', 'no answer', undefined, connection)
      // Only the second request has the time limit of keepalived.
      return () => (++requests === 2 ? late : new Promise(resolve => setTimeout(resolve, 1_100, page(200))))
    })(),
    'waits only 1 s',
  ),
  'all pages of the server fail: the health check is right': removed(get(health), page(500), 'answers 500'),
}
