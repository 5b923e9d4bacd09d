/**
 * Groups of words that a user may type for the same option.
 * In each line, the real option names come first, the best one before the others.
 */
export const synonyms: readonly string[] = [
  'hostname virtual-server vip host target server node',
  'IP-address hostname virtual-server vip ip ip-address address addr',
  'url uri path page',
  'ssl tls https secure S',
  'no-verify insecure no-check-certificate skip-verify k',
  'certificate cert cert-days cert-expiry',
  'config file conf config-file configuration f',
  'config-id id i',
  'realserver real-server backend rip rs',
  'virtual-server service vs',
  'packets count number c n',
  'port ports tcp-port p',
  'string content contains body match search',
  'vhost server-name sni host-header',
  'interface iface device dev nic I',
  'method forward forwarding',
  'log logfile log-file syslog',
  'ignore exclude skip',
  'state severity rule',
  'use-ipv4 ipv4 inet',
  'use-ipv6 ipv6 inet6',
  'verbose debug',
  'output format json',
  'out output directory dir folder',
]
