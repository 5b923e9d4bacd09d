import { type Host, runSync, spawnOn } from './hosts/host.ts'
import { type NamespaceHost, namespaces } from './hosts/namespaces.ts'
import { makeHosts } from './hosts/network.ts'

/** Two connected hosts. One monitors, and the other one is a director, a router or a server. `await using` removes both. */
export interface Wire extends AsyncDisposable {
  /** 192.0.2.1, 2001:db8::1. Its route to 198.51.100.0/24 and 2001:db8:1::/64 leads through the other host. */
  readonly here: NamespaceHost
  /** 192.0.2.10, 2001:db8::10. It forwards packets. */
  readonly there: NamespaceHost
}

/** The kernel starts IPv6 on a new link in the background, which is late on a busy machine. It then adds a link-local address. */
const waitForIpv6 = 'until ip -6 address show dev eth0 scope link | grep -q inet6; do sleep 0.05; done'

export async function makeWire(): Promise<Wire> {
  const here = {
    links: [{ addresses: ['192.0.2.1/24', '2001:db8::1/64'] }],
    ip: ['route add 198.51.100.0/24 via 192.0.2.10', 'route add 2001:db8:1::/64 via 2001:db8::10'],
  }
  const there = {
    links: [{ addresses: ['192.0.2.10/24', '2001:db8::10/64'] }],
    sysctls: ['net.ipv4.ip_forward=1', 'net.ipv6.conf.all.forwarding=1'],
  }
  const wire: Wire = await makeHosts(namespaces, { here, there }, { isolate: 'network' })
  for (const end of [wire.here, wire.there]) await end.shell(waitForIpv6)
  return wire
}

/** Adds a rule for the packets of one hook of a host: `nft(here, 'output', 'tcp dport 80 drop')`. */
export function nft(host: Host, hook: 'input' | 'output', rule: string): void {
  const chain = `add table inet test; add chain inet test ${hook} { type filter hook ${hook} priority 0; }`
  runSync(host, ['nft', `${chain}; add rule inet test ${hook} ${rule}`])
}

/** Drops the first packet of the next connection to a port: TCP sends it again after a second. */
export function loseFirst(host: Host, port: number): Disposable {
  const rule = `tcp dport ${port} tcp flags syn limit rate 1/hour burst 1 packets drop`
  const chain = 'add table inet loss; add chain inet loss input { type filter hook input priority 0; }'
  runSync(host, ['nft', `${chain}; add rule inet loss input ${rule}`])
  return { [Symbol.dispose]: () => runSync(host, ['nft', 'delete table inet loss']) }
}

const page = `require('node:http').createServer((_, response) => response.end('Welcome'))
  .listen(Number(process.argv[1]), '::', () => console.log('listening'))`

/** A web server on a host, on all its addresses. */
export async function startWebIn(host: Host, port: number): Promise<AsyncDisposable> {
  const words = [process.execPath, '-e', page, String(port)]
  const child = spawnOn(host, words, { stdio: ['ignore', 'pipe', 'inherit'] })
  const ended = new Promise(resolve => child.once('exit', resolve))
  await new Promise((resolve, reject) => {
    child.stdout?.once('data', resolve)
    child.once('exit', () => reject(new Error('the web server did not start')))
  })
  return {
    [Symbol.asyncDispose]: async () => {
      child.kill('SIGKILL')
      await ended
    },
  }
}
