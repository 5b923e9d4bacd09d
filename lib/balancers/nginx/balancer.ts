import { fix } from '@lvs/host/findings'
import { joinWords, plural } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Balancer, ErrorFix } from '#pools/balancer.ts'
import { splitAddress } from '#pools/tree.ts'

/** The errors that a change of nginx or of its host ends. The logs of the backends show none of them. */
const errorFixes: readonly ErrorFix[] = [
  {
    status: 502,
    error: /upstream sent too big header/,
    // With the first setting alone, nginx refuses its configuration.
    change: 'set proxy_buffer_size 32k and proxy_buffers 8 32k (FastCGI: fastcgi_ instead of proxy_)',
  },
  {
    status: 502,
    error: /wrong version number/,
    change: 'use http:// in proxy_pass, or a port of the backends with TLS',
  },
  {
    status: 502,
    error: /unrecognized name/,
    change: 'set proxy_ssl_server_name on, and proxy_ssl_name to the name of the website',
  },
  {
    status: 502,
    error: /upstream SSL certificate does not match/,
    change: 'set proxy_ssl_name to a name in the certificate of the backends',
  },
  {
    status: 502,
    error: /upstream SSL certificate.*(?:self.signed|local issuer|the first certificate)/,
    change: 'add the issuer of the backends to proxy_ssl_trusted_certificate',
  },
  { status: 502, error: /no resolver defined/, change: 'add a resolver for the name in proxy_pass' },
  {
    status: 502,
    error: /^connect\(\).*Permission denied/,
    change: 'let nginx connect: check the mode of the socket, or httpd_can_network_connect of SELinux',
  },
  { status: 500, error: /redirection cycle/, change: 'end the loop of rewrite, try_files or error_page' },
  {
    status: 500,
    error: /^(?:open|mkdir)\(\).*Permission denied/,
    change: 'give the user of nginx access to the path in its error log',
  },
  {
    status: 403,
    error: /Permission denied/,
    change: 'let the user of nginx read the files of this website, and enter their directories',
  },
  { status: 413, change: 'raise client_max_body_size' },
]

/** nginx as a balancer: how to drain a server, how to fix common errors, and how to recognize its process and its files. */
export const nginx: Balancer = {
  name: 'nginx',
  noun: 'backend',
  switchServers({ to, directors, servers, reload = 'nginx -t && systemctl reload nginx' }) {
    if (to === 'maintenance') return undefined
    // `ofName`: the file only has a host name, and this server is one of its addresses. So it has no line that could be edited.
    const shared = servers.find(({ server }) => server.ofName !== undefined)?.server
    if (shared !== undefined) {
      const change: string = `${to === 'ready' ? 'Add' : 'Remove'} ${splitAddress(shared.address).host} ${to === 'ready' ? 'to' : 'from'}`
      return fix(`${change} the addresses of ${shared.ofName}. Then run on ${directors}`, reload)
    }
    const lines: string[] = uniq(servers.map(({ server }) => `server ${server.address}`))
    const place: string = `${plural(lines.length, 'line', 'lines')} ${joinWords(lines)}`
    const edit: string = to === 'ready' ? 'remove down from' : 'add down to'
    return fix(`On ${directors}, ${edit} the ${place}, then run`, reload)
  },
  errorLog: '/var/log/nginx/error.log',
  errorFixes,
  logServers: 'add $upstream_addr and $request_time to the log_format of nginx',
  timeoutSetting: 'proxy_read_timeout',
  proxy: {
    process: 'nginx',
    title: 'nginx: master process',
    typicalLine:
      /^[ \t]{0,40}(?:events|http|stream|server|(?:upstream|location)[ \t][^{\n]{1,200})\s{0,40}\{/m,
    test: 'nginx -t -c',
    loadReader: async () => (await import('./reader.ts')).reader,
  },
}
