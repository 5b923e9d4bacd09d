/** The errors that a change of nginx or of its host ends. The logs of the back ends show none of them. */
import type { ErrorFix } from '../balancer.ts'

export const errorFixes: readonly ErrorFix[] = [
  {
    status: 502,
    error: /upstream sent too big header/,
    // With the first setting alone, nginx refuses its configuration.
    change: 'set proxy_buffer_size 32k and proxy_buffers 8 32k (FastCGI: fastcgi_ instead of proxy_)',
  },
  {
    status: 502,
    error: /wrong version number/,
    change: 'use http:// in proxy_pass, or a port of the back ends with TLS',
  },
  {
    status: 502,
    error: /unrecognized name/,
    change: 'set proxy_ssl_server_name on, and proxy_ssl_name to the name of the website',
  },
  {
    status: 502,
    error: /upstream SSL certificate does not match/,
    change: 'set proxy_ssl_name to a name in the certificate of the back ends',
  },
  {
    status: 502,
    error: /upstream SSL certificate.*(?:self.signed|local issuer|the first certificate)/,
    change: 'add the issuer of the back ends to proxy_ssl_trusted_certificate',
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
    change: 'let the user of nginx read the files of this website, and enter their folders',
  },
  { status: 413, change: 'raise client_max_body_size' },
]
