import { defaultsOf } from '@lvs/plugin/runner'
import { uniq } from 'es-toolkit/array'
import { type PingOptions, pingOptions } from '#shared/ping/options.ts'
import { type HttpGiven, httpOptions } from '#shared/requests/http/options.ts'
import { type TcpGiven, tcpOptions } from '#shared/requests/tcp/options.ts'
import type { RealServerOptions } from '../options.ts'

// Translates the options of check_lvs_realserver -H into those of check_vip_ping and check_vip_service, whose code probes
// the real server.

export function pingOptionsOf(options: RealServerOptions): PingOptions {
  const { hostname = '', packets } = options
  return { ...options, ...defaultsOf(pingOptions), hostname: [hostname], packets }
}

export function tcpOptionsOf(options: RealServerOptions): TcpGiven {
  return { ...options, ...defaultsOf(tcpOptions) }
}

export function httpOptionsOf(options: RealServerOptions): HttpGiven {
  const { hostname = '', vhost = hostname, url = '/', expect, string, ssl } = options
  return {
    ...options,
    ...defaultsOf(httpOptions),
    'IP-address': hostname,
    hostname: { host: vhost, port: undefined },
    port: pagePort(options),
    url,
    expect,
    string,
    ssl: ssl ? true : undefined,
    'no-verify': options['no-verify'],
  }
}

function pagePort({ port, ssl }: RealServerOptions): number {
  return port[0]?.port ?? (ssl ? 443 : 80)
}

/** Returns the ports that only get a TCP connection. The port of the page is left out, because its request connects anyway. */
export function portsToAsk(options: RealServerOptions): number[] {
  const ports = uniq(options.port.map(({ port }) => port))
  return options.url === undefined ? ports : ports.filter(port => port !== pagePort(options))
}
