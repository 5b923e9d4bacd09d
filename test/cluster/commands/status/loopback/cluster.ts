import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startBalancer } from '../../../../support/balancer.ts'
import { listen, type RunningServer } from '../../../../support/servers.ts'

const vip = '127.0.0.10'
const addresses: readonly string[] = ['127.0.0.11', '127.0.0.12', '127.0.0.13']

/** A cluster on the loopback. IPVS needs root, so a relay passes each connection to the next real server instead. */
export interface Cluster extends AsyncDisposable {
  /** It contains shop.yaml, keepalived.conf and the table of the relay. */
  readonly folder: string
  /** The addresses of the real servers that answer with an error. */
  readonly broken: Set<string>
}

export async function startCluster(): Promise<Cluster> {
  await using stack = new AsyncDisposableStack()
  const folder: string = mkdtempSync(join(tmpdir(), 'lvs-loopback-'))
  stack.defer(() => rmSync(folder, { recursive: true }))
  const broken = new Set<string>()
  const servers: RunningServer[] = []
  for (const host of addresses) {
    const server = createServer((_, response) => response.writeHead(broken.has(host) ? 503 : 200).end())
    servers.push(stack.use(await listen(server, { host, port: servers[0]?.port ?? 0 })))
  }
  const { port } = stack.use(await startBalancer(servers, { host: vip, port: servers[0]?.port ?? 0 }))
  writeFileSync(join(folder, 'table'), renderTable(servers, port))
  writeFileSync(join(folder, 'shop.yaml'), renderSite(port))
  writeFileSync(join(folder, 'keepalived.conf'), renderConfig(port))
  const running: AsyncDisposableStack = stack.move()
  return {
    folder,
    broken,
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  }
}

function renderSite(port: number): string {
  return `cluster: shop
directors:
  - { name: lvs1, address: 127.0.0.2 }
services:
  "${vip}:${port}": { check: http }
nrpe: { plugins: ${JSON.stringify(import.meta.dirname)} }
# The tests must also run on a host without ping.
host-check: { port: ${port}, state: [cannot-ask=ok] }
vips:
  ${vip}: { ping: false }
`
}

function renderConfig(port: number): string {
  const servers: string[] = addresses.map(
    address => `  real_server ${address} ${port} {\n    TCP_CHECK {\n    }\n  }\n`,
  )
  return `virtual_server ${vip} ${port} {\n  lb_algo rr\n  lb_kind DR\n  protocol TCP\n${servers.join('')}}\n`
}

/** The real servers of the relay, in the format of `ipvsadm -Sn`. */
function renderTable(servers: readonly RunningServer[], port: number): string {
  const rows: string[] = servers.map(({ endpoint }) => `-a -t ${vip}:${port} -r ${endpoint} -g -w 1\n`)
  return `-A -t ${vip}:${port} -s rr\n${rows.join('')}`
}
