/** nginx and HAProxy. They pass each request to the raw server, with a header that says how it has arrived. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { usualPath } from '../../support/binary.ts'
import { until } from '../../support/until.ts'
import { addressesOf, anyCipher, type Listener, listenersOf, originPort } from './sites.ts'

/** Without it, HAProxy refuses to load a short key. */
const opensslConfig = `openssl_conf = init
[init]
ssl_conf = ssl
[ssl]
system_default = defaults
[defaults]
CipherString = ${anyCipher}
`

/** Starts both with their files in the current directory. */
export async function startProxies(): Promise<Disposable> {
  writeFileSync('openssl.cnf', opensslConfig)
  writeFileSync('nginx.conf', formatNginx())
  writeFileSync('haproxy.cfg', formatHaproxy())
  for (const { chain } of listenersOf('haproxy'))
    if (chain)
      writeFileSync(`${chain}.both`, `${readFileSync(`${chain}.pem`)}${readFileSync(`${chain}.key`)}`)
  const start = (program: string, ...words: string[]) =>
    spawn(program, words, {
      stdio: ['ignore', 'ignore', 'inherit'],
      env: { PATH: usualPath, OPENSSL_CONF: 'openssl.cnf' },
    })
  const children = [
    start('nginx', '-p', process.cwd(), '-c', 'nginx.conf'),
    start('haproxy', '-db', '-f', 'haproxy.cfg'),
  ]
  const stop = () => {
    for (const child of children) child.kill('SIGKILL')
  }
  process.once('exit', stop)
  for (const server of ['nginx', 'haproxy'] as const)
    await until(`${server} listens`, () => tryConnect(addressesOf(server).elsewhere), 60)
  return { [Symbol.dispose]: stop }
}

async function tryConnect(host: string): Promise<true | undefined> {
  const socket = connect({ host, port: 80 })
  try {
    await once(socket, 'connect')
    return true
  } catch {
    return undefined
  } finally {
    socket.destroy()
  }
}

function formatNginx(): string {
  return `daemon off; master_process off; pid nginx.pid; error_log nginx.log;
events { worker_connections 1024; }
http {
  access_log off; client_body_temp_path .; proxy_temp_path .;
  gzip on; gzip_types *; gzip_http_version 1.0;
  ssl_ciphers ${anyCipher};
  proxy_http_version 1.1; proxy_redirect off;
  proxy_set_header Host $http_host;
  proxy_set_header X-Arrival "$server_addr,$server_port,$ssl_server_name,$ssl_protocol,$ssl_client_s_dn,$server_protocol";
  ${listenersOf('nginx').map(formatNginxServer).join('\n')}
}
`
}

function formatNginxServer({ port, chain, version, demands }: Listener): string {
  const flags = [
    chain && 'ssl',
    (chain || demands === 'h2c') && 'http2',
    demands === 'proxy' && 'proxy_protocol',
  ]
  const listen = Object.values(addressesOf('nginx'))
    .map(address => `listen ${address}:${port} ${flags.filter(Boolean).join(' ')};`)
    .join(' ')
  const protocols = `ssl_protocols ${version ?? 'TLSv1.2 TLSv1.3'};`
  const lines = [
    demands === 'sni' && `server { ${listen} ${protocols} ssl_reject_handshake on; }`,
    `server { ${listen} server_name *.example.com *.example.net;`,
    chain && `${protocols} ssl_certificate ${chain}.pem; ssl_certificate_key ${chain}.key;`,
    demands === 'client certificate' && 'ssl_verify_client on; ssl_client_certificate root.pem;',
    `location / { proxy_pass http://127.0.0.1:${originPort}; } }`,
  ]
  return lines.filter(Boolean).join('\n')
}

function formatHaproxy(): string {
  return `global
  nbthread 1
  maxconn 200
  ssl-default-bind-ciphers ${anyCipher}
defaults
  mode http
  timeout client 30s
  timeout server 30s
  timeout connect 30s
listen site
  ${listenersOf('haproxy').map(formatBind).join('\n  ')}
  compression algo gzip
  http-request set-header X-Arrival %[dst],%[dst_port],%[ssl_fc_sni],%[ssl_fc_protocol],%[ssl_c_s_dn],%HV
  server origin 127.0.0.1:${originPort}
`
}

const bindOptions = {
  'client certificate': 'verify required ca-file root.pem',
  proxy: 'accept-proxy',
  h2c: 'proto h2',
  sni: 'strict-sni',
} as const

function formatBind({ port, chain, version, demands }: Listener): string {
  const only = version === 'TLSv1' ? 'TLSv1.0' : version
  const words = [
    'bind',
    Object.values(addressesOf('haproxy'))
      .map(address => `${address}:${port}`)
      .join(),
    chain && `ssl crt ${chain}.both alpn h2,http/1.1`,
    only && `ssl-min-ver ${only} ssl-max-ver ${only}`,
    demands && bindOptions[demands],
  ]
  return words.filter(Boolean).join(' ')
}
