import { parseAddress } from '#addresses/address.ts'

/** A host that uses, or has used, an address of this host. Plain JSON. */
export interface Client {
  readonly address: string
  /** The address of this host that it used. */
  readonly served: string
  /** The port of a connection that is only half open: the client's last packet has not arrived. */
  readonly waitsFor?: number
}

/**
 * Parses the output of `ss -Hton state syn-recv` (iproute2's misc/ss.c):
 * `0 0 192.0.2.10:80 192.0.2.100:44794 timer:(on,1.3sec,4)`.
 * A connection counts after the second retransmission without a reply.
 */
export function parseHalfOpen(text: string): readonly Client[] {
  return text.split('\n').flatMap(line => {
    const [, , local = '', peer = '', timer = ''] = line.trim().split(/\s+/)
    const repeats = Number(/,(\d+)\)$/.exec(timer)?.[1] ?? 0)
    const [served, address] = [readEndpoint(local), readEndpoint(peer)]
    if (served === undefined || address === undefined || repeats < 2) return []
    return [{ address: address.host, served: served.host, waitsFor: served.port }]
  })
}

/** `192.0.2.10:80`, `[2001:db8::10]:80`, `[::ffff:192.0.2.10]:80`, `192.0.2.10%eth0:80`. */
function readEndpoint(text: string): { readonly host: string; readonly port: number } | undefined {
  const [, shown = '', port = ''] = /^\[?([^\]%]+)(?:%[^\]:]+)?\]?:(\d{1,5})$/.exec(text) ?? []
  const host = parseAddress(shown.replace(/^::ffff:(?=\d+\.)/, ''))?.text
  return host === undefined ? undefined : { host, port: Number(port) }
}

/**
 * Parses the output of `ip tcp_metrics show` (iproute2's ip/tcp_metrics.c):
 * `192.0.2.100 age 0.488sec cwnd 12 rtt 28us source 192.0.2.10`. The kernel records the hosts whose connections have ended.
 * Those of the last day count.
 */
export function parseTcpMetrics(text: string): readonly Client[] {
  return text.split('\n').flatMap(line => {
    const [, shown = '', age = '', source = ''] = /^(\S+) age (\d{1,10})\S* .*\bsource (\S+)/.exec(line) ?? []
    if (Number(age) > 86_400) return []
    const [address, served] = [parseAddress(shown)?.text, parseAddress(source)?.text]
    return address === undefined || served === undefined ? [] : [{ address, served }]
  })
}
